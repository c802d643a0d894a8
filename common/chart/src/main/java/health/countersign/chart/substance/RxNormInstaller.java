package health.countersign.chart.substance;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Unpacks the files that {@link SubstanceCatalog#withRxNorm} reads from RxNorm's Current Prescribable Content. */
public final class RxNormInstaller {
    private static final String FOLDER = "rrf";
    private static final String STAGING_PREFIX = ".rxnorm-unpacking";
    private static final List<String> FILES = List.of("RXNCONSO.RRF", "RXNREL.RRF");
    private static final long MAX_FILE_BYTES = 2L << 30;

    private RxNormInstaller() {}

    /**
     * Installs an archive as the folder {@code rrf} of a directory. That folder is replaced as a whole, and only after
     * the new files have been read successfully, so it never has files of two releases.
     *
     * @param zip the ZIP archive, which this method closes
     * @throws IllegalArgumentException if the archive lacks a file, or a file is malformed or too large
     * @throws IOException if the archive is damaged or cannot be read, or the directory cannot be written
     */
    public static void install(InputStream zip, Path directory) throws IOException {
        deleteInterruptedInstalls(Files.createDirectories(directory));
        Path staging = Files.createTempDirectory(directory, STAGING_PREFIX);
        try {
            Path unpacked = Files.createDirectory(staging.resolve(FOLDER));
            unpack(zip, unpacked);
            SubstanceCatalog.readRxNorm(unpacked);
            Path installed = directory.resolve(FOLDER);
            if (Files.exists(installed)) {
                Files.move(installed, staging.resolve("previous"), StandardCopyOption.ATOMIC_MOVE);
            }
            Files.move(unpacked, installed, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            deleteTree(staging);
        }
    }

    /** Returns whether an archive has been installed in a directory. */
    public static boolean isInstalled(Path directory) {
        return FILES.stream()
                .allMatch(name -> Files.isRegularFile(directory.resolve(FOLDER).resolve(name)));
    }

    private static void deleteInterruptedInstalls(Path directory) throws IOException {
        try (DirectoryStream<Path> leftovers = Files.newDirectoryStream(directory, STAGING_PREFIX + "*")) {
            for (Path leftover : leftovers) {
                deleteTree(leftover);
            }
        }
    }

    private static void deleteTree(Path root) throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    private static void unpack(InputStream zip, Path staging) throws IOException {
        try (ZipInputStream entries = new ZipInputStream(new BufferedInputStream(zip))) {
            for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
                String name = entry.getName().replaceFirst("^(.*/)?" + FOLDER + "/", "");
                if (FILES.contains(name)) {
                    copy(entries, staging.resolve(name));
                }
            }
        }
        for (String name : FILES) {
            if (Files.notExists(staging.resolve(name))) {
                throw new IllegalArgumentException("it is not a ZIP archive with the file " + FOLDER + "/" + name
                        + ". Use RxNorm's Current Prescribable Content");
            }
        }
    }

    private static void copy(InputStream entry, Path file) throws IOException {
        byte[] buffer = new byte[65_536];
        long size = 0;
        try (OutputStream out = Files.newOutputStream(file)) {
            for (int count = entry.read(buffer); count >= 0; count = entry.read(buffer)) {
                size += count;
                if (size > MAX_FILE_BYTES) {
                    throw new IllegalArgumentException("its file " + file.getFileName() + " is larger than 2 GiB");
                }
                out.write(buffer, 0, count);
            }
        }
    }
}

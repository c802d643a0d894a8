package health.countersign.consortium.keys;

import health.countersign.domain.MalformedException;
import health.countersign.platform.settings.SecretFilePermissionCheck;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Creates files and directories that only their owner can access, if the file system supports POSIX permissions. */
public final class OwnerOnlyFileWriter {
    private static final boolean POSIX =
            FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> OWNER_ONLY_DIRECTORY = PosixFilePermissions.fromString("rwx------");

    private OwnerOnlyFileWriter() {}

    /** Creates the directory and its parents if necessary, and restricts the directory to its owner. */
    public static void createDirectory(Path directory) throws IOException {
        Files.createDirectories(directory, attributes(OWNER_ONLY_DIRECTORY));
        if (POSIX) {
            Files.setPosixFilePermissions(directory, OWNER_ONLY_DIRECTORY);
        }
    }

    /** Creates an empty file that only its owner can access. If the file exists, restricts it to its owner. */
    public static void createFile(Path file) throws IOException {
        try {
            Files.createFile(file, attributes(OWNER_ONLY));
        } catch (FileAlreadyExistsException exists) {
            if (POSIX) {
                Files.setPosixFilePermissions(file, OWNER_ONLY);
            }
        }
    }

    /** Writes a new file and forces it to disk; never overwrites. */
    public static void write(Path file, byte[] bytes) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), attributes(OWNER_ONLY))) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            while (buffer.hasRemaining()) {
                channel.write(buffer);
            }
            channel.force(true);
        }
    }

    /** Fails if other users can access the file. */
    static void requirePrivate(Path file) throws IOException {
        if (!SecretFilePermissionCheck.isPrivate(file)) {
            throw new MalformedException(
                    "", "the key file " + file + " must not be readable by group and others: run chmod 600 on it");
        }
    }

    private static FileAttribute<?>[] attributes(Set<PosixFilePermission> permissions) {
        return POSIX
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(permissions)}
                : new FileAttribute<?>[0];
    }
}

package health.countersign.app.proof;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** The files of a pack in memory, for tests that tamper with them. */
final class InMemoryPackEditor {
    private final Map<String, byte[]> files = new TreeMap<>();

    static InMemoryPackEditor read(Path pack) throws IOException {
        InMemoryPackEditor read = new InMemoryPackEditor();
        try (ZipFile zip = new ZipFile(pack.toFile())) {
            Enumeration<? extends ZipEntry> entries = zip.entries();
            for (ZipEntry entry : Collections.list(entries)) {
                read.put(entry.getName(), zip.getInputStream(entry).readAllBytes());
            }
        }
        return read;
    }

    Map<String, byte[]> files() {
        return files;
    }

    InMemoryPackEditor put(String name, byte[] bytes) {
        files.put(name, bytes);
        return this;
    }

    InMemoryPackEditor putLines(String name, List<byte[]> lines) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte[] line : lines) {
            out.writeBytes(line);
            out.write('\n');
        }
        return put(name, out.toByteArray());
    }

    /**
     * Regenerates {@code pack.json} so that it matches the edited files, as a forger would do to hide the tampering.
     */
    InMemoryPackEditor describe() {
        return describe(false);
    }

    InMemoryPackEditor describe(boolean hasMasks) {
        TreeSet<CardId> cards = new TreeSet<>();
        int lanes = 0;
        for (String name : files.keySet()) {
            Matcher card = PackFormat.CARD.matcher(name);
            if (card.matches()) {
                cards.add(new CardId(card.group(1)));
            }
            lanes += PackFormat.LANE.matcher(name).matches() ? 1 : 0;
        }
        return put("pack.json", CanonicalJson.bytes(PackFormat.description(lanes, cards, files.keySet(), hasMasks)));
    }

    /** Edits the lines of a file. */
    InMemoryPackEditor edit(String name, Consumer<List<String>> edit) {
        List<String> lines =
                new ArrayList<>(new String(files.get(name), UTF_8).lines().toList());
        edit.accept(lines);
        return putLines(name, lines.stream().map(line -> line.getBytes(UTF_8)).toList());
    }

    /** Swaps the contents of two files. */
    InMemoryPackEditor swap(String one, String other) {
        byte[] original = files.get(one);
        return put(one, files.get(other)).put(other, original);
    }

    Path write(Path pack) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(pack))) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return pack;
    }
}

package health.countersign.app.submit;

import health.countersign.app.records.FullUrlGenerator;
import health.countersign.app.records.SourceEntry;
import health.countersign.app.spill.MappedHashTable;
import health.countersign.app.spill.MappedListTable;
import health.countersign.app.spill.MappedLongArray;
import health.countersign.app.spill.RecordFile;
import health.countersign.app.spill.ScratchSpace;
import health.countersign.domain.Bytes;
import health.countersign.domain.Digest;
import health.countersign.domain.Sha256;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.ObjLongConsumer;

/** Stores the entries of the input files on disk. Entries are numbered from 1 in the order in which they were added. */
final class EntryStore {
    private static final int FIXED_FIELDS = 8;
    private static final Bytes NO_BODY = Bytes.of(new byte[0]);
    private static final long WITHOUT_URL = 0;

    private final ScratchSpace space;
    private final StageProgress progress;
    private final RecordFile headers;
    private final RecordFile bodies;

    /** The number of each entry's record in {@code headers}. Generating a fullUrl replaces that record. */
    private final MappedLongArray headerNumbers;

    /** Assigns a list to each file name. */
    private final MappedHashTable files;

    /** The entries of each file, and the entries that need a generated fullUrl. */
    private final MappedListTable lists;

    EntryStore(ScratchSpace space, StageProgress progress) {
        this.space = space;
        this.progress = progress;
        this.headers = space.newRecords();
        this.bodies = space.newRecords();
        this.headerNumbers = space.newArray();
        this.files = space.newTable();
        this.lists = space.newLists();
    }

    /** Adds an entry and returns its number. */
    long add(SourceEntry entry) {
        long number = bodies.appendBytes(entry.body().array());
        writeHeader(number, entry);
        lists.add(files.putIfAbsent(entry.file(), number), number);
        if (FullUrlGenerator.isNeededFor(entry)) {
            lists.add(WITHOUT_URL, number);
        }
        return number;
    }

    private void writeHeader(long number, SourceEntry entry) {
        List<String> fields = new ArrayList<>(List.of(
                entry.file(),
                Integer.toString(entry.position()),
                entry.fullUrl(),
                Integer.toString(entry.bundle()),
                entry.type(),
                entry.id(),
                Integer.toString(entry.searches().size()),
                Integer.toString(entry.references().size())));
        fields.addAll(entry.searches());
        fields.addAll(entry.references());
        fields.addAll(entry.subjects());
        headerNumbers.set(number, headers.append(fields));
    }

    /** Generates the missing fullUrls. Call this method once, after the last entry was added. */
    void generateFullUrls() {
        MappedHashTable counts = space.newTable();
        MappedHashTable digestNumbers = space.newTable();
        RecordFile digests = space.newRecords();
        FullUrlGenerator generator = new FullUrlGenerator(
                key -> counts.update(key, count -> count + 1),
                file -> Digest.ofBytes(digests.readBytes(
                        digestNumbers.update(file, known -> known == 0 ? digests.appendBytes(digest(file)) : known))));
        lists.stream(WITHOUT_URL).forEach(number -> {
            SourceEntry entry = read(number);
            writeHeader(number, entry.withFullUrl(generator.generate(entry)));
        });
    }

    private byte[] digest(String file) {
        MessageDigest digest = Sha256.newDigest();
        lists.stream(files.get(file)).forEach(number -> digest.update(bodies.readBytes(number)));
        return digest.digest();
    }

    long count() {
        return bodies.count();
    }

    /** Returns the size of an entry's body in bytes. */
    int length(long number) {
        return bodies.length(number);
    }

    SourceEntry read(long number) {
        return header(number).withBody(Bytes.of(bodies.readBytes(number)));
    }

    boolean haveSameBody(long number, long other) {
        return length(number) == length(other) && Arrays.equals(bodies.readBytes(number), bodies.readBytes(other));
    }

    /** Returns an entry with an empty body, which is much faster than {@link #read}. */
    SourceEntry header(long number) {
        List<String> fields = headers.read(headerNumbers.get(number));
        int references = FIXED_FIELDS + Integer.parseInt(fields.get(6));
        int subjects = references + Integer.parseInt(fields.get(7));
        return new SourceEntry(
                fields.get(0),
                Integer.parseInt(fields.get(1)),
                fields.get(2),
                Integer.parseInt(fields.get(3)),
                fields.get(4),
                fields.get(5),
                fields.subList(FIXED_FIELDS, references),
                new LinkedHashSet<>(fields.subList(references, subjects)),
                new LinkedHashSet<>(fields.subList(subjects, fields.size())),
                NO_BODY);
    }

    /** Passes the {@link #header} and the number of each entry to an action, and reports the progress as a stage. */
    void scan(String stage, ObjLongConsumer<SourceEntry> action) {
        progress.start(stage, count());
        for (long number = 1; number <= count(); number++) {
            action.accept(header(number), number);
            progress.stepTo(number);
        }
        progress.close();
    }
}

package health.countersign.app.proof;

import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.ledger.Transaction;
import health.countersign.ledger.tendermint.BlockProof;
import health.countersign.ledger.tendermint.TransactionProof;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.file.PathUtils;

/** Writes a pack atomically. Its parts are first collected in temporary files next to the target. */
public final class PackWriter implements AutoCloseable {
    /**
     * The timestamp of every ZIP entry: the earliest that the format supports. A fixed value makes packs with equal
     * contents identical.
     */
    private static final LocalDateTime FIXED_TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

    private static final byte[] ZIP_MAGIC = {'P', 'K', 3, 4};

    private final Path target;
    private final Path directory;
    private final List<OutputStream> lanes = new ArrayList<>();
    private final List<OutputStream> proofs = new ArrayList<>();
    private final TreeMap<CardId, OutputStream> cards = new TreeMap<>();
    private final Set<String> attachments = new TreeSet<>();
    private boolean hasMasks;

    /**
     * Starts a pack.
     *
     * @param target the file to write
     * @param lanes the number of lanes
     */
    public PackWriter(Path target, int lanes) throws IOException {
        this.target = target.toAbsolutePath();
        this.directory = Files.createTempDirectory(this.target.getParent(), ".pack-");
        for (int lane = 0; lane < lanes; lane++) {
            this.lanes.add(openFile(PackFormat.lane(lane)));
        }
    }

    /** Appends the next transaction of a lane. */
    public void add(int lane, Transaction tx) throws IOException {
        writeLine(lanes.get(lane), tx.bytes());
    }

    /**
     * Creates the pack's files that hold ledger blocks and inclusion proofs. An inclusion proof shows that a
     * transaction is in a block. After this call, the caller must add a proof for each transaction, and must also add
     * every block that those proofs refer to.
     */
    public void openProofs() throws IOException {
        for (int lane = 0; lane < lanes.size(); lane++) {
            proofs.add(openFile(PackFormat.proofs(lane)));
        }
        proofs.add(openFile(PackFormat.BLOCKS));
    }

    /** Appends a ledger block. Blocks must be added in ascending order of height. */
    public void add(BlockProof block) throws IOException {
        writeLine(proofs.get(lanes.size()), CanonicalJson.bytes(block.tree()));
    }

    /** Appends the proof that a lane's next transaction is contained in a ledger block. */
    public void add(int lane, TransactionProof proof) throws IOException {
        writeLine(proofs.get(lane), CanonicalJson.bytes(proof.tree()));
    }

    /** Adds a card to the pack. Call this before adding the content of any of the card's changes. */
    public void open(CardId card) throws IOException {
        if (!cards.containsKey(card)) {
            cards.put(card, openFile(PackFormat.card(card)));
        }
    }

    /** Appends the content of one change to a card. Call {@link #open} for the card first. */
    public void add(CardId card, DisclosedContent content) throws IOException {
        hasMasks |= !content.masked().isEmpty();
        writeLine(cards.get(card), CanonicalJson.bytes(content.tree()));
    }

    /**
     * Adds an attachment unless the pack already has it. Call {@link #open} for the card first.
     *
     * @param writer writes the attachment into the given file, and returns whether it could
     * @return whether the pack now has the attachment
     */
    public boolean addAttachment(CardId card, Digest plain, Predicate<Path> writer) {
        String name = PackFormat.attachment(card, plain);
        return attachments.contains(name) || (writer.test(stagingPath(name)) && attachments.add(name));
    }

    /** Adds an International Patient Summary, as the FHIR API returned it. */
    void addSummary(byte[] bundle) throws IOException {
        Files.write(stagingPath(PackFormat.SUMMARY), bundle);
    }

    /**
     * Returns whether it is safe to overwrite the file with a pack. It is safe if the file is empty or starts like a
     * ZIP file.
     */
    public static boolean canReplace(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] header = in.readNBytes(ZIP_MAGIC.length);
            return header.length == 0 || Arrays.equals(header, ZIP_MAGIC);
        }
    }

    /** Writes the pack to the target file, including the given consortium file. */
    public void finish(byte[] consortium) throws IOException {
        closeFiles();
        // Write the ZIP to a temporary file first. A temporary file is readable only by its owner, so other users
        // cannot read the patient data in the pack.
        Path temporary = Files.createTempFile(directory, "pack-", ".zip");
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(temporary)))) {
            List<String> files = stagedFiles();
            entry(zip, PackFormat.DESCRIPTION)
                    .write(CanonicalJson.bytes(
                            PackFormat.description(lanes.size(), cards.navigableKeySet(), files, hasMasks)));
            entry(zip, PackFormat.CONSORTIUM).write(consortium);
            for (String file : files) {
                Files.copy(stagingPath(file), entry(zip, file));
            }
        }
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Returns the names of the collected files, in the order in which the archive lists them. */
    private List<String> stagedFiles() {
        List<String> files = new ArrayList<>();
        IntStream.range(0, lanes.size()).mapToObj(PackFormat::lane).forEach(files::add);
        if (!proofs.isEmpty()) {
            files.add(PackFormat.BLOCKS);
            IntStream.range(0, lanes.size()).mapToObj(PackFormat::proofs).forEach(files::add);
        }
        cards.keySet().stream().map(PackFormat::card).forEach(files::add);
        files.addAll(attachments);
        if (Files.exists(stagingPath(PackFormat.SUMMARY))) {
            files.add(PackFormat.SUMMARY);
        }
        return files;
    }

    private static OutputStream entry(ZipOutputStream zip, String name) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(FIXED_TIME);
        zip.putNextEntry(entry);
        return zip;
    }

    private OutputStream openFile(String name) throws IOException {
        return new BufferedOutputStream(Files.newOutputStream(stagingPath(name)));
    }

    private Path stagingPath(String name) {
        return directory.resolve(name.replace('/', '-'));
    }

    private static void writeLine(OutputStream file, byte[] json) throws IOException {
        file.write(json);
        file.write('\n');
    }

    private void closeFiles() throws IOException {
        IOUtils.close(Stream.of(lanes, proofs, cards.values())
                .flatMap(Collection::stream)
                .toArray(OutputStream[]::new));
    }

    /** Deletes the temporary files. A finished pack is kept. */
    @Override
    public void close() throws IOException {
        closeFiles();
        PathUtils.deleteDirectory(directory);
    }
}

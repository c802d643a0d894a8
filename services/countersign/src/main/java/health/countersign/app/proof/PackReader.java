package health.countersign.app.proof;

import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Reads the files in a pack, which is a ZIP archive. It checks file names and sizes before reading any data, but does
 * not verify the data.
 */
public final class PackReader implements AutoCloseable {
    private final ZipFile zip;
    private final NavigableSet<CardId> cards = new TreeSet<>();
    private final Set<String> names = new HashSet<>();

    private final Map<String, NavigableSet<String>> attachments = new HashMap<>();

    private boolean declaresMasks;

    private PackReader(ZipFile zip) {
        this.zip = zip;
    }

    /**
     * Opens a pack.
     *
     * @throws MalformedPackException if the file is not a ZIP file or does not have the structure of a pack
     * @throws IOException if the file cannot be read
     */
    public static PackReader open(Path file) throws IOException {
        ZipFile zip;
        try {
            zip = new ZipFile(file.toFile());
        } catch (ZipException notAZip) {
            throw new MalformedPackException("the file is not a ZIP archive, or is truncated");
        }
        PackReader pack = new PackReader(zip);
        try {
            pack.checkEntries();
            pack.checkExcerpt();
            pack.checkDescription();
            return pack;
        } catch (IOException | MalformedPackException unreadable) {
            zip.close();
            throw unreadable;
        }
    }

    private void checkEntries() {
        if (zip.size() > PackFormat.MAX_FILES) {
            throw new MalformedPackException("the archive exceeds the limit of " + PackFormat.MAX_FILES + " files");
        }
        long bytes = 0;
        for (ZipEntry entry : Collections.list(zip.entries())) {
            if (!names.add(entry.getName())) {
                throw new MalformedPackException("the archive contains a duplicate file name");
            }
            if (entry.getSize() < 0) {
                throw new MalformedPackException("the archive contains a file of unknown size");
            }
            bytes += entry.getSize();
            if (bytes < 0 || bytes > PackFormat.MAX_BYTES) {
                throw new MalformedPackException(
                        "the archive's uncompressed size exceeds the limit of " + PackFormat.MAX_BYTES + " bytes");
            }
            registerEntry(entry.getName());
        }
        boolean complete = names.containsAll(Set.of(PackFormat.DESCRIPTION, PackFormat.CONSORTIUM))
                && IntStream.range(0, lanes()).mapToObj(PackFormat::lane).allMatch(names::contains);
        boolean proven = names.containsAll(IntStream.range(0, count(PackFormat.PROOFS))
                        .mapToObj(PackFormat::proofs)
                        .toList())
                && count(PackFormat.PROOFS) == (hasProofs() ? lanes() : 0);
        if (!proven) {
            throw new MalformedPackException(
                    "the archive's ledger proofs are incomplete: it lacks the file with the ledger blocks,"
                            + " or the proof file of a lane");
        }
        if (!complete) {
            throw new MalformedPackException("pack.json, consortium.json or a lane file is missing");
        }
    }

    private void checkExcerpt() {
        if (isExcerpt() != names.contains(PackFormat.AMENDMENTS) || (isExcerpt() && (lanes() > 0 || hasProofs()))) {
            throw new MalformedPackException(
                    "an excerpt must have changes.jsonl and amendments.jsonl, and no lanes or ledger proofs");
        }
    }

    private void registerEntry(String name) {
        Matcher card = PackFormat.CARD.matcher(name);
        Matcher attachment = PackFormat.ATTACHMENT.matcher(name);
        if (card.matches()) {
            cards.add(new CardId(card.group(1)));
        } else if (attachment.matches() && zip.getEntry("cards/%s.jsonl".formatted(attachment.group(1))) != null) {
            attachments
                    .computeIfAbsent(attachment.group(1), first -> new TreeSet<>())
                    .add(attachment.group(2));
        } else if (!name.equals(PackFormat.DESCRIPTION)
                && !name.equals(PackFormat.CONSORTIUM)
                && !name.equals(PackFormat.BLOCKS)
                && !name.equals(PackFormat.CHANGES)
                && !name.equals(PackFormat.AMENDMENTS)
                && !PackFormat.BUNDLES.contains(name)
                && !PackFormat.PROOFS.matcher(name).matches()
                && !PackFormat.LANE.matcher(name).matches()) {
            throw new MalformedPackException("the archive contains a file that is not part of the pack format");
        }
    }

    /**
     * Checks that the description file {@code pack.json} matches the other files in the archive. This method builds the
     * expected description from the names of those files. The expected description must equal {@code pack.json} byte
     * for byte, because a pack has only one valid encoding.
     */
    private void checkDescription() throws IOException {
        byte[] description = document(PackFormat.DESCRIPTION);
        declaresMasks = Arrays.equals(description, expectedDescription(true));
        if (!declaresMasks && !Arrays.equals(description, expectedDescription(false))) {
            throw new MalformedPackException(
                    "pack.json does not match the files in the archive, or has an unsupported format version");
        }
    }

    private byte[] expectedDescription(boolean hasMasks) {
        return CanonicalJson.bytes(PackFormat.description(lanes(), cards, names, hasMasks));
    }

    /** Returns whether the pack's format version allows masked entries. That of an excerpt always does. */
    boolean allowsMaskedEntries() {
        return declaresMasks;
    }

    /** Returns the number of lane files in the pack. */
    int lanes() {
        return count(PackFormat.LANE);
    }

    private int count(Pattern file) {
        return (int) names.stream().filter(name -> file.matcher(name).matches()).count();
    }

    /** Returns whether the pack has proofs that ledger nodes committed the lanes' transactions. */
    boolean hasProofs() {
        return names.contains(PackFormat.BLOCKS);
    }

    /**
     * Returns a reader for the pack's ledger blocks. The pack's inclusion proofs show that transactions are in these
     * blocks.
     */
    PackLineReader blocks() throws IOException {
        return lines(PackFormat.BLOCKS, PackFormat.MAX_PROOF_LENGTH);
    }

    /**
     * Returns a reader for the proofs that a lane's transactions are on the ledger. The reader returns no lines if the
     * pack has no proof file for the lane.
     */
    PackLineReader proofs(int lane) throws IOException {
        return lines(PackFormat.proofs(lane), PackFormat.MAX_PROOF_LENGTH);
    }

    /** Returns whether the pack is an excerpt, which has single changes instead of lanes. */
    boolean isExcerpt() {
        return names.contains(PackFormat.CHANGES);
    }

    /** Returns a reader for the amendments of an excerpt. */
    PackLineReader amendments() throws IOException {
        return lines(PackFormat.AMENDMENTS, PackFormat.MAX_TRANSACTION_LENGTH);
    }

    /** Returns a reader for the signed changes of an excerpt. */
    PackLineReader changes() throws IOException {
        return lines(PackFormat.CHANGES, PackFormat.MAX_TRANSACTION_LENGTH);
    }

    /** Returns the names of the pack's files that hold FHIR Bundles. */
    public List<String> bundles() {
        return PackFormat.BUNDLES.stream().filter(names::contains).toList();
    }

    byte[] bundle(String name) throws IOException {
        return document(name, PackFormat.MAX_BUNDLE_LENGTH);
    }

    /** Returns the cards whose contents the pack includes. */
    public NavigableSet<CardId> cards() {
        return Collections.unmodifiableNavigableSet(cards);
    }

    /** Returns the consortium file that the pack includes. */
    byte[] consortium() throws IOException {
        return document(PackFormat.CONSORTIUM);
    }

    /**
     * Returns a reader for a lane's transactions, one per line. The reader is empty if the pack has no file for the
     * lane.
     */
    PackLineReader lane(int lane) throws IOException {
        return lines(PackFormat.lane(lane), PackFormat.MAX_TRANSACTION_LENGTH);
    }

    /** Returns a reader for the content of a card's changes, one change per line. */
    PackLineReader card(CardId card) throws IOException {
        return lines(PackFormat.card(card), PackFormat.MAX_CONTENT_LENGTH);
    }

    /**
     * Returns the SHA-256 digests of a card's attachments, in ascending order. The digests are taken from the file
     * names, and are not checked against the file contents.
     */
    List<Digest> attachments(CardId card) {
        return attachments.getOrDefault(card.value(), new TreeSet<>()).stream()
                .map(Digest::new)
                .toList();
    }

    InputStream attachment(CardId card, Digest plain) throws IOException {
        return stream(PackFormat.attachment(card, plain));
    }

    private PackLineReader lines(String name, int maxLength) throws IOException {
        return new PackLineReader(name, stream(name), maxLength);
    }

    private InputStream stream(String name) throws IOException {
        return names.contains(name) ? zip.getInputStream(zip.getEntry(name)) : new ByteArrayInputStream(new byte[0]);
    }

    private byte[] document(String name) throws IOException {
        return document(name, PackFormat.MAX_DOCUMENT_LENGTH);
    }

    private byte[] document(String name, int maxLength) throws IOException {
        try (InputStream in = stream(name)) {
            byte[] bytes = in.readNBytes(maxLength + 1);
            if (bytes.length > maxLength) {
                throw new MalformedPackException(name + " exceeds the size limit");
            }
            return bytes;
        }
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}

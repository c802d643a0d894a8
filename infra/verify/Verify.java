import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.math.BigInteger;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Verifies a Countersign pack: {@code java Verify.java [--require-commit] PACK [CONSORTIUM]}. It needs only JDK 25 or
 * newer, and was written from docs/proof/reference.md, docs/reference/protocol.md and docs/ledger/reference.md
 * without using any Countersign code. The source is ordered top-down, from the overall report to low-level code for
 * signatures and JSON.
 *
 * <p>The exit code is 0 if the pack is valid, 1 if verification finds a problem, and 2 if the input is not a pack.
 * With {@code --require-commit}, it is also 1 if the pack does not prove that the ledger committed its changes.
 */
public final class Verify {

    public static void main(String[] arguments) {
        System.exit(run(arguments, System.out, System.err));
    }

    /** Runs the verifier like {@code main}, but returns the exit code instead of exiting the JVM. */
    static int run(String[] commandLine, PrintStream out, PrintStream err) {
        String[] arguments = Arrays.stream(commandLine)
                .filter(each -> !each.equals("--require-commit"))
                .toArray(String[]::new);
        if (arguments.length < 1 || arguments.length > 2) {
            err.println("usage: java Verify.java [--require-commit] PACK [CONSORTIUM]");
            return 2;
        }
        for (String file : arguments) {
            if (!Files.exists(Path.of(file))) {
                err.println("file not found: " + file);
                return 2;
            }
        }
        try (Pack pack = new Pack(new ZipFile(new File(arguments[0])))) {
            Consortium trusted = arguments.length == 2 ? trusted(Path.of(arguments[1])) : null;
            Report report = verify(pack, trusted);
            if (arguments.length < commandLine.length) {
                report.requireCommit();
            }
            report.lines.forEach(out::println);
            if (report.valid) {
                out.println("checked: signatures and integrity, which prove who recorded what;"
                        + " this is not a clinical review");
            }
            out.println(report.valid ? "verified" : "NOT VERIFIED");
            return report.valid ? 0 : 1;
        } catch (InvalidInput | IOException failure) {
            err.println("cannot verify %s: %s".formatted(arguments[0], failure.getMessage()));
            return 2;
        }
    }

    private static Consortium trusted(Path file) throws IOException {
        try {
            return Consortium.of(Files.readAllBytes(file));
        } catch (InvalidInput malformed) {
            throw new InvalidInput(
                    "%s is not a valid consortium file (expected %s); get the file from a member that you trust"
                            .formatted(file, malformed.getMessage()));
        }
    }

    /** Thrown for malformed or invalid input. Callers can catch it to add the problem to the verification report. */
    static final class InvalidInput extends RuntimeException {
        private static final long serialVersionUID = 1L;

        InvalidInput(String message) {
            super(message);
        }
    }

    /**
     * Throws {@link InvalidInput} unless the condition holds. For checks of the ZIP file, the message states the
     * problem, such as "a lane file is missing". For checks of JSON, it states what was expected, such as "a list".
     */
    static void require(boolean condition, String message) {
        if (!condition) {
            throw new InvalidInput(message);
        }
    }

    // ---- the verdict ------------------------------------------------------------------------------------------------

    static final class Report {
        final List<String> lines = new ArrayList<>();
        /** The valid changes to the pack's cards. */
        final List<CardChange> changes = new ArrayList<>();

        boolean valid = true;
        boolean hasValidBlocks;

        /** Adds a flaw unless each change is proven to be in a valid ledger block. */
        void requireCommit() {
            long proven = changes.stream().filter(each -> each.time != null).count();
            add(
                    "commit proof: ",
                    ", %,d of %,d changes".formatted(proven, changes.size()),
                    hasValidBlocks && proven == changes.size() ? List.of() : List.of(explain("commit-unproven")));
        }

        void add(String title, String rest, List<String> flaws) {
            lines.add(title + (flaws.isEmpty() ? "valid" : "INVALID") + rest);
            flaws.forEach(flaw -> lines.add("  " + flaw));
            valid &= flaws.isEmpty();
        }
    }

    static Report verify(Pack pack, Consortium trusted) throws IOException {
        Report report = new Report();
        // Read the file outside the try block. An oversized file must end the run with exit code 2 (not a pack),
        // instead of being reported as an invalid consortium.
        byte[] consortiumFile = pack.document("consortium.json");
        Consortium consortium;
        try {
            consortium = Consortium.of(consortiumFile);
        } catch (InvalidInput malformed) {
            report.add("consortium: ", "", List.of(explain("consortium")));
            return report;
        }
        if (trusted != null
                && !(trusted.document.hash.equals(consortium.document.hash)
                        && trusted.lanes.equals(consortium.lanes)
                        && canonicalJson(trusted.ledger).equals(canonicalJson(consortium.ledger)))) {
            report.add("consortium: ", "", List.of(explain("foreign")));
            return report;
        }
        report.lines.add("consortium %s version %d (%s): %s"
                .formatted(
                        consortium.document.version.get(0),
                        consortium.document.version.get(1),
                        consortium.document.hash,
                        trusted == null
                                ? "from the pack itself, compare it with a file that you trust"
                                : "the same as in the file that you gave"));
        require(
                pack.lanes <= consortium.lanes.size(),
                "the archive contains more lanes than its consortium file defines");
        require(
                !pack.proofs || consortium.ledger != null,
                "the archive contains ledger proofs, but its consortium file does not identify a Tendermint"
                        + " chain to check them against");
        Map<String, CardChange> valid =
                pack.excerpt ? verifyExcerpt(pack, consortium, report) : verifyLanes(pack, consortium, report);
        Map<String, String> attachments = new HashMap<>();
        for (String card : pack.cards) {
            verifyCard(pack, card, valid, report).ifPresent(evidence -> attachments.put(card, evidence));
        }
        for (String bundle : pack.bundles) {
            new BundleVerifier(bundle, valid).verify(pack.document(bundle, Pack.MAX_BUNDLE_BYTES), report);
        }
        reportEvidence(pack, valid, attachments, report);
        return report;
    }

    /** Adds the lines that state what the pack proves about each change, and what it does not prove. */
    static void reportEvidence(
            Pack pack, Map<String, CardChange> valid, Map<String, String> attachments, Report report) {
        Map<String, List<CardChange>> ofCards = new HashMap<>();
        valid.values()
                .forEach(reported -> ofCards.computeIfAbsent(reported.change.card(), card -> new ArrayList<>())
                        .add(reported));
        for (String card : pack.cards) {
            List<CardChange> changes = ofCards.getOrDefault(card, List.of());
            markErased(changes);
            report.changes.addAll(changes);
            long opened = changes.stream().filter(reported -> reported.content).count();
            report.lines.add(
                    "evidence on card %s: %,d of %,d changes with content".formatted(card, opened, changes.size()));
            Optional.ofNullable(attachments.get(card)).ifPresent(report.lines::add);
            changes.forEach(reported -> report.lines.add(reported.line()));
        }
        for (String bundle : pack.bundles) {
            report.lines.add(("limits of %s: its entries are signed, but their selection and any generated narrative"
                            + " are not; entries may have been left out")
                    .formatted(bundle));
        }
        if (pack.excerpt) {
            report.lines.add("limits of this excerpt: it proves who signed and countersigned each change, but not"
                    + " that the ledger committed the change, or that no later change replaced it");
        }
    }

    /**
     * Marks the changes whose content was erased. An erasure is itself a change. Erasing a whole card removes the
     * content of all its changes. Erasing a section spares the changes that were written afterward. Such changes list
     * the section's latest erasure as a dependency.
     */
    static void markErased(List<CardChange> changes) {
        Map<String, Change> latest = new HashMap<>();
        changes.forEach(reported -> reported.change.erases().forEach(section -> latest.put(section, reported.change)));
        for (CardChange reported : changes) {
            Change erasure = latest.get(reported.change.section());
            if (erasure != null
                    && reported.change.erases().isEmpty()
                    && (erasure.erasesCard() || !reported.change.needs(erasure.id))) {
                reported.erasedBy = erasure.id;
            }
        }
    }

    /**
     * Verifies all lanes and returns the valid changes of the pack's cards. Amendments to the consortium document are
     * always committed on lane 0 before the other lanes, so lane 0 is verified first.
     */
    static Map<String, CardChange> verifyLanes(Pack pack, Consortium consortium, Report report) throws IOException {
        List<Epoch> epochs = new ArrayList<>(List.of(new Epoch(consortium.document, consortium.ledger, null, null)));
        BlockVerifier blocks = null;
        if (consortium.ledger != null) {
            // An amendment to the consortium document can add Tendermint validators, and they may sign blocks before
            // the amendment takes effect. So collect all amendments before verifying any block. Reading lane 0 is
            // enough, because every amendment is committed there first.
            new Lane(consortium, epochs, 0).verify(pack, null);
            blocks = new BlockVerifier(epochs, pack);
        }
        int top = report.lines.size();
        if (blocks != null) {
            report.lines.add(blocks.line());
            report.hasValidBlocks = blocks.validBlocks > 0;
        }
        Map<String, CardChange> valid = new LinkedHashMap<>();
        for (int number = 0; number < consortium.lanes.size(); number++) {
            Lane lane = new Lane(consortium, epochs, number);
            lane.verify(pack, blocks);
            report.add(
                    "lane %d: ".formatted(number),
                    ", %,d transactions, %,d changes".formatted(lane.transactions, (long) lane.committed.size()),
                    lane.flaws);
            valid.putAll(lane.reported);
        }
        report.lines.addAll(top, epochs.stream().skip(1).map(Epoch::line).toList());
        return valid;
    }

    /** Verifies the amendments and changes of an excerpt, which has no lanes, and returns the valid changes. */
    static Map<String, CardChange> verifyExcerpt(Pack pack, Consortium consortium, Report report) throws IOException {
        List<Epoch> epochs = new ArrayList<>(List.of(new Epoch(consortium.document, consortium.ledger, null, null)));
        List<String> flaws = new ArrayList<>();
        try (LineReader lines = pack.lines("amendments.jsonl", Pack.MAX_TRANSACTION_BYTES)) {
            for (byte[] json = lines.next(); json != null && flaws.isEmpty(); json = lines.next()) {
                String fault = enterEpoch(json, epochs);
                if (fault != null) {
                    flaws.add("amendment %d: %s".formatted(epochs.size(), explain(fault)));
                }
            }
        }
        Map<String, CardChange> valid = new LinkedHashMap<>();
        try (LineReader lines = pack.lines("changes.jsonl", Pack.MAX_TRANSACTION_BYTES)) {
            long line = 0;
            for (byte[] json = lines.next(); json != null; json = lines.next()) {
                line++;
                String fault = addExcerptChange(json, epochs, valid);
                if (fault != null) {
                    flaws.add("change %d: %s".formatted(line, explain(fault)));
                }
            }
        }
        epochs.stream().skip(1).map(Epoch::line).forEach(report.lines::add);
        report.add("excerpt: ", ", %,d changes".formatted(valid.size()), flaws);
        return valid;
    }

    /** Adds the epoch that an excerpt's amendment starts. Returns an error code, or null if the amendment is valid. */
    static String enterEpoch(byte[] json, List<Epoch> epochs) {
        Amendment amendment;
        try {
            amendment = Amendment.of(readCanonical(json));
        } catch (InvalidInput unreadable) {
            return "amendment";
        }
        Epoch before = epochs.get(epochs.size() - 1);
        if (!amendment.isValid(before)) {
            return "amendment";
        }
        if (!Amendment.KNOWN_FEATURES.containsAll(amendment.features)) {
            return "unknown-form";
        }
        epochs.add(new Epoch(amendment.document, amendment.ledger, amendment, before));
        return null;
    }

    /** Adds an excerpt's change to the valid changes. Returns an error code, or null if the change is valid. */
    static String addExcerptChange(byte[] json, List<Epoch> epochs, Map<String, CardChange> valid) {
        Change change;
        long version;
        try {
            Map<String, Object> line = fields(readCanonical(json), "change", "version");
            change = Change.of(line.get("change"));
            version = number(line.get("version"));
        } catch (InvalidInput unreadable) {
            return "change-unreadable";
        }
        if (version < 1 || version > epochs.size()) {
            return "consortium-version";
        }
        Epoch epoch = epochs.get((int) version - 1);
        String fault = change.membershipFault(epoch, change.lane(epoch));
        Function<String, Map<String, Object>> headers =
                id -> valid.containsKey(id) ? valid.get(id).change.header : null;
        fault = fault == null ? change.relationshipFault(epoch, headers) : fault;
        fault = fault == null ? change.signatureFault(epoch) : fault;
        return fault == null && valid.putIfAbsent(change.id, new CardChange(change)) != null ? "repeated" : fault;
    }

    /** A valid change of a card in the pack, and what the pack proves about it. */
    static final class CardChange {
        final Change change;
        /** The refusals of this change that came too late to count, because it was already in a batch. */
        final List<ReviewResponse> late = new ArrayList<>();
        /**
         * The timestamp of the ledger block that contains the change, or null if the pack does not prove which block
         * that is.
         */
        String time;
        /** Whether the pack has the change's content, and that content matches the hash that the author signed. */
        boolean content;

        /** The entries that the content discloses. They are kept only if the pack has a Bundle to compare them with. */
        List<SignedEntry> entries = List.of();

        /** The id of the change that erased this change's content, or null. */
        String erasedBy;

        CardChange(Change change) {
            this.change = change;
        }

        String line() {
            List<ReviewResponse> approvals =
                    change.responses.stream().filter(each -> each.basis != null).toList();
            List<ReviewResponse> refusals =
                    change.responses.stream().filter(each -> each.basis == null).toList();
            return "evidence on change %s: %s by %s".formatted(change.id, change.section(), change.author())
                    + responses("; approved by ", approvals)
                    + responses("; refused by ", refusals)
                    + responses("; refused too late by ", late)
                    + (time == null ? "; no block time" : "; block time " + time)
                    + audience()
                    + (content ? "; with content" : isWithheld() ? "; content withheld" : "; without content")
                    + (erasedBy == null ? "" : "; erased by " + erasedBy)
                    + (change.erases().isEmpty() ? "" : "; erases the " + (change.erasesCard() ? "card" : "section"));
        }

        private boolean isWithheld() {
            return change.audience() != null && erasedBy == null;
        }

        private String audience() {
            if (change.audience() == null) {
                return "";
            }
            Set<String> members = names(change.audience().get("members"), "a valid organization id");
            return "; restricted (%s) to %s".formatted(change.audience().get("level"), String.join(", ", members));
        }

        private static String responses(String title, List<ReviewResponse> responses) {
            List<String> descriptions = responses.stream()
                    .map(each -> "%s (%s)".formatted(each.organization, each.basis != null ? each.basis : each.codes()))
                    .toList();
            return descriptions.isEmpty() ? "" : title + String.join(", ", descriptions);
        }
    }

    /** Matches an entry's reference to an attachment: its size, its hash, the hash of its ciphertext and its key. */
    static final Pattern ATTACHMENT = Pattern.compile(String.join(
            "\\s*+",
            "\"_(?:data|url)\"",
            ":",
            "\\{",
            "\"extension\"",
            ":",
            "\\[",
            "\\{",
            "\"url\"",
            ":",
            "\"https://countersign\\.health/attachment\"",
            ",",
            "\"valueString\"",
            ":",
            "\"([1-9][0-9]{0,8}) ([0-9a-f]{64}) [0-9a-f]{64} [0-9a-f]{64}\"",
            "\\}",
            "\\]",
            "\\}"));

    /**
     * Verifies a card's file in the pack. Each line must hold the content of a valid change to this card, and must
     * match the hash in that change's header.
     *
     * @return a summary of the card's attachments for the report, or empty if the card has none
     */
    static Optional<String> verifyCard(Pack pack, String card, Map<String, CardChange> valid, Report report)
            throws IOException {
        Set<String> named = new HashSet<>();
        List<String> flaws = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        long line = 0;
        try (LineReader lines = pack.lines("cards/" + card + ".jsonl", Pack.MAX_CONTENT_BYTES)) {
            for (byte[] json = lines.next(); json != null; json = lines.next()) {
                line++;
                Optional<String> flaw = contentFlaw(pack, json, card, line, valid, seen);
                flaw.ifPresent(flaws::add);
                named.addAll(flaw.isEmpty() ? attachmentsOf(json) : List.of());
            }
        }
        long contents = line - flaws.size();
        long files = verifyAttachments(pack, card, named, flaws);
        report.add("card %s: ".formatted(card), ", %,d contents".formatted(contents), flaws);
        return Optional.of("evidence on card %s: %,d of %,d attachments".formatted(card, files, named.size()))
                .filter(evidence -> !named.isEmpty());
    }

    /**
     * Returns the hashes of the attachments that a change's FHIR resources reference. The given content must already be
     * verified.
     */
    static List<String> attachmentsOf(byte[] content) {
        List<?> leaves = list(fields(readCanonical(content), "change", "leaves").get("leaves"));
        List<String> hashes = new ArrayList<>();
        for (List<byte[]> values : disclosedEntries(leaves)) {
            String entry = new String(values.get(0), StandardCharsets.ISO_8859_1);
            ATTACHMENT
                    .matcher(entry)
                    .results()
                    .filter(found -> Long.parseLong(found.group(1)) <= 100L << 20)
                    .forEach(found -> hashes.add(found.group(2)));
        }
        return hashes;
    }

    /** Returns the seven leaf values of each entry that is not masked. The leaves must already be verified. */
    static List<List<byte[]>> disclosedEntries(List<?> leaves) {
        List<List<byte[]>> entries = new ArrayList<>();
        for (int first = 0; first < leaves.size(); first += 7) {
            if (list(leaves.get(first)).size() == 2) {
                entries.add(leaves.subList(first, first + 7).stream()
                        .map(leaf -> base64(list(leaf).get(1), -1))
                        .toList());
            }
        }
        return entries;
    }

    /**
     * Verifies a card's attachment files, and returns the number that pass. Each file must match the hash in its name,
     * and must be referenced by a FHIR resource that passed verification.
     */
    static long verifyAttachments(Pack pack, String card, Set<String> named, List<String> flaws) throws IOException {
        long files = 0;
        for (String hash : pack.attachments.getOrDefault(card, new TreeSet<>())) {
            if (!named.contains(hash)) {
                flaws.add("attachment %s: %s".formatted(hash, explain("attachment-unknown")));
            } else if (!pack.hash("attachments/" + card + "/" + hash).equals(hash)) {
                flaws.add("attachment %s: %s".formatted(hash, explain("attachment-differs")));
            } else {
                files++;
            }
        }
        return files;
    }

    static Optional<String> contentFlaw(
            Pack pack, byte[] json, String card, long line, Map<String, CardChange> valid, Set<String> seen) {
        Map<String, Object> content;
        String commitment;
        try {
            content = fields(readCanonical(json), "change", "leaves");
            hex(content.get("change"), 32);
            commitment = commitment(list(content.get("leaves")), pack.excerpt || pack.masks);
        } catch (InvalidInput unreadable) {
            return Optional.of("content %d: %s".formatted(line, explain("content-unreadable")));
        }
        String change = (String) content.get("change");
        CardChange known = valid.get(change);
        String code = null;
        if (known == null || !known.change.card().equals(card)) {
            code = "content-unknown";
        } else if (!seen.add(change)) {
            code = "content-repeated";
        } else if (!commitment.equals(known.change.header.get("commitment"))) {
            code = "commitment";
        } else {
            known.content = true;
            if (!pack.bundles.isEmpty()) {
                known.entries = disclosedEntries(list(content.get("leaves"))).stream()
                        .map(values -> SignedEntry.of(known.change, values))
                        .toList();
            }
        }
        return Optional.ofNullable(code)
                .map(flaw -> "content %d of change %s: %s".formatted(line, change, explain(flaw)));
    }

    /**
     * Computes the hash of a change's content from its Merkle leaves. The hash covers the leaf count and the Merkle
     * root (RFC 6962). Each FHIR resource has seven leaves: one for the whole resource and six for selected fields. A
     * leaf consists of a 32-byte random salt and a value.
     *
     * @param allowsMasks whether all but one of the resources may be masked. Their leaves are then given as hashes.
     */
    static String commitment(List<?> leaves, boolean allowsMasks) {
        require(!leaves.isEmpty() && leaves.size() <= 70_000 && leaves.size() % 7 == 0, "seven leaves for each entry");
        List<byte[]> hashes = new ArrayList<>();
        for (int index = 0; index < leaves.size(); index++) {
            if (allowsMasks && list(leaves.get(index - index % 7)).size() == 1) {
                hashes.add(HexFormat.of()
                        .parseHex(hex(tuple(leaves.get(index), 1).get(0), 32)));
            } else {
                List<?> pair = tuple(leaves.get(index), 2);
                hashes.add(sha256(new byte[] {0}, base64(pair.get(0), 32), base64(pair.get(1), -1)));
            }
        }
        require(leaves.stream().anyMatch(leaf -> list(leaf).size() == 2), "at least one entry that is not masked");
        return toHex(sha256(statement("commitment", List.of((long) hashes.size(), toHex(merkleRoot(hashes))))));
    }

    static byte[] merkleRoot(List<byte[]> hashes) {
        if (hashes.size() == 1) {
            return hashes.get(0);
        }
        int split = Integer.highestOneBit(hashes.size() - 1);
        return sha256(
                new byte[] {1}, merkleRoot(hashes.subList(0, split)), merkleRoot(hashes.subList(split, hashes.size())));
    }

    // ---- FHIR Bundles -----------------------------------------------------------------------------------------------

    /** One version of a FHIR resource, as its author signed it. */
    record SignedEntry(String card, String change, String type, String id, byte[] body) {
        private static final Pattern RELATIVE =
                Pattern.compile("([A-Z][A-Za-z]{1,63})/([A-Za-z0-9.-]{1,64})(/_history/[A-Za-z0-9.-]{1,64})?");
        private static final Pattern PATIENT_URL =
                Pattern.compile("https?://.*/Patient/([A-Za-z0-9.-]{1,64})(/_history/.*)?");

        static SignedEntry of(Change change, List<byte[]> values) {
            String type = new String(values.get(1), StandardCharsets.UTF_8);
            String id = new String(values.get(2), StandardCharsets.UTF_8);
            return new SignedEntry(change.card(), change.id, type, id, values.get(0));
        }

        /** Returns the id that identifies the resource on every organization's server. */
        String globalId() {
            return toHex(sha256(utf8(card + " " + type + "/" + id + " 0"))).substring(0, 32);
        }

        boolean hasUuid() {
            return id.matches("(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
        }

        /** Returns the parsed resource, or null if its author signed malformed JSON. */
        Object resource() {
            try {
                return Json.readFhir(body);
            } catch (InvalidInput malformed) {
                return null;
            }
        }

        /** Returns whether a reference in a signed entry of the given card identifies this entry. */
        boolean isTargetOf(String reference, String fromCard) {
            boolean sameCard = card.equals(fromCard);
            Matcher relative = RELATIVE.matcher(reference);
            if (relative.matches()) {
                String wanted = relative.group(2);
                return relative.group(1).equals(type)
                        && (wanted.equals(globalId())
                                || (wanted.equals(id) && (sameCard || id.matches("[0-9a-f]{32}"))));
            }
            Matcher url = PATIENT_URL.matcher(reference);
            Map<String, Object> searched = reference.startsWith(type + "?") ? searchedIdentifier(reference) : null;
            return sameCard
                    && (reference.equals("urn:uuid:" + id)
                            || (url.matches()
                                    && type.equals("Patient")
                                    && url.group(1).equals(id))
                            || (searched != null && hasIdentifier(searched)));
        }

        private boolean hasIdentifier(Map<String, Object> searched) {
            return elements(at(resource(), "identifier")).stream()
                    .anyMatch(each -> searched.keySet().stream()
                            .allMatch(key -> searched.get(key).equals(at(each, key))));
        }

        /** Returns the Identifier in a reference such as {@code Practitioner?identifier=system|value}, or null. */
        static Map<String, Object> searchedIdentifier(String reference) {
            Matcher search =
                    Pattern.compile("[A-Z][A-Za-z]+\\?identifier=([^&]+)").matcher(reference);
            if (!search.matches()) {
                return null;
            }
            String token = search.group(1).replace("+", "%2B");
            try {
                token = URLDecoder.decode(token, StandardCharsets.UTF_8);
            } catch (IllegalArgumentException notEncoded) {
                // The token is used as it is.
            }
            int bar = token.indexOf('|');
            String value = token.substring(bar + 1);
            return bar > 0 ? Map.of("system", token.substring(0, bar), "value", value) : Map.of("value", value);
        }

        /** Returns a copy of a signed Reference in which the literal reference is replaced by a logical one. */
        static Map<String, Object> toLogicalReference(Map<String, Object> signed) {
            Map<String, Object> logical = new HashMap<>(signed);
            String reference = (String) logical.remove("reference");
            Matcher relative = RELATIVE.matcher(reference);
            Map<String, Object> identifier = searchedIdentifier(reference);
            if (reference.startsWith("urn:uuid:")) {
                identifier = Map.of("system", "urn:ietf:rfc:4122", "value", reference.substring(9));
            } else if (relative.matches()) {
                identifier = Map.of("value", relative.group(2));
            }
            if (identifier != null) {
                logical.putIfAbsent("identifier", identifier);
            } else if (!logical.containsKey("identifier")) {
                logical.putIfAbsent("display", reference);
            }
            Matcher typed = Pattern.compile("([A-Z][A-Za-z]{1,63})\\?.*", Pattern.DOTALL)
                    .matcher(reference);
            Matcher absolute = Pattern.compile("https?://.*?" + RELATIVE).matcher(reference);
            for (Matcher form : List.of(relative, typed, absolute)) {
                if (form.matches()) {
                    logical.putIfAbsent("type", form.group(1));
                }
            }
            return logical;
        }
    }

    /**
     * An entry of a Bundle.
     *
     * @param name the end of its {@code fullUrl}, as {@code Type/id}
     * @param source the signed entry that it claims to show, or null if the pack has none
     */
    record BundleEntry(String fullUrl, String name, Object resource, SignedEntry source) {
        boolean is(String type) {
            return type.equals(at(resource, "resourceType"));
        }
    }

    /** Compares each entry of a FHIR Bundle in the pack with the entry that was signed. */
    static final class BundleVerifier {
        private static final Pattern NAME = Pattern.compile("(?:.*/)?([A-Z][A-Za-z]{1,63}/[A-Za-z0-9.-]{1,64})");

        private final String file;
        private final boolean isSummary;
        private final Map<String, CardChange> changes;
        /** The signed entries, by change and by each name that a server may give them. */
        private final Map<String, SignedEntry> signed = new HashMap<>();
        /** The latest signed version of each resource, by global id. */
        private final Map<String, SignedEntry> latest = new LinkedHashMap<>();

        private final List<SignedEntry> patients = new ArrayList<>();
        private final Map<String, BundleEntry> byName = new HashMap<>();
        private final Set<String> patientCards = new HashSet<>();
        private String base;

        BundleVerifier(String file, Map<String, CardChange> changes) {
            this.file = file;
            this.isSummary = file.equals("summary.json");
            this.changes = changes;
            for (CardChange change : changes.values()) {
                for (SignedEntry entry : change.entries) {
                    signed.put(entry.change + entry.type + "/" + entry.id, entry);
                    signed.put(entry.change + entry.type + "/" + entry.globalId(), entry);
                    latest.put(entry.globalId(), entry);
                }
            }
            latest.values().stream()
                    .filter(entry -> entry.type.equals("Patient"))
                    .forEach(patients::add);
        }

        void verify(byte[] json, Report report) {
            List<BundleEntry> entries = read(json);
            List<String> flaws = new ArrayList<>();
            if (entries.isEmpty() || (isSummary && !entries.get(0).is("Composition"))) {
                report.add(file + ": ", ", 0 signed entries", List.of(explain("bundle-unreadable")));
                return;
            }
            BundleEntry first = entries.get(0);
            base = first.fullUrl.substring(0, first.fullUrl.length() - first.name.length());
            entries.forEach(entry -> byName.putIfAbsent(entry.name, entry));
            entries.stream()
                    .filter(entry -> entry.is("Patient") && entry.source != null)
                    .findFirst()
                    .ifPresent(patient -> addLinkedCards(patient.source.card));
            long matching = 0;
            for (int index = 0; index < entries.size(); index++) {
                BundleEntry entry = entries.get(index);
                String flaw = flaw(entry, index);
                if (flaw != null) {
                    flaws.add("entry %d (%s): %s".formatted(index + 1, entry.name, flaw));
                } else if (entry.source != null) {
                    matching++;
                }
            }
            report.add(file + ": ", ", %,d signed entries".formatted(matching), flaws);
        }

        private List<BundleEntry> read(byte[] json) {
            Object bundle;
            try {
                bundle = Json.readFhir(json);
            } catch (InvalidInput malformed) {
                return List.of();
            }
            List<BundleEntry> entries = new ArrayList<>();
            for (Object entry :
                    "Bundle".equals(at(bundle, "resourceType")) ? elements(at(bundle, "entry")) : List.of()) {
                String fullUrl = at(entry, "fullUrl") instanceof String text ? text : "";
                Matcher matcher = NAME.matcher(fullUrl);
                String name = matcher.matches() ? matcher.group(1) : "";
                Object resource = at(entry, "resource");
                SignedEntry source = signed.get(at(resource, "meta", "versionId") + name);
                entries.add(new BundleEntry(fullUrl, name, resource, source));
            }
            return entries;
        }

        /** Adds a card, and every card that a signed Patient on it links to. */
        private void addLinkedCards(String card) {
            if (!patientCards.add(card)) {
                return;
            }
            for (SignedEntry patient : patients) {
                for (Object link : patient.card.equals(card) ? elements(at(patient.resource(), "link")) : List.of()) {
                    String reference = String.valueOf(at(link, "other", "reference"));
                    patients.stream()
                            .filter(other -> other.isTargetOf(reference, other.hasUuid() ? other.card : card))
                            .forEach(other -> addLinkedCards(other.card));
                }
            }
        }

        /** Returns the code and explanation of an entry's first flaw, or null if it has none. */
        private String flaw(BundleEntry entry, int index) {
            if (!isSummary && entry.is("OperationOutcome")) {
                return null;
            }
            Object id = at(entry.resource, "id");
            if (entry.name.isEmpty()
                    || !entry.fullUrl.equals(base + entry.name)
                    || byName.get(entry.name) != entry
                    || !entry.name.startsWith(at(entry.resource, "resourceType") + "/")
                    || (id != null && !entry.name.endsWith("/" + id))) {
                return explain("entry-address");
            }
            if (entry.source == null) {
                return isSummary ? generatedFlaw(entry, index) : explain("entry-unsigned");
            }
            SignedEntry source = entry.source;
            String path =
                    difference(withoutServerFields(source.resource()), withoutServerFields(entry.resource), source);
            if (path != null) {
                return explain("entry-differs") + " at " + (path.isEmpty() ? "/" : path.replaceAll("[^\\w/]", "?"));
            }
            if (latest.get(source.globalId()) != source) {
                return explain("entry-outdated");
            }
            return patientCards.contains(source.card) || source.card.matches("0{8}-.{4}-8.*")
                    ? null
                    : explain("entry-patient");
        }

        /** Checks the entries that a server generates for a summary: the Composition, Provenances and members. */
        private String generatedFlaw(BundleEntry entry, int index) {
            CardChange change = entry.is("Provenance") ? changes.get(entry.name.substring(11)) : null;
            boolean generated = index == 0 || change != null || entry.name.startsWith("Organization/00000000-");
            if (!generated || at(entry.resource, "contained") != null) {
                return explain("entry-unsigned");
            }
            if (!resolves(entry.resource)) {
                return explain("entry-reference");
            }
            return change == null || describes(entry.resource, change.change) ? null : explain("entry-provenance");
        }

        private boolean resolves(Object tree) {
            Collection<?> children = tree instanceof Map<?, ?> map ? map.values() : elements(tree);
            return !(at(tree, "reference") instanceof String name && !byName.containsKey(name))
                    && children.stream().allMatch(this::resolves);
        }

        private boolean describes(Object provenance, Change change) {
            List<String> approvers = change.responses.stream()
                    .filter(response -> response.basis != null)
                    .map(response -> response.organization)
                    .toList();
            return agents(provenance, "author").equals(List.of(change.author()))
                    && agents(provenance, "verifier").equals(approvers)
                    && elements(at(provenance, "target")).stream()
                            .map(target -> byName.get(at(target, "reference")))
                            .allMatch(target ->
                                    target != null && change.id.equals(at(target.resource, "meta", "versionId")));
        }

        private static List<Object> agents(Object provenance, String role) {
            return elements(at(provenance, "agent")).stream()
                    .filter(agent -> elements(at(agent, "type", "coding")).stream()
                            .anyMatch(coding -> role.equals(at(coding, "code"))))
                    .map(agent -> at(agent, "who", "identifier", "value"))
                    .toList();
        }

        /** Returns a copy of a resource without the id, version, time and tags that each server sets. */
        private static Object withoutServerFields(Object resource) {
            if (!(resource instanceof Map)) {
                return resource;
            }
            Map<String, Object> copy = new HashMap<>(object(resource));
            Map<String, Object> meta =
                    new HashMap<>(copy.get("meta") instanceof Map ? object(copy.get("meta")) : Map.of());
            meta.keySet().removeAll(Set.of("versionId", "lastUpdated"));
            meta.put(
                    "tag",
                    elements(meta.get("tag")).stream()
                            .filter(tag -> !"https://countersign.health/states".equals(at(tag, "system")))
                            .toList());
            copy.put("meta", meta);
            copy.remove("id");
            return copy;
        }

        /** Returns the path of the first difference between a signed and a shown value, or null if there is none. */
        private String difference(Object signedValue, Object shown, SignedEntry source) {
            if (signedValue instanceof Map && shown instanceof Map) {
                Map<String, Object> expected = expectedObject(object(signedValue), object(shown), source);
                Set<String> keys = new TreeSet<>(expected.keySet());
                keys.addAll(object(shown).keySet());
                for (String key : keys) {
                    String path = difference(expected.get(key), at(shown, key), source);
                    if (path != null) {
                        return "/" + key + path;
                    }
                }
                return null;
            }
            if (signedValue instanceof List<?> left && shown instanceof List<?> right && left.size() == right.size()) {
                for (int index = 0; index < left.size(); index++) {
                    String path = difference(left.get(index), right.get(index), source);
                    if (path != null) {
                        return "/" + index + path;
                    }
                }
                return null;
            }
            return Objects.equals(signedValue, shown) ? null : "";
        }

        /** Applies to a signed object those permitted edits of references and attachments that the shown one has. */
        private Map<String, Object> expectedObject(
                Map<String, Object> signedObject, Map<String, Object> shown, SignedEntry source) {
            Map<String, Object> expected = new HashMap<>(signedObject);
            if (expected.get("reference") instanceof String reference && !reference.startsWith("#")) {
                if (!shown.containsKey("reference")) {
                    return SignedEntry.toLogicalReference(signedObject);
                }
                boolean same = shown.get("reference") instanceof String name && isSameTarget(reference, name, source);
                expected.put("reference", same ? shown.get("reference") : Boolean.FALSE);
            }
            if (!shown.containsKey("_url") && attachmentHash(expected.get("_url")) != null) {
                expected.remove("_url");
            }
            if (shown.get("data") instanceof String data && hasHash(data, attachmentHash(expected.get("_data")))) {
                expected.remove("_data");
                expected.put("data", data);
            }
            return expected;
        }

        private boolean isSameTarget(String reference, String name, SignedEntry source) {
            BundleEntry target = byName.get(name);
            if (target == null) {
                // A whole record can name entries that the reader was not allowed to see.
                return name.equals(reference)
                        || (!isSummary && SignedEntry.RELATIVE.matcher(name).matches());
            }
            if (target.source == null) {
                // An unsigned target has its own flaw, unless it is generated.
                return name.equals(reference)
                        || !(target.is("Organization") || target.is("Provenance") || target.is("Composition"));
            }
            return target.source.isTargetOf(reference, source.card)
                    || (target.is("Patient")
                            && patients.stream()
                                    .anyMatch(patient -> patient.isTargetOf(reference, source.card)
                                            && patientCards.contains(patient.card)));
        }

        /** Returns the SHA-256 hash in a signed reference to an attachment file, or null for any other value. */
        private static String attachmentHash(Object element) {
            List<?> extensions = elements(at(element, "extension"));
            Object extension = extensions.size() == 1 ? extensions.get(0) : null;
            String[] parts = String.valueOf(at(extension, "valueString")).split(" ", -1);
            return "https://countersign.health/attachment".equals(at(extension, "url")) && parts.length == 4
                    ? parts[1]
                    : null;
        }

        private static boolean hasHash(String base64, String hash) {
            try {
                return hash != null
                        && toHex(sha256(Base64.getDecoder().decode(base64))).equals(hash);
            } catch (IllegalArgumentException notBase64) {
                return false;
            }
        }
    }

    /** Returns the value at a path of field names, or null if there is none. */
    static Object at(Object tree, String... path) {
        Object value = tree;
        for (String field : path) {
            value = value instanceof Map<?, ?> map ? map.get(field) : null;
        }
        return value;
    }

    /** Returns the elements of a list. Any other value has none. */
    static List<?> elements(Object tree) {
        return tree instanceof List<?> list ? list : List.of();
    }

    // ---- the pack ---------------------------------------------------------------------------------------------------

    /** The pack's ZIP file. File names and sizes are checked before any data is read. */
    static final class Pack implements AutoCloseable {
        static final int MAX_TRANSACTION_BYTES = 1 << 20;
        static final int MAX_PROOF_BYTES = 4 << 20;
        static final int MAX_CONTENT_BYTES = 32 << 20;
        static final int MAX_BUNDLE_BYTES = 256 << 20;
        private static final List<String> BUNDLES = List.of("summary.json", "record.json");
        private static final int MAX_DOCUMENT_BYTES = 4_000_000;
        private static final int MAX_FILES = 100_000;
        private static final long MAX_BYTES = 64L << 30;
        private static final Pattern LANE = Pattern.compile("lanes/(0|[1-9][0-9]{0,2})\\.jsonl");
        private static final Pattern PROOFS = Pattern.compile("proofs/(0|[1-9][0-9]{0,2})\\.jsonl");
        private static final Pattern CARD =
                Pattern.compile("cards/([0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12})\\.jsonl");

        private static final Pattern FILE = Pattern.compile("attachments/([0-9a-f-]{36})/([0-9a-f]{64})");

        final TreeSet<String> cards = new TreeSet<>();
        final Map<String, TreeSet<String>> attachments = new HashMap<>();
        final int lanes;
        final boolean proofs;
        /** Whether the pack has single changes instead of lanes. */
        final boolean excerpt;

        /** Whether the pack has lanes and format version 5, which allows masked entries. */
        boolean masks;

        /** The names of the files that hold FHIR Bundles. */
        final List<String> bundles;

        private final ZipFile zip;
        private final Set<String> names = new HashSet<>();

        Pack(ZipFile zip) throws IOException {
            this.zip = zip;
            require(zip.size() <= MAX_FILES, "the archive exceeds the limit of " + MAX_FILES + " files");
            long bytes = 0;
            int found = 0;
            int proven = 0;
            for (ZipEntry entry : Collections.list(zip.entries())) {
                String name = entry.getName();
                require(names.add(name), "the archive contains a duplicate file name");
                require(entry.getSize() >= 0, "the archive contains a file of unknown size");
                bytes += entry.getSize();
                require(
                        bytes >= 0 && bytes <= MAX_BYTES,
                        "the archive's uncompressed size exceeds the limit of " + MAX_BYTES + " bytes");
                found += LANE.matcher(name).matches() ? 1 : 0;
                proven += PROOFS.matcher(name).matches() ? 1 : 0;
                classifyFile(name);
            }
            lanes = found;
            proofs = names.contains("blocks.jsonl");
            require(
                    proven == (proofs ? lanes : 0),
                    "the archive's ledger proofs are incomplete: it lacks the file with the ledger blocks,"
                            + " or the proof file of a lane");
            require(
                    names.containsAll(Set.of("pack.json", "consortium.json")),
                    "pack.json or consortium.json is missing");
            for (int lane = 0; lane < lanes; lane++) {
                require(names.contains("lanes/" + lane + ".jsonl"), "a lane file is missing");
                require(!proofs || names.contains("proofs/" + lane + ".jsonl"), "a lane's proof file is missing");
            }
            excerpt = names.contains("changes.jsonl");
            bundles = BUNDLES.stream().filter(names::contains).toList();
            require(
                    excerpt == names.contains("amendments.jsonl") && !(excerpt && (lanes > 0 || proofs)),
                    "an excerpt must have changes.jsonl and amendments.jsonl, and no lanes or ledger proofs");
            checkDescription();
        }

        private void checkDescription() throws IOException {
            Map<String, Object> description = new HashMap<>();
            description.put("v", excerpt || !bundles.isEmpty() ? 4L : !attachments.isEmpty() ? 3L : proofs ? 2L : 1L);
            description.put("kind", "countersign-pack");
            description.put("lanes", (long) lanes);
            description.put("cards", List.copyOf(cards));
            byte[] plain = utf8(canonicalJson(description));
            description.put("v", 5L);
            masks = !excerpt && Arrays.equals(utf8(canonicalJson(description)), document("pack.json"));
            require(
                    masks || Arrays.equals(plain, document("pack.json")),
                    "pack.json does not match the files in the archive, or has an unsupported format version");
        }

        private void classifyFile(String name) {
            Matcher card = CARD.matcher(name);
            Matcher file = FILE.matcher(name);
            if (card.matches()) {
                cards.add(card.group(1));
            } else if (file.matches() && zip.getEntry("cards/" + file.group(1) + ".jsonl") != null) {
                attachments
                        .computeIfAbsent(file.group(1), first -> new TreeSet<>())
                        .add(file.group(2));
            } else {
                boolean known =
                        Set.of("pack.json", "consortium.json", "blocks.jsonl").contains(name)
                                || Set.of("changes.jsonl", "amendments.jsonl").contains(name)
                                || BUNDLES.contains(name)
                                || PROOFS.matcher(name).matches()
                                || LANE.matcher(name).matches();
                require(known, "the archive contains a file that is not part of the pack format");
            }
        }

        byte[] document(String name) throws IOException {
            return document(name, MAX_DOCUMENT_BYTES);
        }

        byte[] document(String name, int maxBytes) throws IOException {
            try (InputStream in = zip.getInputStream(zip.getEntry(name))) {
                byte[] bytes = in.readNBytes(maxBytes + 1);
                require(bytes.length <= maxBytes, name + " exceeds the size limit");
                return bytes;
            }
        }

        /** Returns the SHA-256 hash of a file of any length. */
        String hash(String name) throws IOException {
            try (InputStream in = zip.getInputStream(zip.getEntry(name))) {
                MessageDigest digest = MessageDigest.getInstance("SHA-256");
                for (byte[] piece = in.readNBytes(1 << 16); piece.length > 0; piece = in.readNBytes(1 << 16)) {
                    digest.update(piece);
                }
                return toHex(digest.digest());
            } catch (GeneralSecurityException failure) {
                throw new IllegalStateException("this JDK does not support SHA-256", failure);
            }
        }

        LineReader lines(String name, int maxLineBytes) throws IOException {
            InputStream in = names.contains(name)
                    ? zip.getInputStream(zip.getEntry(name))
                    : new ByteArrayInputStream(new byte[0]);
            return new LineReader(new BufferedInputStream(in, 1 << 16), maxLineBytes);
        }

        @Override
        public void close() throws IOException {
            zip.close();
        }
    }

    /** Reads lines, each of which must end with a line feed. */
    record LineReader(InputStream in, int maxLineBytes) implements AutoCloseable {
        byte[] next() throws IOException {
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            for (int read = in.read(); read != '\n'; read = in.read()) {
                if (read < 0 && line.size() == 0) {
                    return null;
                }
                require(
                        read >= 0 && line.size() < maxLineBytes,
                        "the archive contains a line that exceeds the length limit or does not end with a line feed");
                line.write(read);
            }
            return line.toByteArray();
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }

    // ---- the consortium ---------------------------------------------------------------------------------------------

    record Member(String id, Set<String> roles, String approval, String seal, String recovery, String wrapping) {
        static Member of(Object tree) {
            Map<String, Object> fields = fields(tree, "id", "name", "roles", "keys");
            require(!string(fields.get("name")).isBlank(), "a name that is not blank");
            Set<String> roles = names(fields.get("roles"), "a valid role name");
            require(!roles.isEmpty(), "at least one role for each member");
            Map<String, Object> keys = fields(fields.get("keys"), "approval", "seal", "recovery", "wrapping");
            keys.values().forEach(key -> base64(key, 32));
            return new Member(
                    name(fields.get("id"), "a valid organization id"),
                    roles,
                    string(keys.get("approval")),
                    string(keys.get("seal")),
                    string(keys.get("recovery")),
                    string(keys.get("wrapping")));
        }

        List<String> keys() {
            return List.of(approval, seal, recovery, wrapping);
        }

        void requireValidKeys() {
            List.of(approval, seal, recovery).forEach(Ed25519::key);
        }

        boolean hasOneOf(Set<String> wanted) {
            return roles.stream().anyMatch(wanted::contains);
        }
    }

    record SectionTerms(Set<String> writers, Set<String> readers, Policy policy) {
        static SectionTerms of(Object tree) {
            Map<String, Object> fields = fields(tree, "writers", "readers", "policy");
            Set<String> writers = names(fields.get("writers"), "a valid role name");
            Set<String> readers = names(fields.get("readers"), "a valid role name");
            require(readers.containsAll(writers), "every writer of a section to also be a reader");
            Policy policy = Policy.of(string(fields.get("policy")));
            require(policy.text().equals(fields.get("policy")), "a policy in its normal form");
            return new SectionTerms(writers, readers, policy);
        }

        /**
         * Returns the quorum of a card's parties that must approve a change by the given author.
         *
         * @throws InvalidInput if the parties cannot satisfy the approval policy, or if the quorum could be reached
         *     without any reader of the section
         */
        Quorum resolve(Collection<Member> parties, String author) {
            Set<String> nonReaders = new HashSet<>();
            parties.stream().filter(each -> !each.hasOneOf(readers)).forEach(each -> nonReaders.add(each.id));
            Quorum quorum = policy.resolve(parties, author);
            require(!quorum.satisfiedBy(nonReaders), "a policy that requires approval by a reader of the section");
            return quorum;
        }
    }

    /**
     * A parsed consortium file, which has two parts. The document defines the members and policies. The annex lists the
     * lane ids and, optionally, the Tendermint chain id and validators. The constructor checks that all members signed
     * both parts.
     */
    static final class Consortium {
        final Document document;
        final List<String> lanes = new ArrayList<>();
        /** The ledger's Tendermint chain id and validators, or null if the consortium file does not specify them. */
        final Map<String, Object> ledger;

        static Consortium of(byte[] json) {
            Map<String, Object> file = object(Json.read(json));
            return new Consortium(
                    file.containsKey("ledger")
                            ? fields(file, "document", "signatures", "lanes", "ledger", "annexSignatures")
                            : fields(file, "document", "signatures", "lanes", "annexSignatures"));
        }

        private Consortium(Map<String, Object> file) {
            document = new Document(file.get("document"));
            document.members.values().forEach(Member::requireValidKeys);
            list(file.get("lanes")).forEach(lane -> lanes.add(hex(lane, 32)));
            require(
                    lanes.size() == document.lanes && new HashSet<>(lanes).size() == lanes.size(),
                    "one unique id for each lane");
            requireSignedByAll(statement("consortium", document.tree), list(file.get("signatures")));
            Map<String, Object> annex = new HashMap<>();
            ledger = file.containsKey("ledger") ? chain(file.get("ledger")) : null;
            if (ledger != null) {
                validatorKeys(ledger).forEach(Ed25519::key);
                annex.put("ledger", ledger);
            }
            annex.put("v", ledger == null ? 1L : 2L);
            annex.put("document", document.hash);
            annex.put("lanes", lanes);
            requireSignedByAll(statement("annex", annex), list(file.get("annexSignatures")));
            new Lock(document);
        }

        private void requireSignedByAll(byte[] bytes, List<?> signatures) {
            require(
                    document.signers(Member::approval, bytes, signatures).equals(document.members.keySet()),
                    "a valid signature from every member");
        }
    }

    /** Validates and returns the JSON object that holds the ledger's Tendermint chain id and validators. */
    static Map<String, Object> chain(Object tree) {
        Map<String, Object> ledger = fields(tree, "chain", "validators");
        require(string(ledger.get("chain")).matches("[!-~]{1,50}"), "a chain id of 1 to 50 visible ASCII characters");
        for (Object each : list(ledger.get("validators"))) {
            List<?> pair = tuple(each, 2);
            base64(pair.get(0), 32);
            require(number(pair.get(1)) >= 1 && number(pair.get(1)) <= 1L << 40, "a voting power from 1 to 2^40");
        }
        List<String> keys = validatorKeys(ledger);
        require(
                !keys.isEmpty() && keys.size() <= 256 && new HashSet<>(keys).size() == keys.size(),
                "1 to 256 distinct validators");
        return ledger;
    }

    static List<String> validatorKeys(Map<String, Object> ledger) {
        return list(ledger.get("validators")).stream()
                .map(each -> string(list(each).get(0)))
                .toList();
    }

    /**
     * One version of the consortium document. The caller must validate the members' public keys. The caller must also
     * check that the seal policy fits the ledger's limits, which the {@link Lock} constructor enforces.
     */
    static final class Document {
        static final Set<String> SECTIONS = Set.of("identity", "medical", "billing", "insurance", "consent");

        final Map<String, Object> tree;
        final List<?> version;
        final String hash;
        final long lanes;
        final Map<String, Member> members = new LinkedHashMap<>();
        final Map<String, SectionTerms> sections = new TreeMap<>();
        final Quorum seal;
        /** The protocol features that the founders enabled. Later versions have them in their amendment. */
        final List<?> features;

        Document(Object given) {
            tree = object(given);
            Map<String, Object> rest = new HashMap<>(tree);
            rest.remove("partners");
            boolean hasSharing = rest.remove("sharing", "treatment") || rest.remove("sharing", "consent");
            if (rest.remove("forms") != null && rest.containsKey("profiles")) {
                require(!object(rest.remove("profiles")).isEmpty(), "at least one profile");
            }
            fields(rest, "v", "version", "previous", "lanes", "organizations", "sections", "seal", "ledger");
            long format = hasSharing ? 4 : tree.containsKey("forms") ? 3 : tree.containsKey("partners") ? 2 : 1;
            require(Long.valueOf(format).equals(tree.get("v")), "a document with v = " + format);
            version = version(tree.get("version"));
            require(
                    (tree.get("previous") == null) == version.get(1).equals(1L),
                    "the hash of the previous version, except in version 1");
            if (tree.get("previous") != null) {
                hex(tree.get("previous"), 32);
            }
            string(tree.get("ledger"));
            lanes = number(tree.get("lanes"));
            require(lanes >= 1 && lanes <= 256, "1 to 256 lanes");
            readMembers(list(tree.get("organizations")));
            features = tree.containsKey("forms") ? foundingFeatures(list(tree.get("forms"))) : List.of();
            require(
                    !hasSharing || tree.get("previous") != null || features.contains("admission"),
                    "the protocol feature 'admission' with a sharing term");
            if (tree.containsKey("partners")) {
                requirePartners(object(tree.get("partners")));
            }
            object(tree.get("sections")).forEach((section, terms) -> sections.put(section, SectionTerms.of(terms)));
            require(SECTIONS.containsAll(sections.keySet()), "a known section");
            Policy sealPolicy = Policy.of(string(tree.get("seal")));
            require(sealPolicy.text().equals(tree.get("seal")), "a seal policy in its normal form");
            seal = sealPolicy.resolve(members.values(), null);
            sections.values().forEach(this::requireReaders);
            hash = toHex(sha256(statement("consortium", tree)));
        }

        private List<?> foundingFeatures(List<?> names) {
            require(version.get(1).equals(1L) && !names.isEmpty(), "forms only in version 1, and at least one");
            ascending(new HashSet<>(names.stream().map(Verify::string).toList()), names);
            require(Amendment.KNOWN_FEATURES.containsAll(names), "only protocol features that this verifier knows");
            return names;
        }

        private void readMembers(List<?> organizations) {
            Set<String> keys = new HashSet<>();
            String last = "";
            for (Object each : organizations) {
                Member member = Member.of(each);
                require(last.compareTo(member.id) < 0, "organizations in ascending order");
                last = member.id;
                members.put(last, member);
                keys.addAll(member.keys());
            }
            require(keys.size() == 4 * members.size(), "all member keys to be distinct");
        }

        private void requirePartners(Map<String, Object> partners) {
            require(
                    !partners.isEmpty() && members.keySet().containsAll(partners.keySet()),
                    "at least one partner list, and lists only for members");
            partners.forEach((member, listed) -> {
                Set<String> others = names(listed, "a valid organization id");
                require(
                        !others.isEmpty()
                                && !others.contains(member)
                                && members.keySet().containsAll(others),
                        "a non-empty partner list that contains only other members");
            });
        }

        /**
         * Checks that a change to the section always needs approval from at least one member that can read the section.
         */
        private void requireReaders(SectionTerms terms) {
            for (Member author : members.values()) {
                if (author.hasOneOf(terms.writers)) {
                    terms.resolve(members.values(), author.id);
                }
            }
        }

        /**
         * Returns the members that have a valid signature over the given bytes.
         *
         * @param key selects which of a member's public keys to verify with
         */
        Set<String> signers(Function<Member, String> key, byte[] bytes, List<?> signatures) {
            Set<String> signed = new HashSet<>();
            for (Object each : signatures) {
                List<?> pair = tuple(each, 2);
                Member member = members.get(name(pair.get(0), "a valid organization id"));
                byte[] signature = base64(pair.get(1), 64);
                if (member != null && Ed25519.verifies(key.apply(member), bytes, signature)) {
                    signed.add(member.id);
                }
            }
            return signed;
        }

        boolean writes(String organization, String section) {
            Member member = members.get(organization);
            SectionTerms terms = sections.get(section);
            return member != null && terms != null && member.hasOneOf(terms.writers);
        }

        boolean reads(String organization, String section) {
            Member member = members.get(organization);
            SectionTerms terms = sections.get(section);
            return member != null && terms != null && member.hasOneOf(terms.readers);
        }
    }

    static List<?> version(Object tree) {
        List<?> pair = tuple(tree, 2);
        name(pair.get(0), "a valid consortium id");
        require(number(pair.get(1)) >= 1, "a version number of at least 1");
        return pair;
    }

    // ---- amendments -------------------------------------------------------------------------------------------------

    /**
     * An epoch: the period during which a lane uses one version of the consortium document.
     *
     * @param ledger the Tendermint chain id and validators, or null if the consortium does not specify them
     * @param amendment the amendment that started this epoch, or null for the first epoch
     * @param before the previous epoch, or null for the first epoch
     */
    record Epoch(Document document, Map<String, Object> ledger, Amendment amendment, Epoch before) {
        /** Returns the documents of this epoch and of all earlier ones, latest first. */
        List<Document> documents() {
            List<Document> all = new ArrayList<>();
            for (Epoch each = this; each != null; each = each.before) {
                all.add(each.document);
            }
            return all;
        }

        boolean isFounder(String organization) {
            return before == null ? document.members.containsKey(organization) : before.isFounder(organization);
        }

        List<?> features() {
            return amendment == null ? document.features : amendment.features;
        }

        /** Returns whether the consortium was founded without protocol features and has not been amended. */
        boolean usesOriginalProtocol() {
            return amendment == null && document.features.isEmpty();
        }

        String line() {
            Map<String, Member> old = before.document.members;
            Map<String, Member> now = document.members;
            List<String> descriptions = new ArrayList<>();
            describe(
                    descriptions,
                    now.keySet().stream().filter(id -> !old.containsKey(id)).toList(),
                    " joined");
            describe(
                    descriptions,
                    old.keySet().stream().filter(id -> !now.containsKey(id)).toList(),
                    " left");
            List<String> renewed = now.keySet().stream()
                    .filter(id -> old.containsKey(id) && amendment.hasNewKeys(before, id))
                    .toList();
            describe(descriptions, renewed, " got new keys");
            return "amendment to version %d (%s): %s"
                    .formatted(
                            document.version.get(1),
                            amendment.fingerprint(),
                            descriptions.isEmpty() ? "the same members and keys" : String.join("; ", descriptions));
        }

        private static void describe(List<String> descriptions, List<String> organizations, String description) {
            if (!organizations.isEmpty()) {
                descriptions.add(String.join(", ", organizations) + description);
            }
        }
    }

    /**
     * A signed update that replaces the consortium document with its next version.
     *
     * @param signed the bytes that the members sign, which encode every field except the signatures
     */
    record Amendment(
            Document document,
            Map<String, Object> ledger,
            List<?> features,
            Set<String> contacts,
            boolean hidesWithheld,
            boolean movesKafka,
            List<?> signatures,
            byte[] signed) {
        static final Set<String> KNOWN_FEATURES = Set.of(
                "admission",
                "attachments",
                "authorization",
                "checks",
                "compression",
                "confidential-claims",
                "consent",
                "directory",
                "erasure",
                "groups",
                "handover",
                "large-claims",
                "numbers",
                "relationships",
                "relocation",
                "restrictions",
                "roles");

        static Amendment of(Object tree) {
            Map<String, Object> fields = new HashMap<>(object(tree));
            Map<String, Object> rest = new HashMap<>(fields);
            boolean hidesWithheld = rest.remove("withheld", "hidden");
            boolean movesKafka = rest.containsKey("kafka");
            if (movesKafka) {
                requireKafkaCluster(rest.remove("kafka"));
            }
            fields(rest, "v", "document", "ledger", "forms", "contacts", "signatures");
            require(
                    number(fields.get("v")) == (movesKafka ? 3 : hidesWithheld ? 2 : 1),
                    "an amendment version that matches its fields");
            List<?> features = list(fields.get("forms"));
            ascending(new HashSet<>(features.stream().map(Verify::string).toList()), features);
            List<Object> contacts = new ArrayList<>();
            for (Object each : list(fields.get("contacts"))) {
                tuple(each, 3).forEach(Verify::string);
                contacts.add(list(each).get(0));
            }
            List<?> signatures = list(fields.remove("signatures"));
            for (Object each : signatures) {
                name(tuple(each, 2).get(0), "a valid organization id");
                base64(list(each).get(1), 64);
            }
            return new Amendment(
                    new Document(fields.get("document")),
                    fields.get("ledger") == null ? null : chain(fields.get("ledger")),
                    features,
                    names(contacts, "a valid organization id"),
                    hidesWithheld,
                    movesKafka,
                    signatures,
                    statement("amendment", fields));
        }

        private static void requireKafkaCluster(Object tree) {
            Map<String, Object> kafka = fields(tree, "cluster", "servers");
            List<?> servers = list(kafka.get("servers"));
            require(string(kafka.get("cluster")).matches("[!-~]{1,100}"), "a Kafka cluster id");
            require(!servers.isEmpty() && servers.size() <= 16, "1 to 16 Kafka addresses");
            servers.forEach(server -> require(string(server).matches("[!-~]{1,255}:[0-9]{1,5}"), "host:port"));
        }

        String fingerprint() {
            return toHex(sha256(signed));
        }

        /** Returns whether this amendment adds the given member or changes any of its keys. */
        boolean hasNewKeys(Epoch before, String id) {
            Member previous = before.document.members.get(id);
            return previous == null
                    || !previous.keys().equals(document.members.get(id).keys());
        }

        /**
         * Returns whether this amendment is a valid update of the given epoch's consortium document and has enough
         * signatures.
         */
        boolean isValid(Epoch before) {
            try {
                requireSuccessor(before);
                if (before.usesOriginalProtocol()) {
                    requireValidFirstAmendment(before);
                }
                document.members.values().forEach(member -> requireUnusedIdAndKeys(before, member));
                requireWellFormed(before);
            } catch (InvalidInput invalid) {
                return false;
            }
            return isAgreed(before);
        }

        private void requireSuccessor(Epoch before) {
            Document old = before.document;
            long versions = before.documents().size();
            require(old.version.get(1).equals(versions), "a consortium that was founded as version 1");
            require(document.version.equals(List.of(old.version.get(0), versions + 1)), "the next version");
            require(old.hash.equals(document.tree.get("previous")), "the hash of the previous version");
            require(document.lanes == old.lanes && isUnchanged(old, "ledger"), "the same lanes and ledger");
            require((ledger == null) == (before.ledger == null), "a chain if and only if there was one");
            require(
                    ledger == null
                            || ledger.get("chain").equals(before.ledger.get("chain"))
                            || before.features().contains("relocation"),
                    "the protocol feature 'relocation' before the chain id changes");
            require(
                    !movesKafka || before.features().contains("relocation"),
                    "the protocol feature 'relocation' before Kafka is moved");
            require(features.containsAll(before.features()), "all protocol features that are already enabled");
            require(
                    !hidesWithheld || before.features().contains("restrictions"),
                    "the protocol feature 'restrictions' before withheld entries are hidden");
            require(
                    !document.tree.containsKey("sharing") || before.features().contains("admission"),
                    "the protocol feature 'admission' before a sharing term is set");
        }

        private boolean isUnchanged(Document old, String field) {
            return Objects.equals(document.tree.get(field), old.tree.get(field));
        }

        /**
         * Checks the extra restrictions that apply the first time the consortium document is amended. This amendment
         * may remove members, but must not add or modify any. Unless it removes a member, it must also leave the
         * document's {@code sections}, {@code seal} and {@code partners} fields unchanged.
         */
        private void requireValidFirstAmendment(Epoch before) {
            Document old = before.document;
            require(
                    list(old.tree.get("organizations")).containsAll(list(document.tree.get("organizations"))),
                    "the same members, or fewer");
            require(Objects.equals(ledger, before.ledger), "the same validators");
            require(
                    document.members.size() < old.members.size()
                            || (isUnchanged(old, "sections")
                                    && isUnchanged(old, "seal")
                                    && isUnchanged(old, "partners")),
                    "the same terms");
        }

        private void requireUnusedIdAndKeys(Epoch before, Member member) {
            Member previous = before.document.members.get(member.id);
            Set<String> used = new HashSet<>();
            for (Document earlier : before.documents()) {
                require(
                        previous != null || !earlier.members.containsKey(member.id),
                        "an id that no former member used");
                earlier.members.values().forEach(each -> used.addAll(each.keys()));
            }
            for (int use = 0; use < member.keys().size(); use++) {
                String key = member.keys().get(use);
                require(
                        !used.contains(key)
                                || (previous != null && previous.keys().get(use).equals(key)),
                        "a key that has not been used before");
            }
            member.requireValidKeys();
        }

        private void requireWellFormed(Epoch before) {
            require(
                    contacts.stream().allMatch(id -> document.members.containsKey(id) && hasNewKeys(before, id)),
                    "contacts only of members with new keys");
            new Lock(document);
            if (ledger != null) {
                validatorKeys(ledger).forEach(Ed25519::key);
            }
            require(signed.length <= 160 * 1024, "an amendment of at most 160 KiB");
        }

        /**
         * Returns whether enough members signed this amendment with their offline recovery keys. There are two kinds of
         * signature:
         *
         * <ul>
         *   <li>A member signs with its current recovery key to agree to the amendment.
         *   <li>If the amendment gives a member new keys, the member signs with its new recovery key to accept them.
         * </ul>
         */
        private boolean isAgreed(Epoch before) {
            Document old = before.document;
            Set<String> agreeing = old.signers(Member::recovery, signed, signatures);
            Set<String> accepting = document.signers(Member::recovery, signed, signatures);
            for (String id : document.members.keySet()) {
                boolean joins = !old.members.containsKey(id);
                boolean allOthers = agreeing.size() == old.members.size() - 1;
                boolean accepted = hasNewKeys(before, id)
                        ? accepting.contains(id) && (joins || agreeing.contains(id) || allOthers)
                        : !before.usesOriginalProtocol() || agreeing.contains(id);
                if (!accepted) {
                    return false;
                }
            }
            return old.seal.satisfiedBy(agreeing) && 2 * agreeing.size() > old.members.size();
        }
    }

    // ---- policies ---------------------------------------------------------------------------------------------------

    /** A policy with its roles replaced by organizations. */
    interface Quorum {
        boolean satisfiedBy(Set<String> organizations);
    }

    record SingleMember(String organization) implements Quorum {
        @Override
        public boolean satisfiedBy(Set<String> organizations) {
            return organizations.contains(organization);
        }
    }

    record Threshold(int needed, List<Quorum> of) implements Quorum {
        @Override
        public boolean satisfiedBy(Set<String> organizations) {
            return of.stream().filter(part -> part.satisfiedBy(organizations)).count() >= needed;
        }
    }

    /**
     * A parsed rule that states which organizations must sign. A policy is an organization id, a role
     * ({@code role:…}),
     * or a combination of policies: {@code all(…)}, {@code any(…)} or {@code 2 of (…)}.
     */
    record Policy(String word, List<Policy> parts) {
        private static final Pattern TOKEN = Pattern.compile("\\s*([(),]|role:[a-z0-9-]+|[a-z0-9-]+)");

        static Policy of(String text) {
            require(text.length() <= 4096, "a policy of at most 4096 characters");
            List<String> tokens = new ArrayList<>();
            Matcher matcher = TOKEN.matcher(text);
            int at = 0;
            while (at < text.length() && matcher.find(at) && matcher.start() == at) {
                tokens.add(matcher.group(1));
                at = matcher.end();
            }
            require(text.substring(at).isBlank(), "a policy that contains only names, commas and parentheses");
            Policy policy = policy(tokens, 1);
            require(tokens.isEmpty(), "no text after the end of the policy");
            return policy;
        }

        private static Policy policy(List<String> tokens, int depth) {
            require(!tokens.isEmpty(), "a complete policy");
            String word = tokens.remove(0);
            boolean number = !tokens.isEmpty() && tokens.get(0).equals("of");
            boolean list = !tokens.isEmpty()
                    && tokens.get(0).equals("(")
                    && Set.of("all", "any").contains(word);
            if (number) {
                tokens.remove(0);
                require(word.matches("[1-9]|[1-5][0-9]|6[0-4]"), "a quorum of 1 to 64");
            }
            if (!number && !list) {
                return new Policy(name(word, "a valid organization id"), List.of());
            }
            require(depth <= 3, "a policy with at most three levels");
            return new Policy(word, parts(tokens, depth));
        }

        private static List<Policy> parts(List<String> tokens, int depth) {
            List<Policy> parts = new ArrayList<>();
            String separator = "(";
            do {
                require(tokens.size() > 1 && tokens.remove(0).equals(separator), "a list in parentheses in a policy");
                boolean role = tokens.get(0).startsWith("role:");
                parts.add(role ? new Policy(role(tokens.remove(0)), List.of()) : policy(tokens, depth + 1));
                separator = ",";
            } while (!tokens.isEmpty() && tokens.get(0).equals(","));
            require(!tokens.isEmpty() && tokens.remove(0).equals(")"), "a closing parenthesis in a policy");
            require(new HashSet<>(parts).size() == parts.size(), "a policy that names each organization or role once");
            return parts;
        }

        private static String role(String token) {
            name(token.substring("role:".length()), "a valid role name");
            return token;
        }

        String text() {
            if (parts.isEmpty()) {
                return word;
            }
            String head = Character.isDigit(word.charAt(0)) ? word + " of " : word;
            return head + "("
                    + String.join(", ", parts.stream().map(Policy::text).toList()) + ")";
        }

        /**
         * Expands the roles in this policy into the parties that have them. The change's author is left out, because it
         * cannot approve its own change.
         *
         * @throws InvalidInput if the parties cannot satisfy the policy
         */
        Quorum resolve(Iterable<Member> parties, String author) {
            if (parts.isEmpty()) {
                boolean isParty = false;
                for (Member party : parties) {
                    isParty |= party.id.equals(word) && !word.equals(author);
                }
                require(isParty, "a policy that can be satisfied");
                return new SingleMember(word);
            }
            Set<Quorum> quorums = new LinkedHashSet<>();
            for (Policy part : parts) {
                if (part.word.startsWith("role:")) {
                    quorums.addAll(partiesWithRole(part.word.substring("role:".length()), parties, author));
                } else {
                    quorums.add(part.resolve(parties, author));
                }
            }
            int needed = word.equals("all") ? quorums.size() : word.equals("any") ? 1 : Integer.parseInt(word);
            require(needed >= 1 && needed <= quorums.size(), "a policy that can be satisfied");
            return new Threshold(needed, List.copyOf(quorums));
        }

        private static List<Quorum> partiesWithRole(String role, Iterable<Member> parties, String author) {
            List<Quorum> partiesWithRole = new ArrayList<>();
            boolean any = false;
            for (Member party : parties) {
                boolean has = party.roles.contains(role);
                any |= has;
                if (has && !party.id.equals(author)) {
                    partiesWithRole.add(new SingleMember(party.id));
                }
            }
            require(any, "a role that at least one party has");
            return partiesWithRole;
        }
    }

    // ---- a lane -----------------------------------------------------------------------------------------------------

    /** One chain of transactions, verified from the first to the last, or up to a break in the chain. */
    static final class Lane {
        final List<String> flaws = new ArrayList<>();
        final Map<String, Map<String, Object>> committed = new LinkedHashMap<>();
        final Map<String, String> current = new HashMap<>();
        final Map<String, Object> parties = new HashMap<>();
        /** The valid changes of the cards in the pack. */
        final Map<String, CardChange> reported = new LinkedHashMap<>();

        long transactions;

        final int number;
        /** The epoch that applies to the next transaction. */
        Epoch epoch;

        /**
         * The versions of the consortium document, oldest first. All lanes share this list. Verifying the first lane
         * fills the list, and every other lane must adopt the same versions in the same order.
         */
        private final List<Epoch> epochs;
        /** For each card created so far, the sequence number of its next change and the id of its latest change. */
        private final Map<String, List<Object>> next = new HashMap<>();

        private final String id;
        private Lock lock;
        private int version = 1;
        private Set<String> cards = Set.of();
        private List<CardChange> latest = List.of();
        private String head;
        private long seq;

        Lane(Consortium consortium, List<Epoch> epochs, int number) {
            this.epochs = epochs;
            this.epoch = epochs.get(0);
            this.number = number;
            this.id = consortium.lanes.get(number);
            this.lock = new Lock(epoch.document);
            this.head = id;
        }

        /**
         * Verifies the lane's transactions. If {@code blocks} is not null, also verifies the proof that each
         * transaction is in a ledger block.
         */
        void verify(Pack pack, BlockVerifier blocks) throws IOException {
            boolean linked = true;
            cards = pack.cards;
            try (LineReader lines = pack.lines("lanes/" + number + ".jsonl", Pack.MAX_TRANSACTION_BYTES);
                    LineReader proofs = pack.lines("proofs/" + number + ".jsonl", Pack.MAX_PROOF_BYTES)) {
                byte[] line = lines.next();
                while (linked && line != null) {
                    latest = new ArrayList<>();
                    int laneVersion = version;
                    linked = verify(line);
                    String unproven = linked && blocks != null ? blocks.fault(proofs.next(), line, laneVersion) : null;
                    if (unproven != null) {
                        flaw(seq, head, "", unproven);
                    } else if (linked && blocks != null) {
                        latest.forEach(each -> each.time = blocks.time);
                    }
                    line = lines.next();
                }
                if (linked && proofs.next() != null) {
                    flaw(transactions, "proof-surplus", "", "proof-surplus");
                }
            }
            if (transactions == 0 && flaws.isEmpty()) {
                flaw(0, "missing", "", "missing");
            }
        }

        private boolean verify(byte[] line) {
            Transaction tx;
            try {
                tx = Transaction.of(line);
            } catch (InvalidInput unreadable) {
                flaw(transactions, "unreadable", "", "unreadable");
                return false;
            }
            boolean first = transactions++ == 0;
            if (first) {
                String fault = genesisFault(tx);
                return fault == null || flaw(0, tx.id, "", fault);
            }
            if (!(head.equals(tx.parent()) && tx.parentOutput() == 0)) {
                return flaw(seq + 1, tx.id, "", "broken-chain");
            }
            String fault = inputFault(tx);
            if (fault == null) {
                fault = verifyMetadata(tx);
            }
            if (fault != null) {
                flaw(seq + 1, tx.id, "", fault);
            }
            if ("unknown-form".equals(fault) || "epoch-early".equals(fault)) {
                return false;
            }
            head = tx.id;
            seq++;
            return true;
        }

        private boolean flaw(long at, String transaction, String change, String code) {
            flaws.add("transaction %d (%s)%s: %s".formatted(at, transaction, change, explain(code)));
            return false;
        }

        private String genesisFault(Transaction tx) {
            if (!tx.id.equals(id)) {
                return "unknown-lane";
            }
            boolean agreed = tx.unsigned().equals(canonicalJson(lock.genesis(number)));
            return agreed && tx.isSignedFor(lock.founders()) ? null : "genesis";
        }

        /**
         * Checks that the transaction correctly spends the lane's previous output, with the required seals. Returns an
         * error code, or null if the check passes.
         */
        private String inputFault(Transaction tx) {
            if (!id.equals(tx.asset())) {
                return "unknown-lane";
            }
            if (tx.inputs.size() != 1 || tx.outputs.size() != 1 || !tx.hasAmountOne()) {
                return "shape";
            }
            if (!tx.isSignedFor(lock.details())) {
                return "fulfillment";
            }
            return lock.sealed(tx.fulfillments.get(0).signatures()) ? null : "seals";
        }

        /**
         * Checks that the transaction's output has the expected condition, which determines who must sign the lane's
         * next transaction. Returns an error code, or null if the check passes.
         */
        private String outputFault(Transaction tx, Lock after) {
            Map<String, Object> output = object(tx.outputs.get(0));
            Map<String, Object> condition = object(output.get("condition"));
            if (!canonicalJson(condition.get("details")).equals(canonicalJson(after.details()))) {
                return "lock";
            }
            if (!Conditions.keys(lock.details()).equals(object(tx.inputs.get(0)).get("owners_before"))) {
                return "owners-before";
            }
            if (!Conditions.keys(after.details()).equals(output.get("public_keys"))) {
                return "public-keys";
            }
            return Conditions.of(after.details()).uri().equals(condition.get("uri")) ? null : "condition-uri";
        }

        private String verifyMetadata(Transaction tx) {
            Object metadata = tx.tree.get("metadata");
            boolean original = epoch.usesOriginalProtocol();
            if (!original && metadata != null && object(metadata).get("v") instanceof Long format && format > 2) {
                return "unknown-form";
            }
            Batch batch = Batch.orNull(metadata);
            if (batch != null && batch.amendment != null) {
                return verifyEpoch(tx, batch);
            }
            String fault = outputFault(tx, lock);
            if (fault != null) {
                return fault;
            }
            return batch == null || (original && batch.usesVersion2Format()) ? "metadata" : verifyBatch(tx, batch);
        }

        /**
         * Verifies a transaction that switches the lane to the next version of the consortium document. Returns an
         * error code, or null if the transaction is valid. Only an invalid amendment or a wrong output condition
         * prevents the switch. Any other error is reported, but the lane still switches.
         */
        private String verifyEpoch(Transaction tx, Batch batch) {
            Amendment amendment = batch.amendment;
            if (!amendment.isValid(epoch)) {
                return "amendment";
            }
            if (number > 0 && epochs.size() == version) {
                return "epoch-early";
            }
            if (number > 0 && !epochs.get(version).amendment.fingerprint().equals(amendment.fingerprint())) {
                return "amendment";
            }
            if (!Amendment.KNOWN_FEATURES.containsAll(amendment.features)) {
                return "unknown-form";
            }
            Lock after = new Lock(amendment.document);
            String fault = outputFault(tx, after);
            if ("lock".equals(fault)) {
                return fault;
            }
            fault = fault == null ? batchFault(batch) : fault;
            if (epochs.size() == version) {
                epochs.add(new Epoch(amendment.document, amendment.ledger, amendment, epoch));
            }
            epoch = epochs.get(version++);
            lock = after;
            return fault;
        }

        private String verifyBatch(Transaction tx, Batch batch) {
            String fault = batchFault(batch);
            if (fault == null) {
                int first = 0;
                while (first < batch.changes.size()) {
                    first += verifyGroup(tx, batch, first);
                }
                batch.late.stream()
                        .filter(refusal -> reported.containsKey(refusal.change))
                        .forEach(refusal -> reported.get(refusal.change).late.add(refusal));
            }
            return fault;
        }

        private String batchFault(Batch batch) {
            if (!batch.tree.get("consortium").equals(epoch.document.version)) {
                return "consortium-version";
            }
            if (!batch.tree.get("lane").equals((long) number)) {
                return "lane";
            }
            if (!batch.tree.get("seq").equals(seq + 1)) {
                return "sequence";
            }
            if (!batch.tree.get("parent").equals(head)) {
                return "parent";
            }
            if (!batch.isWithinLimits()) {
                return "limits";
            }
            if (!batch.late.stream().allMatch(refusal -> refusal.verifiesForAnyVersion(epoch))) {
                return "answers";
            }
            boolean numbered = epoch.features().contains("numbers") && !batch.changes.isEmpty();
            return numbered == batch.numbers.isEmpty() ? "numbers" : null;
        }

        /**
         * Verifies the change at index {@code first} of the batch. If that change starts an atomic group, verifies the
         * whole group. Returns the number of changes processed.
         */
        private int verifyGroup(Transaction tx, Batch batch, int first) {
            List<Change> run = batch.changes.subList(first, first + Math.max(1, batch.groupSize(first)));
            List<Runnable> undo = new ArrayList<>();
            for (int index = 0; index < run.size(); index++) {
                Change change = run.get(index);
                String fault = batch.groupSize(first) == 0 ? "group" : change.fault(this);
                if (fault == null
                        && !batch.numbers.isEmpty()
                        && !batch.numbers.get(first + index).equals(nextSequenceNumber(change))) {
                    fault = "numbers";
                }
                if (fault != null) {
                    undo.forEach(Runnable::run);
                    for (Change each : run) {
                        flaw(seq + 1, tx.id, " change " + each.id, each.id.equals(change.id) ? fault : "group");
                    }
                    return run.size();
                }
                apply(change, undo);
            }
            for (Change change : run) {
                if (cards.contains(change.card())) {
                    latest.add(new CardChange(change));
                    reported.put(change.id, latest.get(latest.size() - 1));
                }
            }
            return run.size();
        }

        private List<Object> nextSequenceNumber(Change change) {
            return next.getOrDefault(change.card(), Arrays.asList(1L, null));
        }

        private void apply(Change change, List<Runnable> undo) {
            put(committed, change.id, change.header, undo);
            put(next, change.card(), List.of(number(nextSequenceNumber(change).get(0)) + 1, change.id), undo);
            change.touches.forEach((key, base) -> put(current, change.card() + key, change.id, undo));
            if (change.opensCard()) {
                put(parties, change.card(), change.parties(), undo);
            } else if (change.handsOver()) {
                put(
                        parties,
                        change.card(),
                        canonicalJson(object(change.header.get("handover")).get("parties")),
                        undo);
            }
        }

        /** Puts a value in the map, and adds the action that reverts this to the front of the undo list. */
        private static <V> void put(Map<String, V> map, String key, V value, List<Runnable> undo) {
            V before = map.put(key, value);
            undo.add(0, () -> map.compute(key, (same, now) -> before));
        }
    }

    /** The metadata of a lane's transaction. {@code amendment} is null unless the transaction starts an epoch. */
    record Batch(
            Map<String, Object> tree,
            List<Change> changes,
            List<ReviewResponse> late,
            List<?> numbers,
            Amendment amendment) {
        static Batch orNull(Object metadata) {
            try {
                return of(object(metadata));
            } catch (InvalidInput failure) {
                return null;
            }
        }

        private static Batch of(Map<String, Object> tree) {
            Map<String, Object> rest = new HashMap<>(tree);
            rest.keySet().removeAll(Set.of("numbers", "amendment"));
            fields(rest, "v", "consortium", "lane", "seq", "parent", "attempt", "changes", "refused");
            require(
                    number(tree.get("v")) == (rest.size() == tree.size() ? 1 : 2),
                    "a batch version that matches its fields");
            version(tree.get("consortium"));
            hex(tree.get("parent"), 32);
            long lane = number(tree.get("lane"));
            long attempt = number(tree.get("attempt"));
            require(
                    lane >= 0 && lane <= Integer.MAX_VALUE && number(tree.get("seq")) >= 1,
                    "a valid lane number and sequence number");
            require(attempt >= 1 && attempt <= Integer.MAX_VALUE, "an attempt number of at least 1");
            List<Change> changes =
                    list(tree.get("changes")).stream().map(Change::of).toList();
            return new Batch(
                    tree,
                    changes,
                    list(tree.get("refused")).stream().map(ReviewResponse::late).toList(),
                    tree.containsKey("numbers") ? numbers(tuple(tree.get("numbers"), changes.size())) : List.of(),
                    tree.containsKey("amendment") ? Amendment.of(tree.get("amendment")) : null);
        }

        private static List<?> numbers(List<?> numbers) {
            require(!numbers.isEmpty(), "at least one card sequence number");
            for (Object each : numbers) {
                long number = number(tuple(each, 2).get(0));
                Object before = list(each).get(1);
                require(
                        before == null
                                ? number == 1
                                : number > 1 && !hex(before, 32).isEmpty(),
                        "the id of the previous change if and only if the sequence number is above 1");
            }
            return numbers;
        }

        boolean usesVersion2Format() {
            return !numbers.isEmpty() || changes.stream().anyMatch(change -> number(change.header.get("v")) > 1);
        }

        /**
         * Returns how many changes, starting at index {@code first}, must be committed together as an atomic group.
         * Returns 1 for a standalone change. Returns 0 if the group is incomplete, interrupted or out of order in this
         * batch.
         */
        int groupSize(int first) {
            Change head = changes.get(first);
            List<?> group = head.group();
            for (int index = 0; index < group.size(); index++) {
                Change change = first + index < changes.size() ? changes.get(first + index) : null;
                if (change == null
                        || !change.group().equals(group)
                        || !change.card().equals(head.card())
                        || !change.author().equals(head.author())
                        || !group.get(index).equals(change.header.get("commitment"))) {
                    return 0;
                }
            }
            return Math.max(1, group.size());
        }

        boolean isWithinLimits() {
            boolean fits = amendment == null ? !changes.isEmpty() : changes.isEmpty() && late.isEmpty();
            return fits && changes.size() <= 500 && utf8(canonicalJson(tree)).length <= 256 * 1024;
        }
    }

    // ---- proofs that transactions are in ledger blocks --------------------------------------------------------------

    /**
     * The Tendermint validators that one consortium version lists. Block headers identify this validator set by {@code
     * hash}.
     */
    record Validators(List<String> keys, List<Long> powers, String hash) {
        static Validators of(Epoch epoch) {
            List<Long> powers = new ArrayList<>();
            List<byte[]> leaves = new ArrayList<>();
            for (Object each : list(epoch.ledger.get("validators"))) {
                List<?> pair = tuple(each, 2);
                powers.add(number(pair.get(1)));
                byte[] key = BlockVerifier.join(HexFormat.of().parseHex("1624de6420"), base64(pair.get(0), 32));
                leaves.add(BlockVerifier.leaf(
                        BlockVerifier.join(BlockVerifier.field(1, key), BlockVerifier.field(2, number(pair.get(1))))));
            }
            return new Validators(validatorKeys(epoch.ledger), powers, toHex(merkleRoot(leaves)));
        }
    }

    /** The blocks of a pack, hashed and signed as in Tendermint 0.31.5. Each block is verified once. */
    static final class BlockVerifier {
        /** The block timestamp of the most recently verified transaction. */
        String time;

        private final String chain;

        /** The first consortium version that names the chain. It is 1 unless the ledger was rebuilt. */
        private final int firstVersion;

        /** The Tendermint validator set of each consortium version, starting with {@link #firstVersion}. */
        private final List<Validators> validators;

        private final Map<Long, Block> byHeight = new HashMap<>();
        private long validBlocks;

        /**
         * The result of checking a Tendermint block, with the data needed to verify that the block contains a
         * transaction.
         *
         * @param headerFault an error code, or null if the block headers are valid
         * @param signers the block's validator set, or null if that set appears in no version of the consortium's
         *     configuration
         * @param voteFault an error code, or null if the validators' votes are valid
         */
        record Block(BlockHeader head, String results, String headerFault, Validators signers, String voteFault) {}

        BlockVerifier(List<Epoch> epochs, Pack pack) throws IOException {
            int version = epochs.size();
            chain = string(epochs.get(version - 1).ledger.get("chain"));
            while (version > 1 && chain.equals(epochs.get(version - 2).ledger.get("chain"))) {
                version--;
            }
            firstVersion = version;
            validators = epochs.stream().skip(version - 1L).map(Validators::of).toList();
            long last = -1;
            try (LineReader lines = pack.lines("blocks.jsonl", Pack.MAX_PROOF_BYTES)) {
                for (byte[] line = lines.next(); line != null; line = lines.next()) {
                    last = Math.max(last, read(line, last));
                }
            }
        }

        String line() {
            String signers = new HashSet<>(validators).size() > 1
                    ? "the validators of their time"
                    : "%,d validators".formatted(validators.get(0).keys.size());
            String rebuilt = firstVersion > 1
                    ? "; rebuilt, so block times before version %d can be those of the rebuild".formatted(firstVersion)
                    : "";
            return "ledger %s: %,d valid blocks, signed by more than two thirds of %s%s"
                    .formatted(chain, validBlocks, signers, rebuilt);
        }

        /**
         * Parses and verifies the block on one line of {@code blocks.jsonl}. Returns its height, or -1 if the line is
         * unreadable and therefore ignored.
         */
        private long read(byte[] line, long last) {
            try {
                Map<String, Object> tree = fields(readCanonical(line), "header", "next", "commit");
                BlockHeader head = BlockHeader.of(tree.get("header"));
                BlockHeader next = BlockHeader.of(tree.get("next"));
                Map<String, Object> commit = fields(tree.get("commit"), "parts", "round", "votes");
                int votes = list(commit.get("votes")).size();
                Validators signers = validators.stream()
                        .filter(set -> set.hash.equals(next.validators) && set.keys.size() == votes)
                        .findFirst()
                        .orElse(null);
                Block block = new Block(
                        head, next.results, headerFault(head, next), signers, voteFault(next, commit, signers));
                if (head.height > last) {
                    byHeight.put(head.height, block);
                    validBlocks += block.headerFault == null && block.voteFault == null ? 1 : 0;
                }
                return head.height;
            } catch (InvalidInput unreadable) {
                return -1;
            }
        }

        private String headerFault(BlockHeader head, BlockHeader next) {
            if (!head.chain.equals(chain) || !next.chain.equals(chain)) {
                return "proof-chain";
            }
            if (head.height != next.height - 1) {
                return "proof-height";
            }
            return next.last.equals(toHex(head.hash)) ? null : "proof-link";
        }

        private static String voteFault(BlockHeader next, Map<String, Object> commit, Validators signers) {
            List<?> parts = tuple(commit.get("parts"), 2);
            byte[] partsHash = hexOrNone(parts.get(1), 32);
            byte[] set = join(field(1, partsHash), field(2, natural(parts.get(0))));
            byte[] start = join(
                    field(1, 2),
                    fixed(2, next.height),
                    fixed(3, natural(commit.get("round"))),
                    field(4, join(field(1, next.hash), field(2, set))));
            List<?> votes = list(commit.get("votes"));
            long power = 0;
            boolean votesVerify = true;
            for (int i = 0; i < votes.size(); i++) {
                if (votes.get(i) != null) {
                    List<?> vote = tuple(votes.get(i), 2);
                    byte[] signature = base64(vote.get(1), 64);
                    byte[] time = time(vote.get(0));
                    byte[] body = join(start, field(5, time), field(6, utf8(next.chain)));
                    votesVerify &= signers != null
                            && Ed25519.verifies(signers.keys.get(i), join(uvarint(body.length), body), signature);
                    power += signers != null ? signers.powers.get(i) : 0;
                }
            }
            if (signers == null) {
                return "proof-validators";
            }
            if (!votesVerify) {
                return "proof-votes";
            }
            long all = signers.powers.stream().mapToLong(Long::longValue).sum();
            return power * 3 > all * 2 ? null : "proof-power";
        }

        /**
         * Checks that the expected Tendermint validators signed the block. Returns an error code, or null if the block
         * is valid.
         *
         * <p>Each consortium version lists a validator set, but Tendermint may adopt that set earlier or later than the
         * lane adopts the version. The sets of the previous and the next version are therefore accepted too. On a
         * rebuilt ledger, earlier transactions count as transactions of the version that names the new chain.
         */
        private String fault(Block block, int version) {
            if (block.headerFault != null) {
                return block.headerFault;
            }
            int index = Math.max(0, version - firstVersion);
            List<Validators> allowed =
                    validators.subList(Math.max(0, index - 1), Math.min(validators.size(), index + 2));
            return block.signers != null && allowed.contains(block.signers) ? block.voteFault : "proof-validators";
        }

        /**
         * Verifies the proof that a transaction is in a ledger block. Returns an error code, or null if the proof is
         * valid.
         *
         * @param version the consortium version that applies to the transaction
         */
        String fault(byte[] line, byte[] transaction, int version) {
            if (line == null) {
                return "proof-missing";
            }
            Map<String, Object> proof;
            long height;
            long index;
            byte[] raw;
            byte[] result;
            List<byte[]> data;
            List<byte[]> results;
            long code;
            try {
                proof = fields(readCanonical(line), "block", "index", "transaction", "data", "result", "results");
                height = natural(proof.get("block"));
                index = natural(proof.get("index"));
                raw = utf8(string(proof.get("transaction")));
                code = natural(tuple(proof.get("result"), 2).get(0));
                result = join(
                        field(1, code),
                        field(2, base64(tuple(proof.get("result"), 2).get(1), -1)));
                data = path(proof.get("data"));
                results = path(proof.get("results"));
            } catch (InvalidInput unreadable) {
                return "proof-unreadable";
            }
            if (!isTransaction(raw, transaction)) {
                return "proof-transaction";
            }
            Block block = byHeight.get(height);
            if (block == null) {
                return "proof-block";
            }
            if (fault(block, version) != null) {
                return fault(block, version);
            }
            if (!isIncluded(leaf(sha256(raw)), index, block.head.transactions, data, block.head.data)) {
                return "proof-data";
            }
            if (!isIncluded(leaf(result), index, block.head.transactions, results, block.results)) {
                return "proof-results";
            }
            time = block.head.time;
            return code == 0 ? null : "proof-refused";
        }

        private static boolean isTransaction(byte[] raw, byte[] transaction) {
            try {
                return raw.length <= 1 << 20 && Arrays.equals(utf8(canonicalJson(Json.read(raw))), transaction);
            } catch (InvalidInput failure) {
                return false;
            }
        }

        private static List<byte[]> path(Object tree) {
            List<byte[]> path = new ArrayList<>();
            list(tree).forEach(hash -> path.add(HexFormat.of().parseHex(hex(hash, 32))));
            return path;
        }

        private static boolean isIncluded(byte[] leaf, long index, long size, List<byte[]> path, String root) {
            if (index >= size || size > Integer.MAX_VALUE) {
                return false;
            }
            byte[] reached = rootFrom(leaf, index, size, path);
            return reached != null && toHex(reached).equals(root);
        }

        /**
         * Computes the Merkle root from a leaf and its path of sibling hashes. Returns null if the path has the wrong
         * length for a tree with {@code size} leaves.
         */
        private static byte[] rootFrom(byte[] leaf, long index, long size, List<byte[]> path) {
            if (size == 1) {
                return path.isEmpty() ? leaf : null;
            }
            if (path.isEmpty()) {
                return null;
            }
            long split = Long.highestOneBit(size - 1);
            boolean left = index < split;
            byte[] sibling = path.get(path.size() - 1);
            byte[] below = rootFrom(
                    leaf, left ? index : index - split, left ? split : size - split, path.subList(0, path.size() - 1));
            if (below == null) {
                return null;
            }
            return left ? sha256(new byte[] {1}, below, sibling) : sha256(new byte[] {1}, sibling, below);
        }

        static byte[] leaf(byte[] item) {
            return sha256(new byte[] {0}, item);
        }

        static long natural(Object tree) {
            require(number(tree) >= 0, "a number that is not negative");
            return number(tree);
        }

        static byte[] hexOrNone(Object tree, int bytes) {
            return string(tree).isEmpty() ? new byte[0] : HexFormat.of().parseHex(hex(tree, bytes));
        }

        // Amino, Tendermint's encoding, resembles Protocol Buffers 3: fields that are zero or empty are omitted.

        static byte[] uvarint(long value) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            long rest = value;
            while (rest > 127) {
                out.write((int) (rest % 128 + 128));
                rest /= 128;
            }
            out.write((int) rest);
            return out.toByteArray();
        }

        static byte[] field(int number, long value) {
            return value == 0 ? new byte[0] : join(uvarint(number * 8L), uvarint(value));
        }

        static byte[] field(int number, byte[] value) {
            return value.length == 0 ? value : join(uvarint(number * 8L + 2), sized(value));
        }

        static byte[] fixed(int number, long value) {
            byte[] little =
                    ByteBuffer.allocate(8).putLong(Long.reverseBytes(value)).array();
            return value == 0 ? new byte[0] : join(uvarint(number * 8L + 1), little);
        }

        /**
         * Prefixes the value with its length, as Tendermint encodes strings and byte arrays in a block header. An empty
         * value yields no bytes.
         */
        static byte[] sized(byte[] value) {
            return value.length == 0 ? value : join(uvarint(value.length), value);
        }

        static byte[] join(byte[]... parts) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            List.of(parts).forEach(out::writeBytes);
            return out.toByteArray();
        }

        static byte[] time(Object tree) {
            Instant time = instant(tree);
            return join(field(1, time.getEpochSecond()), field(2, time.getNano()));
        }

        static Instant instant(Object tree) {
            List<?> pair = tuple(tree, 2);
            long seconds = natural(pair.get(0));
            long nanos = natural(pair.get(1));
            require(seconds <= 253_402_300_799L && nanos < 1_000_000_000, "a time up to the year 9999");
            return Instant.ofEpochSecond(seconds, nanos);
        }
    }

    /** A block header. Its hash is the Merkle root of its fields. */
    record BlockHeader(
            String chain,
            long height,
            String time,
            long transactions,
            String last,
            String data,
            String validators,
            String results,
            byte[] hash) {
        private static final List<String> HASHES =
                List.of("last_commit_hash", "data_hash", "validators_hash", "next_validators_hash", "consensus_hash");

        static BlockHeader of(Object tree) {
            Map<String, Object> of = fields(
                    tree,
                    "version",
                    "chain_id",
                    "height",
                    "time",
                    "num_txs",
                    "total_txs",
                    "last_block_id",
                    "last_commit_hash",
                    "data_hash",
                    "validators_hash",
                    "next_validators_hash",
                    "consensus_hash",
                    "app_hash",
                    "last_results_hash",
                    "evidence_hash",
                    "proposer_address");
            List<?> version = tuple(of.get("version"), 2);
            List<?> last = tuple(of.get("last_block_id"), 3);
            byte[] parts = BlockVerifier.join(
                    BlockVerifier.field(1, BlockVerifier.natural(last.get(1))),
                    BlockVerifier.field(2, BlockVerifier.hexOrNone(last.get(2), 32)));
            List<byte[]> items = new ArrayList<>();
            items.add(BlockVerifier.join(
                    BlockVerifier.field(1, BlockVerifier.natural(version.get(0))),
                    BlockVerifier.field(2, BlockVerifier.natural(version.get(1)))));
            items.add(BlockVerifier.sized(utf8(string(of.get("chain_id")))));
            items.add(BlockVerifier.uvarint(BlockVerifier.natural(of.get("height"))));
            items.add(BlockVerifier.time(of.get("time")));
            items.add(BlockVerifier.uvarint(BlockVerifier.natural(of.get("num_txs"))));
            items.add(BlockVerifier.uvarint(BlockVerifier.natural(of.get("total_txs"))));
            items.add(BlockVerifier.join(
                    BlockVerifier.field(1, BlockVerifier.hexOrNone(last.get(0), 32)), BlockVerifier.field(2, parts)));
            HASHES.forEach(name -> items.add(BlockVerifier.sized(BlockVerifier.hexOrNone(of.get(name), 32))));
            String app = string(of.get("app_hash"));
            items.add(BlockVerifier.sized(BlockVerifier.hexOrNone(app, app.length() / 2)));
            items.add(BlockVerifier.sized(BlockVerifier.hexOrNone(of.get("last_results_hash"), 32)));
            items.add(BlockVerifier.sized(BlockVerifier.hexOrNone(of.get("evidence_hash"), 32)));
            items.add(BlockVerifier.sized(BlockVerifier.hexOrNone(of.get("proposer_address"), 20)));
            List<byte[]> leaves = items.stream().map(BlockVerifier::leaf).toList();
            return new BlockHeader(
                    string(of.get("chain_id")),
                    number(of.get("height")),
                    BlockVerifier.instant(of.get("time")).toString(),
                    number(of.get("num_txs")),
                    string(last.get(0)),
                    string(of.get("data_hash")),
                    string(of.get("validators_hash")),
                    string(of.get("last_results_hash")),
                    merkleRoot(leaves));
        }
    }

    // ---- a change ---------------------------------------------------------------------------------------------------

    /**
     * A change: its header, the author's signature, and the approvals and refusals.
     *
     * @param touches the items that the change writes, by touch key. Each value is the id of the change that previously
     *     wrote the item, or null for a new item.
     */
    record Change(
            String id,
            Map<String, Object> header,
            byte[] signature,
            Map<String, String> touches,
            List<ReviewResponse> responses) {
        /** The fields that were added in version 2 of the header format. */
        private static final Set<String> VERSION_2_FIELDS = Set.of("handover", "readers", "group", "erasure");

        /** The fields that were added in version 3 of the header format. */
        private static final Set<String> VERSION_3_FIELDS = Set.of("audience", "restrictions");

        /** The start of the touch key of every relationship. */
        private static final String RESERVED_PREFIX = "ffffffffffff";

        /** The latest end of a restriction: the start of the year 10000, in milliseconds since 1970. */
        private static final long MAX_RESTRICTION_END = 253_402_300_800_000L;

        static Change of(Object tree) {
            Map<String, Object> fields = fields(tree, "header", "signature", "approvals", "refusals");
            Map<String, Object> header = object(fields.get("header"));
            Map<String, Object> rest = new HashMap<>(header);
            rest.keySet().removeAll(VERSION_2_FIELDS);
            rest.keySet().removeAll(VERSION_3_FIELDS);
            rest.remove("relationship");
            fields(
                    rest,
                    "v",
                    "consortium",
                    "card",
                    "section",
                    "author",
                    "parties",
                    "touches",
                    "requires",
                    "commitment",
                    "content",
                    "policy",
                    "deadline",
                    "nonce");
            Map<String, String> touches = readHeader(header);
            if (header.containsKey("audience")) {
                readAudience(header);
            }
            if (header.containsKey("restrictions")) {
                readRestrictions(header, touches.keySet());
            }
            if (header.containsKey("relationship")) {
                readRelationship(header);
            }
            String id = toHex(sha256(statement("change", header)));
            List<ReviewResponse> responses = new ArrayList<>();
            list(fields.get("approvals")).forEach(each -> responses.add(ReviewResponse.approval(id, each)));
            list(fields.get("refusals")).forEach(each -> responses.add(ReviewResponse.refusal(id, tuple(each, 3))));
            return new Change(id, header, base64(fields.get("signature"), 64), touches, responses);
        }

        private static void readVersion2Fields(Map<String, Object> header) {
            long later = VERSION_2_FIELDS.stream().filter(header::containsKey).count();
            boolean restricts = VERSION_3_FIELDS.stream().anyMatch(header::containsKey);
            long version = header.containsKey("relationship") ? 4 : restricts ? 3 : later > 0 ? 2 : 1;
            boolean rescues = header.containsKey("handover")
                    && object(header.get("handover")).containsKey("substitute");
            require(number(header.get("v")) == (rescues ? 5 : version), "a header version that matches its fields");
            if (header.containsKey("handover")) {
                Map<String, Object> handover = new HashMap<>(object(header.get("handover")));
                if (rescues) {
                    name(handover.remove("substitute"), "a valid organization id");
                }
                fields(handover, "parties", "history");
                require(
                        !names(handover.get("parties"), "a valid organization id")
                                .isEmpty(),
                        "at least one party");
                require(handover.get("history") instanceof Boolean, "true or false");
            }
            if (header.containsKey("readers")) {
                require(!names(header.get("readers"), "a valid organization id").isEmpty(), "at least one reader");
            }
            if (header.containsKey("group")) {
                List<?> group = list(header.get("group"));
                group.forEach(each -> hex(each, 32));
                require(group.size() >= 2 && group.size() <= 8, "a group of 2 to 8 changes");
                require(new HashSet<>(group).size() == group.size(), "a group without duplicate changes");
                require(group.contains(header.get("commitment")), "a group that includes the change itself");
            }
            if (header.containsKey("erasure")) {
                Map<String, Object> erasure = fields(header.get("erasure"), "card", "others");
                names(erasure.get("others"), "a valid organization id");
                require(
                        later == 1 && !restricts && erasure.get("card") instanceof Boolean,
                        "an erasure with a boolean 'card' and no other optional header field");
            }
        }

        private static void readAudience(Map<String, Object> header) {
            Map<String, Object> audience = fields(header.get("audience"), "level", "members", "key", "index");
            require(Set.of("N", "R", "V").contains(string(audience.get("level"))), "the level N, R or V");
            require(
                    names(audience.get("members"), "a valid organization id").contains(string(header.get("author"))),
                    "an audience that includes the author");
            hex(audience.get("key"), 32);
            hex(audience.get("index"), 32);
            String sections = audience.get("level").equals("N") ? "billing|insurance" : "medical|billing|insurance";
            require(string(header.get("section")).matches(sections), "a level that fits the section");
        }

        private static void readRestrictions(Map<String, Object> header, Set<String> touched) {
            List<String> keys = new ArrayList<>();
            for (Object each : list(header.get("restrictions"))) {
                Map<String, Object> restriction = fields(each, "touch", "excluded", "from", "until");
                keys.add(string(restriction.get("touch")));
                names(restriction.get("excluded"), "a valid organization id");
                long from = number(restriction.get("from"));
                long until = number(restriction.get("until"));
                require(0 <= from && from < until && until <= MAX_RESTRICTION_END, "a valid period");
            }
            ascending(new HashSet<>(keys), keys);
            require(!keys.isEmpty() && touched.containsAll(keys), "restrictions on keys that the change touches");
            require(header.get("section").equals("consent"), "restrictions only in the consent section");
        }

        private static void readRelationship(Map<String, Object> header) {
            Map<String, Object> relationship = fields(header.get("relationship"), "provider", "payer");
            name(relationship.get("provider"), "a valid organization id");
            if (relationship.get("payer") != null) {
                name(relationship.get("payer"), "a valid organization id");
            }
            require(string(header.get("section")).matches("billing|insurance"), "a section that holds claims");
            require(
                    header.containsKey("audience") && !header.containsKey("handover") && !header.containsKey("readers"),
                    "a relationship with an audience, and without a handover or readers");
        }

        private boolean hasRelationship() {
            return header.containsKey("relationship");
        }

        /** Returns the provider and then the payer, if any. A change without a relationship has neither. */
        private List<String> sides() {
            return Stream.of("provider", "payer")
                    .map(side -> (String) at(header, "relationship", side))
                    .filter(Objects::nonNull)
                    .toList();
        }

        private String relationshipKey() {
            List<String> sides = sides();
            String name = "relationship|" + sides.getFirst() + "|" + (sides.size() > 1 ? sides.getLast() : "");
            return RESERVED_PREFIX + touchKey(card(), name).substring(RESERVED_PREFIX.length());
        }

        /** Returns the header's {@code audience} field, or null if the change is not restricted. */
        Map<String, Object> audience() {
            return header.containsKey("audience") ? object(header.get("audience")) : null;
        }

        private static Map<String, String> readHeader(Map<String, Object> header) {
            readVersion2Fields(header);
            version(header.get("consortium"));
            String card = string(header.get("card"));
            require(card.matches("[0-9a-f]{8}-([0-9a-f]{4}-){3}[0-9a-f]{12}"), "a valid card id");
            require(Document.SECTIONS.contains(string(header.get("section"))), "a known section");
            name(header.get("author"), "a valid organization id");
            if (header.get("parties") != null) {
                names(header.get("parties"), "a valid organization id");
            }
            List<?> requires = list(header.get("requires"));
            Set<String> required = new LinkedHashSet<>();
            requires.forEach(each -> required.add(hex(each, 32)));
            ascending(required, requires);
            hex(header.get("commitment"), 32);
            tuple(header.get("content"), 2).forEach(each -> hex(each, 32));
            string(header.get("policy"));
            number(header.get("deadline"));
            hex(header.get("nonce"), 16);
            Map<String, String> touches = touches(list(header.get("touches")));
            require(
                    !touches.isEmpty() && touches.size() <= 256 && required.size() <= 256,
                    "1 to 256 touches and at most 256 required changes");
            return touches;
        }

        private static Map<String, String> touches(List<?> pairs) {
            Map<String, String> touches = new LinkedHashMap<>();
            String last = "";
            for (Object each : pairs) {
                List<?> pair = tuple(each, 2);
                String key = hex(pair.get(0), 16);
                require(last.compareTo(key) < 0, "touches in ascending order");
                touches.put(key, pair.get(1) == null ? null : hex(pair.get(1), 32));
                last = key;
            }
            return touches;
        }

        String card() {
            return (String) header.get("card");
        }

        String section() {
            return (String) header.get("section");
        }

        String author() {
            return (String) header.get("author");
        }

        /** Returns the list of parties as canonical JSON, for comparison with other lists. */
        String parties() {
            return canonicalJson(header.get("parties"));
        }

        /**
         * Returns whether the organization is a party of this change's card. If the header lists no parties, the
         * consortium's founding members are the parties.
         */
        boolean includes(String organization, Epoch epoch) {
            Object listed = header.get("parties");
            return listed == null ? epoch.isFounder(organization) : list(listed).contains(organization);
        }

        boolean handsOver() {
            return header.containsKey("handover");
        }

        /** Returns the member that this change adds to the card in a rescue, or null. */
        private String substitute() {
            return handsOver() ? (String) object(header.get("handover")).get("substitute") : null;
        }

        /** A rescue adds one writer of the identity section to a patient's card, and removes no current member. */
        private boolean isRescue(Epoch epoch) {
            List<?> next = list(object(header.get("handover")).get("parties"));
            return epoch.features().contains("admission")
                    && !card().matches("(0{8}|f{8})-.{4}-8.*")
                    && epoch.document.writes(substitute(), "identity")
                    && epoch.document.members.keySet().stream()
                            .allMatch(id -> !includes(id, epoch) || next.contains(id))
                    && next.stream()
                            .filter(id -> !includes(string(id), epoch))
                            .toList()
                            .equals(List.of(substitute()));
        }

        List<?> group() {
            return list(header.getOrDefault("group", List.of()));
        }

        boolean erasesCard() {
            return header.containsKey("erasure")
                    && (Boolean) object(header.get("erasure")).get("card");
        }

        Set<String> erases() {
            return erasesCard() ? Document.SECTIONS : header.containsKey("erasure") ? Set.of(section()) : Set.of();
        }

        /**
         * Returns whether this change is an erasure with the organization in its {@code others} list. That list names
         * the organizations that hold the data although they are not parties of the card.
         */
        private boolean listsAsOtherHolder(String organization) {
            return header.containsKey("erasure")
                    && list(object(header.get("erasure")).get("others")).contains(organization);
        }

        boolean needs(String change) {
            return list(header.get("requires")).contains(change) || touches.containsValue(change);
        }

        boolean opensCard() {
            return touchesNew(touchKey(card(), "card"));
        }

        private boolean touchesNew(String key) {
            return touches.containsKey(key) && touches.get(key) == null;
        }

        private static String touchKey(String card, String name) {
            return toHex(Arrays.copyOf(sha256(statement("touch", List.of(card, name))), 16));
        }

        /** Returns the code of the change's first flaw, or null if it is valid. */
        String fault(Lane lane) {
            String fault = membershipFault(lane.epoch, lane.number);
            fault = fault == null ? continuityFault(lane) : fault;
            fault = fault == null ? relationshipFault(lane.epoch, lane.committed::get) : fault;
            return fault == null ? signatureFault(lane.epoch) : fault;
        }

        /** Returns the number of the lane to which this change's card belongs. */
        long lane(Epoch epoch) {
            return Long.remainderUnsigned(ByteBuffer.wrap(sha256(utf8(card()))).getLong(), epoch.document.lanes);
        }

        private String membershipFault(Epoch epoch, long lane) {
            Document document = epoch.document;
            if (epoch.documents().stream().noneMatch(known -> known.version.equals(header.get("consortium")))) {
                return "consortium-version";
            }
            if (lane(epoch) != lane) {
                return "lane";
            }
            SectionTerms terms = document.sections.get(section());
            if (terms == null || !terms.policy.text().equals(header.get("policy"))) {
                return "policy";
            }
            boolean mayWrite = hasRelationship()
                    ? document.reads(author(), section()) && !card().matches("(0{8}|f{8})-.{4}-8.*")
                    : authorMayWrite(epoch) && includes(author(), epoch);
            if (!mayWrite) {
                return "author";
            }
            boolean mayHandOver = epoch.features().contains("handover")
                    && section().equals("identity")
                    && touches.get(touchKey(card(), "card")) != null
                    && (substitute() == null || isRescue(epoch));
            if (handsOver() && !mayHandOver) {
                return "parties";
            }
            return usesOnlyEnabledFeatures(epoch.features()) && hasValidRelationshipForm(epoch) ? null : "form";
        }

        /** Returns whether the change has a relationship where it needs one, and no other public touch key with it. */
        private boolean hasValidRelationshipForm(Epoch epoch) {
            if (!epoch.features().contains("relationships")) {
                return !hasRelationship();
            }
            List<String> reserved = touches.keySet().stream()
                    .filter(key -> key.startsWith(RESERVED_PREFIX))
                    .toList();
            if (!hasRelationship()) {
                boolean holdsClaim =
                        section().equals("billing") || (section().equals("insurance") && audience() != null);
                return reserved.isEmpty() && (!holdsClaim || !erases().isEmpty());
            }
            List<String> publicNames = new ArrayList<>(List.of("card"));
            Document.SECTIONS.forEach(section -> publicNames.addAll(List.of("keys|" + section, "erasure|" + section)));
            return reserved.equals(List.of(relationshipKey()))
                    && publicNames.stream().noneMatch(name -> touches.containsKey(touchKey(card(), name)))
                    && sides().stream()
                            .allMatch(side ->
                                    epoch.documents().stream().anyMatch(each -> each.members.containsKey(side)));
        }

        /**
         * Checks that the change replaces only items of its own relationship, and that a new relationship has a party
         * as its provider.
         *
         * @param headers returns the header of an earlier valid change, or null. Only an excerpt can lack a base.
         */
        private String relationshipFault(Epoch epoch, Function<String, Map<String, Object>> headers) {
            if (!epoch.features().contains("relationships")) {
                return null;
            }
            boolean ownsBases = touches.entrySet().stream()
                    .filter(touch -> touch.getValue() != null && !touch.getKey().startsWith(RESERVED_PREFIX))
                    .map(touch -> headers.apply(touch.getValue()))
                    .allMatch(base -> base == null || mayReplace(base));
            boolean mayUseKey = !hasRelationship() || includes(sides().getFirst(), epoch) || continues(headers);
            return ownsBases && mayUseKey ? null : "relationship";
        }

        /** A change from before the feature could have any touch key, so it does not start a relationship. */
        private boolean continues(Function<String, Map<String, Object>> headers) {
            String previous = touches.get(relationshipKey());
            return previous != null
                    && (headers.apply(previous) == null || headers.apply(previous).containsKey("relationship"));
        }

        private boolean mayReplace(Map<String, Object> base) {
            if (!hasRelationship() || base.containsKey("relationship")) {
                return Objects.equals(base.get("relationship"), header.get("relationship"));
            }
            return section().equals(base.get("section"))
                    && (author().equals(base.get("author")) || sides().contains(string(base.get("author"))));
        }

        /** Returns the current members, other than the author, that are the provider or the payer. */
        private List<String> otherSides(Epoch epoch) {
            return sides().stream()
                    .filter(id -> !id.equals(author()) && epoch.document.members.containsKey(id))
                    .toList();
        }

        /** Returns the current members, other than the author, that can read this restricted change. */
        private List<String> otherReaders(Epoch epoch) {
            return list(audience().get("members")).stream()
                    .map(Verify::string)
                    .filter(id -> !id.equals(author()) && epoch.document.reads(id, section()))
                    .toList();
        }

        private boolean mayRespond(String organization, Epoch epoch) {
            if (!hasRelationship()) {
                return includes(organization, epoch)
                        || listsAsOtherHolder(organization)
                        || organization.equals(substitute());
            }
            boolean isAuthorAlone = otherSides(epoch).isEmpty() && otherReaders(epoch).isEmpty();
            return sides().contains(organization)
                    || list(audience().get("members")).contains(organization)
                    || (isAuthorAlone && includes(organization, epoch));
        }

        /** The provider, the payer and a second reader sign. If the author is alone, any other party approves. */
        private boolean isEndorsedInRelationship(Epoch epoch, Set<String> approving) {
            List<String> sides = otherSides(epoch);
            List<String> readers = otherReaders(epoch);
            if (sides.isEmpty() && readers.isEmpty()) {
                return approving.stream().anyMatch(id -> includes(id, epoch));
            }
            return approving.containsAll(sides) && (readers.isEmpty() || !Collections.disjoint(readers, approving));
        }

        /** The protocol feature {@code roles} adds writers to the billing and insurance sections. */
        private boolean isLimitedWriter(Epoch epoch) {
            Map<String, Set<String>> roles =
                    Map.of("billing", Set.of("insurance", "medical"), "insurance", Set.of("billing", "medical"));
            return epoch.features().contains("roles")
                    && epoch.document.reads(author(), section())
                    && epoch.document.members.get(author()).hasOneOf(roles.getOrDefault(section(), Set.of()));
        }

        /** Only its owner writes a provider directory. On a patient's card, the author's roles decide. */
        private boolean authorMayWrite(Epoch epoch) {
            if (isCheck(epoch)) {
                return section().equals("identity") && epoch.document.reads(author(), section());
            }
            if (!epoch.features().contains("directory") || !card().matches("0{8}-.{4}-8.*")) {
                return epoch.document.writes(author(), section()) || isLimitedWriter(epoch);
            }
            String owned = toHex(sha256(utf8("countersign/directory/" + author())))
                    .replaceFirst("(.{4})(.{3})(.{3})(.{12}).*", "00000000-$1-8$2-8$3-$4");
            return card().equals(owned) && section().equals("identity") && epoch.document.reads(author(), section());
        }

        private boolean isCheck(Epoch epoch) {
            return epoch.features().contains("checks") && card().matches("f{8}-.{4}-8.*");
        }

        private boolean isPayerOfCheck(String member) {
            return card().startsWith(toHex(sha256(utf8("countersign/payer/" + member)))
                    .replaceFirst("(.{4})(.{3}).*", "ffffffff-$1-8$2"));
        }

        /** The payer opens a check. Any other party approves the payer's changes, and the payer approves theirs. */
        private boolean isEndorsedCheck(Epoch epoch, Set<String> approving) {
            boolean byPayer = isPayerOfCheck(author())
                    && epoch.document.members.get(author()).hasOneOf(Set.of("insurance"));
            if (number(header.get("v")) != 1
                    || header.get("parties") == null
                    || list(header.get("parties")).size() > 3
                    || (opensCard() && !byPayer)) {
                return false;
            }
            List<String> others = epoch.document.members.keySet().stream()
                    .filter(id -> includes(id, epoch) && !id.equals(author()) && epoch.document.reads(id, section()))
                    .toList();
            List<String> payers = others.stream().filter(this::isPayerOfCheck).toList();
            return (payers.isEmpty() ? others : payers).stream().anyMatch(approving::contains);
        }

        private boolean usesOnlyEnabledFeatures(List<?> features) {
            return (!header.containsKey("readers") || features.contains("consent"))
                    && (group().isEmpty() || features.contains("groups"))
                    && (!isConfidentialClaim() || features.contains("confidential-claims"))
                    && (number(header.get("v")) < 3 || features.contains("restrictions"))
                    && (erases().isEmpty()
                            || (features.contains("erasure")
                                    && erasesCard() == section().equals("identity")));
        }

        private String continuityFault(Lane lane) {
            if (lane.committed.containsKey(id)) {
                return "repeated";
            }
            for (Map.Entry<String, String> touch : touches.entrySet()) {
                if (!Objects.equals(lane.current.get(card() + touch.getKey()), touch.getValue())) {
                    return "bases";
                }
            }
            if (!list(header.get("requires")).stream().allMatch(lane.committed::containsKey)) {
                return "requirements";
            }
            Object agreed = opensCard() ? parties() : lane.parties.get(card());
            if (agreed == null || (opensCard() && !section().equals("identity"))) {
                return "card";
            }
            if (!agreed.equals(parties())) {
                return "parties";
            }
            String keys = touchKey(card(), "keys|" + section());
            boolean needsNoKeys = hasRelationship()
                    || (!erases().isEmpty()
                            && section().matches("billing|insurance")
                            && lane.epoch.features().contains("relationships"));
            return needsNoKeys || touchesNew(keys) || lane.current.containsKey(card() + keys) ? null : "section-keys";
        }

        private String signatureFault(Epoch epoch) {
            Member author = epoch.document.members.get(author());
            if (!Ed25519.verifies(author.approval, statement("proposal", header), signature)) {
                return "author-signature";
            }
            Set<String> responders = new HashSet<>();
            Set<String> approving = new HashSet<>();
            for (ReviewResponse response : responses) {
                if (!responders.add(response.organization) || !isValid(response, epoch)) {
                    return "answers";
                }
                if (response.basis != null) {
                    approving.add(response.organization);
                }
            }
            if (hasRelationship()) {
                return isEndorsedInRelationship(epoch, approving) ? null : "quorum";
            }
            boolean needsReader = isConfidentialClaim()
                    || (audience() != null
                            && !section().equals("medical")
                            && epoch.features().contains("checks"));
            boolean isRead = !needsReader || responses.stream().anyMatch(response -> "content".equals(response.basis));
            return isRead && endorsed(epoch, approving) ? null : "quorum";
        }

        /** Returns whether this is a billing or insurance change at the level R or V. */
        private boolean isConfidentialClaim() {
            return audience() != null
                    && !section().equals("medical")
                    && !audience().get("level").equals("N");
        }

        /**
         * Returns whether an approval or refusal of this change is valid. It must meet all of these conditions:
         *
         * <ul>
         *   <li>Its signature is valid.
         *   <li>Its signer is a party of the card, the substitute of a rescue or, for an erasure, is listed as
         *       holding the data. For a change with a relationship,
         *       it is the provider, the payer or in the audience, unless the author is alone.
         *   <li>Its signer is not the change's author.
         *   <li>An approval states what was reviewed: {@code content} if the signer can read the change, and otherwise
         *       {@code header}. Only its audience can read a restricted change.
         * </ul>
         */
        private boolean isValid(ReviewResponse response, Epoch epoch) {
            boolean inAudience = audience() == null
                    ? !response.organization.equals(substitute())
                    : list(audience().get("members")).contains(response.organization);
            String basis = inAudience && epoch.document.reads(response.organization, section()) ? "content" : "header";
            return (response.basis == null || response.basis.equals(basis))
                    && mayRespond(response.organization, epoch)
                    && !response.organization.equals(author())
                    && response.verifies(epoch, header.get("consortium"));
        }

        private boolean endorsed(Epoch epoch, Set<String> approving) {
            if (isCheck(epoch)) {
                return isEndorsedCheck(epoch, approving);
            }
            if (!erases().isEmpty()) {
                List<String> holders = epoch.document.members.keySet().stream()
                        .filter(id -> !id.equals(author()))
                        .filter(id -> listsAsOtherHolder(id)
                                || (includes(id, epoch) && (erasesCard() || epoch.document.reads(id, section()))))
                        .toList();
                return !holders.isEmpty() && approving.containsAll(holders);
            }
            List<Member> parties = epoch.document.members.values().stream()
                    .filter(each -> includes(each.id, epoch) || each.id.equals(substitute()))
                    .toList();
            try {
                return epoch.document
                        .sections
                        .get(section())
                        .resolve(parties, author())
                        .satisfiedBy(approving);
            } catch (InvalidInput unsatisfiable) {
                return false;
            }
        }
    }

    /**
     * An organization's signed approval or refusal of a change.
     *
     * @param basis the part of the change that the approver reviewed, {@code content} or {@code header}; null for a
     *     refusal
     */
    record ReviewResponse(String change, String organization, String basis, Object findings, byte[] signature) {
        private static final Pattern CODE = Pattern.compile("[a-z][a-z0-9-]{1,62}");
        private static final Pattern POINTER = Pattern.compile("(/[A-Za-z0-9_~-]{0,64}){0,16}");

        static ReviewResponse approval(String change, Object tree) {
            List<?> tuple = tuple(tree, 4);
            String basis = string(tuple.get(1));
            require(Set.of("content", "header").contains(basis), "the basis 'content' or 'header'");
            return new ReviewResponse(
                    change,
                    name(tuple.get(0), "a valid organization id"),
                    basis,
                    findings(tuple.get(2)),
                    base64(tuple.get(3), 64));
        }

        static ReviewResponse refusal(String change, List<?> tuple) {
            List<?> reasons = findings(tuple.get(1));
            require(!reasons.isEmpty(), "a reason for the refusal");
            return new ReviewResponse(
                    change, name(tuple.get(0), "a valid organization id"), null, reasons, base64(tuple.get(2), 64));
        }

        static ReviewResponse late(Object tree) {
            List<?> tuple = tuple(tree, 4);
            return refusal(hex(tuple.get(0), 32), tuple.subList(1, 4));
        }

        private static List<?> findings(Object tree) {
            List<?> findings = list(tree);
            require(findings.size() <= 32, "at most 32 findings");
            for (Object each : findings) {
                List<?> pair = tuple(each, 2);
                boolean fits = CODE.matcher(string(pair.get(0))).matches()
                        && POINTER.matcher(string(pair.get(1))).matches();
                require(fits, "a code and a JSON pointer");
            }
            return findings;
        }

        /** Returns the codes of the problems that the reviewer reported, separated by commas. */
        String codes() {
            return String.join(
                    ", ",
                    list(findings).stream()
                            .map(each -> (String) tuple(each, 2).get(0))
                            .toList());
        }

        /**
         * Verifies the signature of a late refusal, which arrived after the refused change was put in a batch. The
         * signature covers the change's consortium version, but that version is not stored with the refusal. This
         * method therefore tries every version up to {@code epoch}.
         */
        boolean verifiesForAnyVersion(Epoch epoch) {
            return epoch.documents().stream().anyMatch(known -> verifies(epoch, known.version));
        }

        /**
         * Returns whether the signature on this approval or refusal is valid.
         *
         * @param epoch supplies the signer's public key
         * @param version the consortium version, which is part of the signed bytes
         */
        boolean verifies(Epoch epoch, Object version) {
            Member member = epoch.document.members.get(organization);
            Map<String, Object> statement = new HashMap<>();
            statement.put("v", 1L);
            statement.put("consortium", version);
            statement.put("change", change);
            statement.put("organization", organization);
            if (basis != null) {
                statement.put("basis", basis);
            }
            statement.put(basis == null ? "reasons" : "remarks", findings);
            byte[] bytes = statement(basis == null ? "refusal" : "approval", statement);
            return member != null && Ed25519.verifies(member.approval, bytes, signature);
        }
    }

    // ---- transactions of the ledger ---------------------------------------------------------------------------------

    /** A BigchainDB 2.0 transaction. Its id is its hash. */
    record Transaction(
            String id, Map<String, Object> tree, List<?> inputs, List<?> outputs, List<Fulfillment> fulfillments) {
        static Transaction of(byte[] line) {
            Map<String, Object> tree =
                    fields(readCanonical(line), "id", "version", "operation", "asset", "metadata", "inputs", "outputs");
            String id = hex(tree.get("id"), 32);
            Map<String, Object> body = new HashMap<>(tree);
            body.put("id", null);
            require(
                    id.equals(toHex(digest("SHA3-256", utf8(canonicalJson(body))))),
                    "a transaction id that matches its hash");
            require(line.length <= 512 * 1024 && "2.0".equals(tree.get("version")), "a transaction of version 2.0");
            boolean create = "CREATE".equals(tree.get("operation"));
            require(create || "TRANSFER".equals(tree.get("operation")), "a known operation");
            Map<String, Object> asset = fields(tree.get("asset"), create ? "data" : "id");
            require(create || !hex(asset.get("id"), 32).isEmpty(), "an asset id");
            require(
                    !create || asset.get("data") == null || asset.get("data") instanceof Map,
                    "asset data that is null or an object");
            require(
                    tree.get("metadata") == null
                            || !object(tree.get("metadata")).isEmpty(),
                    "metadata that is null or a non-empty object");
            List<?> inputs = list(tree.get("inputs"));
            require(
                    !inputs.isEmpty() && !(create && inputs.size() > 1),
                    "at least one input, and exactly one in a CREATE");
            List<Fulfillment> fulfillments = new ArrayList<>();
            inputs.forEach(input -> fulfillments.add(input(input, create)));
            List<?> outputs = list(tree.get("outputs"));
            outputs.forEach(Transaction::output);
            return new Transaction(id, tree, inputs, outputs, fulfillments);
        }

        private static Fulfillment input(Object tree, boolean create) {
            Map<String, Object> input = fields(tree, "owners_before", "fulfillment", "fulfills");
            require((input.get("fulfills") == null) == create, "'fulfills' in a TRANSFER only");
            if (!create) {
                Map<String, Object> spent = fields(input.get("fulfills"), "transaction_id", "output_index");
                hex(spent.get("transaction_id"), 32);
                require(number(spent.get("output_index")) >= 0, "a non-negative output index");
            }
            return Fulfillment.of(string(input.get("fulfillment")));
        }

        private static void output(Object tree) {
            Map<String, Object> output = fields(tree, "amount", "condition", "public_keys");
            Map<String, Object> condition = fields(output.get("condition"), "details", "uri");
            string(condition.get("uri"));
            Conditions.of(condition.get("details"));
            require(string(output.get("amount")).matches("[0-9]{1,20}"), "an amount of 1 to 20 digits");
        }

        private Map<String, Object> spent() {
            Object fulfills = object(inputs.get(0)).get("fulfills");
            return fulfills == null ? Map.of() : object(fulfills);
        }

        String parent() {
            return (String) spent().get("transaction_id");
        }

        long parentOutput() {
            return (Long) spent().get("output_index");
        }

        String asset() {
            return (String) object(tree.get("asset")).get("id");
        }

        boolean hasAmountOne() {
            return new BigInteger((String) object(outputs.get(0)).get("amount")).equals(BigInteger.ONE);
        }

        /** Returns the signed part of the transaction: its canonical JSON without the id and the fulfillments. */
        String unsigned() {
            Map<String, Object> body = new HashMap<>(tree);
            body.put("id", null);
            List<Object> bare = new ArrayList<>();
            for (Object input : inputs) {
                Map<String, Object> copy = new HashMap<>(object(input));
                copy.put("fulfillment", null);
                bare.add(copy);
            }
            body.put("inputs", bare);
            return canonicalJson(body);
        }

        /** Returns whether the first input fulfills the given condition and all of its signatures are valid. */
        boolean isSignedFor(Map<String, Object> details) {
            String link = parent() == null ? "" : parent() + parentOutput();
            byte[] message = digest("SHA3-256", utf8(unsigned() + link));
            Fulfillment first = fulfillments.get(0);
            return first.condition.uri().equals(Conditions.of(details).uri())
                    && first.signatures.stream()
                            .allMatch(signed -> Ed25519.verifies(signed.key(), message, signed.signature()));
        }
    }

    /**
     * The BigchainDB output condition that defines who must sign a lane's next transaction. It changes only when the
     * consortium document changes. The signers must satisfy the seal policy, using either their online seal keys or
     * their offline recovery keys.
     */
    static final class Lock {
        private final Document document;
        private final Map<String, Object> details;

        Lock(Document document) {
            this.document = document;
            this.details =
                    Conditions.threshold(1, List.of(compile(document.seal, true), compile(document.seal, false)));
            List<String> keys = Conditions.keys(details);
            boolean fits =
                    keys.size() <= 64 && new HashSet<>(keys).size() == keys.size() && Conditions.depth(details) <= 3;
            require(fits, "a seal policy with at most 64 keys and three levels");
        }

        Map<String, Object> details() {
            return details;
        }

        /**
         * Returns the crypto-condition that lists the required signers of a lane's first transaction. Normally all
         * members must sign. In a consortium with more than 64 members, only the members that the seal policy names
         * must sign.
         */
        Map<String, Object> founders() {
            List<Map<String, Object>> keys = new ArrayList<>();
            List<String> sealing = Conditions.keys(details);
            for (Member member : document.members.values()) {
                if (document.members.size() <= 64 || sealing.contains(Base58.encode(base64(member.seal, 32)))) {
                    keys.add(Conditions.key(member.seal));
                }
            }
            return Conditions.threshold(keys.size(), keys);
        }

        private Map<String, Object> compile(Quorum quorum, boolean seal) {
            if (quorum instanceof SingleMember one) {
                Member member = document.members.get(one.organization);
                return Conditions.key(seal ? member.seal : member.recovery);
            }
            Threshold threshold = (Threshold) quorum;
            return Conditions.threshold(
                    threshold.needed,
                    threshold.of.stream().map(each -> compile(each, seal)).toList());
        }

        /** Returns whether the signers satisfy the seal policy, using either only seal keys or only recovery keys. */
        boolean sealed(List<Signed> signatures) {
            Set<String> keys = new HashSet<>();
            signatures.forEach(signed -> keys.add(signed.key()));
            Set<String> sealing = new HashSet<>();
            Set<String> recovering = new HashSet<>();
            for (Member member : document.members.values()) {
                if (keys.contains(member.seal)) {
                    sealing.add(member.id);
                }
                if (keys.contains(member.recovery)) {
                    recovering.add(member.id);
                }
            }
            return document.seal.satisfiedBy(sealing) || document.seal.satisfiedBy(recovering);
        }

        /**
         * Builds the expected first transaction of a lane from the consortium document. The result has no id and no
         * signatures.
         */
        Map<String, Object> genesis(int lane) {
            Map<String, Object> data = new HashMap<>();
            data.put("v", 1L);
            data.put("kind", "countersign-lane");
            data.put("consortium", document.version.get(0));
            data.put("document", document.hash);
            data.put("lane", (long) lane);
            data.put("lanes", document.lanes);
            Map<String, Object> input = new HashMap<>();
            input.put("owners_before", Conditions.keys(founders()));
            input.put("fulfills", null);
            input.put("fulfillment", null);
            Map<String, Object> condition =
                    Map.of("details", details, "uri", Conditions.of(details).uri());
            Map<String, Object> tx = new HashMap<>();
            tx.put("id", null);
            tx.put("version", "2.0");
            tx.put("operation", "CREATE");
            tx.put("asset", Map.of("data", data));
            tx.put("metadata", null);
            tx.put("inputs", List.of(input));
            tx.put(
                    "outputs",
                    List.of(Map.of("amount", "1", "public_keys", Conditions.keys(details), "condition", condition)));
            return tx;
        }
    }

    // ---- crypto-conditions: Ed25519 keys and thresholds -------------------------------------------------------------

    /** A crypto-condition in its public form: a hash, a type and a cost. */
    record Condition(boolean threshold, byte[] hash, long cost) {
        static final long KEY_COST = 131_072;

        static Condition ofKey(byte[] key) {
            return new Condition(false, sha256(Der.value(0x30, Der.value(0x80, key))), KEY_COST);
        }

        static Condition ofThreshold(int needed, List<Condition> of) {
            require(needed >= 1 && needed <= of.size(), "a threshold from 1 to the number of subconditions");
            byte[] parts = Der.set(0xA1, of.stream().map(Condition::der).toList());
            byte[] number = Der.value(0x80, new byte[] {(byte) needed});
            long cost = of.stream()
                    .map(Condition::cost)
                    .sorted(Collections.reverseOrder())
                    .limit(needed)
                    .mapToLong(Long::longValue)
                    .sum();
            return new Condition(true, sha256(Der.value(0x30, number, parts)), cost + 1024L * of.size());
        }

        byte[] der() {
            byte[] fingerprint = Der.value(0x80, hash);
            byte[] encodedCost = Der.value(0x81, BigInteger.valueOf(cost).toByteArray());
            return threshold
                    ? Der.value(0xA2, fingerprint, encodedCost, Der.value(0x82, new byte[] {3, 8}))
                    : Der.value(0xA4, fingerprint, encodedCost);
        }

        String uri() {
            String fingerprint = Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
            String kind = threshold ? "threshold" : "ed25519";
            String uri = "ni:///sha-256;%s?fpt=%s-sha-256&cost=%d".formatted(fingerprint, kind, cost);
            return threshold ? uri + "&subtypes=ed25519-sha-256" : uri;
        }
    }

    /** Builds and parses crypto-conditions in the JSON form that transactions use. */
    static final class Conditions {
        static Map<String, Object> key(String publicKey) {
            return Map.of("type", "ed25519-sha-256", "public_key", Base58.encode(base64(publicKey, 32)));
        }

        static Map<String, Object> threshold(int needed, List<Map<String, Object>> of) {
            return Map.of("type", "threshold-sha-256", "threshold", (long) needed, "subconditions", of);
        }

        static Condition of(Object details) {
            return of(details, 0, new int[1]);
        }

        private static Condition of(Object details, int depth, int[] leaves) {
            Map<String, Object> map = object(details);
            if ("ed25519-sha-256".equals(map.get("type"))) {
                require(++leaves[0] <= 64, "at most 64 keys");
                return Condition.ofKey(
                        Base58.key(fields(map, "type", "public_key").get("public_key")));
            }
            fields(map, "type", "threshold", "subconditions");
            require(
                    "threshold-sha-256".equals(map.get("type")) && depth < 3,
                    "a known condition with at most three levels");
            List<Condition> parts = new ArrayList<>();
            list(map.get("subconditions")).forEach(part -> parts.add(of(part, depth + 1, leaves)));
            long needed = number(map.get("threshold"));
            require(needed >= 1 && needed <= parts.size(), "a threshold from 1 to the number of subconditions");
            return Condition.ofThreshold((int) needed, parts);
        }

        /** Returns all keys of a condition in order, encoded in Base58. */
        static List<String> keys(Object details) {
            Map<String, Object> map = object(details);
            if (map.containsKey("public_key")) {
                return List.of((String) map.get("public_key"));
            }
            List<String> keys = new ArrayList<>();
            list(map.get("subconditions")).forEach(part -> keys.addAll(keys(part)));
            return keys;
        }

        static int depth(Object details) {
            Map<String, Object> map = object(details);
            int deepest = 0;
            if (map.containsKey("public_key")) {
                return 0;
            }
            for (Object part : list(map.get("subconditions"))) {
                deepest = Math.max(deepest, depth(part));
            }
            return 1 + deepest;
        }
    }

    record Signed(String key, byte[] signature) {}

    /** A fulfillment, with the condition that it fulfills and the signatures that it contains. */
    record Fulfillment(Condition condition, List<Signed> signatures, byte[] der) {
        /** Parses a fulfillment from base64url, and rejects any encoding that is not canonical. */
        static Fulfillment of(String text) {
            require(text.length() <= 16 * 1024 * 4 / 3 + 3, "a fulfillment of at most 16 KiB");
            byte[] der = base64(text, -1);
            Der reader = new Der(der);
            Fulfillment fulfillment = read(reader.only(), 0, new int[1]);
            require(Arrays.equals(fulfillment.der, der), "a fulfillment in canonical DER");
            return fulfillment;
        }

        private static Fulfillment read(Der.Item item, int depth, int[] leaves) {
            List<Der.Item> parts = new Der(item.value()).all();
            require(parts.size() == 2, "a fulfillment of two parts");
            if (item.tag() == 0xA4) {
                require(++leaves[0] <= 64, "at most 64 leaves");
                byte[] key = parts.get(0).value(0x80, 32);
                byte[] signature = parts.get(1).value(0x81, 64);
                byte[] der = Der.value(0xA4, Der.value(0x80, key), Der.value(0x81, signature));
                return new Fulfillment(Condition.ofKey(key), List.of(new Signed(toBase64(key), signature)), der);
            }
            require(item.tag() == 0xA2 && depth < 3, "a known fulfillment with at most three levels");
            List<Fulfillment> fulfilled = new ArrayList<>();
            for (Der.Item part : new Der(parts.get(0).value(0xA0, -1)).all()) {
                fulfilled.add(read(part, depth + 1, leaves));
            }
            List<Condition> others = new ArrayList<>();
            for (Der.Item part : new Der(parts.get(1).value(0xA1, -1)).all()) {
                require(++leaves[0] <= 64, "at most 64 leaves");
                others.add(condition(part));
            }
            return join(fulfilled, others);
        }

        private static Fulfillment join(List<Fulfillment> fulfilled, List<Condition> others) {
            List<Condition> all = new ArrayList<>(others);
            List<Signed> signatures = new ArrayList<>();
            for (Fulfillment part : fulfilled) {
                all.add(part.condition);
                signatures.addAll(part.signatures);
            }
            byte[] der = Der.value(
                    0xA2,
                    Der.set(0xA0, fulfilled.stream().map(Fulfillment::der).toList()),
                    Der.set(0xA1, others.stream().map(Condition::der).toList()));
            return new Fulfillment(Condition.ofThreshold(fulfilled.size(), all), signatures, der);
        }

        private static Condition condition(Der.Item item) {
            List<Der.Item> parts = new Der(item.value()).all();
            boolean threshold = item.tag() == 0xA2;
            require(parts.size() == (threshold ? 3 : 2) && (threshold || item.tag() == 0xA4), "a known condition");
            byte[] cost = parts.get(1).value(0x81, -1);
            require(cost.length >= 1 && cost.length <= 8 && cost[0] >= 0, "a non-negative cost of 1 to 8 bytes");
            return new Condition(threshold, parts.get(0).value(0x80, 32), new BigInteger(cost).longValueExact());
        }
    }

    /** The Distinguished Encoding Rules (DER) of ASN.1: tag, length, value. */
    static final class Der {
        record Item(int tag, byte[] value) {
            byte[] value(int expected, int length) {
                require(
                        tag == expected && (length < 0 || value.length == length),
                        "a DER value with the required tag and length");
                return value;
            }
        }

        private final byte[] bytes;
        private int at;

        Der(byte[] bytes) {
            this.bytes = bytes;
        }

        Item only() {
            List<Item> items = all();
            require(items.size() == 1, "exactly one DER value");
            return items.get(0);
        }

        List<Item> all() {
            List<Item> items = new ArrayList<>();
            while (at < bytes.length) {
                int tag = octet();
                int length = octet();
                if (length >= 0x80) {
                    int octets = length & 0x7F;
                    require(octets == 1 || octets == 2, "a length of one or two octets");
                    length = octets == 1 ? octet() : octet() << 8 | octet();
                }
                require(length <= bytes.length - at, "a complete DER value");
                items.add(new Item(tag, Arrays.copyOfRange(bytes, at, at + length)));
                at += length;
            }
            return items;
        }

        private int octet() {
            require(at < bytes.length, "a complete DER value");
            return bytes[at++] & 0xFF;
        }

        static byte[] value(int tag, byte[]... parts) {
            int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            out.write(tag);
            if (length >= 0x100) {
                out.write(0x82);
                out.write(length >> 8);
            } else if (length >= 0x80) {
                out.write(0x81);
            }
            out.write(length & 0xFF);
            for (byte[] part : parts) {
                out.writeBytes(part);
            }
            return out.toByteArray();
        }

        static byte[] set(int tag, List<byte[]> items) {
            return value(tag, items.stream().sorted(Arrays::compareUnsigned).toArray(byte[][]::new));
        }
    }

    static final class Base58 {
        private static final String DIGITS = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
        private static final BigInteger BASE = BigInteger.valueOf(58);
        private static final Map<String, byte[]> KEYS = new HashMap<>();

        static String encode(byte[] bytes) {
            StringBuilder text = new StringBuilder();
            for (BigInteger rest = new BigInteger(1, bytes); rest.signum() > 0; rest = rest.divide(BASE)) {
                text.append(DIGITS.charAt(rest.mod(BASE).intValue()));
            }
            for (int i = 0; i < bytes.length && bytes[i] == 0; i++) {
                text.append(DIGITS.charAt(0));
            }
            return text.reverse().toString();
        }

        /** Decodes a 32-byte key. Results are cached, because the same few keys appear in every transaction. */
        static byte[] key(Object tree) {
            return KEYS.computeIfAbsent(string(tree), Base58::decode);
        }

        private static byte[] decode(String text) {
            require(text.length() <= 44, "a valid Base58 key");
            BigInteger value = BigInteger.ZERO;
            for (char digit : text.toCharArray()) {
                require(DIGITS.indexOf(digit) >= 0, "only Base58 digits");
                value = value.multiply(BASE).add(BigInteger.valueOf(DIGITS.indexOf(digit)));
            }
            byte[] bytes = new byte[32];
            byte[] magnitude = value.toByteArray();
            for (int i = 1; i <= Math.min(32, magnitude.length); i++) {
                bytes[32 - i] = magnitude[magnitude.length - i];
            }
            require(encode(bytes).equals(text) && Point.of(bytes) != null, "a valid Base58 key");
            return bytes;
        }
    }

    // ---- Ed25519 ----------------------------------------------------------------------------------------------------

    /** Ed25519 signatures (RFC 8032) with cofactorless verification. Keys must be canonical points of prime order. */
    static final class Ed25519 {
        private static final byte[] X509 = HexFormat.of().parseHex("302a300506032b6570032100");
        private static final Map<String, PublicKey> KEYS = new HashMap<>();
        private static final Map<String, Boolean> VALID = new HashMap<>();

        /** Validates and returns a public key in base64url. */
        static String key(Object tree) {
            require(VALID.computeIfAbsent(string(tree), Ed25519::isValid), "a valid Ed25519 key");
            return string(tree);
        }

        private static boolean isValid(String key) {
            Point point = Point.of(base64(key, 32));
            return point != null && point.isOfPrimeOrder();
        }

        static boolean verifies(String key, byte[] message, byte[] signature) {
            BigInteger s = Point.number(Arrays.copyOfRange(signature, 32, 64));
            BigInteger y = Point.number(Arrays.copyOf(signature, 32)).clearBit(255);
            if (s.compareTo(Point.ORDER) >= 0 || y.compareTo(Point.P) >= 0 || y.equals(BigInteger.ONE)) {
                return false;
            }
            try {
                Signature verifier = Signature.getInstance("Ed25519");
                verifier.initVerify(decoded(key));
                verifier.update(message);
                return verifier.verify(signature);
            } catch (SignatureException undecodable) {
                return false;
            } catch (GeneralSecurityException impossible) {
                throw new IllegalStateException("this JDK does not support Ed25519", impossible);
            }
        }

        private static PublicKey decoded(String key) throws GeneralSecurityException {
            PublicKey known = KEYS.get(key);
            if (known == null) {
                byte[] encoded = Arrays.copyOf(X509, X509.length + 32);
                System.arraycopy(base64(key, 32), 0, encoded, X509.length, 32);
                known = KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(encoded));
                KEYS.put(key, known);
            }
            return known;
        }
    }

    /** A point of edwards25519 in projective coordinates (RFC 8032, section 5.1). Slow, but only used for keys. */
    record Point(BigInteger x, BigInteger y, BigInteger z) {
        static final BigInteger P = BigInteger.TWO.pow(255).subtract(BigInteger.valueOf(19));
        static final BigInteger ORDER =
                BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));
        private static final BigInteger D = BigInteger.valueOf(-121665)
                .multiply(BigInteger.valueOf(121666).modInverse(P))
                .mod(P);
        private static final BigInteger ROOT =
                BigInteger.TWO.modPow(P.subtract(BigInteger.ONE).shiftRight(2), P);
        private static final Point NEUTRAL = new Point(BigInteger.ZERO, BigInteger.ONE, BigInteger.ONE);

        /** Returns the point with this canonical encoding, or null if there is none. */
        static Point of(byte[] bytes) {
            BigInteger encoded = number(bytes);
            BigInteger y = encoded.clearBit(255);
            BigInteger square = y.multiply(y).mod(P);
            BigInteger xSquare = square.subtract(BigInteger.ONE)
                    .multiply(D.multiply(square).add(BigInteger.ONE).modInverse(P))
                    .mod(P);
            BigInteger x = xSquare.modPow(P.add(BigInteger.valueOf(3)).shiftRight(3), P);
            if (!x.multiply(x).mod(P).equals(xSquare)) {
                x = x.multiply(ROOT).mod(P);
            }
            boolean odd = encoded.testBit(255);
            boolean onCurve = y.compareTo(P) < 0 && x.multiply(x).mod(P).equals(xSquare);
            if (!onCurve || (x.signum() == 0 && odd)) {
                return null;
            }
            return new Point(x.testBit(0) == odd ? x : P.subtract(x), y, BigInteger.ONE);
        }

        static BigInteger number(byte[] littleEndian) {
            byte[] bigEndian = new byte[littleEndian.length];
            for (int i = 0; i < bigEndian.length; i++) {
                bigEndian[i] = littleEndian[bigEndian.length - 1 - i];
            }
            return new BigInteger(1, bigEndian);
        }

        boolean isOfPrimeOrder() {
            return !isNeutral() && times(ORDER).isNeutral();
        }

        private boolean isNeutral() {
            return x.signum() == 0 && y.equals(z);
        }

        private Point times(BigInteger factor) {
            Point sum = NEUTRAL;
            for (int bit = factor.bitLength() - 1; bit >= 0; bit--) {
                sum = sum.plus(sum);
                sum = factor.testBit(bit) ? sum.plus(this) : sum;
            }
            return sum;
        }

        private Point plus(Point other) {
            BigInteger a = z.multiply(other.z).mod(P);
            BigInteger b = a.multiply(a).mod(P);
            BigInteger c = x.multiply(other.x).mod(P);
            BigInteger d = y.multiply(other.y).mod(P);
            BigInteger e = D.multiply(c).multiply(d).mod(P);
            BigInteger f = b.subtract(e);
            BigInteger g = b.add(e);
            BigInteger cross = x.add(y)
                    .multiply(other.x.add(other.y))
                    .subtract(c)
                    .subtract(d)
                    .mod(P);
            return new Point(
                    a.multiply(f).mod(P).multiply(cross).mod(P),
                    a.multiply(g).mod(P).multiply(d.add(c)).mod(P),
                    f.multiply(g).mod(P));
        }
    }

    // ---- hashes and statements --------------------------------------------------------------------------------------

    /** Returns the bytes to sign or hash: the kind of statement, a zero byte and the canonical JSON. */
    static byte[] statement(String kind, Object tree) {
        return utf8("countersign/" + kind + "/v1\0" + canonicalJson(tree));
    }

    static byte[] sha256(byte[]... parts) {
        return digest("SHA-256", parts);
    }

    static byte[] digest(String algorithm, byte[]... parts) {
        try {
            MessageDigest digest = MessageDigest.getInstance(algorithm);
            for (byte[] part : parts) {
                digest.update(part);
            }
            return digest.digest();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this JDK does not support " + algorithm, impossible);
        }
    }

    static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String toHex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    static String toBase64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    // ---- checks of JSON structure -----------------------------------------------------------------------------------

    /** Checks that the value is an object with exactly the given fields, and returns it. */
    static Map<String, Object> fields(Object tree, String... names) {
        Map<String, Object> map = object(tree);
        require(map.keySet().equals(Set.of(names)), "an object with exactly the fields " + Set.of(names));
        return map;
    }

    @SuppressWarnings("unchecked")
    static Map<String, Object> object(Object tree) {
        require(tree instanceof Map, "an object");
        return (Map<String, Object>) tree;
    }

    static List<?> list(Object tree) {
        require(tree instanceof List, "a list");
        return (List<?>) tree;
    }

    static List<?> tuple(Object tree, int size) {
        require(list(tree).size() == size, "a list of " + size + " elements");
        return list(tree);
    }

    static String string(Object tree) {
        require(tree instanceof String, "a string");
        return (String) tree;
    }

    static long number(Object tree) {
        require(tree instanceof Long, "a number");
        return (Long) tree;
    }

    static String hex(Object tree, int bytes) {
        require(string(tree).matches("[0-9a-f]{" + 2 * bytes + "}"), "%d bytes in hex".formatted(bytes));
        return string(tree);
    }

    static String name(Object tree, String description) {
        require(string(tree).matches("[a-z][a-z0-9-]{1,62}"), description);
        return string(tree);
    }

    /** Parses a list of names, which must be in ascending order. */
    static Set<String> names(Object tree, String description) {
        Set<String> names = new LinkedHashSet<>();
        list(tree).forEach(each -> names.add(name(each, description)));
        ascending(names, list(tree));
        return names;
    }

    static void ascending(Set<String> read, List<?> given) {
        require(List.copyOf(new TreeSet<>(read)).equals(given), "a list in ascending order without duplicates");
    }

    /** Decodes canonical base64url without padding. A negative length accepts any length. */
    static byte[] base64(Object tree, int length) {
        byte[] bytes;
        try {
            bytes = Base64.getUrlDecoder().decode(string(tree));
        } catch (IllegalArgumentException failure) {
            throw new InvalidInput("valid base64url");
        }
        require(toBase64(bytes).equals(tree) && (length < 0 || bytes.length == length), "canonical base64url");
        return bytes;
    }

    // ---- JSON -------------------------------------------------------------------------------------------------------

    /** Parses JSON, and rejects it unless it is in canonical form. */
    static Object readCanonical(byte[] json) {
        Object tree = Json.read(json);
        require(Arrays.equals(utf8(canonicalJson(tree)), json), "canonical JSON");
        return tree;
    }

    /** Writes canonical JSON: no spaces, keys ordered by code point, the shortest escapes. */
    static String canonicalJson(Object tree) {
        StringBuilder out = new StringBuilder();
        Json.write(tree, out);
        return out.toString();
    }

    /**
     * Reads and writes the subset of JSON (RFC 8259) that all parsers interpret alike: numbers are 64-bit integers, and
     * keys are unique.
     */
    static final class Json {
        private static final int MAX_DEPTH = 64;

        /** A Bundle adds three levels to those of its resources. */
        private static final int MAX_FHIR_DEPTH = MAX_DEPTH + 3;

        private final String text;
        private final boolean fhir;
        private int at;

        /** A number in a FHIR resource. Its digits are significant: 1.0 and 1.00 differ in precision. */
        record Decimal(String digits) {}

        private Json(String text, boolean fhir) {
            this.text = text;
            this.fhir = fhir;
        }

        static Object read(byte[] bytes) {
            return read(bytes, false);
        }

        /** Reads a FHIR resource, in which every number is a {@link Decimal}. */
        static Object readFhir(byte[] bytes) {
            return read(bytes, true);
        }

        private static Object read(byte[] bytes, boolean fhir) {
            String text;
            try {
                text = StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(bytes))
                        .toString();
            } catch (CharacterCodingException notUtf8) {
                throw new InvalidInput("valid UTF-8");
            }
            Json json = new Json(text, fhir);
            Object tree = json.value(0);
            json.skipWhitespace();
            require(json.at == text.length(), "no text after the JSON value");
            return tree;
        }

        private Object value(int depth) {
            skipWhitespace();
            char next = peek();
            if (next == '{' || next == '[') {
                require(depth < (fhir ? MAX_FHIR_DEPTH : MAX_DEPTH), "JSON with at most 64 levels");
                return next == '{' ? object(depth + 1) : array(depth + 1);
            }
            if (next == '"') {
                return string();
            }
            if (next == '-' || (next >= '0' && next <= '9')) {
                return number();
            }
            return word();
        }

        private Map<String, Object> object(int depth) {
            Map<String, Object> members = new LinkedHashMap<>();
            expect('{');
            skipWhitespace();
            boolean more = peek() != '}';
            while (more) {
                skipWhitespace();
                String key = string();
                skipWhitespace();
                expect(':');
                require(!members.containsKey(key), "an object without duplicate keys");
                members.put(key, value(depth));
                skipWhitespace();
                more = peek() == ',';
                at += more ? 1 : 0;
            }
            expect('}');
            return members;
        }

        private List<Object> array(int depth) {
            List<Object> elements = new ArrayList<>();
            expect('[');
            skipWhitespace();
            boolean more = peek() != ']';
            while (more) {
                elements.add(value(depth));
                skipWhitespace();
                more = peek() == ',';
                at += more ? 1 : 0;
            }
            expect(']');
            return elements;
        }

        private String string() {
            StringBuilder out = new StringBuilder();
            expect('"');
            while (peek() != '"') {
                char next = text.charAt(at++);
                require(next >= 0x20, "control characters to be escaped");
                out.append(next == '\\' ? escaped() : next);
            }
            expect('"');
            String read = out.toString();
            boolean whole = read.codePoints().noneMatch(point -> point >= 0xD800 && point <= 0xDFFF);
            require(whole || fhir, "a string without unpaired surrogates");
            return read;
        }

        private char escaped() {
            char next = peek();
            at++;
            int plain = "\"\\/bfnrt".indexOf(next);
            if (plain >= 0) {
                return "\"\\/\b\f\n\r\t".charAt(plain);
            }
            require(next == 'u' && at + 4 <= text.length(), "a valid escape sequence");
            String digits = text.substring(at, at + 4);
            require(digits.matches("[0-9a-fA-F]{4}"), "four hex digits");
            at += 4;
            return (char) Integer.parseInt(digits, 16);
        }

        private Object number() {
            int from = at;
            at += peek() == '-' ? 1 : 0;
            while (at < text.length() && "0123456789+-.eE".indexOf(text.charAt(at)) >= 0) {
                at++;
            }
            String digits = text.substring(from, at);
            if (fhir) {
                require(digits.matches("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?"), "a number");
                return new Decimal(digits);
            }
            require(digits.matches("-?(0|[1-9][0-9]{0,18})"), "a 64-bit integer");
            BigInteger number = new BigInteger(digits);
            require(number.bitLength() < 64, "a 64-bit integer");
            return number.longValue();
        }

        private Object word() {
            for (String word : List.of("true", "false", "null")) {
                if (text.startsWith(word, at)) {
                    at += word.length();
                    return word.equals("null") ? null : (Object) word.equals("true");
                }
            }
            throw new InvalidInput("a JSON value");
        }

        private char peek() {
            require(at < text.length(), "a complete JSON value");
            return text.charAt(at);
        }

        private void expect(char expected) {
            require(peek() == expected, "'" + expected + "' in the JSON");
            at++;
        }

        private void skipWhitespace() {
            while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
                at++;
            }
        }

        static void write(Object tree, StringBuilder out) {
            if (tree instanceof Map<?, ?> map) {
                writeObject(map, out);
            } else if (tree instanceof List<?> list) {
                char separator = '[';
                for (Object each : list) {
                    write(each, out.append(separator));
                    separator = ',';
                }
                out.append(list.isEmpty() ? "[]" : "]");
            } else if (tree instanceof String string) {
                writeString(string, out);
            } else {
                out.append(tree);
            }
        }

        private static void writeObject(Map<?, ?> map, StringBuilder out) {
            TreeMap<String, Object> sorted = new TreeMap<>(Json::byCodePoint);
            map.forEach((key, value) -> sorted.put((String) key, value));
            char separator = '{';
            for (Map.Entry<String, Object> each : sorted.entrySet()) {
                writeString(each.getKey(), out.append(separator));
                write(each.getValue(), out.append(':'));
                separator = ',';
            }
            out.append(map.isEmpty() ? "{}" : "}");
        }

        private static int byCodePoint(String left, String right) {
            return Arrays.compare(
                    left.codePoints().toArray(), right.codePoints().toArray());
        }

        private static void writeString(String string, StringBuilder out) {
            out.append('"');
            for (char c : string.toCharArray()) {
                int plain = "\"\\\b\f\n\r\t".indexOf(c);
                if (plain >= 0) {
                    out.append('\\').append("\"\\bfnrt".charAt(plain));
                } else if (c < 0x20) {
                    out.append("\\u00%02X".formatted((int) c));
                } else {
                    out.append(c);
                }
            }
            out.append('"');
        }
    }

    // ---- the meaning of codes ---------------------------------------------------------------------------------------

    private static final Map<String, String> EXPLANATIONS = Map.ofEntries(
            Map.entry("consortium", "the consortium file is malformed, or not every member signed it"),
            Map.entry("foreign", "the pack's consortium differs from the one in the given file"),
            Map.entry("commit-unproven", "the pack does not prove that the ledger committed its changes"),
            Map.entry("missing", "the lane's first transaction is missing"),
            Map.entry(
                    "unreadable",
                    "the line is not a valid transaction in canonical JSON, or its id does not match its hash"),
            Map.entry("unknown-lane", "the transaction does not belong to any lane listed in the consortium file"),
            Map.entry("genesis", "the lane does not start with the genesis transaction that all members signed"),
            Map.entry("broken-chain", "the transaction does not spend the output of the previous transaction"),
            Map.entry("shape", "the transaction does not have exactly one input and one output of amount 1"),
            Map.entry("fulfillment", "the signatures are invalid or do not fulfill the condition of the spent output"),
            Map.entry("seals", "the organizations that signed the transaction do not satisfy the seal policy"),
            Map.entry("lock", "the spending condition of the transaction's output does not match the seal policy"),
            Map.entry("owners-before", "'owners_before' does not match the owners of the spent output"),
            Map.entry("public-keys", "'public_keys' does not match the keys in the output's condition"),
            Map.entry("condition-uri", "'uri' does not match 'details' in the output's condition"),
            Map.entry("metadata", "the transaction's metadata is not a batch of changes"),
            Map.entry(
                    "consortium-version",
                    "the batch or change was created under a different version of the consortium document"),
            Map.entry("lane", "the batch or card belongs to a different lane"),
            Map.entry("sequence", "the batch does not have the next sequence number in its lane"),
            Map.entry("parent", "the batch's parent is not the lane's latest transaction"),
            Map.entry("limits", "the batch is empty or too large"),
            Map.entry("repeated", "the change is already committed"),
            Map.entry("policy", "the change's endorsement policy does not match the policy of its section"),
            Map.entry("parties", "the change's parties do not match the card's parties, or its handover is invalid"),
            Map.entry("author", "the author is not allowed to write to this section, or is not a party to the card"),
            Map.entry("author-signature", "the author's signature is invalid"),
            Map.entry(
                    "answers",
                    "an approval or refusal is invalid, is a duplicate, or is from an organization that may"
                            + " not review the change"),
            Map.entry("quorum", "the approvals do not satisfy the endorsement policy"),
            Map.entry("bases", "the change is based on a version that is not the current version"),
            Map.entry("requirements", "the change depends on another change that was not committed before it"),
            Map.entry("card", "the card has not been opened"),
            Map.entry("section-keys", "the section's keys have not been created by any change"),
            Map.entry(
                    "relationship",
                    "the change replaces an item of another relationship, or starts one whose provider is not a party"),
            Map.entry(
                    "amendment",
                    "the amendment is not a valid successor to the current consortium document, or has too"
                            + " few signatures"),
            Map.entry("numbers", "the changes do not have the next sequence numbers of their cards"),
            Map.entry(
                    "form",
                    "the change uses a protocol feature that the consortium has not enabled, or that does"
                            + " not apply to its section"),
            Map.entry("group", "the changes in this change's group are not all present, valid, adjacent and in order"),
            Map.entry("epoch-early", "the lane enters a consortium version that lane 0 has not entered yet"),
            Map.entry(
                    "unknown-form",
                    "the transaction uses a protocol feature that requires a newer version of this program"),
            Map.entry("proof-missing", "there is no proof that the ledger's nodes committed the transaction"),
            Map.entry("proof-unreadable", "the line is not a proof in canonical JSON"),
            Map.entry(
                    "proof-transaction",
                    "the proof is for a different transaction, or encodes the transaction ambiguously"),
            Map.entry("proof-block", "the pack has no readable block at the height given in the proof"),
            Map.entry("proof-chain", "the block does not belong to the chain named in the consortium file"),
            Map.entry("proof-height", "the proof's two block headers do not have consecutive heights"),
            Map.entry("proof-link", "the proof's second block header does not contain the hash of the first"),
            Map.entry("proof-validators", "the block's validators do not match those listed in the consortium file"),
            Map.entry("proof-votes", "the signature on a validator's vote is invalid"),
            Map.entry(
                    "proof-power", "the votes for the block do not exceed two thirds of the validators' voting power"),
            Map.entry("proof-data", "the block does not contain the transaction at the index given in the proof"),
            Map.entry(
                    "proof-results",
                    "the next block does not confirm the transaction's result at the index given in the proof"),
            Map.entry("proof-refused", "the ledger's nodes rejected the transaction"),
            Map.entry("proof-surplus", "the pack contains a proof for a transaction that is missing"),
            Map.entry("attachment-unknown", "no valid content of the card references this file"),
            Map.entry("attachment-differs", "the file does not match the SHA-256 hash in its name"),
            Map.entry("change-unreadable", "the line is not a signed change in canonical JSON"),
            Map.entry(
                    "bundle-unreadable",
                    "the file is not a FHIR Bundle with entries, or a summary does not start with a Composition"),
            Map.entry("entry-address", "the fullUrl is missing or repeated, or does not match the resource"),
            Map.entry("entry-unsigned", "the pack has no signed content for this version of the entry"),
            Map.entry("entry-differs", "the entry differs from the signed entry"),
            Map.entry("entry-outdated", "the pack has a later version of the entry"),
            Map.entry("entry-patient", "the entry is on a card that is not linked to the patient's card"),
            Map.entry("entry-reference", "the entry refers to an entry that is not in the Bundle"),
            Map.entry("entry-provenance", "the author, approvers or targets do not match the signed change"),
            Map.entry("content-unreadable", "the line is not valid change content in canonical JSON"),
            Map.entry("content-unknown", "the card has no valid change with this id"),
            Map.entry("content-repeated", "the pack contains this change's content more than once"),
            Map.entry("commitment", "the content does not match the change's commitment"));

    /** Returns a flaw code followed by its explanation. */
    static String explain(String code) {
        return (code.equals("consortium-version") ? "consortium" : code) + ", " + EXPLANATIONS.get(code);
    }
}

package health.countersign.app.proof;

import health.countersign.app.verify.AmendmentReport;
import health.countersign.app.verify.LaneReport;
import health.countersign.domain.CardId;
import health.countersign.domain.Consortium;
import health.countersign.domain.Epoch;
import health.countersign.domain.MalformedException;
import health.countersign.domain.SignatureVerifier;
import health.countersign.json.MalformedJsonException;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.LaneSpendingCondition;
import health.countersign.ledger.LedgerVerifier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Verifies a pack offline. Optionally, it also compares the pack's consortium file with one that the caller trusts.
 *
 * @param only if present, the only card to verify; errors in other cards are then ignored
 */
public record PackVerifier(PackReader pack, SignatureVerifier signatures, Optional<CardId> only) {
    /**
     * Verifies the consortium, the lanes and the contents. If the consortium is invalid, nothing else is verified,
     * because all other checks depend on it.
     *
     * @param onVerified called after each verified transaction
     * @throws MalformedPackException if a line is unterminated or too long
     */
    public PackVerificationReport run(Optional<Consortium> trusted, Runnable onVerified) throws IOException {
        Optional<Consortium> read = readConsortium();
        if (read.isEmpty()) {
            return failedReport(ConsortiumIdentityVerdict.Violation.CONSORTIUM);
        }
        Consortium consortium = read.get();
        if (trusted.isPresent() && !isSameConsortium(trusted.get(), consortium)) {
            return failedReport(ConsortiumIdentityVerdict.Violation.FOREIGN);
        }
        if (pack.lanes() > consortium.lanes().size()) {
            throw new MalformedPackException("the archive contains more lanes than its consortium file defines");
        }
        if (pack.hasProofs() && consortium.chain().isEmpty()) {
            throw new MalformedPackException(
                    "the archive contains ledger proofs, but its consortium file does not identify a"
                            + " Tendermint chain to check them against");
        }
        ConsortiumIdentityVerdict verdict = consortiumVerdict(consortium, trusted.isPresent());
        return pack.isExcerpt() ? verifyExcerpt(consortium, verdict) : verify(consortium, verdict, onVerified);
    }

    private PackVerificationReport verifyExcerpt(Consortium consortium, ConsortiumIdentityVerdict verdict)
            throws IOException {
        ExcerptVerifier verifier = new ExcerptVerifier(consortium, signatures);
        ExcerptVerdict excerpt = verifier.verify(pack);
        SignedEntryIndex signed = new SignedEntryIndex();
        List<CardVerdict> cards = cards(verifier.validChanges(), signed);
        return new PackVerificationReport(
                verdict,
                AmendmentReport.upTo(verifier.latestEpoch()),
                Optional.empty(),
                List.of(),
                Optional.of(excerpt),
                cards,
                bundles(signed, verifier.validChanges()),
                Optional.empty());
    }

    /** Verifies the pack's FHIR Bundles. A Bundle can span several cards, so it is skipped if only one is verified. */
    private List<BundleVerdict> bundles(SignedEntryIndex signed, List<ChangeEvidence> validChanges) throws IOException {
        List<BundleVerdict> verdicts = new ArrayList<>();
        for (String file : only.isPresent() ? List.<String>of() : pack.bundles()) {
            verdicts.add(BundleVerifier.verify(file, pack.bundle(file), signed, validChanges));
        }
        return verdicts;
    }

    private PackVerificationReport verify(Consortium consortium, ConsortiumIdentityVerdict verdict, Runnable onVerified)
            throws IOException {
        LedgerVerifier verifier = new LedgerVerifier(consortium, signatures);
        if (consortium.chain().isPresent() || lanes(consortium)[0] != 0) {
            findEpochs(consortium, verifier);
        }
        Optional<PackBlockVerifier> blocks =
                verifyBlocks(verifier.epochs().latest().epoch());
        List<ChangeEvidence> validChanges = new ArrayList<>();
        List<LaneReport> lanes = new ArrayList<>();
        for (int lane : lanes(consortium)) {
            PackLaneVerifier laneVerifier =
                    new PackLaneVerifier(lane, consortium.lanes().get(lane), verifier, cards(), only.isPresent());
            try (PackLineReader lines = pack.lane(lane);
                    PackLineReader proofs = pack.proofs(lane)) {
                LaneReport report = laneVerifier.verify(lines, blocks, proofs, onVerified);
                if (only.isEmpty() || !report.isValid()) {
                    lanes.add(report);
                }
            }
            validChanges.addAll(laneVerifier.validChanges());
        }
        List<AmendmentReport> amendments =
                AmendmentReport.upTo(verifier.epochs().latest().epoch());
        SignedEntryIndex signed = new SignedEntryIndex();
        List<CardVerdict> cards = cards(validChanges, signed);
        return new PackVerificationReport(
                verdict,
                amendments,
                blocks.map(PackBlockVerifier::verdict),
                lanes,
                Optional.empty(),
                cards,
                bundles(signed, validChanges),
                Optional.empty());
    }

    /**
     * Collects all versions of the consortium document. Every version takes effect on lane 0 first, so reading that
     * lane is enough. The keys and policies in these versions are needed to verify the other lanes and the ledger
     * blocks.
     */
    private void findEpochs(Consortium consortium, LedgerVerifier verifier) throws IOException {
        try (PackLineReader lines = pack.lane(0);
                PackLineReader proofs = pack.proofs(0)) {
            new PackLaneVerifier(0, consortium.lanes().get(0), verifier, Set.of(), true)
                    .verify(lines, Optional.empty(), proofs, () -> {});
        } catch (MalformedPackException truncated) {
            // Lane 0's file is malformed. Continue with the versions of the consortium document that were found so far.
            // If the caller asked to verify lane 0, that verification will report the error.
        }
    }

    /**
     * Verifies the pack's ledger blocks. The blocks are verified before any lane is, because one block can hold
     * transactions of several lanes.
     */
    private Optional<PackBlockVerifier> verifyBlocks(Epoch latest) throws IOException {
        Optional<PackBlockVerifier> blocks = latest.chain().map(chain -> new PackBlockVerifier(latest, signatures));
        if (blocks.isPresent()) {
            try (PackLineReader lines = pack.blocks()) {
                blocks.get().read(lines);
            }
        }
        return blocks;
    }

    private int[] lanes(Consortium consortium) {
        int all = consortium.lanes().size();
        return only.map(card -> IntStream.of(card.lane(all)))
                .orElseGet(() -> IntStream.range(0, all))
                .toArray();
    }

    private Set<CardId> cards() {
        return only.map(Set::of).orElseGet(pack::cards);
    }

    /** Verifies the cards. If the pack has a Bundle, their valid contents are added to {@code signed}. */
    private List<CardVerdict> cards(List<ChangeEvidence> validChanges, SignedEntryIndex signed) throws IOException {
        Map<CardId, List<ChangeEvidence>> changes = validChanges.stream()
                .collect(Collectors.groupingBy(change -> change.header().card()));
        List<CardVerdict> cards = new ArrayList<>();
        for (CardId card : cards()) {
            try (PackLineReader lines = pack.card(card)) {
                PackCardVerifier verifier = new PackCardVerifier(card, changes.getOrDefault(card, List.of()));
                cards.add(verifier.verify(pack, lines));
                verifier.retainedContents().forEach(content -> signed.add(card, content));
            }
        }
        return cards;
    }

    private Optional<Consortium> readConsortium() throws IOException {
        try {
            Consortium consortium = ConsortiumFile.of(pack.consortium(), signatures);
            LaneSpendingCondition.of(consortium.document());
            return Optional.of(consortium);
        } catch (MalformedException | MalformedJsonException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether the trusted consortium and the pack's consortium have the same signed data. The order of their
     * signatures is ignored.
     */
    private static boolean isSameConsortium(Consortium trusted, Consortium given) {
        return trusted.document().hash().equals(given.document().hash())
                && trusted.lanes().equals(given.lanes())
                && trusted.chain().equals(given.chain());
    }

    private static ConsortiumIdentityVerdict consortiumVerdict(Consortium consortium, boolean compared) {
        String name = "%s version %d (%s)"
                .formatted(
                        consortium.document().version().id(),
                        consortium.document().version().version(),
                        consortium.document().hash());
        return new ConsortiumIdentityVerdict(name, compared, Optional.empty());
    }

    private static PackVerificationReport failedReport(ConsortiumIdentityVerdict.Violation violation) {
        return new PackVerificationReport(
                ConsortiumIdentityVerdict.of(violation),
                List.of(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
    }
}

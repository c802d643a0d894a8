package health.countersign.app.proof;

import health.countersign.domain.Amendment;
import health.countersign.domain.BatchValidator;
import health.countersign.domain.BatchValidityCondition;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ChangeOrigin;
import health.countersign.domain.Consortium;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Epoch;
import health.countersign.domain.MutableLaneState;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.SignatureVerifier;
import health.countersign.domain.StrictObjectReader;
import health.countersign.json.JsonLimits;
import health.countersign.ledger.AmendmentSignatureCounter;
import health.countersign.ledger.EpochRegistry;
import health.countersign.ledger.LedgerViolation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Verifies the amendments and changes of an excerpt. An excerpt has no ledger transactions, because they also contain
 * other patients' changes. Each change is therefore checked on its own, without the rules that need its lane.
 */
final class ExcerptVerifier {
    private static final JsonLimits LIMITS = JsonLimits.ofBytes(PackFormat.MAX_TRANSACTION_LENGTH);
    private static final LedgerViolation UNREADABLE =
            new LedgerViolation("change-unreadable", "the line is not a signed change in canonical JSON");

    private final SignatureVerifier signatures;
    private final EpochRegistry epochs;
    private final Map<ChangeId, ChangeEvidence> validChanges = new LinkedHashMap<>();
    private final List<String> flaws = new ArrayList<>();

    /** A change, with the consortium version whose keys and policies apply to it. */
    private record ChangeLine(EndorsedChange change, long version) {
        static ChangeLine of(Object tree) {
            return StrictObjectReader.read(
                    tree,
                    fields -> new ChangeLine(fields.object("change", EndorsedChange::of), fields.integer("version")));
        }
    }

    ExcerptVerifier(Consortium consortium, SignatureVerifier signatures) {
        this.signatures = signatures;
        this.epochs = new EpochRegistry(consortium, signatures);
    }

    ExcerptVerdict verify(PackReader pack) throws IOException {
        try (PackLineReader lines = pack.amendments()) {
            for (Optional<byte[]> next = lines.next(); next.isPresent() && flaws.isEmpty(); next = lines.next()) {
                addAmendment(next.get())
                        .ifPresent(flaw -> addFlaw("amendment", latestEpoch().version(), flaw));
            }
        }
        try (PackLineReader lines = pack.changes()) {
            long count = 0;
            for (Optional<byte[]> next = lines.next(); next.isPresent(); next = lines.next()) {
                long line = ++count;
                PackFormat.parseCanonical(next.get(), LIMITS, ChangeLine::of)
                        .map(change -> addChange(change).map(LedgerViolation::of))
                        .orElse(Optional.of(UNREADABLE))
                        .ifPresent(flaw -> addFlaw("change", line, flaw));
            }
        }
        return new ExcerptVerdict(validChanges.size(), flaws);
    }

    Epoch latestEpoch() {
        return epochs.latest().epoch();
    }

    /** Returns the valid changes, in the order of the excerpt. */
    List<ChangeEvidence> validChanges() {
        return List.copyOf(validChanges.values());
    }

    private Optional<LedgerViolation> addAmendment(byte[] line) {
        Optional<Amendment> amendment = PackFormat.parseCanonical(line, LIMITS, Amendment::of)
                .filter(read -> AmendmentSignatureCounter.isValid(latestEpoch(), read, signatures));
        if (amendment.isEmpty()) {
            return Optional.of(LedgerViolation.of(BatchValidityCondition.AMENDMENT));
        }
        if (!ProtocolFeature.supportedNames().containsAll(amendment.get().features())) {
            return Optional.of(LedgerViolation.UNKNOWN_FORM);
        }
        epochs.enter(amendment.get());
        return Optional.empty();
    }

    private Optional<BatchValidityCondition> addChange(ChangeLine line) {
        if (line.version() < 1 || line.version() > latestEpoch().version()) {
            return Optional.of(BatchValidityCondition.CONSORTIUM);
        }
        EndorsedChange change = line.change();
        BatchValidator validator = epochs.at(line.version()).validator();
        int lane = change.header().card().lane(latestEpoch().document().lanes());
        return validator
                .membershipViolation(change.header(), MutableLaneState.genesis(lane, ""))
                .or(() -> validator.relationshipViolation(change.header(), this::origin))
                .or(() -> validator.signatureViolation(change))
                .or(() -> Optional.ofNullable(
                                validChanges.putIfAbsent(change.id(), new ChangeEvidence(change, Optional.empty())))
                        .map(earlier -> BatchValidityCondition.REPEATED));
    }

    private Optional<ChangeOrigin> origin(ChangeId change) {
        return Optional.ofNullable(validChanges.get(change)).map(earlier -> ChangeOrigin.of(earlier.header()));
    }

    private void addFlaw(String kind, long line, LedgerViolation flaw) {
        flaws.add("%s %d: %s, %s".formatted(kind, line, flaw.code(), flaw.description()));
    }
}

package health.countersign.store.ledger;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.rules.resource.EmergencyConsent;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.store.audit.EmergencyRequestLog;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedVersionFinder.CommittedVersion;
import health.countersign.store.ledger.PartialCardTable.Cause;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether this organization has received a card in an emergency and no longer has any access to it. The result
 * is derived from the card's Consents, so it also applies to linked cards and to copies that an earlier release
 * received.
 */
record EmergencyCopyCheck(SqlSession session, OrganizationId self, Instant now) {

    boolean hasEnded(CardId card) {
        List<Cause> causes = new PartialCardTable(session).of(card);
        if (!causes.contains(Cause.READER_ONLY)) {
            return false;
        }
        List<CommittedVersion> consents = new CommittedVersionFinder(session).consents(card);
        List<CommittedVersion> emergencies =
                consents.stream().filter(this::isOwnEmergency).toList();
        // The audit log is the remaining evidence of an emergency if the card's Consents are erased or missing.
        if (emergencies.isEmpty() && !new EmergencyRequestLog(session, self).hasRequestFor(card)) {
            return false;
        }
        return causes.contains(Cause.NO_LONGER_READER)
                || (emergencies.stream().noneMatch(this::isOngoing) && !grantsOrdinaryAccess(consents));
    }

    private boolean isOwnEmergency(CommittedVersion version) {
        return EmergencyConsent.of(version.resource())
                .filter(terms -> terms.reader().equals(self))
                .isPresent();
    }

    /** Returns whether an emergency is ongoing. Its start is ignored, because its author's clock may be ahead. */
    private boolean isOngoing(CommittedVersion version) {
        return version.current()
                && version.resource().path("status").asText().equals("active")
                && now.isBefore(terms(version).until());
    }

    /**
     * Returns whether an ordinary Consent lets this organization read the card now. A Consent that has ended is not
     * enough, because the emergency may have disclosed entries that were written after that Consent's end.
     */
    private boolean grantsOrdinaryAccess(List<CommittedVersion> consents) {
        Optional<Epoch> latest = new EpochTable(session).latest();
        return consents.stream()
                .filter(version -> version.current()
                        && EmergencyConsent.of(version.resource()).isEmpty())
                .flatMap(version -> latest.flatMap(epoch -> PermittingConsent.of(version.resource(), epoch)).stream())
                .anyMatch(grant -> grant.readers().contains(self) && grant.isInEffect(now));
    }

    private static EmergencyConsent terms(CommittedVersion version) {
        return EmergencyConsent.of(version.resource()).orElseThrow();
    }
}

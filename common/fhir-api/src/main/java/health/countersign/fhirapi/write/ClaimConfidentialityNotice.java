package health.countersign.fhirapi.write;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.RestrictedAudience;
import health.countersign.fhirapi.response.OperationOutcomeFormatter;
import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.claim.RestrictedCareFinder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.proposal.ProposalTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Tells the sender of a claim or a charge who can read it, if the patient has restricted entries. */
record ClaimConfidentialityNotice(String code, String text) {

    /** Returns the notices about the entries of a committed change, by {@code Type/id}. */
    static Map<String, ClaimConfidentialityNotice> of(SqlSession session, ChangeId change) {
        List<EntryTable.EntryKey> entries = new ProposalTable(session)
                .summary(change)
                .filter(summary -> Confidentiality.NORMAL.appliesTo(summary.section()))
                .map(summary -> new EntryTable(session).keys(change))
                .orElse(List.of());
        if (entries.isEmpty()) {
            return Map.of();
        }
        Header header = RestrictedEntryAccess.findHeader(session, change).orElseThrow();
        Map<String, ClaimConfidentialityNotice> notices = new HashMap<>();
        if (header.isConfidentialClaim()) {
            entries.forEach(entry ->
                    notices.put(entry.name(), confidential(header.audience().orElseThrow())));
        } else if (lacksProtection(session, header.card())) {
            entries.stream()
                    .filter(entry -> entry.type().equals("Claim"))
                    .forEach(entry -> notices.put(entry.name(), unprotected()));
        }
        return notices;
    }

    private static boolean lacksProtection(SqlSession session, CardId card) {
        return new ResourceRepository(session)
                        .latestAmendment()
                        .filter(amendment -> !amendment.features().contains(ProtocolFeature.CONFIDENTIAL_CLAIMS.wire())
                                && !amendment.hidesWithheld())
                        .isPresent()
                && !new RestrictedCareFinder(session).of(card).isEmpty();
    }

    private static ClaimConfidentialityNotice confidential(RestrictedAudience audience) {
        return new ClaimConfidentialityNotice(
                "claim-confidential",
                "This entry may concern confidential care, so only these organizations can read it: %s."
                        .formatted(audience.members().stream()
                                .map(OrganizationId::value)
                                .collect(Collectors.joining(", "))));
    }

    private static ClaimConfidentialityNotice unprotected() {
        return new ClaimConfidentialityNotice(
                "claim-not-confidential",
                ("The patient has restricted entries, which this claim may reveal to all providers and to guardians. To"
                                + " prevent that, the consortium's members must enable the protocol feature '%s'.")
                        .formatted(ProtocolFeature.CONFIDENTIAL_CLAIMS.wire()));
    }

    /** Adds this notice to the outcome of a response entry. */
    void addTo(ObjectNode entry) {
        OperationOutcomeFormatter.addWarning(
                entry, new OperationOutcomeIssue("informational", code, text, Optional.empty()));
    }
}

package health.countersign.fhirapi.write;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.RestrictedAudience;
import health.countersign.fhirapi.response.OperationOutcomeFormatter;
import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.proposal.ProposalTable;
import java.util.Collections;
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
        }
        return Collections.unmodifiableMap(notices);
    }

    private static ClaimConfidentialityNotice confidential(RestrictedAudience audience) {
        return new ClaimConfidentialityNotice(
                "claim-confidential",
                "This entry may concern confidential care, so only these organizations can read it: %s."
                        .formatted(audience.members().stream()
                                .map(OrganizationId::value)
                                .collect(Collectors.joining(", "))));
    }

    /** Adds this notice to the outcome of a response entry. */
    void addTo(ObjectNode entry) {
        OperationOutcomeFormatter.addWarning(
                entry, new OperationOutcomeIssue("informational", code, text, Optional.empty()));
    }
}

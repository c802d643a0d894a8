package health.countersign.member.billing;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.Header;
import health.countersign.domain.ReviewFinding;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.rules.resource.DisclosedEntryFields;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.proposal.ProposalTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Verifies the citations in a change. A citation quotes selected fields of an earlier change, with Merkle proofs that
 * the fields are authentic. Each proof must match the content hash in the quoted change's header.
 *
 * <p>The quoted change must normally be committed. A pending change may be quoted only if this organization knows it
 * and the quoting change lists it as a dependency.
 */
public record CitationVerifier(SqlSession session) {

    /**
     * The result of verifying the citations in a change. A citation quotes an entry from an earlier change, with proof
     * that the quote is authentic.
     *
     * @param entries the entries that the valid citations quote
     * @param findings one error for each invalid citation
     */
    public record VerificationResult(List<DisclosedEntryFields> entries, List<ReviewFinding> findings) {}

    public VerificationResult check(Header header, List<Citation> citations) {
        List<DisclosedEntryFields> entries = new ArrayList<>();
        List<ReviewFinding> findings = new ArrayList<>();
        Map<ChangeId, Optional<Header>> sources = new HashMap<>();
        for (int i = 0; i < citations.size(); i++) {
            Citation citation = citations.get(i);
            Optional<Header> source = sources.computeIfAbsent(citation.change(), cited -> source(header, cited));
            Optional<MandatoryRefusalReason> reason = reason(header, citation, source);
            String pointer = "/citations/" + i;
            reason.ifPresentOrElse(
                    found -> findings.add(found.at(pointer)), () -> entries.addAll(citedEntries(citation)));
        }
        return new VerificationResult(entries, findings);
    }

    private Optional<Header> source(Header header, ChangeId cited) {
        return new CommittedChangeTable(session)
                .find(cited)
                .map(change -> change.evidence().header())
                .or(() -> header.dependencies().contains(cited)
                        ? new ProposalTable(session).proposal(cited).map(proposal -> proposal.header())
                        : Optional.empty());
    }

    private static Optional<MandatoryRefusalReason> reason(Header header, Citation citation, Optional<Header> source) {
        if (source.isEmpty()) {
            return Optional.of(MandatoryRefusalReason.CITATION_UNCONFIRMED);
        }
        boolean valid = source.get().card().equals(header.card())
                && citation.matches(source.get().commitment());
        return valid ? Optional.empty() : Optional.of(MandatoryRefusalReason.CITATION_FALSE);
    }

    /**
     * Returns the card entries that a citation quotes. A citation reveals only selected fields, and an entry is
     * returned only if both its type and its id are revealed.
     */
    private static List<DisclosedEntryFields> citedEntries(Citation citation) {
        return citation.opened().stream()
                .map(Citation.Leaf::entry)
                .distinct()
                .flatMap(entry -> citedEntries(citation, entry).stream())
                .toList();
    }

    private static Optional<DisclosedEntryFields> citedEntries(Citation citation, int entry) {
        Optional<String> type = citation.value(entry, DisclosableField.TYPE);
        Optional<String> id = citation.value(entry, DisclosableField.ID);
        if (type.isEmpty() || id.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new DisclosedEntryFields(
                citation.change(),
                type.get(),
                id.get(),
                nonEmptyValue(citation, entry, DisclosableField.CODE),
                nonEmptyValue(citation, entry, DisclosableField.PERIOD),
                nonEmptyValue(citation, entry, DisclosableField.ENCOUNTER),
                nonEmptyValue(citation, entry, DisclosableField.PATIENT)));
    }

    private static Optional<String> nonEmptyValue(Citation citation, int entry, DisclosableField field) {
        return citation.value(entry, field).filter(value -> !value.isEmpty());
    }
}

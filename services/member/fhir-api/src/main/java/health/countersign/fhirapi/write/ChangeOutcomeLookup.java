package health.countersign.fhirapi.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.ChangeId;
import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.member.reviewer.ResubmittableProposalDetector;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.Problems;
import health.countersign.store.ProposalGroupFinder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Looks up the outcome of a change. If the change was refused, converts the refusals to an error response that FHIR
 * clients understand.
 */
public record ChangeOutcomeLookup(ProposalStatusRenderer reports) {
    /**
     * Matches a JSON pointer into an entry of a change. The first capturing group is the entry's index, and the second
     * is the path within the entry.
     */
    private static final Pattern ENTRY_POINTER = Pattern.compile("/entries/(\\d{1,3})/?(.*)");

    ChangeOutcome of(SqlSession session, ChangeId change) {
        if (new CommittedChangeTable(session).isCommitted(change)) {
            return new ChangeOutcome.Committed(change);
        }
        Optional<StoredProposal> proposal = new ProposalTable(session).find(change);
        Optional<ChangeId> replacement = proposal.flatMap(StoredProposal::replacedBy);
        if (replacement.isPresent()) {
            return new ChangeOutcome.Replaced(replacement.get());
        }
        StoredProposal stored = proposal.orElseThrow(Problems::notFound);
        return new ProposalGroupFinder(session)
                .endCause(stored)
                .filter(cause -> !ResubmittableProposalDetector.awaitsResubmission(session, cause))
                .<ChangeOutcome>map(cause -> new ChangeOutcome.Failed(
                        problem(report(session, cause.change())),
                        cause.header().group().isEmpty()
                                ? 0
                                : cause.header().group().size()
                                        - 1
                                        - cause.header().indexInGroup()))
                .orElseGet(() -> new ChangeOutcome.Undecided(change));
    }

    /** Describes how far the review of a change has progressed. */
    String progress(SqlSession session, ChangeId change) {
        ObjectNode report = report(session, change);
        int responses =
                report.path("approvals").size() + report.path("refusals").size();
        return "%d of %d reviewers have responded"
                .formatted(responses, responses + report.path("awaiting").size());
    }

    private ObjectNode report(SqlSession session, ChangeId change) {
        return reports.of(session, change).orElseThrow().body();
    }

    private static Problem problem(ObjectNode report) {
        JsonNode outcome = report.path("outcome");
        String code = outcome.path("code").asText();
        String sentence = outcome.path("sentence").asText();
        return switch (code) {
            case "stale" -> Problem.of(412, code, "Version conflict", sentence);
            case "refused" -> refused(report, Problem.of(422, code, "Refused by other organizations", sentence));
            case "expired" ->
                Problem.of(504, code, "Approval deadline exceeded", sentence).asRetryable();
            default -> Problem.of(422, code, "Change rejected and not stored", sentence);
        };
    }

    private static Problem refused(ObjectNode report, Problem problem) {
        List<OperationOutcomeIssue> issues = new ArrayList<>();
        for (JsonNode refusal : report.path("refusals")) {
            String organization = refusal.path("organization").asText();
            for (JsonNode reason : refusal.path("reasons")) {
                Matcher matcher = ENTRY_POINTER.matcher(reason.path("pointer").asText());
                boolean found = matcher.matches();
                issues.add(new OperationOutcomeIssue(
                        "business-rule",
                        reason.path("code").asText(),
                        reason.path("sentence").asText() + " (" + organization + ")",
                        found ? expression(matcher.group(2)) : Optional.empty(),
                        found ? OptionalInt.of(Integer.parseInt(matcher.group(1))) : OptionalInt.empty()));
            }
        }
        return issues.isEmpty() ? problem : OperationOutcomeIssue.problem(problem, issues);
    }

    /** Converts a pointer within an entry, such as {@code code/coding/0}, to FHIRPath. */
    private static Optional<String> expression(String pointer) {
        return pointer.isEmpty()
                ? Optional.empty()
                : Optional.of(pointer.replaceAll("/(\\d+)(?=/|$)", "[$1]").replace("/", "."));
    }
}

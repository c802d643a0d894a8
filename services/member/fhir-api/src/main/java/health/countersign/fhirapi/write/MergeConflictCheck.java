package health.countersign.fhirapi.write;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.ChangeId;
import health.countersign.fhirapi.plan.PlannedMerge;
import health.countersign.fhirapi.plan.RequestedResourceWrite;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.ProposalGroupFinder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Detects that a statement was merged into a version which another write has replaced since. */
public record MergeConflictCheck(PlannedBundle bundle) {
    private static final Set<String> CODES = Set.of("stale", "requirement-rejected");

    /** Checks the entries of a change that has just been signed, so that this organization's writes need no review. */
    boolean isOvertaken(SqlSession session, ChangeId signed, List<Integer> indexes) {
        if (!hasMerges(indexes)) {
            return false;
        }
        List<ChangeId> own = new ProposalGroupFinder(session)
                .of(new ProposalTable(session).find(signed).orElseThrow()).stream()
                        .map(StoredProposal::change)
                        .toList();
        EntryTable entries = new EntryTable(session);
        return indexes.stream().filter(merges()::containsKey).anyMatch(index -> {
            RequestedResourceWrite write = bundle.write(index);
            String type = write.entry().type();
            String id = write.entry().id();
            return entries.proposedBy(bundle.sender().caller().participant(), write.card(), type, id).stream()
                    .filter(version -> !own.contains(version.change()))
                    .findFirst()
                    .or(() -> entries.current(write.card(), Optional.of(type), id))
                    .map(EntryVersion::change)
                    .filter(merges().get(index).base()::equals)
                    .isEmpty();
        });
    }

    boolean hasMerges(List<Integer> indexes) {
        return indexes.stream().anyMatch(merges()::containsKey);
    }

    /** Returns whether the responses of a batch refuse a statement that a new plan could write. */
    public boolean isOvertaken(Map<Integer, ? extends JsonNode> responses) {
        return merges().keySet().stream()
                .filter(responses::containsKey)
                .map(index -> responses.get(index).at("/response/outcome/issue/0/details/coding/0/code"))
                .anyMatch(code -> CODES.contains(code.asText()));
    }

    /** Returns whether a new plan could write a transaction that has failed. */
    public boolean isOvertaken(Throwable failure) {
        return hasMerges(List.copyOf(bundle.plan().writes().keySet()))
                && failure instanceof ProblemException refused
                && CODES.contains(refused.problem().code());
    }

    private Map<Integer, PlannedMerge> merges() {
        return bundle.plan().merges();
    }
}

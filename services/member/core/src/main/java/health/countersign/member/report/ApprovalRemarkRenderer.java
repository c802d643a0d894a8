package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ReviewResponseTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders the reviewers' remarks on a card's entries as JSON. A remark is a non-blocking review finding that an
 * organization attached to its approval.
 */
record ApprovalRemarkRenderer(LocalMember self, FindingCatalog catalog) {
    /** Returns the approvals with remarks that were read from Kafka, by change. Their signatures are not verified. */
    static Map<ChangeId, List<Approval>> logged(SqlSession session, List<ChangeId> changes) {
        return new ReviewResponseTable(session)
                .ofAll(changes).stream()
                        .flatMap(response -> response.fold(Stream::of, refusal -> Stream.<Approval>empty()))
                        .filter(approval -> !approval.remarks().isEmpty())
                        .collect(Collectors.groupingBy(Approval::change));
    }

    /**
     * Returns all valid approvals of a change that have remarks. Approvals are read from both Kafka and the ledger,
     * because either source can be incomplete.
     *
     * @param onLedger the approvals recorded on the ledger; Kafka may no longer retain them
     * @param logged the change's approvals from {@link #logged}
     * @param header supplies the change's header; called only if an approval was found in Kafka but not on the ledger
     */
    List<Approval> withRemarks(List<Approval> onLedger, List<Approval> logged, Supplier<Header> header) {
        Stream<Approval> others = logged.stream()
                .filter(approval ->
                        onLedger.stream().map(ReviewResponse::organization).noneMatch(approval.organization()::equals))
                .filter(approval -> self.epochs().anyMatch(check -> check.isValidResponse(approval, header.get())));
        return Stream.concat(onLedger.stream(), others)
                .filter(approval -> !approval.remarks().isEmpty())
                .toList();
    }

    /**
     * Returns the reviewers' remarks on one entry of a change, together with their remarks on the whole change. JSON
     * pointers in the remarks are relative to the entry's resource. A caller with limited scopes gets none, because a
     * remark can describe another entry, such as an allergy to a prescribed drug.
     *
     * @param index the index of the entry in its change
     */
    ArrayNode render(ResourceAccessPolicy access, CardId card, List<Approval> approvals, int index) {
        ArrayNode nodes = JsonNodeFactory.instance.arrayNode();
        if (!approvals.isEmpty() && !access.isScopeLimited(card)) {
            approvals.forEach(each -> add(nodes, each, index));
        }
        return nodes;
    }

    private void add(ArrayNode nodes, Approval approval, int index) {
        List<ReviewFinding> remarks = approval.remarks().stream()
                .flatMap(remark -> relativeToEntry(remark, index).stream())
                .toList();
        catalog.findings(remarks)
                .forEach(remark -> nodes.addObject()
                        .put("organization", approval.organization().value())
                        .setAll((ObjectNode) remark));
    }

    private static Optional<ReviewFinding> relativeToEntry(ReviewFinding remark, int index) {
        String entry = "/entries/" + index;
        String pointer = remark.pointer();
        if (pointer.equals(entry) || pointer.startsWith(entry + "/")) {
            return Optional.of(new ReviewFinding(remark.code(), pointer.substring(entry.length())));
        }
        return pointer.startsWith("/entries/") ? Optional.empty() : Optional.of(ReviewFinding.of(remark.code()));
    }
}

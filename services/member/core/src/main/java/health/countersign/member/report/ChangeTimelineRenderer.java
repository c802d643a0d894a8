package health.countersign.member.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.ChangeId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.proposal.ReviewResponseTable;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Adds a timeline to the JSON report of a change: when each reviewer responded, who signed the batch, and when it was
 * committed.
 */
record ChangeTimelineRenderer(SqlSession session) {

    void addTo(ObjectNode report, ChangeId change) {
        Map<String, Instant> responseTimes = new ReviewResponseTable(session).appendTimes(change);
        for (String kind : new String[] {"approvals", "refusals"}) {
            for (JsonNode response : report.path(kind)) {
                String organization = response.path("organization").asText();
                ProposalStatusRenderer.putTime(
                        (ObjectNode) response, Optional.ofNullable(responseTimes.get(organization)));
            }
        }
        if (report.path("receipt") instanceof ObjectNode receipt) {
            CommittedChangeTable changes = new CommittedChangeTable(session);
            String transaction = receipt.path("transaction").asText();
            ProposalStatusRenderer.putTime(receipt, changes.appliedAt(transaction));
            changes.sealedBy(transaction).forEach(report.putArray("sealedBy")::add);
        }
    }
}

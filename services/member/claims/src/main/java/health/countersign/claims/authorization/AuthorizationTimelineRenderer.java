package health.countersign.claims.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.authorization.Authorization;
import health.countersign.accounts.authorization.AuthorizationEntry;
import health.countersign.accounts.authorization.AuthorizationItem;
import health.countersign.accounts.authorization.AuthorizationResources;
import health.countersign.accounts.authorization.BillAudit;
import health.countersign.accounts.authorization.ItemDecision;
import health.countersign.accounts.authorization.PasExtension;
import health.countersign.accounts.authorization.ServiceCode;
import health.countersign.accounts.authorization.ServiceScope;
import health.countersign.claims.patient.AccountSourceRenderer;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.billing.SignedVersion;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.VersionHistoryReader;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Renders the items of one authorization, and its requests, decisions, bills and denials with their signers. */
final class AuthorizationTimelineRenderer {
    private final ResourceAccessPolicy access;
    private final PatientAuthorizations patient;
    private final Authorization authorization;
    private final Map<VersionHistoryReader.LedgerPosition, ObjectNode> steps = new TreeMap<>();

    AuthorizationTimelineRenderer(
            ResourceAccessPolicy access, PatientAuthorizations patient, Authorization authorization) {
        this.access = access;
        this.patient = patient;
        this.authorization = authorization;
    }

    void addTo(ObjectNode row, BillAudit audit) {
        ArrayNode items = row.putArray("items");
        authorization.items().forEach(item -> addItem(items.addObject(), item));
        authorization.requests().forEach(request -> addTimedStep(kindOf(request.resource()), request));
        authorization.decisions().forEach(this::addDecision);
        audit.billsOf(authorization)
                .forEach(bill -> addStep("bill", bill)
                        .put("number", bill.at("/identifier/0/value").asText()));
        audit.denialsOf(authorization).forEach(response -> addStep("denial", response));
        row.putArray("timeline").addAll(steps.values());
        row.set("flags", AuthorizationFlags.details(audit.findingsOf(authorization)));
    }

    private static String kindOf(JsonNode request) {
        if (AuthorizationResources.isCanceled(request)) {
            return "cancellation";
        }
        return AuthorizationResources.priorId(request).isPresent() ? "update" : "request";
    }

    private void addDecision(AuthorizationEntry decision) {
        ObjectNode step = addTimedStep("decision", decision)
                .put("state", authorization.stateOf(decision).wire());
        authorization
                .extension()
                .filter(extension -> extension.decision().id().equals(decision.id()))
                .ifPresent(extension -> step.putObject("extension")
                        .put("days", extension.days())
                        .put("reason", extension.reason()));
    }

    private ObjectNode addTimedStep(String kind, AuthorizationEntry entry) {
        return addStep(kind, entry.resource())
                .put("time", entry.time().toString())
                .put("confirmed", entry.confirmed());
    }

    private ObjectNode addStep(String kind, JsonNode resource) {
        CurrentResourceVersion entry = patient.entry(resource);
        SignedVersion first = patient.firstVersion(resource);
        ObjectNode step = JsonNodeFactory.instance
                .objectNode()
                .put("kind", kind)
                .put("source", AccountSourceRenderer.reference(resource))
                .put("card", entry.card().value())
                .put("entry", entry.id())
                .put("change", first.version().change().hex())
                .put("author", first.author())
                .put("time", first.version().arrival().toString());
        putText(step, "stated", resource.path("created").asText());
        first.approvals().stream()
                .map(approval -> approval.organization().value())
                .forEach(step.putArray("approvers")::add);
        // A remark can describe another entry, which the caller's scopes may not include.
        first.remarks().filter(code -> !access.isScopeLimited(entry.card())).forEach(step.putArray("remarks")::add);
        steps.put(patient.position(resource), step);
        return step;
    }

    /** Returns the code of an item, and those of its details. */
    static Stream<String> codes(AuthorizationItem item) {
        return Stream.concat(
                Stream.of(code(item)),
                item.requested().path("detail").findValues("productOrService").stream()
                        .map(product -> product.at("/coding/0/code").asText()));
    }

    /** Returns the requested code, or a range such as 72141-72158. */
    private static String code(AuthorizationItem item) {
        String last = PasExtension.CODE_RANGE_END
                .in(item.requested())
                .map(end -> "-" + end.at("/valueCodeableConcept/coding/0/code").asText())
                .findFirst()
                .orElse("");
        return service(item).at("/coding/0/code").asText() + last;
    }

    /** A referral or an admission has no procedure code, and names only its category. */
    private static JsonNode service(AuthorizationItem item) {
        JsonNode product = item.requested().path("productOrService");
        return product.at("/coding/0/system").asText().endsWith("/data-absent-reason")
                ? item.requested().path("category")
                : product;
    }

    private static void addItem(ObjectNode node, AuthorizationItem item) {
        node.put("sequence", item.sequence()).put("state", item.state().wire());
        putText(node, "code", code(item));
        putText(
                node,
                "display",
                service(item)
                        .path("text")
                        .asText(service(item).at("/coding/0/display").asText()));
        Optional.of(item.requested().at("/quantity/value"))
                .filter(JsonNode::isNumber)
                .ifPresent(quantity -> node.set("quantity", quantity));
        ArrayNode approved = node.putArray("approved");
        ArrayNode reasons = node.putArray("reasons");
        item.decision().ifPresent(decision -> decision.reasons().forEach(reasons::add));
        Optional<ItemDecision> earlier = item.earlierApproval();
        node.put("approvedEarlier", earlier.isPresent());
        earlier.or(item::decision).ifPresent(decision -> {
            decision.numbers().stream().findFirst().ifPresent(number -> node.put("number", number));
            decision.approved().forEach(scope -> addScope(approved.addObject(), scope));
        });
    }

    private static void addScope(ObjectNode node, ServiceScope scope) {
        scope.codes().stream().findFirst().map(ServiceCode::text).ifPresent(code -> node.put("code", code));
        scope.quantity().ifPresent(quantity -> node.set("quantity", DecimalNode.valueOf(quantity)));
        putText(node, "start", scope.days().start());
        putText(node, "end", scope.days().end());
    }

    private static void putText(ObjectNode node, String field, String text) {
        if (!text.isEmpty()) {
            node.put(field, text);
        }
    }
}

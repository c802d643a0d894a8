package health.countersign.claims.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.authorization.Authorization;
import health.countersign.accounts.authorization.AuthorizationEntry;
import health.countersign.accounts.authorization.AuthorizationState;
import health.countersign.accounts.authorization.BillAudit;
import health.countersign.accounts.authorization.Deadline;
import health.countersign.claims.patient.AccountSourceRenderer;
import health.countersign.claims.patient.BlockedPaymentDetector;
import health.countersign.claims.patient.PatientClaims;
import health.countersign.claims.patient.ProviderNameReader;
import health.countersign.domain.CardId;
import health.countersign.member.access.PatientNameReader;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.LookupKeys;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.LookupKeyIndex;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;
import java.util.stream.Stream;

/** Builds the JSON of prior authorizations, one card at a time. */
public record AuthorizationReport(LocalMember self, ResourceAccessPolicy access) {
    public static final List<String> COLUMNS = List.of(
            "id",
            "card",
            "entry",
            "patient",
            "request",
            "identifier",
            "author",
            "payer",
            "payerMember",
            "services",
            "numbers",
            "urgent",
            "state",
            "outcome",
            "deniedItems",
            "requested",
            "started",
            "due",
            "decided",
            "elapsedSeconds",
            "extended",
            "overdue",
            "late",
            "timesConfirmed",
            "findings",
            "confidential",
            "incomplete");

    /** Returns the authorizations of a card and its linked cards, with their items, steps and findings. */
    public ArrayNode timelines(CardId card) {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        if (!mayHaveRequest(card)) {
            return rows;
        }
        PatientAuthorizations patient = PatientAuthorizations.of(self, access, card);
        BillAudit audit = patient.checkBills().audit();
        for (Authorization each : patient.all()) {
            ObjectNode row = row(patient, each, audit);
            new AuthorizationTimelineRenderer(access, patient, each).addTo(row, audit);
            rows.add(row);
        }
        return rows;
    }

    /** Returns a row for each authorization whose first request is on this card. */
    public List<ObjectNode> rows(CardId card) {
        return mayHaveRequest(card) ? rows(PatientClaims.forReports(self, access, card), card) : List.of();
    }

    public List<ObjectNode> rows(PatientClaims claims, CardId card) {
        PatientAuthorizations patient = new PatientAuthorizations(self, access.session(), claims);
        BillAudit audit = patient.checkBills().audit();
        return patient.all().stream()
                .filter(each ->
                        patient.entry(each.firstRequest().resource()).card().equals(card))
                .map(each -> row(patient, each, audit))
                .toList();
    }

    /** Most patients have no request, so their claims need not be loaded. */
    private boolean mayHaveRequest(CardId card) {
        return new LinkedCardFinder(access.session())
                .of(card).stream()
                        .anyMatch(each -> new LookupKeyIndex(access.session(), each)
                                .mayContain("Claim", LookupKeys.AUTHORIZATION_REQUEST));
    }

    private ObjectNode row(PatientAuthorizations patient, Authorization authorization, BillAudit audit) {
        JsonNode first = authorization.firstRequest().resource();
        CurrentResourceVersion entry = patient.entry(first);
        ObjectNode row = JsonNodeFactory.instance
                .objectNode()
                .put("id", authorization.id())
                .put("card", entry.card().value())
                .put("entry", entry.id())
                .put("patient", new PatientNameReader(access).of(entry.card()))
                .put("request", "Claim/" + authorization.latestRequest().id())
                .put("identifier", first.at("/identifier/0/value").asText())
                .put("author", authorization.requester())
                .put("provider", new ProviderNameReader(self.epoch(), access).of(entry, first))
                .put("payer", first.at("/insurer/display").asText(authorization.payer()))
                .put("payerMember", authorization.payer())
                .put("state", authorization.state().wire())
                .put("outcome", outcome(authorization.state()))
                .put("deniedItems", countDenied(authorization));
        authorization.items().stream()
                .flatMap(AuthorizationTimelineRenderer::codes)
                .filter(code -> !code.isEmpty())
                .distinct()
                .forEach(row.putArray("services")::add);
        authorization.numbers().forEach(row.putArray("numbers")::add);
        addTimes(row, authorization);
        row.set("findings", AuthorizationFlags.codes(audit.findingsOf(authorization)));
        ResourceRepository resources = new ResourceRepository(access.session());
        boolean isConfidential = entries(authorization)
                .anyMatch(each -> AccountSourceRenderer.isConfidential(resources, patient.entry(each.resource())));
        return row.put("confidential", isConfidential).put("incomplete", isIncomplete(patient, authorization));
    }

    private static long countDenied(Authorization authorization) {
        return authorization.items().stream()
                .filter(item -> item.state() == AuthorizationState.DENIED)
                .count();
    }

    private void addTimes(ObjectNode row, Authorization authorization) {
        Deadline deadline = authorization.deadline();
        boolean isOverdue = authorization.isOverdue(access.now());
        row.put("urgent", authorization.isUrgent())
                .put("requested", authorization.firstRequest().time().toString())
                .put("started", deadline.start().toString())
                .put("due", deadline.due().toString());
        deadline.decided().ifPresent(time -> row.put("decided", time.toString()));
        deadline.elapsed().ifPresent(time -> row.put("elapsedSeconds", time.toSeconds()));
        row.put("extended", authorization.extension().isPresent())
                .put("overdue", isOverdue)
                .put("late", isOverdue || authorization.isLate())
                .put("timesConfirmed", entries(authorization).allMatch(AuthorizationEntry::confirmed));
    }

    private boolean isIncomplete(PatientAuthorizations patient, Authorization authorization) {
        JsonNode latest = authorization.latestRequest().resource();
        return !patient.isComplete()
                || authorization.isIncomplete()
                || !entries(authorization)
                        .allMatch(each -> patient.firstVersion(each.resource()).isOriginal())
                || (authorization.state().isOpen()
                        && new BlockedPaymentDetector(self, access).isDecisionBlocked(patient.entry(latest), latest));
    }

    private static Stream<AuthorizationEntry> entries(Authorization authorization) {
        return Stream.concat(authorization.requests().stream(), authorization.decisions().stream());
    }

    /** Returns the figure of the yearly report that counts a state. */
    private static String outcome(AuthorizationState state) {
        return switch (state) {
            case REQUESTED, PENDED -> "open";
            case ANSWERED, REJECTED -> "answered";
            case APPROVED, MODIFIED, DENIED, CANCELED -> state.wire();
        };
    }
}

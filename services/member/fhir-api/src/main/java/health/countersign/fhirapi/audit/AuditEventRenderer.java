package health.countersign.fhirapi.audit;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.audit.AuditEntryReadPolicy;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.audit.AuditAction;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.audit.AuditLogTable.LoggedAccess;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Renders audit log entries as FHIR R4 AuditEvents, redacted for one caller. Use an instance for one request only. */
public final class AuditEventRenderer {
    public static final String TYPE = "AuditEvent";

    private static final String HL7 = "http://terminology.hl7.org/CodeSystem/";
    private static final String COUNTERSIGN = "https://countersign.health/";

    private final OrganizationId self;
    private final AuditEntryReadPolicy redaction;
    private final LinkedCardFinder cards;
    private final Map<CardId, Optional<String>> patientIds = new HashMap<>();

    public AuditEventRenderer(SqlSession session, AuditEventAccessPolicy policy) {
        this.self = policy.caller().organization();
        this.redaction = new AuditEntryReadPolicy(session, policy.caller(), policy.forPatient());
        this.cards = new LinkedCardFinder(session);
    }

    /** Returns the AuditEvent for an entry. Its id is the entry's sequence number. */
    public ObjectNode render(LoggedAccess logged) {
        AccessEvent entry = redaction.redact(logged.event());
        ObjectNode event = JsonNodeFactory.instance
                .objectNode()
                .put("resourceType", TYPE)
                .put("id", String.valueOf(logged.position().length()));
        event.set("type", coding(HL7 + "audit-event-type", "rest"));
        event.putArray("subtype")
                .add(coding(COUNTERSIGN + "audit-actions", entry.action().wire()));
        event.put("action", actionCode(entry.action()))
                .put("recorded", Instant.ofEpochMilli(entry.at()).toString());
        entry.reason().ifPresent(reason -> event.putArray("purposeOfEvent").add(purpose(reason)));
        addAgents(event.putArray("agent"), entry);
        event.putObject("source").set("observer", identified("organizations", self.value()));
        addEntities(event.putArray("entity"), entry);
        return event;
    }

    private static String actionCode(AuditAction action) {
        return switch (action) {
            case READ -> "R";
            case WRITE, CONSENT, LINK, HANDOVER, ADMISSION -> "U";
            case ERASURE -> "D";
            case EMERGENCY, EMERGENCY_SEARCH, TREATMENT_SEARCH, LOG_REQUEST -> "E";
        };
    }

    private static ObjectNode purpose(String reason) {
        ObjectNode purpose = JsonNodeFactory.instance.objectNode();
        String code = PurposeOfUseParser.code(reason);
        if (!code.equals("other")) {
            purpose.putArray("coding").add(coding(HL7 + "v3-ActReason", code));
        }
        return purpose.put("text", reason);
    }

    private static void addAgents(ArrayNode agents, AccessEvent entry) {
        ObjectNode user = agents.addObject();
        entry.actor()
                .ifPresent(actor -> user.putArray("role")
                        .addObject()
                        .putArray("coding")
                        .add(coding(COUNTERSIGN + "audit-actors", actor.wire())));
        user.putObject("who").putObject("identifier").put("value", entry.subject());
        user.put("altId", entry.subject()).put("requestor", true);
        agents.addObject()
                .put("requestor", false)
                .set("who", identified("organizations", entry.organization().value()));
    }

    private void addEntities(ArrayNode entities, AccessEvent entry) {
        ObjectNode data = entities.addObject().put("description", entry.what());
        if (!entry.card().equals(AuditLogTable.NO_PATIENT)) {
            data.set("what", identified("cards", entry.card().value()));
        }
        patientIds
                .computeIfAbsent(entry.card(), card -> cards.patient(card).map(CurrentResourceVersion::name))
                .ifPresent(id -> {
                    ObjectNode patient = entities.addObject();
                    patient.putObject("what").put("reference", "Patient/" + id);
                    patient.set("type", coding(HL7 + "audit-entity-type", "1"));
                    patient.set("role", coding(HL7 + "object-role", "1"));
                });
    }

    private static ObjectNode coding(String system, String code) {
        return JsonNodeFactory.instance.objectNode().put("system", system).put("code", code);
    }

    private static ObjectNode identified(String namespace, String value) {
        ObjectNode reference = JsonNodeFactory.instance.objectNode();
        reference.putObject("identifier").put("system", COUNTERSIGN + namespace).put("value", value);
        return reference;
    }
}

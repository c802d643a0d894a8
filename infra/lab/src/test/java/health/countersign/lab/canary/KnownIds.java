package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.lab.canary.CanaryConsortium.MEMBERS;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.lab.leak.CanaryScanner;
import health.countersign.lab.leak.SqliteFile;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.content.StoredBodyCodec;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The real ids with which the routes are probed. They come from the databases of all organizations, so an organization
 * is also asked for the entries that it must not know, and for those that were erased. {@code routes.txt} describes the
 * lists.
 */
final class KnownIds {
    private static final String VERSIONS = "SELECT e.card, e.section, e.type, e.id, e.place, e.body, p.change_id"
            + " FROM entries e JOIN proposals p ON p.ord = e.ord ORDER BY e.ord";

    private static final String ESCROW_DOWNLOADS =
            "SELECT ord FROM escrow_downloads JOIN proposals USING (ord) WHERE state = 'committed'";

    private final CanaryConsortium consortium;
    private final Map<String, Set<Map<String, String>>> lists = new HashMap<>();
    private final Map<String, String> patientsByCard = new HashMap<>();
    private final Set<String> sampledCards = new HashSet<>();

    /** Starts the lists with one item for the routes that have no placeholder. */
    KnownIds(CanaryConsortium consortium) {
        this.consortium = consortium;
        add("none", Map.of("since", "2000-01-01T00:00:00Z"));
    }

    /** Returns the items of a list. An item with an {@code owner} exists only at that organization. */
    Set<Map<String, String>> list(String name) {
        assertThat(lists).as("the lists of ids").containsKey(name);
        return lists.get(name);
    }

    /** Adds the ids that exist now. Only the entries that have a marker are probed one by one. */
    void collect(List<CanaryPatient> patients, AttachmentKeys attachments) {
        patients.forEach(this::addPatient);
        CanaryScanner scanner = new CanaryScanner(patients.stream()
                .flatMap(patient -> patient.markers().stream())
                .map(Marker::text)
                .toList());
        for (OrganizationId member : MEMBERS) {
            SqliteFile view = new SqliteFile(consortium.files().view(member).resolve("view.db"));
            until(() -> view.rows(ESCROW_DOWNLOADS).isEmpty());
            attachments.collectEscrowed(member, view);
            for (Map<String, Object> row : view.rows(VERSIONS)) {
                byte[] body = StoredBodyCodec.decode((byte[]) row.get("body")).array();
                attachments.collect(body);
                if (scanner.find(body).isPresent()
                        || !AttachmentReference.findAll(body).isEmpty()) {
                    addVersion(row);
                }
            }
            SqliteFile journal = new JournalReader(consortium.files().organization(member)).database();
            journal.rows("SELECT id FROM messages").forEach(row -> addOwn(member, "message", (String) row.get("id")));
        }
        attachments.files().forEach(file -> add("file", Map.of("file", file, "id", file, "version", file)));
    }

    private void addPatient(CanaryPatient patient) {
        if (patient.card() != null) {
            patientsByCard.put(patient.card(), patient.id());
            add(
                    "card",
                    Map.of(
                            "card",
                            patient.card(),
                            "patient",
                            patient.id(),
                            "id",
                            patient.id(),
                            "organization",
                            AUTHOR.value()));
            if (patient.markers().stream().noneMatch(marker -> marker.text().equals(patient.word("record-number")))) {
                add(
                        "living-card",
                        Map.of(
                                "patient",
                                patient.id(),
                                "number",
                                patient.word("record-number"),
                                "family",
                                patient.word("family-name"),
                                "given",
                                patient.word("given-name"),
                                "born",
                                patient.birthDate().toString()));
            }
        }
    }

    private void addVersion(Map<String, Object> row) {
        String card = (String) row.get("card");
        String change = (String) row.get("change_id");
        Map<String, String> item = new HashMap<>(Map.of(
                "card",
                card,
                "section",
                (String) row.get("section"),
                "patient",
                patientsByCard.getOrDefault(card, "")));
        add("change", with(item, Map.of("change", change)));
        item.put("type", (String) row.get("type"));
        add("card-type", item);
        item.put("id", (String) row.get("id"));
        add("entry", item);
        add(item.get("type"), item);
        item.putAll(Map.of(
                "change",
                change,
                "anything",
                change,
                "version",
                change,
                "index",
                row.get("place").toString()));
        add("version", item);
        if (!row.get("section").equals("identity") && sampledCards.add(card)) {
            add("sample", item);
        }
    }

    /** Adds the resource types of the capability statement, and the ids that each organization assigns itself. */
    void collectFromServices(Map<OrganizationId, String> subscriptions) {
        for (JsonObject resource : objects(consortium.staff(AUTHOR).get("/fhir/metadata"), "/rest/0/resource")) {
            add("type", Map.of("type", resource.getString("type")));
        }
        subscriptions.forEach((member, id) -> addOwn(member, "subscription", id));
        for (OrganizationId member : MEMBERS) {
            ApiCaller staff = consortium.staff(member);
            objects(staff.get("/v1/emergencies"), "/emergencies")
                    .forEach(emergency -> addOwn(
                            member, "emergency", emergency.getValue("number").toString()));
            addOwn(member, "audit-event", textAt(staff.get("/fhir/AuditEvent?_count=1"), "/entry/0/resource/id"));
            addOwn(member, "group", createGroup(staff));
        }
    }

    /** Adds a FHIR Subscription, and each event that it has delivered. */
    void addSubscriber(SubscriptionSearch.Subscriber subscriber) {
        addOwn(subscriber.owner(), "subscriber", subscriber.id());
        for (int number = 1; number < subscriber.received().size(); number++) {
            add(
                    "event",
                    Map.of(
                            "owner",
                            subscriber.owner().value(),
                            "id",
                            subscriber.id(),
                            "number",
                            String.valueOf(number)));
        }
    }

    private String createGroup(ApiCaller staff) {
        List<JsonObject> members = patientsByCard.values().stream()
                .filter(id -> staff.send("GET", "/fhir/Patient/" + id, "").statusCode() == 200)
                .map(id -> json("{entity: {reference: ?}}", "Patient/" + id))
                .toList();
        return staff.post(
                        "/fhir/Group",
                        json("{resourceType: 'Group', type: 'person', actual: true, member: ?}", members))
                .getString("id");
    }

    private void addOwn(OrganizationId owner, String list, String id) {
        add(list, Map.of("owner", owner.value(), "id", id, "number", id));
    }

    private void add(String list, Map<String, String> item) {
        lists.computeIfAbsent(list, name -> new LinkedHashSet<>()).add(Map.copyOf(item));
    }

    private static Map<String, String> with(Map<String, String> item, Map<String, String> more) {
        Map<String, String> all = new HashMap<>(item);
        all.putAll(more);
        return all;
    }
}

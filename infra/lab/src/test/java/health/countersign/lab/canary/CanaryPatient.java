package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.lab.canary.CanaryConsortium.HOSPITAL;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.objectAt;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** The patient of one scenario, with the scenario's markers and the steps that the author takes on her card. */
final class CanaryPatient {
    static final String NPI = "1457390016";
    static final String RECORD_NUMBER_OID = "2.999.77.1";
    private static final Duration PROTECTION_TIMEOUT = Duration.ofMinutes(1);
    private static final String CONFIDENTIALITY = "http://terminology.hl7.org/CodeSystem/v3-Confidentiality";

    private final CanaryConsortium consortium;
    private final String scenario;
    private final String id = UUID.randomUUID().toString();
    private final List<Marker> markers = new CopyOnWriteArrayList<>();
    private LocalDate day = LocalDate.of(2026, 1, 1);
    private String card;
    private Instant protectionDeadline;

    CanaryPatient(CanaryConsortium consortium, String scenario) {
        this.consortium = consortium;
        this.scenario = scenario;
    }

    /** Creates a marker, which reports name by the scenario and the given name. */
    Marker marker(Object name) {
        Marker marker = new Marker(scenario + "/" + name);
        markers.add(marker);
        return marker;
    }

    /** Returns the text that the marker with this name has or would have. */
    String word(String name) {
        return Marker.word(scenario + "/" + name);
    }

    List<Marker> markers() {
        return List.copyOf(markers);
    }

    CanaryConsortium consortium() {
        return consortium;
    }

    ApiCaller author() {
        return consortium.staff(AUTHOR);
    }

    String id() {
        return id;
    }

    String card() {
        return card;
    }

    LocalDate birthDate() {
        return LocalDate.of(1940, 1, 1).plusDays(Math.floorMod(scenario.hashCode(), 20_000));
    }

    /** Returns a day on which the patient has had no care yet. */
    LocalDate nextDay() {
        day = day.plusDays(3);
        return day;
    }

    JsonObject resource() {
        return json(
                "{resourceType: 'Patient', id: ?, identifier: [{system: ?, value: ?}], gender: 'female', birthDate: ?,"
                        + " name: [{family: ?, given: [?]}]}",
                id,
                "urn:oid:" + RECORD_NUMBER_OID,
                word("record-number"),
                birthDate().toString(),
                word("family-name"),
                word("given-name"));
    }

    /** Returns a new resource about the patient. The template has the syntax of {@link JsonTemplates#json}. */
    JsonObject entry(String type, String template, Object... values) {
        return resource(type, template, values).put("subject", reference(resource()));
    }

    static JsonObject resource(String type, String template, Object... values) {
        return JsonObject.of("resourceType", type, "id", UUID.randomUUID().toString())
                .mergeIn(json(template, values));
    }

    JsonObject visit(LocalDate date) {
        return entry(
                "Encounter",
                "{status: 'finished', class: {system: 'http://terminology.hl7.org/CodeSystem/v3-ActCode', code: 'AMB'},"
                        + " period: {start: ?, end: ?},"
                        + " serviceProvider: {identifier: {system: 'http://hl7.org/fhir/sid/us-npi', value: ?}}}",
                date.toString(),
                date.toString(),
                NPI);
    }

    static String path(JsonObject resource) {
        return resource.getString("resourceType") + "/" + resource.getString("id");
    }

    static JsonObject reference(JsonObject resource) {
        return JsonObject.of("reference", path(resource));
    }

    /** Returns a copy of the resource with the label R. */
    static JsonObject labeled(JsonObject resource) {
        return resource.copy().mergeIn(json("{meta: {security: [{system: ?, code: 'R'}]}}", CONFIDENTIALITY), true);
    }

    /** Opens the patient's card. */
    void register(List<OrganizationId> parties) {
        JsonObject accepted =
                author().post("/v1/cards", json("{entries: [{resource: ?}], parties: ?}", resource(), names(parties)));
        card = accepted.getString("card");
        awaitCommit(accepted);
    }

    static List<String> names(List<OrganizationId> organizations) {
        return organizations.stream().map(OrganizationId::value).sorted().toList();
    }

    /** Waits until a change that the REST API has accepted is committed. */
    void awaitCommit(JsonObject accepted) {
        JsonObject status = until(
                () -> author().get("/v1/proposals/" + accepted.getString("change")),
                report -> report.getString("state").matches("committed|rejected|expired"));
        assertThat(status.getString("state")).as(status.encode()).isEqualTo("committed");
    }

    /** Writes a resource through the author's FHIR API, and waits until it is committed. */
    void put(JsonObject resource) {
        author().require("PUT", "/fhir/" + path(resource), resource);
        awaitAt(AUTHOR, resource);
    }

    void awaitAt(OrganizationId member, JsonObject resource) {
        consortium.staff(member).await("/fhir/" + path(resource), resource.getString("id"));
    }

    /** Returns the patient's current resources of a type, as the author reads them. */
    List<JsonObject> search(String type) {
        JsonObject bundle = author().get("/fhir/%s?_count=200&patient=%s".formatted(type, id));
        return objects(bundle.getJsonArray("entry", new JsonArray())).stream()
                .map(entry -> entry.getJsonObject("resource"))
                .filter(resource -> resource.getString("resourceType").equals(type))
                .toList();
    }

    /** Writes an ordinary result with the given text. */
    JsonObject writeResult(String text) {
        JsonObject result = entry(
                "Observation",
                "{status: 'final', code: {coding: [{system: 'http://loinc.org', code: '48767-8'}]},"
                        + " effectiveDateTime: ?, valueString: ?}",
                nextDay().toString(),
                text);
        put(result);
        return result;
    }

    /** Waits until the providers have everything that the author has written so far. */
    void awaitDelivery(OrganizationId... providers) {
        JsonObject result = writeResult("ordinary");
        Stream.of(providers).forEach(provider -> awaitAt(provider, result));
    }

    /**
     * Writes an ordinary result whose marker must reach the staff and the guardians at the given providers. It shows
     * that a protection withholds no more than it should, and that the search reaches this card.
     */
    JsonObject writeControl(OrganizationId... providers) {
        Marker control = marker("ordinary")
                .readBy(providers)
                .require(EnumSet.of(Exposure.CURRENT, Exposure.GUARDIAN), providers)
                .require(Set.of(Exposure.KAFKA), AUTHOR, HOSPITAL);
        return writeResult(control.text());
    }

    /**
     * Waits until a protection that runs in the background has taken effect. If the protections take too long,
     * the scenario continues, so that the search reports the leak.
     */
    void awaitProtection(Callable<Boolean> isProtected) {
        if (protectionDeadline == null) {
            protectionDeadline = Instant.now().plus(PROTECTION_TIMEOUT);
        }
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .forever()
                .until(() -> isProtected.call() || Instant.now().isAfter(protectionDeadline));
    }

    /** Waits until a guardian at the author reads the words with these names on the card. */
    void awaitShownToGuardian(String... names) {
        ApiCaller guardian = guardianAtAuthor();
        Stream.of(names).forEach(name -> guardian.await("/v1/cards/" + card, word(name)));
    }

    /** Waits, like {@link #awaitProtection}, until a guardian at the author reads none of these words on the card. */
    void awaitHiddenFromGuardian(String... names) {
        ApiCaller guardian = guardianAtAuthor();
        awaitProtection(() -> Stream.of(names)
                .map(this::word)
                .noneMatch(guardian.get("/v1/cards/" + card).encode()::contains));
    }

    private ApiCaller guardianAtAuthor() {
        return Reader.family(consortium, AUTHOR, id).getFirst().api();
    }

    /** Waits until a gateway has delivered the message with this number. */
    void awaitMessage(OrganizationId member, String number) {
        awaitDelivered(
                () -> objectAt(consortium.staffAtGateway(member).get("/v1/messages?number=" + number), "/messages/0"));
    }

    /** Polls the status report of a gateway's message until the message is delivered. */
    static void awaitDelivered(Callable<JsonObject> status) {
        JsonObject report = until(status, message -> !message.getString("state").matches("queued|waiting"));
        assertThat(report.getString("state")).as(report.encode()).isEqualTo("delivered");
    }
}

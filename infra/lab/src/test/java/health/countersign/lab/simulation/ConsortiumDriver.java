package health.countersign.lab.simulation;

import static health.countersign.lab.X12Text.element;
import static health.countersign.lab.X12Text.interchange;
import static health.countersign.lab.X12Text.loops;
import static health.countersign.lab.simulation.Polling.until;
import static health.countersign.lab.simulation.ServiceConnection.gatewayOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Sends the requests of the hospitals, the offices and the payers, and logs them for the failure message. */
record ConsortiumDriver(ServiceConnection connection, List<String> log) {

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    /** Registers a person at a hospital, which opens a card. */
    void register(Person person, Provider provider) {
        String number = "MRN" + person.key + person.cards.size();
        Resource patient = new Resource(
                "Patient", """
                "identifier": [{"system": "https://%s.example/mrn", "value": "%s"}], "gender": "female",
                "birthDate": "%s", "name": [{"family": "%s", "given": ["%s"]}]
                """.formatted(provider.hospital, number, person.birthDate, person.family, person.given));
        store(provider.hospital, patient, Relationship.MEMBERS);
        String card = read(provider.office, "/v1/cards?identifier=" + number)
                .at("/cards/0")
                .asText();
        person.cards.add(new Person.Card(card, number, patient.id()));
    }

    void insure(Person person, Payer payer) {
        Resource coverage = new Resource("Coverage", """
                "status": "active", "subscriberId": "%s", "beneficiary": {"reference": "Patient/%s"},
                "payor": [{"identifier": {"value": "%s"}, "display": "%s"}], "period": {"start": "2000-01-01"}
                """.formatted(
                        person.memberId(payer), person.cards.getFirst().patient(), payer.id, payer));
        store(payer.insurer, coverage, Relationship.MEMBERS);
    }

    void link(Person person) {
        connection.send(Provider.LAKESIDE.hospital, "/v1/possible-duplicates/decisions", """
                {"cards": ["%s", "%s"], "decision": "same"}
                """.formatted(
                        person.cards.get(0).id(), person.cards.get(1).id()));
    }

    Claim.Encounter recordVisit(Visit visit, Person.Card card) {
        Provider provider = visit.relationship.provider();
        store(provider.hospital, Resource.encounter(visit, card), Relationship.MEMBERS);
        String search =
                "/v1/cards/%s/visits?from=%s&to=%2$s&author=%s".formatted(card.id(), visit.day, provider.hospital);
        return new Claim.Encounter(
                read(provider.office, search).at("/visits/0/reference").asText(), card);
    }

    /** Submits an 837 with one claim, and returns the id of its Claim once it is delivered. */
    String submitClaim(Provider provider, String segments) {
        log.add("    " + segments.substring(segments.indexOf("NM1*PR")).replace("\n", ""));
        String file = interchange("837", segments);
        JsonNode status = until(
                () -> postClaims(provider, file).at("/claims/0"),
                claim -> !claim.path("state").asText().matches("queued|waiting"));
        assertThat(status.path("state").asText()).as("%s", status).isEqualTo("delivered");
        return status.path("claim").asText().replace("Claim/", "");
    }

    JsonNode postClaims(Provider provider, String file) {
        return parse(connection.send(gatewayOf(provider.office), "/v1/claims", file));
    }

    /** Waits until the payer can fetch the claim's 837, and returns its line control numbers. */
    List<String> fetchLineNumbers(Claim claim) {
        String search = "/v1/claims?number=" + claim.visit.number;
        String file = until(
                        () -> loops(connection.read(gatewayOf(claim.payer.insurer), search), "ISA").stream()
                                .filter(each -> element(each, "REF*D9", 2).equals(claim.id))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        return loops(file, "LX").stream()
                .map(line -> element(line, "REF*6R", 2))
                .toList();
    }

    /** Posts a check's 835 in a new interchange, and discards the claims that the payer's gateway does not know. */
    void remit(Check check) {
        String segments = X12Files.remittance(check).replace("\n", "");
        log.add("    " + segments.replaceFirst("N3.*?~N1\\*PE[^~]*~", ""));
        String gateway = gatewayOf(check.payer().insurer);
        JsonNode report = parse(connection.send(gateway, "/v1/remittances", interchange("835", segments)));
        assertThat(report.path("problems")).as("problems of the 835").isEmpty();
        report.path("checks")
                .valueStream()
                .filter(status -> status.has("reason"))
                .forEach(status -> log.add("    " + status));
        for (JsonNode status : report.path("claims")) {
            if (!status.path("state").asText().equals("delivered")) {
                log.add("    " + status);
            }
            if (status.path("state").asText().equals("waiting")
                    && status.path("number").asText().startsWith("PAPER")) {
                connection.discard(gateway, status.path("message").asText());
            }
        }
    }

    /** Has the payer give the ClaimResponse of a decision another status. */
    void cancel(Decision decision, String status) {
        String insurer = decision.payer().insurer;
        ObjectNode response = (ObjectNode) read(insurer, "/fhir/ClaimResponse?identifier=" + decision.controlNumber())
                .at("/entry/0/resource");
        store(insurer, Resource.of(response.put("status", status)));
    }

    /** Has the office assign a check line to the claim that it pays. */
    void assign(Check check, Check.Line line) {
        connection.send(
                check.payee().office,
                "/v1/checks/%s/lines/%d/assignment"
                        .formatted(
                                stored(check).path("id").asText(), check.lines().indexOf(line) + 1),
                "{\"claim\": \"Claim/%s\"}".formatted(line.decision().claim().id));
    }

    private JsonNode stored(Check check) {
        return until(
                        () -> read(check.payee().office, "/v1/checks?number=" + check.number())
                                .path("checks")
                                .valueStream()
                                .filter(each -> each.path("date")
                                        .asText()
                                        .equals(check.date().toString()))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Returns the FHIR Claim as its billing office reads it. */
    ObjectNode readClaim(Claim claim) {
        return (ObjectNode) read(claim.provider().office, "/fhir/Claim/" + claim.id);
    }

    /** Returns a new Claim that repeats the given one, and replaces another. */
    Resource correction(Claim content, Claim replaced) {
        ObjectNode claim = readClaim(content);
        claim.set("related", parse("""
                [{"claim": {"reference": "Claim/%s"}, "relationship": {"coding": [
                  {"system": "http://terminology.hl7.org/CodeSystem/ex-relatedclaimrelationship", "code": "prior"}]}}]
                """.formatted(replaced.id)));
        return new Resource("Claim", Resource.of(claim).fields());
    }

    /** Writes a resource, and waits until its author has received the commit. */
    void store(String author, Resource resource) {
        store(author, resource, List.of());
    }

    /** Writes a resource, and waits until its author and the given members have received the commit. */
    void store(String author, Resource resource, List<String> members) {
        JsonNode response = put(author, resource);
        assertThat(isCommitted(response)).as("%s", response).isTrue();
        String change = response.path("location").asText().replaceFirst(".*/_history/", "");
        members.forEach(member -> until(() -> connection.hasCommitted(member, change), Boolean::booleanValue));
    }

    /** Writes a resource. Returns the error if it is refused, or empty if it is committed. */
    Optional<String> tryStore(String author, Resource resource) {
        return Optional.of(put(author, resource))
                .filter(response -> !isCommitted(response))
                .map(JsonNode::toString);
    }

    private JsonNode put(String author, Resource resource) {
        return parse(connection.put(author, resource.type(), resource.id(), resource.fields()))
                .requiredAt("/entry/0/response");
    }

    private static boolean isCommitted(JsonNode response) {
        return response.path("status").asText().matches("20[01].*");
    }

    /** Returns the rows of all pages of a list. The path must have a query. */
    List<JsonNode> readAll(String member, String path, String field) {
        List<JsonNode> rows = new ArrayList<>();
        String after = "";
        do {
            JsonNode page = read(member, path + (after.isEmpty() ? "" : "&after=" + after));
            page.required(field).forEach(rows::add);
            after = URLEncoder.encode(page.path("next").asText(""), StandardCharsets.UTF_8);
        } while (!after.isEmpty());
        return rows;
    }

    JsonNode read(String service, String path) {
        return parse(connection.read(service, path));
    }

    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new AssertionError("The response is not JSON: " + json, e);
        }
    }
}

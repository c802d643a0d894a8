package health.countersign.lab.subscription;

import static health.countersign.lab.subscription.OrganizationClient.FEED;
import static health.countersign.lab.subscription.OrganizationClient.SCOPES;
import static health.countersign.lab.subscription.OrganizationClient.parse;
import static health.countersign.lab.subscription.OrganizationClient.subscription;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.GatewaySettingsWriter;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Role;
import health.countersign.lab.ConsortiumFixtures;
import health.countersign.lab.cluster.ProgramProcess;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.lab.local.LocalGatewayRunner;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.processes.FreePortAllocator;
import health.countersign.processes.LongRunning;
import health.countersign.processes.SampleDataLocator;
import health.countersign.server.PasProfileValidator;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests FHIR Subscriptions on a whole consortium. The subscriber's gateway is a process of its own. */
@LongRunning
class SubscriptionsIT {
    private static final OrganizationId SUBSCRIBER = new OrganizationId("hospital-b");
    private static final OrganizationId PAYER = new OrganizationId("insurer");
    private static final String DECISIONS = "http://hl7.org/fhir/us/davinci-pas/SubscriptionTopic/PASSubscriptionTopic";
    private static final String REQUESTS = "https://countersign.health/SubscriptionTopic/authorization-requested";
    private static final String FULL = "full-resource";

    private static LocalConsortium consortium;
    private static LocalGatewayRunner payerGateway;
    private static ProgramProcess gateway;
    private static EndpointStub endpoints;

    private final OrganizationClient author =
            OrganizationClient.of(consortium, new OrganizationId("hospital-a"), SCOPES);
    private final OrganizationClient subscriber = OrganizationClient.of(consortium, SUBSCRIBER, SCOPES);
    private final OrganizationClient payer = OrganizationClient.of(consortium, PAYER, SCOPES);

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory);
        endpoints = new EndpointStub();
        consortium = ConsortiumFixtures.startLocal(
                files, FoundingTerms.localExample().withLanes(1));
        gateway = startGatewayProcess(files);
        payerGateway = new LocalGatewayRunner(files, false, Optional.empty());
        payerGateway.start(List.of(PAYER.value()));
        gateway.awaitReady();
    }

    private static ProgramProcess startGatewayProcess(ConsortiumDirectoryLayout files) throws IOException {
        int management = FreePortAllocator.take(1).get(0);
        GatewaySettingsWriter writer = new GatewaySettingsWriter(files, SUBSCRIBER);
        ObjectNode settings =
                writer.localSettings(consortium.addresses(), Role.MEDICAL).without("mllp");
        settings.withObject("/management").put("port", management);
        settings.withObject("/http").put("port", 0);
        settings.withObject("/subscriptions").put("timeout", "5s").put("retries", "1s,".repeat(99) + "1s");
        new YAMLMapper().writeValue(writer.settings().toFile(), settings);
        return ProgramProcess.start(
                LabProgramKind.GATEWAY,
                new ProgramProcess.Program("gateway", writer.settings(), management),
                files.log().getParent());
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(gateway).ifPresent(ProgramProcess::stop);
        Optional.ofNullable(payerGateway).ifPresent(LocalGatewayRunner::close);
        Optional.ofNullable(consortium).ifPresent(LocalConsortium::close);
        endpoints.close();
    }

    @Test
    void publicSubscriptionsActivateExceptTheOneWithAWrongTopic() throws IOException {
        subscriber.subscribe(sample("PAS_Subscription_example_v221_good"));
        subscriber.subscribe(sample("Subscription-PASSubscriptionExample"));
        HttpResponse<String> refused = subscriber.send(
                "POST", "/fhir/Subscription", sample("PAS_Subscription_example_bad_topic_and_criteria"));

        assertThat(refused.statusCode()).isEqualTo(422);
        assertThat(refused.body()).contains("OperationOutcome", "topic");
    }

    @Test
    void onlyAnOrganizationWithAGatewayOffersTopics() {
        assertThat(subscriber.get("metadata").findValuesAsText("valueCanonical"))
                .containsExactly(FEED, DECISIONS, REQUESTS);
        assertThat(subscriber.get("metadata").at("/rest/0/resource")).anySatisfy(resource -> {
            assertThat(resource.at("/supportedProfile/0").asText()).endsWith("/backport-subscription");
            assertThat(resource.path("operation").findValuesAsText("name")).containsExactly("status", "events");
            assertThat(resource.path("searchParam").findValuesAsText("name")).contains("url", "status");
        });
        assertThat(author.get("metadata").toString()).doesNotContain("Subscription");
        assertThat(author.send("GET", "/fhir/Subscription", "").statusCode()).isEqualTo(501);
        assertThat(subscriber.send("GET", "/fhir/Subscription/unknown", "").statusCode())
                .isEqualTo(404);
    }

    @Test
    void aLimitedTokenIsRefusedByTheServiceAndByTheGateway() {
        ObjectNode wanted = subscription(REQUESTS, endpoints.url("limited"), FULL);
        String existing = "/fhir/" + payer.subscribe(wanted);
        OrganizationClient limited =
                OrganizationClient.of(consortium, PAYER, Set.of("subscriptions:write", "user/Claim.rs?use=claim"));

        for (OrganizationClient client :
                List.of(limited, new OrganizationClient(payerGateway.api(PAYER), limited.token()))) {
            assertThat(client.send("POST", "/fhir/Subscription", wanted).statusCode())
                    .isEqualTo(403);
            assertThat(client.send("GET", existing + "/$events", "").statusCode())
                    .isEqualTo(403);
            assertThat(client.send("DELETE", existing, "").statusCode()).isEqualTo(403);
        }
    }

    @Test
    void admissionAndDischargeArriveInOrderAlthoughTheGatewayIsKilled() {
        String patient = followNewPatient("Kilner");
        endpoints.suspend("Kilner");
        String visit = author.create(SubscriptionSamples.admission(patient));
        endpoints.awaitFailedAttempt("Kilner");

        gateway.process().kill();
        author.call("PUT", "/fhir/" + visit, author.get(visit).put("status", "finished"));
        endpoints.resume("Kilner");
        gateway.restart();
        gateway.awaitReady();

        List<ObjectNode> events = awaitEvents("Kilner", 2);
        assertThat(events).extracting(SubscriptionsIT::number).containsExactly("1", "2");
        assertThat(events)
                .extracting(event -> event.at("/entry/1/resource/status").asText())
                .containsExactly("in-progress", "finished");
        assertThat(events.get(0).findValuesAsText("code")).contains("A01");
        assertThat(events.get(1).findValuesAsText("code")).contains("A03");
    }

    @Test
    void subscriberThatIsExcludedWhileItsEndpointIsDownReceivesNoContent() {
        String patient = followNewPatient("Exley");
        endpoints.suspend("Exley");
        String visit = author.create(SubscriptionSamples.admission(patient));
        endpoints.awaitFailedAttempt("Exley");

        author.create(SubscriptionSamples.exclusion(patient, SUBSCRIBER));
        until(() -> subscriber.send("GET", "/fhir/" + visit, "").statusCode() != 200);
        // Let any attempt fail that read the visit before the lock.
        endpoints.suspend("Exley");
        endpoints.awaitFailedAttempt("Exley");
        endpoints.resume("Exley");

        String id = subscriber
                .get("Subscription?url=" + endpoints.url("Exley"))
                .at("/entry/0/resource/id")
                .asText();
        assertThat(List.of(awaitEvents("Exley", 1).get(0), subscriber.get("Subscription/" + id + "/$events")))
                .allSatisfy(bundle -> {
                    assertThat(number(bundle)).isEqualTo("1");
                    assertThat(bundle.path("entry")).hasSize(1);
                    assertThat(bundle.toString())
                            .doesNotContain("focus", "Encounter", "Provenance", patient, "\"A01\"");
                });
    }

    @Test
    void payerReceivesTheRequestAndOnlyItsRequesterTheDecision() {
        authorize(author, "Otway");
        ObjectNode request = authorize(subscriber, "Pascoe");

        assertThat(awaitEvents("Pascoe-request", 1).get(0).at("/entry/1/resource"))
                .isEqualTo(request);
        // This subscription already existed when the other hospital's request was decided.
        JsonNode response = awaitEvents("Otway-decision", 1).get(0).at("/entry/1/resource");
        assertThat(response.at("/entry/0/resource/preAuthRef").asText()).isEqualTo("AUTH-Pascoe");
    }

    @Test
    void hapiAcceptsTheNotificationsOfAllTopics() throws IOException {
        PasProfileValidator validator = new PasProfileValidator();
        String patient = followNewPatient("Valdez");
        for (String content : List.of("empty", "id-only")) {
            subscriber.subscribe(subscription(FEED, endpoints.url(content), content, "Encounter?patient=" + patient));
        }
        author.create(SubscriptionSamples.admission(patient));
        authorize(subscriber, "Hapgood");

        assertThat(List.of("Valdez", "empty", "id-only", "Hapgood-request", "Hapgood-decision"))
                .allSatisfy(name -> {
                    awaitEvents(name, 1);
                    endpoints
                            .arrivals(name)
                            .forEach(arrival -> assertThat(validator.errors(arrival.body()))
                                    .as(arrival.body())
                                    .isEmpty());
                });
    }

    /** Subscribes to both authorization topics, has a request approved, and returns the request Bundle. */
    private ObjectNode authorize(OrganizationClient requester, String family) {
        payer.subscribe(subscription(REQUESTS, endpoints.url(family + "-request"), FULL));
        subscriber.subscribe(subscription(
                DECISIONS, endpoints.url(family + "-decision"), FULL, "org-identifier=" + SubscriptionSamples.NPI));
        String patient = requester.createPatient(family);
        ObjectNode request = SubscriptionSamples.request(requester.get(patient));
        String claim = requester
                .call("POST", "/fhir/Claim/$submit", request)
                .at("/entry/0/resource/request/reference")
                .asText();
        awaitEvents(family + "-request", 1);
        payer.create(SubscriptionSamples.approval(patient, claim.substring(claim.indexOf("Claim/")), "AUTH-" + family));
        return request;
    }

    /** Registers a patient, and subscribes the endpoint with the patient's name to the patient's visits. */
    private String followNewPatient(String family) {
        String patient = author.createPatient(family);
        eventually(() -> subscriber.get(patient));
        subscriber.subscribe(subscription(FEED, endpoints.url(family), FULL, "Encounter?patient=" + patient));
        return patient;
    }

    private static ObjectNode sample(String name) throws IOException {
        ObjectNode sample = parse(
                Files.readString(SampleDataLocator.folder("subscriptions/pas").resolve(name + ".json")));
        sample.withObject("/channel").put("endpoint", endpoints.url(name));
        return sample;
    }

    private static List<ObjectNode> awaitEvents(String endpoint, int count) {
        return until(
                () -> endpoints.arrivals(endpoint).stream()
                        .map(arrival -> parse(arrival.body()))
                        .filter(bundle -> !number(bundle).isEmpty())
                        .toList(),
                events -> events.size() >= count);
    }

    /** Returns a notification's event number, or an empty string for a handshake. */
    private static String number(JsonNode bundle) {
        return bundle.at("/entry/0/resource").findValues("part").stream()
                .flatMap(JsonNode::valueStream)
                .filter(part -> part.path("name").asText().equals("event-number"))
                .map(part -> part.path("valueString").asText())
                .collect(Collectors.joining(","));
    }
}

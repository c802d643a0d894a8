package health.countersign.gateway.subscription;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.ValidationIssue;
import health.countersign.hapi.BaseProfileValidator;
import health.countersign.processes.SampleDataLocator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks subscriptions and notifications against HAPI's validator and the public examples. */
class BackportFormatTest extends SubscriptionTestBase {

    @Test
    @Tag("campaign")
    void hapiAcceptsEveryResponseAndNotification() {
        List<ObjectNode> all = new ArrayList<>(notifications().values());
        String failed = create(feed("app", FULL, "CareTeam"));
        all.addAll(List.of(
                get(PATH), get(PATH + "/$status"), get(failed + "/$events"), expect(400, send("POST", PATH, ""))));
        BaseProfileValidator validator =
                BaseProfileValidator.start(gateway.vertx, 1, 1).await();

        assertThat(all)
                .allSatisfy(resource -> assertThat(validator
                                .check(resource.toString().getBytes(UTF_8))
                                .await())
                        .filteredOn(ValidationIssue::isError)
                        .isEmpty());
        validator.close().await();
    }

    @Test
    void parametersHaveTheNamesAndTypesOfTheExamples() throws IOException {
        Path folder = SampleDataLocator.folder("subscriptions/backport");
        for (Map.Entry<String, ObjectNode> sent : notifications().entrySet()) {
            ObjectNode example = StubRecords.parse(Files.readString(folder.resolve(sent.getKey() + "_example.json")));
            List<String> expected = new ArrayList<>(signature(example));
            if (expected.contains("focus valueReference")) {
                expected.addAll(List.of("additional-context valueReference", "trigger valueCoding"));
            }

            if (List.of("heartbeat_bundle", "empty_notification_bundle").contains(sent.getKey())) {
                // The examples name the topic, although their profile advises against that for an empty payload.
                expected.remove("topic valueCanonical");
            }

            assertThat(signature(sent.getValue())).as(sent.getKey()).isEqualTo(expected);
        }
    }

    @Test
    void noBundleOfAnEmptySubscriptionNamesItsTopic() {
        String path = activate(feed("empty", "empty"));
        records.commit(encounter("e1", "anna", "finished"));

        assertThat(List.of(
                        awaitAccepted("empty", "handshake", 1).get(0),
                        awaitEvents("empty", 1).get(0),
                        get(path + "/$status"),
                        get(path + "/$events")))
                .allSatisfy(bundle -> assertThat(bundle.toString()).doesNotContain("SubscriptionTopic", "Encounter"));
    }

    @Test
    void pasExamplesActivateUnlessTheirTopicIsWrong() throws IOException {
        activate(pasExample("Subscription-PASSubscriptionExample"));
        activate(pasExample("PAS_Subscription_example_v221_good"));
        expect(422, send("POST", PATH, pasExample("PAS_Subscription_example_bad_topic_and_criteria")));
    }

    private ObjectNode pasExample(String name) throws IOException {
        ObjectNode resource = StubRecords.parse(
                Files.readString(SampleDataLocator.folder("subscriptions/pas").resolve(name + ".json")));
        resource.withObjectProperty("channel").put("endpoint", endpoints.url("app"));
        return resource;
    }

    /** Returns one Bundle of each kind, by the name of the example that has the same parameters. */
    private Map<String, ObjectNode> notifications() {
        ObjectNode beating = feed("empty", "empty");
        extend(beating, "/channel", "heartbeat-period").put("valueUnsignedInt", 1);
        activate(beating);
        activate(feed("ids", ID_ONLY));
        String full = activate(feed("full", FULL));
        records.commit(encounter("e1", "anna", "finished"), encounter("e2", "anna", "in-progress"));
        gateway.advanceClock(Duration.ofSeconds(1));
        return Map.of(
                "handshake_bundle",
                awaitAccepted("ids", "handshake", 1).get(0),
                "heartbeat_bundle",
                awaitAccepted("empty", "heartbeat", 1).get(0),
                "empty_notification_bundle",
                awaitEvents("empty", 1).get(0),
                "id_only_notification_bundle",
                awaitEvents("ids", 1).get(0),
                "full_resource_notification_bundle",
                awaitEvents("full", 1).get(0),
                "subscription_status",
                get(full + "/$events"));
    }

    private static List<String> signature(JsonNode bundle) {
        return parameters(bundle)
                .map(parameter -> parameter.path("name").asText() + " "
                        + List.copyOf(parameter.properties()).get(1).getKey())
                .distinct()
                .toList();
    }
}

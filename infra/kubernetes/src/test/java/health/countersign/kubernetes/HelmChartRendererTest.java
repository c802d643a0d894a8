package health.countersign.kubernetes;

import static health.countersign.kubernetes.HelmChartRenderer.traffic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.marcnuri.helm.LintResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("campaign")
class HelmChartRendererTest {
    private static final Set<String> WORKLOADS = Set.of("Deployment", "StatefulSet");

    private static final String BACKEND_PROTOCOL = "nginx.ingress.kubernetes.io/backend-protocol";

    @TempDir
    private Path scratch;

    static List<Path> valuesFiles() {
        return HelmChartRenderer.valuesFiles();
    }

    @ParameterizedTest
    @MethodSource("valuesFiles")
    void passesHelmLint(Path values) throws Exception {
        LintResult result = HelmChartRenderer.lint(values, scratch);

        assertThat(result.isFailed()).as(result.getMessages().toString()).isFalse();
        assertThat(result.getMessages()).noneMatch(message -> message.contains("[WARNING]"));
    }

    @ParameterizedTest
    @MethodSource("valuesFiles")
    void everyFieldIsOneThatKubernetesKnows(Path values) {
        List<KubernetesObject> objects = HelmChartRenderer.render(values);

        // The Kubernetes client has no models of the Gateway API. ChartRoutingTest checks those objects.
        assertThat(objects)
                .filteredOn(object -> !Set.of("HTTPRoute", "BackendTLSPolicy").contains(object.kind()))
                .isNotEmpty()
                .allSatisfy(object ->
                        assertThat(object.typed()).as(object.toString()).isNotNull());
    }

    @Test
    void detectsMisspelledField() {
        KubernetesObject deployment = HelmChartRenderer.ofKind(
                        HelmChartRenderer.render(HelmChartRenderer.values("hospital")), "Deployment")
                .findAny()
                .orElseThrow();
        JsonNode probe = deployment.tree().findValue("readinessProbe");

        ((ObjectNode) probe).put("periodSecond", 1);

        assertThatThrownBy(deployment::typed).hasMessageContaining("periodSecond");
    }

    @ParameterizedTest
    @MethodSource("valuesFiles")
    void eachSelectorMatchesOnlyItsOwnProgram(Path values) {
        List<KubernetesObject> objects = HelmChartRenderer.render(values);
        List<KubernetesObject> pods =
                objects.stream().filter(object -> object.pod().isPresent()).toList();

        assertThat(objects)
                .filteredOn(object -> object.selector().isPresent())
                .filteredOn(object -> !object.name().equals(HelmChartRenderer.RELEASE))
                .allSatisfy(object -> assertThat(pods)
                        .as(object.toString())
                        .filteredOn(object::selects)
                        .singleElement()
                        .extracting(KubernetesObject::name)
                        .isEqualTo(object.name().replaceFirst("-ledger-peers$", "-ledger")));
    }

    @ParameterizedTest
    @MethodSource("valuesFiles")
    void defaultDenyPolicyCoversEveryPod(Path values) {
        List<KubernetesObject> objects = HelmChartRenderer.render(values);
        KubernetesObject denial = HelmChartRenderer.ofKind(objects, "NetworkPolicy")
                .filter(object -> object.name().equals(HelmChartRenderer.RELEASE))
                .findAny()
                .orElseThrow();

        assertThat(denial.spec().has("ingress") || denial.spec().has("egress")).isFalse();
        assertThat(objects)
                .filteredOn(object -> object.pod().isPresent())
                .allMatch(denial::selects)
                .allSatisfy(pod -> assertThat(objects)
                        .anyMatch(object -> object.kind().equals("NetworkPolicy")
                                && object.name().equals(pod.name())));
    }

    @ParameterizedTest
    @MethodSource("valuesFiles")
    void everyPodRunsWithLeastPrivilege(Path values) {
        assertThat(HelmChartRenderer.render(values))
                .filteredOn(object -> object.pod().isPresent())
                .allSatisfy(object -> {
                    JsonNode pod = object.pod().orElseThrow().path("spec");
                    assertThat(pod.path("automountServiceAccountToken").asBoolean(true))
                            .isFalse();
                    assertThat(pod.at("/securityContext/runAsNonRoot").asBoolean())
                            .isTrue();
                    assertThat(pod.at("/securityContext/seccompProfile/type").asText())
                            .isEqualTo("RuntimeDefault");
                    assertThat(pod.path("containers")).allSatisfy(HelmChartRendererTest::assertUnprivileged);
                });
    }

    @Test
    void networkPolicyAllowsCitationRequests() {
        List<KubernetesObject> objects = HelmChartRenderer.render(HelmChartRenderer.values("trial"));
        String office = "\"countersign.health/organization\":\"office\"";

        assertThat(traffic(objects, "demo-office", "egress")).contains("\"port\":8080");
        assertThat(traffic(objects, "demo-hospital", "egress")).doesNotContain("\"port\":8080");
        assertThat(traffic(objects, "demo-hospital", "ingress")).contains(office);
        assertThat(traffic(objects, "demo-insurer", "ingress")).doesNotContain(office);
    }

    @Test
    void webhookEgressIsAllowedOnlyForSendingService() {
        List<KubernetesObject> objects = HelmChartRenderer.render(HelmChartRenderer.values("everything"));

        assertThat(traffic(objects, "demo-clinic-notification", "egress")).contains("\"port\":9443", "10.20.0.0/16");
        assertThat(traffic(objects, "demo-clinic", "egress")).doesNotContain("\"port\":9443");
        assertThat(traffic(
                        HelmChartRenderer.render(HelmChartRenderer.values("trial")),
                        "demo-insurer-notification",
                        "egress"))
                .doesNotContain("\"port\":443");
    }

    @Test
    void gatewayReachesEventsAndEndpointsOnlyIfSubscriptionsAreEnabled(@TempDir Path folder) throws IOException {
        ObjectNode values = HelmChartRenderer.values("gateway", "{networkPolicy: {webhooks: {ports: [9443]}}}");
        values.withObject("/organizations/0/gateway/settings").remove("feeds");
        List<KubernetesObject> enabled = HelmChartRenderer.render(values, folder.resolve("enabled.yaml"));
        values.withObject("/organizations/0/gateway").remove("subscriptions");
        List<KubernetesObject> disabled = HelmChartRenderer.render(values, folder.resolve("disabled.yaml"));

        assertThat(traffic(enabled, "demo-hospital-a-gateway", "egress")).contains("9443");
        assertThat(traffic(enabled, "demo-hospital-a-notification", "ingress")).contains("gateway");
        assertThat(traffic(disabled, "demo-hospital-a-gateway", "egress")).doesNotContain("9443");
        assertThat(traffic(disabled, "demo-hospital-a-notification", "ingress")).doesNotContain("gateway");
    }

    @Test
    void gatewayAcceptsSendersAndReachesItsServiceButNotKafka() {
        List<KubernetesObject> objects = HelmChartRenderer.render(HelmChartRenderer.values("gateway"));

        assertThat(traffic(objects, "demo-hospital-a-gateway", "ingress")).contains("192.0.2.0/24", "\"port\":2575");
        assertThat(traffic(objects, "demo-hospital-a-gateway", "egress"))
                .contains("\"port\":8080", "192.0.2.17/32")
                .doesNotContain("9092");
        assertThat(List.of("demo-hospital-a", "demo-hospital-a-notification"))
                .allSatisfy(program ->
                        assertThat(traffic(objects, program, "ingress")).contains("gateway"));
    }

    @Test
    void memberServiceKnowsAndReachesItsGateway() {
        List<KubernetesObject> objects = HelmChartRenderer.render(HelmChartRenderer.values("gateway"));

        assertThat(HelmChartRenderer.ofKind(objects, "ConfigMap"))
                .filteredOn(settings -> settings.tree().toString().contains("http://demo-hospital-a-gateway:8080"))
                .extracting(KubernetesObject::name)
                .containsExactly("demo-hospital-a");
        assertThat(traffic(objects, "demo-hospital-a", "egress")).contains("gateway");
    }

    private static void assertUnprivileged(JsonNode container) {
        JsonNode security = container.path("securityContext");
        assertThat(security.path("readOnlyRootFilesystem").asBoolean()).isTrue();
        assertThat(security.path("allowPrivilegeEscalation").asBoolean(true)).isFalse();
        assertThat(security.at("/capabilities/drop/0").asText()).isEqualTo("ALL");
        assertThat(container.at("/resources/limits/memory").asText()).isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("valuesFiles")
    void everyProgramIsProbedOnAPortThatItHas(Path values) {
        assertThat(HelmChartRenderer.render(values))
                .filteredOn(object -> WORKLOADS.contains(object.kind()))
                // The ledger node has other kinds of probes, which ChartLedgerNodeTest checks.
                .filteredOn(object -> !object.component().equals("ledger"))
                .isNotEmpty()
                .allSatisfy(object -> {
                    JsonNode container = object.pod().orElseThrow().at("/spec/containers/0");
                    Set<String> ports = container.path("ports").findValuesAsText("name").stream()
                            .collect(Collectors.toSet());
                    assertThat(Stream.of("startupProbe", "readinessProbe", "livenessProbe"))
                            .allSatisfy(probe -> assertThat(ports)
                                    .contains(container
                                            .path(probe)
                                            .at("/httpGet/port")
                                            .asText()));
                });
    }

    @ParameterizedTest
    @MethodSource("valuesFiles")
    void secretsAreNamedAndNeverContained(Path values) {
        List<KubernetesObject> objects = HelmChartRenderer.render(values);

        assertThat(objects).noneMatch(object -> object.kind().equals("Secret"));
        assertThat(objects)
                .filteredOn(object -> object.kind().equals("ConfigMap"))
                .allSatisfy(object -> assertThat(object.tree().path("data").toString())
                        .doesNotContainPattern("(?i)(password|jaas\\.config|cursor-key|keystore\\.key)\\\\?\"?:"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/organisations",
                "/kafka/bootstrapServer",
                "/kafka/client/ssl.key.password",
                "/kafka/client/sasl.jaas.config",
                "/validator/replica",
                "/networkPolicy/kafka/port",
                "/organizations/0/keySecret",
                "/organizations/0/store/postgres/passwort",
                "/organizations/0/store/postgres/timeouts/lok",
                "/organizations/0/notification/windows",
                "/organizations/0/outbound/service",
                "/organizations/0/outbound/local"
            })
    void rejectsMisspelledOrForbiddenValue(String pointer) {
        ObjectNode values = HelmChartRenderer.tree(HelmChartRenderer.values("everything"));
        int end = pointer.lastIndexOf('/');

        JsonNode parent = values.at(pointer.substring(0, end));
        (parent instanceof ObjectNode existing ? existing : values.withObject(pointer.substring(0, end)))
                .put(pointer.substring(end + 1), "1");

        assertThatThrownBy(() -> HelmChartRenderer.render(values, scratch.resolve("values.yaml")))
                .hasMessageContaining(pointer.substring(end + 1));
    }

    @Test
    void aFileOnAVolumeIsOpenedByOnePodOnly() {
        ObjectNode values = HelmChartRenderer.tree(HelmChartRenderer.values("trial"));

        ((ObjectNode) values.at("/organizations/1")).put("replicas", 2);

        assertThatThrownBy(() -> HelmChartRenderer.render(values, scratch.resolve("values.yaml")))
                .hasMessageContaining("replicas");
    }

    @Test
    void rejectsDuplicateOrganization() {
        ObjectNode values = HelmChartRenderer.tree(HelmChartRenderer.values("trial"));

        ((ObjectNode) values.at("/organizations/1")).put("id", "hospital");

        assertThatThrownBy(() -> HelmChartRenderer.render(values, scratch.resolve("values.yaml")))
                .hasMessageContaining("stands twice");
    }

    @Test
    void organizationCanDisableItsValidator() throws Exception {
        ObjectNode values = HelmChartRenderer.tree(HelmChartRenderer.values("hospital"));

        ((ObjectNode) values.at("/organizations/0")).putObject("validator").put("enabled", false);

        assertThat(HelmChartRenderer.render(values, scratch.resolve("values.yaml")))
                .filteredOn(object -> WORKLOADS.contains(object.kind()))
                .extracting(KubernetesObject::name)
                .containsExactlyInAnyOrder("demo-hospital-a", "demo-hospital-a-notification");
    }

    @Test
    void ingressUsesTlsToTlsBackendsUnlessOverridden() throws Exception {
        ObjectNode values = HelmChartRenderer.tree(HelmChartRenderer.values("everything"));
        ((ObjectNode) values.at("/organizations/0/notification")).remove("tlsSecret");

        assertThat(backendProtocols(values))
                .containsOnly(Map.entry("demo-clinic", "HTTPS"), Map.entry("demo-clinic-notification", ""));

        ((ObjectNode) values.at("/ingress/annotations")).put(BACKEND_PROTOCOL, "AUTO_HTTP");

        assertThat(backendProtocols(values))
                .hasSize(2)
                .allSatisfy((name, protocol) -> assertThat(protocol).isEqualTo("AUTO_HTTP"));
    }

    private Map<String, String> backendProtocols(ObjectNode values) throws IOException {
        return HelmChartRenderer.ofKind(HelmChartRenderer.render(values, scratch.resolve("values.yaml")), "Ingress")
                .collect(Collectors.toMap(
                        KubernetesObject::name,
                        object -> object.tree()
                                .at("/metadata/annotations")
                                .path(BACKEND_PROTOCOL)
                                .asText()));
    }

    @Test
    void changedSettingsChangePodChecksums() throws Exception {
        ObjectNode values = HelmChartRenderer.tree(HelmChartRenderer.values("trial"));
        Map<String, String> before = checksums(HelmChartRenderer.render(values, scratch.resolve("values.yaml")));

        values.put("logLevel", "debug");

        assertThat(checksums(HelmChartRenderer.render(values, scratch.resolve("values.yaml"))))
                .hasSameSizeAs(before)
                .allSatisfy(
                        (name, checksum) -> assertThat(checksum).isNotEmpty().isNotEqualTo(before.get(name)));
    }

    private static Map<String, String> checksums(List<KubernetesObject> objects) {
        return objects.stream()
                .filter(object -> WORKLOADS.contains(object.kind()))
                .collect(Collectors.toMap(
                        KubernetesObject::name,
                        object -> object.pod()
                                .orElseThrow()
                                .at("/metadata/annotations")
                                .path("checksum/settings")
                                .asText()));
    }
}

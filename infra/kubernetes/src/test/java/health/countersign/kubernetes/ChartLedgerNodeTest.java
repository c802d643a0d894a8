package health.countersign.kubernetes;

import static health.countersign.kubernetes.HelmChartRenderer.find;
import static health.countersign.kubernetes.HelmChartRenderer.parse;
import static health.countersign.kubernetes.HelmChartRenderer.settings;
import static health.countersign.kubernetes.HelmChartRenderer.traffic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the BigchainDB node that the chart can run for an organization. */
@Tag("campaign")
class ChartLedgerNodeTest {
    private static final String NODE = "demo-insurer-ledger";
    private static final String NODE_SELECTOR = "\"app.kubernetes.io/component\":\"ledger\"";

    private static final List<KubernetesObject> RELEASE = HelmChartRenderer.render(HelmChartRenderer.values("ledger"));

    @TempDir
    private Path scratch;

    @Test
    void programsUseAndReachTheirOwnNodeFirst() {
        assertThat(List.of("demo-insurer", "demo-insurer-validator")).allSatisfy(program -> {
            assertThat(settings(RELEASE, program).at("/ledger/apis"))
                    .isEqualTo(parse("['http://demo-insurer-ledger:9984', 'https://ledger.hospital-a.example']"));
            assertThat(traffic(RELEASE, program, "egress")).contains(NODE_SELECTOR);
        });
        assertThat(traffic(RELEASE, "demo-insurer-notification", "egress")).doesNotContain(NODE_SELECTOR);
    }

    @Test
    void organizationNeedsItsOwnNodeOrAnother() throws Exception {
        assertThat(settings(render("ledger", "ledger: {nodes: []}"), "demo-insurer")
                        .at("/ledger/streams"))
                .isEqualTo(parse("['ws://demo-insurer-ledger:9985']"));
        assertThatThrownBy(() -> render("gateway", "ledger: {nodes: []}")).hasMessageContaining("ledger.nodes");
    }

    @Test
    void onlyThePeerPortLeavesTheCluster() {
        JsonNode peers = find(RELEASE, "Service", NODE + "-peers").spec();

        assertThat(peers.path("ports").findValuesAsText("targetPort")).containsExactly("peers");
        assertThat(peers.path("publishNotReadyAddresses").asBoolean()).isTrue();
        assertThat(find(RELEASE, "Service", NODE).spec().has("type")).isFalse();
        assertThat(find(RELEASE, "NetworkPolicy", NODE).spec().path("ingress"))
                .allMatch(rule -> !rule.path("from").isEmpty())
                .filteredOn(rule -> rule.toString().contains("ipBlock"))
                .extracting(rule -> rule.path("ports"))
                .containsExactly(parse("[{port: peers}]"));
    }

    @Test
    void nodeIsNotRestartedWhileItCatchesUp() {
        JsonNode container = find(RELEASE, "StatefulSet", NODE).container();

        assertThat(container.path("ports").findValuesAsText("name"))
                .contains(
                        container.at("/startupProbe/tcpSocket/port").asText(),
                        container.at("/livenessProbe/tcpSocket/port").asText());
        assertThat(container.at("/readinessProbe/exec/command")).isEqualTo(parse("[bigchaindb-node, status]"));
    }

    @Test
    void largeHeightIsPassedAsAnInteger() throws Exception {
        assertThat(find(render("everything", "{}"), "StatefulSet", NODE).environment())
                .containsEntry("BIGCHAINDB_SIGN_FROM", "12000000");
    }

    @Test
    void lanesAreOpenedByAJobThatHelmDoesNotWaitFor() throws Exception {
        KubernetesObject job = lanesJob(RELEASE);

        assertThat(job.tree().at("/metadata/annotations").has("hook")).isFalse();
        assertThat(job.spec().has("activeDeadlineSeconds")).isFalse();
        assertThat(job.container().path("args").toString()).contains("http://demo-insurer-ledger:9984,");
        assertThat(traffic(RELEASE, job.name(), "egress")).contains(NODE_SELECTOR);
        assertThat(lanesJob(render("ledger", "logLevel: debug")).name()).isEqualTo(job.name());
        assertThat(lanesJob(render("ledger", "image: {tag: next}")).name()).isNotEqualTo(job.name());
    }

    @Test
    void upgradePullsTheImageOfTheChartVersionBeforeItReplacesTheNode() {
        JsonNode chart = HelmChartRenderer.tree(HelmChartRenderer.DIRECTORY.resolve("Chart.yaml"));
        String version = chart.path("appVersion").asText();
        KubernetesObject pull = HelmChartRenderer.job(RELEASE, "ledger-image-pull");

        assertThat(pull.tree().at("/metadata/annotations/hook").asText()).isEqualTo("pre-upgrade");
        assertThat(List.of(pull, find(RELEASE, "StatefulSet", NODE)))
                .extracting(object -> object.container().path("image").asText())
                .containsOnly("registry.example/countersign/bigchaindb:" + version);
    }

    @Test
    void sourceRangesRestrictALoadBalancerAndAreRefusedElsewhere() {
        assertThat(find(RELEASE, "Service", NODE + "-peers").spec().path("loadBalancerSourceRanges"))
                .isEqualTo(parse("[198.51.100.0/24, 192.0.2.0/24]"));
        assertThatThrownBy(() -> render("ledger", "ledgerNode: {peerService: {type: ClusterIP}}"))
                .hasMessageContaining("only a LoadBalancer enforces");
    }

    private static KubernetesObject lanesJob(List<KubernetesObject> release) {
        return HelmChartRenderer.job(release, "lanes");
    }

    private List<KubernetesObject> render(String example, String changes) throws IOException {
        return HelmChartRenderer.render(HelmChartRenderer.values(example, changes), scratch.resolve("values.yaml"));
    }
}

package health.countersign.kubernetes;

import static health.countersign.kubernetes.HelmChartRenderer.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the combinations of values that the chart refuses or warns about. */
@Tag("campaign")
class ChartChecksTest {
    @TempDir
    private Path scratch;

    @Test
    void productionExampleHasNoWarnings() throws Exception {
        assertThat(notes(HelmChartRenderer.values("hospital", "{}")))
                .contains("https://hospital-a.example")
                .doesNotContain("WARNING");
    }

    @Test
    void acceptsTheValuesOfTheInstallationTest() throws Exception {
        assertThat(notes(HelmInstallationFixture.values())).contains("demo-hospital-gateway", "demo-insurer-ledger");
    }

    @Test
    void warnsAboutPostgresWithoutAttachmentStore() throws Exception {
        assertThat(notes(HelmChartRenderer.values("trial", "{}")))
                .containsOnlyOnce("WARNING")
                .contains("hospital uses PostgreSQL and has no attachment store");
    }

    @Test
    void warnsAboutIngressNginx() throws Exception {
        assertThat(notes(HelmChartRenderer.values("hospital", "ingress: {enabled: true, controller: ingress-nginx}")))
                .contains("ingress-nginx");
    }

    @Test
    void warnsIfGatewayCannotTrustItsService() throws Exception {
        assertThat(notes(HelmChartRenderer.values("gateway", "{}"))).doesNotContain("WARNING");
        assertThat(notes(HelmChartRenderer.values("gateway", "network: {trust: {secret: ''}}")))
                .contains("WARNING: demo-hospital-a has a tlsSecret");
    }

    @Test
    void refusesAmbiguousOrIncompleteNetworkValues() {
        assertRefused(HelmChartRenderer.values("gateway", "network: {trust: {configMap: other}}"), "not both");
        assertRefused(
                HelmChartRenderer.values("gateway", "network: {proxy: {url: 'http://proxy', user: a}}"),
                "network.proxy.password");
    }

    @Test
    void refusesDefaultReplicasOnSqlite() {
        assertRefused(HelmChartRenderer.values("gateway", "member: {replicas: 2}"), "hospital-a has 2 replicas");
    }

    @Test
    void refusesVolumeWithoutSize() {
        ObjectNode values = HelmChartRenderer.values("gateway", "{}");
        values.withObject("/organizations/0/store/volume").removeAll();

        assertRefused(values, "hospital-a needs store.volume.size");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"claim: files", "s3: {bucket: files, accessKeyId: a, secretAccessKey: {secret: a, key: a}}"})
    void refusesAttachmentStoreOfTwoOrganizations(String store) {
        ObjectNode values = HelmChartRenderer.values("trial", "{}");
        values.withObject("/organizations/0").set("attachments", parse(store));
        values.withObject("/organizations/2").set("attachments", parse(store));

        assertRefused(values, "hospital and insurer store attachments in the same");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{bucket: a}",
                "{bucket: a, accessKeyId: a}",
                "{bucket: a, defaultCredentials: true, accessKeyId: a, secretAccessKey: {secret: a, key: a}}"
            })
    void refusesMissingOrAmbiguousS3Credentials(String bucket) {
        ObjectNode values = HelmChartRenderer.values("hospital", "{}");
        values.withObject("/organizations/0/attachments").set("s3", parse(bucket));

        assertRefused(values, "secretAccessKey");
    }

    @Test
    void refusesFeedWithoutNotificationService() {
        ObjectNode values = HelmChartRenderer.values("gateway", "{}");
        values.withObject("/organizations/0").remove("notification");

        assertRefused(values, "the feed 'ward' of demo-hospital-a-gateway needs a notification service");
    }

    @Test
    void refusesSubscriptionsWithoutNotificationService() {
        ObjectNode values = HelmChartRenderer.values("gateway", "{}");
        values.withObject("/organizations/0").remove("notification");
        values.withObject("/organizations/0/gateway/settings").remove("feeds");

        assertRefused(values, "the subscriptions of demo-hospital-a-gateway need a notification service");
    }

    private String notes(ObjectNode values) throws IOException {
        return HelmChartRenderer.notes(values, scratch);
    }

    private void assertRefused(ObjectNode values, String message) {
        assertThatThrownBy(() -> HelmChartRenderer.render(values, scratch.resolve("values.yaml")))
                .hasMessageContaining(message);
    }
}

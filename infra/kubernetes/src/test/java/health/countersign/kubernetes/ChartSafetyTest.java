package health.countersign.kubernetes;

import static health.countersign.kubernetes.HelmChartRenderer.find;
import static health.countersign.kubernetes.HelmChartRenderer.render;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.kubernetes.HelmChartRenderer.Command;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the unsafe values that a first installation refuses and that an existing release may keep. */
@Tag("campaign")
class ChartSafetyTest {
    private static final String OPEN_PORT = "demo-insurer-ledger-peers opens Tendermint's peer port";
    private static final String[] PROBLEMS = {
        "auth.privacy is not set",
        " image.repository is not set",
        "ledgerNode.image.repository is not set",
        OPEN_PORT,
        "demo-insurer-notification has webhooks but no volume"
    };

    @TempDir
    private Path scratch;

    @Test
    void firstInstallationReportsAllProblemsAtOnce() {
        assertThatThrownBy(() -> render(Command.INSTALL, unsafeValues(), scratch))
                .hasMessageContainingAll(PROBLEMS);
    }

    @Test
    void upgradePrintsWarnings() throws Exception {
        assertThat(HelmChartRenderer.notes(unsafeValues(), scratch)).contains(PROBLEMS);
    }

    @ParameterizedTest
    @EnumSource(names = {"UPGRADE", "TEMPLATE"})
    void existingReleaseKeepsItsBehavior(Command command) throws Exception {
        List<KubernetesObject> release = render(command, unsafeValues(), scratch);

        assertThat(find(release, "ConfigMap", "demo-unsafe-values").tree().toString())
                .contains(PROBLEMS);
        assertThat(HelmChartRenderer.settings(release, "demo-insurer").findValues("privacy"))
                .isEmpty();
        assertThat(release)
                .flatMap(object -> object.tree().findValuesAsText("image"))
                .map(image -> image.substring(0, image.indexOf(':')))
                .containsOnly("countersign/countersign", "countersign/bigchaindb");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "networkPolicy: {enabled: false}",
                "networkPolicy: {ledgerPeers: {to: [{ipBlock: {cidr: 192.0.2.0/24}}, {ipBlock: {cidr: 0.0.0.0/0}}]}}",
                "{networkPolicy: {enabled: false}, ledgerNode: {peerService: {sourceRanges: ['::/0']}}}",
                "ledgerNode: {peerService: {type: NodePort}}"
            })
    void refusesIneffectiveRestrictionOfThePeerPort(String changes) {
        assertThatThrownBy(() -> render(Command.INSTALL, values(changes), scratch))
                .hasMessageContaining(OPEN_PORT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{auth: {privacy: legacy}, image: {repository: countersign/countersign}}",
                "{networkPolicy: {enabled: false}, ledgerNode: {peerService: {sourceRanges: [192.0.2.0/24]}}}",
                "{networkPolicy: {enabled: false}, ledgerNode: {peerService: {restrictedExternally: true}}}",
                "{networkPolicy: {enabled: false}, ledgerNode: {peerService: {type: ClusterIP}}}"
            })
    void acceptsExplicitChoice(String changes) throws Exception {
        assertThat(render(Command.INSTALL, values(changes), scratch))
                .extracting(KubernetesObject::name)
                .doesNotContain("demo-unsafe-values");
    }

    /** Returns the ledger example with these changes. Only its network policy restricts the peer port. */
    private static ObjectNode values(String changes) {
        ObjectNode values = HelmChartRenderer.values("ledger", changes);
        values.withObject("/organizations/0/ledgerNode").remove("peerService");
        return values;
    }

    private static ObjectNode unsafeValues() {
        ObjectNode values = values("notification: {webhooks: {enabled: true}}");
        values.remove(List.of("image", "networkPolicy"));
        values.withObject("/auth").remove("privacy");
        values.withObject("/organizations/0/ledgerNode").remove("image");
        return values;
    }
}

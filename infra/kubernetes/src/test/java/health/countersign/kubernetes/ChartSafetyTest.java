package health.countersign.kubernetes;

import static health.countersign.kubernetes.HelmChartRenderer.parse;
import static health.countersign.kubernetes.HelmChartRenderer.render;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.kubernetes.HelmChartRenderer.Command;
import health.countersign.store.engine.PostgresUrl;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the unsafe values that the chart refuses. */
@Tag("campaign")
class ChartSafetyTest {
    private static final String OPEN_PORT = "demo-insurer-ledger-peers opens Tendermint's peer port";
    private static final String[] PROBLEMS = {
        "docs/upgrade.md#from-050",
        " image.repository is not set",
        "ledgerNode.image.repository is not set",
        OPEN_PORT,
        "auth.issuers.login does not name the organization",
        "demo-insurer-notification has webhooks but no volume",
        "demo-insurer would connect to Kafka without TLS",
        "demo-insurer could connect to PostgreSQL without TLS"
    };

    @TempDir
    private Path scratch;

    @ParameterizedTest
    @EnumSource
    void everyCommandReportsAllProblemsAtOnce(Command command) {
        assertThatThrownBy(() -> render(command, unsafeValues(), scratch)).hasMessageContainingAll(PROBLEMS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /organizations/0              | kafkaSecret: ''                             | Set member.kafkaSecret
            /organizations/0/validator    | kafkaSecret: ''                             | Set validator.kafkaSecret
            /organizations/0/notification | kafkaSecret: ''                             | Set notification.kafkaSecret
            /preparation                  | kafkaSecret: ''                             | Set preparation.kafkaSecret
            /kafka                        | client: {security.protocol: SASL_PLAINTEXT} | security.protocol
            """)
    void refusesPlainKafkaUnlessItIsAllowedOrOnLoopback(String pointer, String change, String remedy) throws Exception {
        ObjectNode values = values("{}");
        HelmChartRenderer.overlay(values.at(pointer), parse(change));
        ObjectNode local = values.deepCopy();
        local.withObject("/kafka").putArray("bootstrapServers").add("127.0.0.1:9092");

        assertThatThrownBy(() -> render(Command.TEMPLATE, values, scratch)).hasMessageContaining(remedy);
        assertThat(render(Command.TEMPLATE, local, scratch)).isNotEmpty();
        values.withObject("/kafka").put("allowPlaintext", true);
        assertThat(HelmChartRenderer.settings(render(Command.TEMPLATE, values, scratch), "demo-topics")
                        .at("/kafka/allow-plaintext")
                        .asBoolean())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "db/a",
                "db/a?sslmode=prefer",
                "db/a?ssl=true&sslmode=allow",
                "db/a?sslmode=verify-full&sslmode=prefer",
                "db/a?ssl=false",
                "db/a?ssl=true",
                "db/a?sslmode=Require",
                "localhost,db/a",
                "localhost:5432,[::1]:5433/a"
            })
    void refusesThePostgresUrlsThatTheServiceRefuses(String address) {
        String url = "jdbc:postgresql://" + address;
        ObjectNode values = HelmChartRenderer.values("hospital", "{}");
        values.withObject("/organizations/0/store/postgres").put("url", url);

        assertThat(catchThrowable(() -> render(Command.TEMPLATE, values, scratch)) == null)
                .isEqualTo(catchThrowable(() -> new PostgresUrl(url).requireTlsChoice()) == null);
    }

    @Test
    void refusesGatewayInputWithoutTimeZone() {
        ObjectNode values = HelmChartRenderer.values("gateway", "gateway: {settings: {mllp: {adt: {port: 2576}}}}");
        values.withObject("/organizations/0/gateway/settings").set("x12", parse("take-tests: true"));

        assertThatThrownBy(() -> render(Command.TEMPLATE, values, scratch))
                .hasMessageContainingAll("gateway.settings.mllp.adt.time-zone", "gateway.settings.x12.zone")
                .hasMessageNotContaining("laboratory");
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
                "{auth: {privacy: strict}, image: {repository: countersign/countersign}}",
                "{networkPolicy: {enabled: false}, ledgerNode: {peerService: {sourceRanges: [192.0.2.0/24]}}}",
                "{networkPolicy: {enabled: false}, ledgerNode: {peerService: {restrictedExternally: true}}}",
                "{networkPolicy: {enabled: false}, ledgerNode: {peerService: {type: ClusterIP}}}"
            })
    void acceptsExplicitChoice(String changes) throws Exception {
        assertThat(render(Command.INSTALL, values(changes), scratch)).isNotEmpty();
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
        values.withObject("/auth").put("privacy", "legacy");
        values.withObject("/auth/issuers/login").remove("organization");
        values.withObject("/organizations/0").remove("kafkaSecret");
        values.withObject("/organizations/0").set("store", parse("postgres: {url: 'jdbc:postgresql://db/a', user: a}"));
        values.withObject("/organizations/0/ledgerNode").remove("image");
        return values;
    }
}

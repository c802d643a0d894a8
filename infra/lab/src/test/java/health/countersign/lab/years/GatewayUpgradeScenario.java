package health.countersign.lab.years;

import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.lab.run.LabProgramKind;
import health.countersign.processes.DetachedProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Sends HL7 v2 and X12 to an organization's gateway, and upgrades it while its journal has undelivered messages. */
final class GatewayUpgradeScenario implements AutoCloseable {
    private final MultiHostConsortium consortium;
    private final UpgradeRollout rollout;
    private final MemberApiDriver gateway;
    private final X12ClaimSender claims;
    private final BackgroundHl7Sender results;
    private final int dayOfWaitingClaim;

    /** Starts the gateway of the earlier release, and its HL7 v2 sender. */
    GatewayUpgradeScenario(MultiHostConsortium consortium, EarlierRelease release, UpgradeRollout rollout, String id)
            throws IOException {
        this.consortium = consortium;
        this.rollout = rollout;
        UpgradeRollout.GatewayPorts ports = rollout.startGateway(id);
        gateway = new MemberApiDriver(id, consortium.path(id), ports.http());
        claims = new X12ClaimSender(release, consortium.driver(id), gateway.address());
        dayOfWaitingClaim = claims.writeClaim();
        results = new BackgroundHl7Sender(id, ports.mllp());
    }

    /** Asserts that the gateway accepts and delivers a new message of each format. */
    void assertDelivers() {
        int earlier = states("hl7v2").size();
        claims.billNextVisit();
        results.awaitNewMessage();
        eventually(() -> assertThat(states("hl7v2")).element(earlier).isEqualTo("delivered"));
    }

    /**
     * Upgrades the gateway, after its service. The service is suspended while the earlier gateway stops, so that the
     * gateway leaves acknowledged messages behind, and does not learn the outcome of its last requests.
     */
    void upgrade() throws IOException {
        assertThat(states("x12")).contains("waiting", "delivered");
        DetachedProcess service = consortium.service(gateway.id()).process();
        service.pause();
        // This message is first sent after the suspension, so the earlier gateway cannot deliver it.
        results.awaitNewMessage();
        rollout.stop(gateway.id(), LabProgramKind.GATEWAY);
        service.resume();
        rollout.startCurrentGateway(gateway.id());
        claims.recordVisit(dayOfWaitingClaim);
        // Nothing is resent yet, because a resend would hide the loss of a message.
        List<String> acknowledged = results.acknowledgedControlIds();
        eventually(() -> assertThat(deliveredControlIds()).containsAll(acknowledged));
        assertThat(states("x12")).hasSize(claims.claimCount());
        results.resendAll();
    }

    /** Stops sending. Asserts that the journal and another organization have each acknowledged message once. */
    void assertDeliveredOnce(MemberApiDriver reader) throws InterruptedException {
        results.stop();
        eventually(() -> {
            assertThat(states("hl7v2")).containsOnly("delivered");
            assertThat(deliveredControlIds()).isEqualTo(results.acknowledgedControlIds());
            assertThat(states("x12")).hasSize(claims.claimCount()).containsOnly("delivered");
        });
        results.assertStoredOnce(reader);
        claims.assertStoredOnce(reader);
    }

    private List<String> deliveredControlIds() {
        return messages("hl7v2")
                .filter(message -> message.getString("state").equals("delivered"))
                .map(message -> message.getJsonArray("numbers").getString(0))
                .toList();
    }

    private List<String> states(String format) {
        return messages(format).map(message -> message.getString("state")).toList();
    }

    /** Returns the journal's messages of one format, in the order of their arrival. */
    private Stream<JsonObject> messages(String format) {
        List<JsonObject> messages = new ArrayList<>();
        List<JsonObject> page = listMessages(0);
        while (!page.isEmpty()) {
            messages.addAll(page);
            page = listMessages(page.get(page.size() - 1).getLong("place"));
        }
        return messages.stream().filter(message -> message.getString("format").equals(format));
    }

    private List<JsonObject> listMessages(long after) {
        return objects(
                gateway.read("/v1/messages?state=queued,waiting,refused,rejected,delivered,discarded&after=" + after),
                "/messages");
    }

    @Override
    public void close() {
        results.close();
    }
}

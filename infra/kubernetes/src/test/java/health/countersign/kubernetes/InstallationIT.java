package health.countersign.kubernetes;

import static health.countersign.kubernetes.HelmInstallationFixture.HOSPITAL;
import static health.countersign.kubernetes.HelmInstallationFixture.INSURER;
import static health.countersign.kubernetes.HelmInstallationFixture.OFFICE;
import static health.countersign.kubernetes.HelmInstallationFixture.RELEASE;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.client.Change;
import health.countersign.client.EventStream;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.client.Subscription;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.client.AcceptedChange;
import health.countersign.lab.client.AccessTokenCache;
import health.countersign.lab.client.MemberClients;
import health.countersign.lab.client.OutcomeCollector;
import health.countersign.lab.client.RetryingSender;
import health.countersign.processes.LongRunning;
import health.countersign.processes.TestPrerequisiteCheck;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Installs the chart with three organizations, a gateway and a ledger node on the cluster that KUBECONFIG names. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@LongRunning
class InstallationIT {
    private static final String STREAM = RELEASE + "-insurer-notification:8080";
    private static final String GATEWAY = RELEASE + "-hospital-gateway";
    private static final String GATEWAY_API = GATEWAY + ":8080";
    private static final String MLLP = GATEWAY + ":2575";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int MIN_CHANGES = 3;

    private final Vertx vertx = Vertx.vertx();
    private final OutcomeCollector outcomes = new OutcomeCollector();
    private KubernetesTestNamespace cluster;
    private HelmInstallationFixture installation;
    private PortForwarder portForwarder;
    private AccessTokenCache tokens;
    private MemberClients members;
    private EventStream stream;

    @BeforeAll
    void install(@TempDir Path directory) throws Exception {
        cluster = KubernetesTestNamespace.require();
        installation = HelmInstallationFixture.prepare(cluster, directory.resolve("consortium"));
        installation.install();
        portForwarder = PortForwarder.open(
                cluster, List.of(api(HOSPITAL), api(OFFICE), api(INSURER), STREAM, GATEWAY_API, MLLP), directory);
        LocalKeyTokenIssuer issuer = LocalKeyTokenIssuer.of(installation.files());
        tokens = new AccessTokenCache(
                (caller, service) -> issuer.tokenAt(service, caller, "people", LocalTokenScopes.ALL));
        members = new MemberClients(
                vertx,
                Map.of(
                        HOSPITAL, portForwarder.addressOf(api(HOSPITAL)),
                        OFFICE, portForwarder.addressOf(api(OFFICE)),
                        INSURER, portForwarder.addressOf(api(INSURER))),
                tokens);
        stream = await(EventStream.follow(
                vertx,
                new Subscription(List.of(portForwarder.addressOf(STREAM)), new JsonObject(), Subscription.NOW),
                () -> Future.succeededFuture(tokens.of(INSURER)),
                outcomes));
    }

    @AfterAll
    void uninstall() throws Exception {
        if (installation == null) {
            return;
        }
        if (stream != null) {
            stream.close();
            members.close();
            portForwarder.close();
        }
        await(vertx.close());
        cluster.helm("uninstall", RELEASE, "--wait", "--cascade", "foreground", "--timeout", "10m");
        String left = cluster.kubectl(
                "get",
                "all,configmaps,serviceaccounts,networkpolicies,ingresses,poddisruptionbudgets",
                "--selector=app.kubernetes.io/instance=" + RELEASE,
                "-o",
                "name");
        installation.delete();
        assertThat(left).as("what is left of the release").isBlank();
    }

    @Test
    void clusterAcceptsEveryObject() {
        String objects = installation.render();

        String output = cluster.kubectlWith(objects, "apply", "--dry-run=server", "--validate=strict", "-f", "-");

        assertThat(output).contains("deployment.apps/records-hospital").doesNotContainIgnoringCase("unknown field");
    }

    @Test
    void helmFindsEveryProgramReady() {
        String output = cluster.helm("test", RELEASE, "--timeout", "10m");

        assertThat(output).contains("Phase:          Succeeded");
    }

    @Test
    void networkPolicyBlocksUnlistedCallers() {
        assertThat(reaches("records-hospital", 8080)).isTrue();

        TestPrerequisiteCheck.require(
                reaches("records-hospital", 9400)
                        ? Optional.of("nothing enforces network policies on this cluster, or they allow too much:"
                                + " infra/kubernetes/cluster raises one that does")
                        : Optional.empty());
    }

    @Test
    void aChangeOfOneOrganizationIsSeenOnTheWebsocketOfAnother() throws Exception {
        AcceptedChange accepted = await(traffic().open());

        assertThat(await(outcomes.of(accepted.change())).isCommitted()).isTrue();
        assertHaveCard(accepted);
    }

    @Test
    void aClaimIsCommittedWithTheCitationThatItsServiceFetched() throws Exception {
        assertAClaimIsCommitted();
    }

    @Test
    void hl7MessageIsCommittedThroughTheGatewayAndItsTlsService() throws Exception {
        String acknowledgment = MllpTestClient.send(portForwarder.addressOf(MLLP), """
                MSH|^~\\&|ADT|WARD|||20260504083000||ADT^A04|M1|P|2.5.1
                PID|1||4711^^^WARD^MR||Weber^Anna||19800203|F
                """);

        assertThat(acknowledgment).contains("MSA|AA|M1");
        try (RestClient gateway = RestClient.of(
                vertx, portForwarder.addressOf(GATEWAY_API), () -> Future.succeededFuture(tokens.of(HOSPITAL)))) {
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(
                                    await(gateway.get("/v1/trace/M1")).json().encode())
                            .contains("\"state\":\"delivered\""));
        }
    }

    @Test
    void backsUpTheGatewayAndAServiceOnPostgres() {
        assertThat(List.of(GATEWAY, RELEASE + "-hospital"))
                .allSatisfy(program -> assertThat(installation.backUp(program)).endsWith(".age"));
    }

    /** Runs last, because a failure would leave the insurer without its data. */
    @Test
    @Order(Integer.MAX_VALUE)
    void restoresAServiceWhoseVolumeIsLost() throws Exception {
        AcceptedChange before = await(traffic().open());
        assertHaveCard(before);
        String backup = installation.backUp(RELEASE + "-insurer");
        AcceptedChange after = await(traffic().open());
        assertHaveCard(after);

        installation.restoreInsurer(backup);

        assertHaveCard(before);
        assertHaveCard(after);
        assertAClaimIsCommitted();
    }

    @Test
    void amendsAndRotatesKeysWithoutRestartingPods(@TempDir Path drafts) throws Exception {
        String pods = programPods();
        AmendmentSteps office = operator(OFFICE);

        Path rekeyed = drafts.resolve("keys.json");
        String fingerprint = office.amend(rekeyed, "--new-keys", "--address", "http://" + api(OFFICE));
        office.addNewKeys("statefulset/" + RELEASE + "-office");
        BackgroundLoad traffic = traffic().start();
        awaitMore(traffic);
        agree(rekeyed, fingerprint, List.of(OFFICE, INSURER), 2);
        awaitMore(traffic);

        for (AcceptedChange change : await(traffic.stop())) {
            assertEventuallyCommitted(change.change());
        }
        assertAClaimIsCommitted();
        assertThat(programPods()).isEqualTo(pods);
    }

    /**
     * Asserts that the change is committed, possibly after a resubmission. If keys are rotated while a change is
     * pending, the change is rejected because it was encrypted for the old keys. Its author then resubmits it
     * automatically.
     */
    private void assertEventuallyCommitted(String change) throws Exception {
        OutcomeCollector.Outcome outcome = await(outcomes.of(change));
        if (!outcome.isCommitted()) {
            assertThat(outcome.code()).as(outcomes.refusals(change).toString()).isEqualTo("consortium-changed");
            assertEventuallyCommitted(until(
                    () -> await(members.proposal(HOSPITAL, change)).json().getString("replacedBy"), Objects::nonNull));
        }
    }

    private AmendmentSteps operator(OrganizationId organization) {
        return new AmendmentSteps(
                cluster, installation.files(), organization, portForwarder.addressOf(api(organization)));
    }

    /**
     * Has the organizations sign a new version of the consortium document. Then waits until the notification service
     * sees that version take effect on both lanes.
     */
    private void agree(Path draft, String fingerprint, List<OrganizationId> signing, long version) {
        signing.forEach(organization -> operator(organization).agree(draft, fingerprint));
        RestClient notification =
                RestClient.of(vertx, portForwarder.addressOf(STREAM), () -> Future.succeededFuture(tokens.of(INSURER)));
        Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            JsonObject consortium = await(notification.get("/v1/consortium")).json();
            assertThat(consortium.getLong("version")).isEqualTo(version);
            assertThat(consortium.getJsonArray("lanesEntered")).containsExactly(0, 1);
        });
        notification.close();
    }

    /**
     * Returns the container ids of the pods that are not terminating. If an id differs between two calls, the container
     * was restarted.
     */
    private String programPods() {
        return cluster.kubectl(
                        "get",
                        "pods",
                        "--selector=app.kubernetes.io/instance=" + RELEASE,
                        "--field-selector=status.phase=Running",
                        "-o",
                        "jsonpath={range .items[*]}ends:{.metadata.deletionTimestamp}"
                                + " {.status.containerStatuses[*].containerID}{\"\\n\"}{end}")
                .lines()
                .filter(line -> line.startsWith("ends: "))
                .collect(Collectors.joining());
    }

    private void assertAClaimIsCommitted() throws Exception {
        String patient = UUID.randomUUID().toString();
        String visit = UUID.randomUUID().toString();
        AcceptedChange opened = await(traffic().open(patient));
        assertThat(await(outcomes.of(opened.change())).isCommitted()).isTrue();

        AcceptedChange cared = submit(HOSPITAL, opened.card(), FhirSamples.encounter(visit, patient));
        assertThat(await(outcomes.of(cared.change())).isCommitted()).isTrue();
        byte[] claim = FhirSamples.claim(UUID.randomUUID().toString(), patient, visit);
        AcceptedChange billed = submit(OFFICE, opened.card(), claim);

        assertThat(await(outcomes.of(billed.change())).isCommitted()).isTrue();
    }

    private AcceptedChange submit(OrganizationId author, String card, byte[] resource) throws Exception {
        Change change = Change.of("visit").entry(resource);
        String key = UUID.randomUUID().toString();
        Response reply = await(new RetryingSender(vertx, TIMEOUT.toNanos())
                .sendUntilFound(() -> members.submit(author, card, change, key)));
        assertThat(reply.isSuccess()).as(reply.problem().toString()).isTrue();
        return AcceptedChange.of(reply);
    }

    @Test
    void nothingIsLostByUpgradeAndRollback() throws Exception {
        BackgroundLoad traffic = traffic().start();
        awaitMore(traffic);

        installation.upgrade("logLevel=debug");
        awaitMore(traffic);
        cluster.helm("rollback", RELEASE, "--wait", "--timeout", "10m");
        awaitMore(traffic);

        assertAllCommitted(await(traffic.stop()));
        assertThat(cluster.helm("get", "values", RELEASE)).doesNotContain("debug");
    }

    @Test
    void nothingIsLostWhenOnePodOfEachProgramIsKilled() throws Exception {
        BackgroundLoad traffic = traffic().start();
        awaitMore(traffic);

        for (String component : List.of("medical", "billing", "insurance", "validator", "notification", "gateway")) {
            kill(component);
            awaitMore(traffic);
        }
        // Wait for the pod to end, because two pods must never sign with the node's key.
        cluster.kubectl("delete", "pod", RELEASE + "-insurer-ledger-0");
        awaitMore(traffic);
        for (String program : List.of("deployment", "statefulset")) {
            for (String name : names(program)) {
                cluster.kubectl("rollout", "status", name, "--timeout=10m");
            }
        }

        assertAllCommitted(await(traffic.stop()));
    }

    /**
     * Returns whether the test's proxy pod ({@code gate}) can connect to the service's port. The network policy should
     * let this pod reach only the API ports.
     */
    private boolean reaches(String service, int port) {
        String connect = "import socket; socket.create_connection((%s, %d), 5)".formatted("\"" + service + "\"", port);
        String output = cluster.kubectl(
                "exec",
                "deployment/gate",
                "--",
                "sh",
                "-c",
                "python3 -c '%s' && echo connected || true".formatted(connect));
        return output.contains("connected");
    }

    private void kill(String component) {
        String pod = cluster.kubectl("get", "pods", "--selector=app.kubernetes.io/component=" + component, "-o", "name")
                .lines()
                .findFirst()
                .orElseThrow();
        cluster.kubectl("delete", pod, "--grace-period=0", "--force");
    }

    private List<String> names(String kind) {
        return cluster.kubectl("get", kind, "--selector=app.kubernetes.io/instance=" + RELEASE, "-o", "name")
                .lines()
                .toList();
    }

    private BackgroundLoad traffic() {
        return new BackgroundLoad(vertx, members, HOSPITAL);
    }

    private static void awaitMore(BackgroundLoad traffic) {
        int before = traffic.accepted().size();
        until(() -> traffic.accepted().size() >= before + MIN_CHANGES);
    }

    private void assertAllCommitted(List<AcceptedChange> changes) throws Exception {
        assertThat(changes).hasSizeGreaterThan(MIN_CHANGES);
        for (AcceptedChange change : changes) {
            assertThat(await(outcomes.of(change.change())).step())
                    .as(change.toString())
                    .isEqualTo("committed");
        }
        assertHaveCard(changes.get(changes.size() - 1));
        assertThat(outcomes.streamErrors()).noneMatch(trouble -> trouble.contains("gap"));
    }

    /** Asserts that every organization that may read the identity section has the card. */
    private void assertHaveCard(AcceptedChange change) throws Exception {
        for (OrganizationId reader : List.of(HOSPITAL, OFFICE, INSURER)) {
            Response card = await(new RetryingSender(vertx, TIMEOUT.toNanos())
                    .sendUntilFound(() -> members.card(reader, change.card())));
            assertThat(card.status()).as(reader + ": " + card.problem()).isEqualTo(200);
        }
    }

    private static String api(OrganizationId organization) {
        return "%s-%s:8080".formatted(RELEASE, organization);
    }
}

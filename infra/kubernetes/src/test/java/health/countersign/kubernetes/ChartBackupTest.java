package health.countersign.kubernetes;

import static health.countersign.kubernetes.HelmChartRenderer.find;
import static health.countersign.kubernetes.HelmChartRenderer.parse;
import static health.countersign.kubernetes.HelmChartRenderer.traffic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.app.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the jobs that back up and restore the programs. */
@Tag("campaign")
class ChartBackupTest {
    private static final String NOTIFICATION = "demo-clinic-notification";
    private static final List<KubernetesObject> EVERYTHING =
            HelmChartRenderer.render(HelmChartRenderer.values("everything"));

    @TempDir
    private Path scratch;

    @Test
    void onlyTheServiceAndItsBackupUseTheKeyService() throws Exception {
        ObjectNode values = HelmChartRenderer.tree(HelmChartRenderer.values("everything"));
        ((ObjectNode) values.at("/organizations/0"))
                .set("vault", parse("{url: 'https://vault.example:8201', token: {secret: clinic-vault, key: token}}"));
        List<KubernetesObject> release = HelmChartRenderer.render(values, scratch.resolve("values.yaml"));

        for (String use : List.of("clinic-vault", "\"port\":8201")) {
            assertThat(release)
                    .filteredOn(object -> object.spec().toString().contains(use))
                    .extracting(KubernetesObject::name)
                    .containsExactlyInAnyOrder("demo-clinic", "demo-clinic-backup");
        }
        assertThat(podSpec(find(release, "CronJob", "demo-clinic-backup")).toString())
                .contains("keys/database.key");
    }

    @Test
    void serviceAndItsBackupLogInToTheKeyServiceWithTheSameServiceAccount() throws Exception {
        ObjectNode values = HelmChartRenderer.tree(HelmChartRenderer.values("everything"));
        ObjectNode clinic = (ObjectNode) values.at("/organizations/0");
        clinic.remove("attachments");
        clinic.set("vault", parse("{url: 'https://vault.example', kubernetes: {role: clinic}}"));
        List<KubernetesObject> release = HelmChartRenderer.render(values, scratch.resolve("values.yaml"));

        assertThat(release)
                .filteredOn(object -> object.spec().findValue("serviceAccountToken") != null)
                .hasSize(2)
                .allSatisfy(object -> {
                    assertThat(object.spec().findValuesAsText("serviceAccountName"))
                            .containsExactly("demo-clinic");
                    assertThat(object.spec().findValue("serviceAccountToken"))
                            .isEqualTo(parse("{path: vault/jwt, audience: vault}"));
                });
        JsonNode settings = find(release, "ConfigMap", "demo-clinic").tree().at("/data/settings.yaml");
        assertThat(parse(settings.asText()).path("vault"))
                .isEqualTo(parse("{url: 'https://vault.example', kubernetes: {role: clinic, jwt-file: vault/jwt}}"));
    }

    @Test
    void jobHasTheFilesOfItsProgramAndSharesItsNodeOnlyForAVolume() {
        KubernetesObject program = find(EVERYTHING, "StatefulSet", NOTIFICATION);
        JsonNode withVolume = podSpec(find(EVERYTHING, "CronJob", NOTIFICATION + "-backup"));
        JsonNode onPostgres = podSpec(find(EVERYTHING, "CronJob", "demo-clinic-backup"));

        assertThat(withVolume.findValue("projected")).isEqualTo(podSpec(program).findValue("projected"));
        assertThat(withVolume.findValuesAsText("claimName")).containsExactly("backups", "data-" + NOTIFICATION + "-0");
        assertThat(withVolume.path("affinity").findValue("labelSelector"))
                .isEqualTo(program.spec().path("selector"));
        assertThat(onPostgres.findValuesAsText("claimName")).containsExactly("backups");
        assertThat(onPostgres.has("affinity")).isFalse();
    }

    @Test
    void jobReachesOnlyTheDatabaseBucketAndKeyServiceOfItsProgram() {
        assertThat(parse(traffic(EVERYTHING, "demo-clinic-backup", "egress")).findValuesAsText("port"))
                .containsOnly("53", "5432", "443", "8200", "3128");
        assertThat(parse(traffic(EVERYTHING, NOTIFICATION + "-backup", "egress"))
                        .findValuesAsText("port"))
                .containsOnly("53");
    }

    @Test
    void everyProgramWithDataOrKeysIsBackedUp() {
        List<KubernetesObject> release = HelmChartRenderer.render(HelmChartRenderer.values("gateway"));

        assertThat(HelmChartRenderer.ofKind(release, "CronJob").map(KubernetesObject::name))
                .containsExactlyInAnyOrder(
                        "demo-hospital-a-backup",
                        "demo-hospital-a-gateway-backup",
                        "demo-hospital-a-notification-backup");
        assertThat(find(release, "CronJob", "demo-hospital-a-notification-backup")
                        .arguments())
                .containsSequence("--only", "settings");
    }

    @Test
    void restoreStopsOnlyItsProgramAndCreatesAClaimThatOutlivesIt() {
        KubernetesObject program = find(EVERYTHING, "StatefulSet", "demo-insurer");
        KubernetesObject claim = find(EVERYTHING, "PersistentVolumeClaim", "data-demo-insurer-0");

        assertThat(program.spec().path("replicas").asInt(-1)).isZero();
        assertThat(find(EVERYTHING, "Deployment", "demo-clinic")
                        .spec()
                        .path("replicas")
                        .asInt())
                .isEqualTo(2);
        assertThat(HelmChartRenderer.ofKind(EVERYTHING, "CronJob"))
                .filteredOn(job -> job.spec().path("suspend").asBoolean())
                .extracting(KubernetesObject::name)
                .containsExactly("demo-insurer-backup");
        assertThat(claim.spec()).isEqualTo(program.spec().at("/volumeClaimTemplates/0/spec"));
        assertThat(claim.tree()
                        .at("/metadata/annotations")
                        .path("helm.sh/resource-policy")
                        .asText())
                .isEqualTo("keep");
        JsonNode pod = podSpec(HelmChartRenderer.job(EVERYTHING, "insurance-restore"));
        assertThat(pod.findValuesAsText("claimName"))
                .containsExactly("insurer-backups", claim.name(), "insurer-attachments");
        assertThat(pod.has("affinity")).isFalse();
    }

    @Test
    void refusesIncompleteValues() {
        ObjectNode noGateway = HelmChartRenderer.values("everything", "{}");
        noGateway.withObject("/organizations/1/restore/gateway").put("file", "a.age");

        assertThatThrownBy(() -> render(HelmChartRenderer.values("gateway", "backup: {claim: ''}")))
                .hasMessageContaining("backup.claim");
        assertThatThrownBy(() -> render(HelmChartRenderer.values("gateway", "backup: {recipient: {secret: ''}}")))
                .hasMessageContaining("backup.recipient.secret");
        assertThatThrownBy(() -> render(noGateway)).hasMessageContaining("insurer sets restore.gateway");
    }

    @Test
    void commandsOfTheJobsBackUpAndRestoreAVolume() throws Exception {
        Path keys = scratch.resolve("etc/countersign-backup");
        AmendmentSteps.run(
                List.of("keys", "generate-backup", "--out", keys + "/recipient", "--offline", keys + "/identity"));
        Path auditLog =
                Files.createDirectories(scratch.resolve("var/lib/countersign")).resolve("reads-of-streams.jsonl");
        Files.writeString(auditLog, "{}\n");

        run(find(EVERYTHING, "CronJob", NOTIFICATION + "-backup"), EVERYTHING);
        Files.delete(auditLog);
        ObjectNode values = HelmChartRenderer.values("everything", "{}");
        try (Stream<Path> backups = Files.list(scratch.resolve("backups"))) {
            values.withObject("/organizations/0")
                    .set(
                            "restore",
                            parse("{identity: {secret: a, key: a}, notification: {file: %s}}"
                                    .formatted(backups.findAny().orElseThrow().getFileName())));
        }
        List<KubernetesObject> restoring = render(values);
        run(HelmChartRenderer.job(restoring, "notification-restore"), restoring);

        assertThat(auditLog).hasContent("{}");
    }

    /** Runs the command of a job, with the scratch directory as the root of its file system. */
    private void run(KubernetesObject job, List<KubernetesObject> release) throws IOException {
        Path settings = new PodFolder(job, release)
                .writeTo(scratch.resolve("etc/countersign"))
                .resolve("settings.yaml");
        Files.writeString(settings, Files.readString(settings).replace("/var/lib/", scratch + "/var/lib/"));
        AmendmentSteps.run(job.arguments().stream()
                .map(argument -> argument.startsWith("/") ? scratch + argument : argument)
                .toList());
    }

    @Test
    void incompleteBackupIsNotRetriedAndItsLossesCanBeAccepted(@TempDir Path folder) throws IOException {
        String lost = "ab".repeat(32);
        ObjectNode values = HelmChartRenderer.values("hospital", "backup: {acceptMissing: [" + lost + "]}");

        assertThat(HelmChartRenderer.ofKind(HelmChartRenderer.render(values, folder.resolve("values.yaml")), "CronJob"))
                .isNotEmpty()
                .allSatisfy(job -> {
                    assertThat(job.tree()
                                    .findPath("onExitCodes")
                                    .at("/values/0")
                                    .asInt())
                            .isEqualTo(ExitCode.INCOMPLETE);
                    assertThat(job.tree().findPath("args"))
                            .map(JsonNode::asText)
                            .containsSequence("--accept-missing", lost);
                });
    }

    @Test
    void serviceAndItsBackupShareAnIamRoleWithoutAnAccessKey(@TempDir Path folder) throws IOException {
        JsonNode role = parse("eks.amazonaws.com/role-arn: 'arn:aws:iam::111122223333:role/files'");
        ObjectNode values = HelmChartRenderer.values("hospital", "{}");
        values.withObject("/organizations/0").set("serviceAccountAnnotations", role);
        values.withObject("/organizations/0/attachments").set("s3", parse("{bucket: files, defaultCredentials: true}"));

        List<KubernetesObject> release = HelmChartRenderer.render(values, folder.resolve("values.yaml"));

        assertThat(HelmChartRenderer.settings(release, "demo-hospital-a").at("/store/attachments/s3"))
                .isEqualTo(parse("{bucket: files, default-credentials: true}"));
        assertThat(HelmChartRenderer.ofKind(release, "ServiceAccount"))
                .filteredOn(
                        account -> account.tree().at("/metadata/annotations").equals(role))
                .extracting(KubernetesObject::name)
                .containsExactly("demo-hospital-a");
        assertThat(release)
                .filteredOn(object ->
                        object.tree().findValuesAsText("serviceAccountName").contains("demo-hospital-a"))
                .extracting(KubernetesObject::name)
                .containsExactlyInAnyOrder("demo-hospital-a", "demo-hospital-a-backup");
    }

    private static JsonNode podSpec(KubernetesObject object) {
        return object.pod().orElseThrow().path("spec");
    }

    private List<KubernetesObject> render(ObjectNode values) throws IOException {
        return HelmChartRenderer.render(values, scratch.resolve("values.yaml"));
    }
}

package health.countersign.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.app.CountersignMain;
import health.countersign.app.command.topics.OperatorSettings;
import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.gateway.GatewaySettings;
import health.countersign.notification.NotificationSettings;
import health.countersign.platform.settings.Secret;
import health.countersign.platform.settings.SettingKeyLister;
import health.countersign.platform.settings.Settings;
import health.countersign.server.MemberSettings;
import health.countersign.validator.ValidatorSettings;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

@Tag("campaign")
class ChartSettingsTest {
    private static final Map<String, Class<? extends Record>> PROGRAMS = Map.of(
            "medical",
            MemberSettings.class,
            "billing",
            MemberSettings.class,
            "insurance",
            MemberSettings.class,
            "validator",
            ValidatorSettings.class,
            "notification",
            NotificationSettings.class,
            "gateway",
            GatewaySettings.class);

    /**
     * The settings that cannot be set through a Helm value, because nobody has needed to change them. Add a Helm value
     * when the need arises.
     */
    private static final Set<String> LEFT_AT_THEIR_DEFAULTS = Set.of(
            "auth.gateway.address-file",
            "http.body-limit",
            "http.idle",
            "http.timeout",
            "kafka.commit-interval",
            "kafka.delivery-timeout",
            "kafka.fetch-wait",
            "kafka.gather",
            "kafka.linger",
            "ledger.poll",
            "pace.idle-tick",
            "pace.max-changes",
            "pace.tick",
            "store.sqlite.durability",
            "stream.heartbeat",
            "stream.session",
            "stream.slow",
            "streams.commit",
            "streams.session",
            "webhooks.backlog",
            "webhooks.retries",
            "webhooks.subscriptions",
            "webhooks.timeout");

    @TempDir
    private Path scratch;

    static List<Path> valuesFiles() {
        return HelmChartRenderer.valuesFiles();
    }

    @ParameterizedTest
    @MethodSource("valuesFiles")
    void everyProgramReadsItsSettingsAndFindsTheFilesThatTheyName(Path values) throws Exception {
        List<KubernetesObject> release = HelmChartRenderer.render(values);

        for (KubernetesObject program : programs(release)) {
            PodFolder pod = new PodFolder(program, release);
            Path folder = pod.writeTo(scratch.resolve(program.name()));
            Record settings = Settings.read(
                    PROGRAMS.get(program.component()),
                    Optional.of(folder.resolve("settings.yaml")),
                    pod.environment(folder));

            assertThat(files(settings))
                    .as(program.toString())
                    .isNotEmpty()
                    .filteredOn(file -> file.startsWith(folder) || file.startsWith(PodFolder.MOUNT_PATH))
                    .allSatisfy(file -> assertThat(inside(folder, file)).exists());
            assertThat(files(settings))
                    .filteredOn(file -> !file.startsWith(folder))
                    .allMatch(file -> file.startsWith(PodFolder.MOUNT_PATH) || file.startsWith("/var/lib/countersign"));
        }
    }

    @ParameterizedTest
    @MethodSource("valuesFiles")
    void topicsJobReadsItsSettings(Path values) throws Exception {
        List<KubernetesObject> release = HelmChartRenderer.render(values);

        for (KubernetesObject job : release) {
            if (job.kind().equals("Job") && job.component().equals("topics")) {
                Path folder = new PodFolder(job, release).writeTo(scratch.resolve(job.name()));
                OperatorSettings settings =
                        Settings.read(OperatorSettings.class, Optional.of(folder.resolve("settings.yaml")), Map.of());
                assertThat(settings.consortium()).exists();
                assertThat(settings.amendments().filter(Files::exists).isPresent())
                        .isEqualTo(values.equals(HelmChartRenderer.values("everything")));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("valuesFiles")
    void commandLineAcceptsTheArgumentsOfEveryJob(Path values) {
        CommandLine commandLine = CountersignMain.commandLine();

        assertThat(HelmChartRenderer.ofKind(HelmChartRenderer.render(values), "Job", "CronJob"))
                // This job runs the ledger image, which does not contain the countersign command.
                .filteredOn(job -> !job.component().equals("ledger-image-pull"))
                .isNotEmpty()
                .allSatisfy(job -> assertThat(commandLine
                                .parseArgs(job.arguments().toArray(String[]::new))
                                .hasSubcommand())
                        .isTrue());
    }

    @Test
    void rotatedKeysAreOptionalAndMountedAtExpectedPaths() {
        KubernetesObject office = programs(HelmChartRenderer.render(HelmChartRenderer.values("trial"))).stream()
                .filter(program -> program.component().equals("billing"))
                .findAny()
                .orElseThrow();

        assertThat(office.pod().orElseThrow().findValues("secret"))
                .filteredOn(secret -> secret.path("optional").asBoolean())
                .flatExtracting(secret -> secret.findValuesAsText("path"))
                .containsExactly("keys/" + KeyDirectory.ROTATED_KEYS_FILE, "outbound/tokens.key.next");
    }

    @Test
    void audienceIsPerOrganizationUnlessConfigured() throws Exception {
        ObjectNode common = HelmChartRenderer.tree(HelmChartRenderer.values("trial"));
        common.withObject("auth").put("audience", "countersign");

        assertThat(audiences(HelmChartRenderer.render(HelmChartRenderer.values("trial")), "own"))
                .containsOnly(
                        entry("demo-hospital", "hospital"),
                        entry("demo-office", "office"),
                        entry("demo-insurer", "insurer"),
                        entry("demo-insurer-notification", "insurer"));
        assertThat(audiences(HelmChartRenderer.render(common, scratch.resolve("common.yaml")), "common"))
                .hasSize(4)
                .allSatisfy((program, audience) -> assertThat(audience).isEqualTo("countersign"));
    }

    /** Returns the access token audience for each program that has an API. The map's key is the program name. */
    private Map<String, String> audiences(List<KubernetesObject> release, String name) throws Exception {
        Map<String, String> audiences = new HashMap<>();
        for (KubernetesObject program : programs(release)) {
            Path folder = new PodFolder(program, release)
                    .writeTo(scratch.resolve(name).resolve(program.name()));
            JsonNode settings = HelmChartRenderer.tree(folder.resolve("settings.yaml"));
            if (settings.has("auth")) {
                audiences.put(program.name(), settings.at("/auth/audience").asText());
            }
        }
        return audiences;
    }

    @Test
    void imageOfThePreviousReleaseIsStrictToo() throws Exception {
        List<KubernetesObject> release = HelmChartRenderer.render(HelmChartRenderer.values("gateway"));
        Map<String, String> modes = new HashMap<>();

        for (KubernetesObject program : programs(release)) {
            Path folder = new PodFolder(program, release).writeTo(scratch.resolve(program.name()));
            JsonNode settings = HelmChartRenderer.tree(folder.resolve("settings.yaml"));
            modes.put(program.component(), settings.at("/auth/privacy").asText());
        }

        assertThat(modes).contains(entry("medical", "strict"), entry("gateway", "strict"));
    }

    @Test
    void everySettingHasAValueOrIsLeftAtItsDefault() throws Exception {
        List<KubernetesObject> release = HelmChartRenderer.render(HelmChartRenderer.values("everything"));
        Map<Class<?>, Set<String>> given = new HashMap<>();

        for (KubernetesObject program : programs(release)) {
            Path folder = new PodFolder(program, release).writeTo(scratch.resolve(program.name()));
            Class<?> type = PROGRAMS.get(program.component());
            given.computeIfAbsent(type, first -> new TreeSet<>())
                    .addAll(SettingKeyLister.in(HelmChartRenderer.tree(folder.resolve("settings.yaml")), type));
            SettingKeyLister.of(type).stream()
                    .filter(key -> isInEnvironment(key, program))
                    .forEach(given.get(type)::add);
        }

        Set<String> left = new TreeSet<>();
        given.forEach((type, keys) -> {
            Set<String> missing = SettingKeyLister.of(type);
            missing.removeAll(keys);
            // Ignore the notification service's outbound authentication settings, because that service never calls
            // another organization's service. It has no rules that depend on the privacy mode either.
            missing.removeIf(key -> type == NotificationSettings.class && key.startsWith("auth.outbound."));
            missing.removeIf(key -> type == NotificationSettings.class && key.equals("auth.privacy"));
            // The chart derives this setting if a gateway is enabled, which HelmChartRendererTest checks.
            missing.remove("auth.gateway.url");
            left.addAll(missing);
        });
        assertThat(given).hasSize(3);
        assertThat(left).containsExactlyInAnyOrderElementsOf(LEFT_AT_THEIR_DEFAULTS);
    }

    private static boolean isInEnvironment(String key, KubernetesObject program) {
        String variable = "COUNTERSIGN_" + key.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
        return Stream.of(variable, variable + "_FILE").anyMatch(program.environment()::containsKey);
    }

    private static List<KubernetesObject> programs(List<KubernetesObject> release) {
        List<KubernetesObject> programs = HelmChartRenderer.ofKind(release, "Deployment", "StatefulSet")
                .filter(object -> !object.component().equals("ledger"))
                .toList();
        assertThat(programs).isNotEmpty();
        return programs;
    }

    private static Path inside(Path folder, Path file) {
        return file.startsWith(PodFolder.MOUNT_PATH)
                ? folder.resolve(Path.of(PodFolder.MOUNT_PATH).relativize(file))
                : file;
    }

    /** Returns all file paths in the settings, including those of the Kafka clients. */
    private static List<Path> files(Object settings) {
        if (settings instanceof Path path) {
            return List.of(path);
        }
        if (settings instanceof Secret secret) {
            return secret.reveal().startsWith("/") ? List.of(Path.of(secret.reveal())) : List.of();
        }
        return parts(settings).flatMap(part -> files(part).stream()).toList();
    }

    private static Stream<?> parts(Object settings) {
        if (settings instanceof Optional<?> optional) {
            return optional.stream();
        }
        if (settings instanceof Map<?, ?> map) {
            return map.values().stream();
        }
        if (settings instanceof Collection<?> collection) {
            return collection.stream();
        }
        return settings instanceof Record record
                ? Stream.of(record.getClass().getRecordComponents()).map(component -> part(record, component))
                : Stream.of();
    }

    private static Object part(Record record, RecordComponent component) {
        component.getAccessor().setAccessible(true);
        return assertDoesNotThrow(() -> component.getAccessor().invoke(record));
    }
}

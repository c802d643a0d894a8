package health.countersign.lab.years;

import static health.countersign.processes.Eventually.until;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import health.countersign.app.command.CommandResult;
import health.countersign.lab.cluster.ProgramProcess;
import health.countersign.lab.cluster.ProgramProcess.Program;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.platform.access.Principal;
import health.countersign.processes.FreePortAllocator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;

/**
 * Simulates a consortium on several hosts. Each organization has a directory that represents its machine, and is
 * operated through the CLI.
 */
final class MultiHostConsortium implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(3);
    static final List<String> FOUNDERS = List.of("clinic", "lab", "ward");

    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String TERMS = """
            {"id": "valley", "lanes": 2, "ledger": "embedded", "seal": "2 of (clinic, lab, ward)",
             "founders": [{"id": "clinic", "name": "clinic", "roles": ["medical"]},
               {"id": "lab", "name": "lab", "roles": ["medical"]},
               {"id": "ward", "name": "ward", "roles": ["%s"]}],
             "sections": %s}
            """;
    private static final String SECTION_TERMS =
            "{\"writers\": [\"medical\"], \"readers\": [\"medical\"], \"policy\": \"any(role:medical)\"}";

    private final Path root;
    private final ScenarioInfrastructure infrastructure;
    private final Map<String, MemberApiDriver> drivers = new ConcurrentHashMap<>();
    private final Map<String, ProgramProcess> programs = new HashMap<>();
    private List<String> wardRoles = List.of("medical");
    private UnaryOperator<String> commandFilter = UnaryOperator.identity();
    private int version = 1;

    MultiHostConsortium(Path root, ScenarioInfrastructure infrastructure) {
        this.root = root;
        this.infrastructure = infrastructure;
    }

    MemberApiDriver driver(String id) {
        return drivers.get(id);
    }

    Path path(String name) {
        return root.resolve(name);
    }

    void write(String name, String text) {
        Uncheck.get(() -> Files.writeString(path(name), text));
    }

    /** Passes each later command through a filter, which can add options. */
    void filterCommands(UnaryOperator<String> filter) {
        commandFilter = filter;
    }

    /** Gives "ward" the role of an insurer as well. Call this method before the founding. */
    void makeWardAnInsurer() {
        wardRoles = List.of("insurance", "medical");
    }

    /**
     * Founds the consortium of clinic, lab and ward by following docs/consortium/guide.md.
     *
     * @param moreSections the sections besides identity, medical and consent; all founders write and read each section
     */
    void found(String... moreSections) throws IOException {
        createDirectories(this::run, moreSections);
        for (String id : FOUNDERS) {
            completeSettings(id);
        }
        infrastructure.start(this);
        succeed("consortium open @lab " + infrastructure.addressOptions());
        FOUNDERS.forEach(id -> start(id, LabProgramKind.MEDICAL));
        start("lab", LabProgramKind.VALIDATOR);
        programs.values().forEach(ProgramProcess::awaitReady);
    }

    /**
     * Creates the founders' keys, consortium document and settings, but starts no program.
     *
     * @param cli runs a command as {@link #run} does, possibly with an earlier release
     */
    void createDirectories(Function<String, CommandResult> cli, String... moreSections) {
        FOUNDERS.forEach(id -> prepare(cli, id));
        String sections = Stream.concat(Stream.of("identity", "medical", "consent"), Stream.of(moreSections))
                .map(section -> "\"" + section + "\": " + SECTION_TERMS)
                .collect(Collectors.joining(", ", "{", "}"));
        write("terms.json", TERMS.formatted(String.join("\", \"", wardRoles), sections));
        String agreed = cli.apply("consortium draft --consortium @terms.json --out @founding.json %s %s"
                        .formatted(
                                infrastructure.chainOption(),
                                "@clinic/clinic.member.json @lab/lab.member.json @ward/ward.member.json"))
                .ok()
                .fingerprint();
        String file = "@founding.json";
        for (String id : List.of("clinic", "lab", "ward", "clinic", "lab")) {
            cli.apply("consortium sign @%s %s --fingerprint %s".formatted(id, file, agreed))
                    .ok();
            file = "@%s/founding.json".formatted(id);
        }
        for (String id : FOUNDERS) {
            cli.apply("consortium finish @%s %s --port %d %s"
                            .formatted(id, file, driver(id).port(), infrastructure.addressOptions()))
                    .ok();
            // A hospital that is also an insurer runs the same service here as the other members.
            Path insurance = settings(id, LabProgramKind.INSURANCE);
            if (Files.exists(insurance)) {
                Uncheck.get(() -> Files.move(insurance, settings(id, LabProgramKind.MEDICAL)));
            }
        }
    }

    private void prepare(Function<String, CommandResult> cli, String id) {
        drivers.put(
                id, new MemberApiDriver(id, path(id), FreePortAllocator.take(1).get(0)));
        String roles = id.equals("ward") ? String.join(" --role ", wardRoles) : "medical";
        cli.apply("consortium prepare @%s --id %s --name %s --role %s --url %s"
                        .formatted(id, id, id, roles, driver(id).address()))
                .ok();
    }

    /**
     * Adjusts an organization's generated settings for the test. The default management ports may be in use on this
     * machine, so this method replaces them with free ports.
     */
    private void completeSettings(String id) throws IOException {
        Files.delete(settings(id, LabProgramKind.NOTIFICATION));
        for (LabProgramKind program : List.of(LabProgramKind.MEDICAL, LabProgramKind.VALIDATOR)) {
            boolean service = program == LabProgramKind.MEDICAL;
            ObjectNode tree = (ObjectNode) YAML.readTree(settings(id, program).toFile());
            tree.putObject("management")
                    .put(
                            "port",
                            service || id.equals("lab")
                                    ? FreePortAllocator.take(1).get(0)
                                    : 0);
            infrastructure
                    .client(new Principal(id, service ? Principal.Component.MEMBER : Principal.Component.VALIDATOR))
                    .forEach(tree.withObject("/kafka/client")::put);
            if (!service) {
                tree.putObject("pace")
                        .put("min-interval", infrastructure.batchInterval().toMillis() + "ms");
            }
            YAML.writeValue(settings(id, program).toFile(), tree);
        }
    }

    Path settings(String id, LabProgramKind program) {
        return path("%s/organizations/%s/%s.yaml".formatted(id, id, program));
    }

    /** Starts one of an organization's programs with the current release. */
    ProgramProcess start(String id, LabProgramKind program) {
        Path file = settings(id, program);
        int management = managementPort(id, program);
        String name = id + "-" + program;
        programs.put(name, ProgramProcess.start(program, new Program(name, file, management), path("logs")));
        return programs.get(name);
    }

    int managementPort(String id, LabProgramKind program) {
        return Uncheck.get(() -> YAML.readTree(settings(id, program).toFile()))
                .at("/management/port")
                .asInt();
    }

    ProgramProcess service(String id) {
        return programs.get(id + "-" + LabProgramKind.MEDICAL);
    }

    /** Returns the processes of all organizations. */
    List<ProgramProcess> programs() {
        return List.copyOf(programs.values());
    }

    /**
     * Admits a new member and starts its service. The organization "ward" proposes the necessary amendment to the
     * consortium document. The amendment is signed by "ward", the new member and the members in {@code others}.
     */
    void join(String id, String... others) throws IOException {
        prepare(this::run, id);
        String fingerprint = succeed("consortium amend --dir @ward --add @%s/%s.member.json".formatted(id, id))
                .fingerprint();
        succeed("consortium join @%s @ward/amendment.json --fingerprint %s --port %d %s"
                .formatted(id, fingerprint, driver(id).port(), infrastructure.addressOptions()));
        completeSettings(id);
        succeed("consortium agree @%s/amendment.json --dir @ward --fingerprint %s".formatted(id, fingerprint));
        agree(fingerprint, others);
        awaitNextVersion();
        infrastructure.grantAcls(this);
        start(id, LabProgramKind.MEDICAL).awaitReady();
        awaitVersion(id);
    }

    /**
     * Amends the consortium document: the proposer creates and signs the new version, and the others sign it. Waits
     * until the new version takes effect, and returns the output of the proposer's command.
     */
    CommandResult amend(String proposer, String options, String... others) {
        awaitVersion(proposer);
        CommandResult draft = propose(proposer, options);
        agree(draft.fingerprint(), others);
        awaitNextVersion();
        return draft;
    }

    CommandResult propose(String proposer, String options) {
        CommandResult draft = succeed("consortium amend --dir @%s %s".formatted(proposer, options));
        succeed("consortium agree @%s/amendment.json --dir @%s --fingerprint %s"
                .formatted(proposer, proposer, draft.fingerprint()));
        return draft;
    }

    /**
     * Has each member sign the proposed version of the consortium document as soon as the member's service has received
     * it.
     */
    void agree(String fingerprint, String... members) {
        for (String id : members) {
            await(id + " has heard of the amendment")
                    .atMost(TIMEOUT)
                    .until(() -> driver(id).get("/v1/consortium/status").body().contains(fingerprint));
            succeed("consortium agree --dir @%s --fingerprint %s".formatted(id, fingerprint));
        }
    }

    /**
     * Waits until "ward", "lab" and "hospice" use the next version of the consortium document. Other members may leave
     * the consortium during the test, so they are not checked.
     */
    void awaitNextVersion() {
        version++;
        Stream.of("ward", "lab", "hospice").filter(id -> service(id) != null).forEach(this::awaitVersion);
    }

    void awaitVersion(String id) {
        await("all lanes of %s are at version %d".formatted(id, version))
                .atMost(TIMEOUT)
                .until(() -> driver(id).laneVersions(), Set.of(version)::equals);
    }

    /** Proposes an erasure with the given arguments, has the other holders approve it, and waits for all receipts. */
    void erase(String arguments, String proposer, List<String> others) {
        String proposed = succeed("erasure propose %s --dir @%s".formatted(arguments, proposer))
                .text();
        String erasure = Pattern.compile("proposed the erasure (\\w+)")
                .matcher(proposed)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        for (String id : others) {
            until(() -> driver(id).get("/v1/erasures").body().contains(erasure));
            succeed("erasure approve %s --dir @%s".formatted(erasure, id));
        }
        succeed("erasure status %s --dir @%s --wait 180".formatted(erasure, proposer));
    }

    CommandResult succeed(String command) {
        return run(command).ok();
    }

    /** Runs a CLI command in the consortium's root directory. See {@link CommandResult#runAt} for the syntax. */
    CommandResult run(String command) {
        return CommandResult.runAt(root, commandFilter.apply(command));
    }

    @Override
    public void close() {
        programs.values().forEach(program -> program.process().kill());
    }
}

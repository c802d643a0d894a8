package health.countersign.app.command.consortium;

import health.countersign.app.client.FutureAwaiter;
import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.command.option.ConsortiumApiClient;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.app.consortium.SettingsFile;
import health.countersign.client.Problem;
import health.countersign.domain.ProtocolFeature;
import health.countersign.platform.client.BoundedHttpClient;
import io.vertx.core.json.JsonArray;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;

/**
 * Checks that an organization's running programs are recent enough for a new version of the consortium document. Such a
 * version can enable protocol features that write data in new formats, and an outdated program could not read that
 * data.
 */
final class OwnProgramsFeatureSupportCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_BYTES = 64 * 1024;

    @Option(
            names = "--program",
            paramLabel = "URL",
            description = "Management URL of one of your programs. Needed only for programs that have no"
                    + " settings file in --dir. Each program's version is checked before new protocol"
                    + " features are enabled. May be repeated.")
    private List<URI> programs = new ArrayList<>();

    /**
     * Checks that each of the organization's programs supports all given protocol features, and fails the command if
     * one does not. An unreachable program causes only a warning.
     */
    void require(Console console, CallerOptions caller, List<String> features) {
        requireAll("this program", ProtocolFeature.supportedNames(), features);
        try {
            requireAll(
                    "the service at " + caller.service(),
                    new ConsortiumApiClient(caller).supportedFeatures(),
                    features);
        } catch (CommandFailure failure) {
            if (failure.exitCode() != ExitCode.UNREACHABLE) {
                throw failure;
            }
            console.note(unreachableWarning("the service at " + caller.service()));
        }
        Map<URI, String> targets = new LinkedHashMap<>();
        for (SettingsFile settings : SettingsFile.of(caller.directory().files(), caller.organization())) {
            settings.management()
                    .ifPresent(address -> targets.put(
                            address, "the program configured in %s at %s".formatted(settings.file(), address)));
        }
        programs.forEach(address -> targets.put(address, "the program at " + address));
        targets.forEach((address, name) -> fetchFeatures(address)
                .ifPresentOrElse(
                        supported -> requireAll(name, supported, features),
                        () -> console.note(unreachableWarning(name))));
    }

    private static String unreachableWarning(String name) {
        return "could not check the version of " + name
                + ", because it did not respond; make sure that it is upgraded before it is started again";
    }

    private static void requireAll(String name, List<?> supported, List<String> features) {
        if (!supported.containsAll(features)) {
            throw CommandFailure.no(
                    ("amendment not signed: %s does not support all protocol features that the amendment"
                                    + " enables. Upgrade that program and try again")
                            .formatted(name));
        }
    }

    /**
     * Fetches the protocol features that a running program supports. Returns an empty Optional if the program does not
     * respond, and an empty list if its response lists no features.
     */
    private static Optional<List<?>> fetchFeatures(URI management) {
        if (!Set.of("http", "https").contains(String.valueOf(management.getScheme())) || management.getHost() == null) {
            throw CommandFailure.usage("--program: %s is not a valid HTTP or HTTPS URL (example: http://10.0.0.7:9400)"
                    .formatted(management));
        }
        return FutureAwaiter.run(vertx -> new BoundedHttpClient(vertx, TIMEOUT, MAX_BYTES)
                .get(management.resolve("/version").toString(), Map.of())
                .map(reply -> Problem.of(reply.status(), reply.body()).json().getValue("forms"))
                .<Optional<List<?>>>map(features -> Optional.of(
                        features instanceof JsonArray list ? list.stream().toList() : List.of()))
                .otherwise(Optional.empty()));
    }

    /** Appends this command's {@code --program} values to a command line that is suggested to the user. */
    SuggestedCommandLine appendTo(SuggestedCommandLine command) {
        programs.forEach(program -> command.and("--program", program));
        return command;
    }
}

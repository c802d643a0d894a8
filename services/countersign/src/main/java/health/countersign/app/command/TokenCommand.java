package health.countersign.app.command;

import health.countersign.app.command.option.ArgumentCheck;
import health.countersign.app.command.option.ConsoleCommand;
import health.countersign.app.command.option.DirectoryOption;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.platform.auth.Guardianship;
import health.countersign.platform.auth.LocalTokenIssuer;
import health.countersign.platform.auth.SiteScopes;
import health.countersign.platform.auth.SmartScope;
import health.countersign.platform.settings.Settings;
import health.countersign.platform.settings.SettingsException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code countersign token}: prints an access token that is signed with a key from the local consortium directory. */
@Command(
        name = "token",
        description = {
            "Prints an access token for an organization.",
            "By default, the token is valid for the organization's own programs. With --at, it is valid"
                    + " for another organization's service. Anyone who can read the consortium directory can"
                    + " create tokens. For a consortium on several machines, use an OIDC provider."
        },
        footer = {
            "  countersign token hospital-a",
            "  curl -H \"Authorization: Bearer $(countersign token clinic)\" \\",
            "      http://127.0.0.1:8082/v1/cards",
            "  countersign token billing-office --at hospital-a",
            "  countersign token hospital-a --site south",
            "  countersign token clinic --scope user/Patient.rs --lifetime 1h",
            "  countersign token clinic --patient 123 \\",
            "      --scope 'patient/Observation.rs?category=laboratory'",
            "  countersign token clinic --subject mary \\",
            "      --guardian-of 123=2031-05-01T00:00:00Z"
        },
        exitCodeList = {
            "0:The token was printed.",
            "2:Invalid usage.",
            "3:No consortium has been started in the directory."
        })
public final class TokenCommand extends ConsoleCommand {
    /** The longest lifetime that a service accepts by default (the issuer setting {@code max-lifetime}). */
    private static final Duration MAX_LIFETIME = Duration.ofHours(2);

    /** The value of {@code --lifetime}, which has the same syntax as a duration in a settings file. */
    public record Lifetime(Duration value) {}

    @Mixin
    private DirectoryOption directory;

    @Parameters(paramLabel = "ORGANIZATION", description = "Organization to act as, such as hospital-a.")
    private String organization;

    @Option(
            names = "--at",
            paramLabel = "ORGANIZATION",
            description = "Organization whose service will accept the token. Default: the calling organization.")
    private String service;

    @Option(
            names = "--subject",
            paramLabel = "WHO",
            defaultValue = "countersign-cli",
            description = "Person or system within the organization (default: ${DEFAULT-VALUE}).")
    private String subject;

    @Option(
            names = "--scope",
            paramLabel = "SCOPE",
            split = "\\s+",
            hideParamSyntax = true,
            description = "Scope of the token, such as cards:read or user/Patient.rs. May be repeated, or be a list"
                    + " with spaces. Default: all scopes of staff, those of a patient, or site:read and site:write.")
    private Set<String> scopes = new TreeSet<>();

    @Option(
            names = "--patient",
            paramLabel = "ID",
            description = "Issue a patient token that lets this Patient read their own record and give consent.")
    private String patient;

    @Option(
            names = "--guardian-of",
            paramLabel = "ID=UNTIL",
            description = "Issue a token with which the subject acts for this Patient until a time, such as"
                    + " 123=2031-05-01T00:00:00Z. May be repeated.")
    private List<String> guardianOf = new ArrayList<>();

    @Option(names = "--site", paramLabel = "ID", description = "Issue a token for one of the organization's sites.")
    private String site;

    @Option(
            names = "--lifetime",
            paramLabel = "DURATION",
            defaultValue = "10m",
            description = "How long the token is valid, from 1s to 2h (default: ${DEFAULT-VALUE}).")
    private String lifetime;

    @Option(
            names = "--cds-service",
            paramLabel = "ID",
            description = "Issue the JWT for one CDS Hooks request to 'countersign up': discovery, patient-view,"
                    + " order-select or order-sign.")
    private String cdsService;

    @Override
    protected int run(Console console) {
        LocalKeyTokenIssuer issuer = LocalKeyTokenIssuer.of(directory.files()).withLifetime(parseLifetime());
        OrganizationId id = directory.member("ORGANIZATION", organization);
        if (site != null) {
            console.line(siteToken(issuer, id));
            return ExitCode.OK;
        }
        ArgumentCheck.requireOneOf(
                "--scope",
                scopes.stream()
                        .filter(scope -> SmartScope.parse(scope).isEmpty())
                        .filter(scope -> !LocalTokenScopes.SMART_CONTEXT.contains(scope))
                        .toList(),
                new TreeSet<>(LocalTokenScopes.ALL));
        OrganizationId at = service == null ? id : directory.member("--at", service);
        if (cdsService != null) {
            console.line(cdsClientJwt(issuer, id));
        } else if (patient != null || !guardianOf.isEmpty()) {
            console.line(patientOrGuardianToken(console, issuer, at));
        } else {
            if (scopes.stream().anyMatch(TokenCommand::isPatientScope)) {
                console.note("patient/ scopes permit nothing without --patient or --guardian-of");
            }
            Set<String> granted = scopes.isEmpty() ? LocalTokenScopes.ALL : scopes;
            console.line(
                    service == null ? issuer.token(id, subject, granted) : issuer.tokenAt(at, id, subject, granted));
        }
        return ExitCode.OK;
    }

    private String siteToken(LocalKeyTokenIssuer issuer, OrganizationId host) {
        if (service != null || patient != null || !guardianOf.isEmpty() || cdsService != null) {
            throw CommandFailure.usage("--site cannot be used with --at, --patient, --guardian-of or --cds-service");
        }
        SiteId id = ArgumentCheck.id(site, "a site", name -> new SiteId(host, name));
        ArgumentCheck.requireOneOf("--scope", List.copyOf(scopes), new TreeSet<>(SiteScopes.ALL));
        return issuer.withUserClaims(Map.of(SiteScopes.CLAIM, id.name()))
                .token(host, subject, scopes.isEmpty() ? SiteScopes.STAFF : scopes);
    }

    private String cdsClientJwt(LocalKeyTokenIssuer issuer, OrganizationId id) {
        if (service != null || patient != null || !guardianOf.isEmpty() || !scopes.isEmpty()) {
            throw CommandFailure.usage("--cds-service cannot be used with --at, --scope, --patient or --guardian-of");
        }
        ArgumentCheck.requireOneOf(
                "--cds-service",
                List.of(cdsService),
                new TreeSet<>(Set.of("discovery", "patient-view", "order-select", "order-sign")));
        return issuer.cdsClientJwt(id, "/cds-services" + (cdsService.equals("discovery") ? "" : "/" + cdsService));
    }

    private Duration parseLifetime() {
        String error = "--lifetime: '%s' is not a duration from 1s to 2h, such as 90s, 30m or 1h".formatted(lifetime);
        Duration parsed;
        try {
            parsed = Settings.of(Lifetime.class, Map.of("value", lifetime)).value();
        } catch (SettingsException | ArithmeticException invalid) {
            throw CommandFailure.usage(error, invalid);
        }
        if (parsed.toSeconds() < 1 || parsed.compareTo(MAX_LIFETIME) > 0) {
            throw CommandFailure.usage(error);
        }
        return parsed;
    }

    private static boolean isPatientScope(String scope) {
        return scope.startsWith("patient/");
    }

    /** Issues a token that has only {@code patient/} scopes, so that {@code --scope} cannot make it a staff token. */
    private String patientOrGuardianToken(Console console, LocalKeyTokenIssuer issuer, OrganizationId at) {
        if (patient != null && !guardianOf.isEmpty()) {
            throw CommandFailure.usage("use either --patient or --guardian-of, not both");
        }
        Set<String> chosen =
                scopes.stream().filter(TokenCommand::isPatientScope).collect(Collectors.toSet());
        scopes.stream()
                .filter(scope -> !chosen.contains(scope))
                .forEach(
                        scope -> console.note("ignored %s: this token can have only patient/ scopes".formatted(scope)));
        Set<String> granted = chosen.isEmpty() ? LocalTokenIssuer.PATIENT_SCOPES : chosen;
        return patient != null
                ? issuer.patientToken(at, patient, granted)
                : issuer.guardianToken(
                        at,
                        subject,
                        guardianOf.stream().map(TokenCommand::guardianship).toList(),
                        granted);
    }

    private static Guardianship guardianship(String text) {
        String error =
                "--guardian-of: '%s' is not a Patient id and a time, such as 123=2031-05-01T00:00:00Z".formatted(text);
        int separator = text.indexOf('=');
        if (separator < 1) {
            throw CommandFailure.usage(error);
        }
        try {
            return new Guardianship(
                    text.substring(0, separator),
                    OffsetDateTime.parse(text.substring(separator + 1)).toInstant());
        } catch (DateTimeException invalid) {
            throw CommandFailure.usage(error, invalid);
        }
    }
}

package health.countersign.lab.leak;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.leak.RouteAccessTable.Row;
import health.countersign.lab.leak.RouteAccessTable.Service;
import health.countersign.lab.leak.RouteAccessTable.Token;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.assertj.core.api.SoftAssertions;

/** Calls every route in {@link RouteAccessTable} on running services, once with each kind of token. */
public final class RouteAccessCheck {
    private static final String SUBJECT = "matrix";

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String patient = UUID.randomUUID().toString();
    private final LocalKeyTokenIssuer issuer;
    private final Map<List<Object>, Optional<String>> tokens = new HashMap<>();
    private final OrganizationId own;
    private final OrganizationId peer;
    private final Map<Service, URI> addresses;

    /**
     * Prepares the check of one organization's services.
     *
     * @param own the medical organization under test
     * @param peer another medical organization
     * @param gateway the address of the gateway that {@code own} runs
     */
    public RouteAccessCheck(ConsortiumDirectoryLayout files, OrganizationId own, OrganizationId peer, URI gateway)
            throws IOException {
        ProgramAddresses running = ProgramAddresses.read(files.addresses());
        this.issuer = LocalKeyTokenIssuer.of(files);
        this.own = own;
        this.peer = peer;
        this.addresses = Map.of(
                Service.ORGANIZATION, running.services().get(own),
                Service.NOTIFICATION, running.notification(),
                Service.GATEWAY, gateway);
    }

    /**
     * Asserts that each route accepts the kinds of tokens that {@code route-access.txt} lists for that route, and
     * rejects all other kinds with 401 or 403.
     */
    public void run() throws IOException, InterruptedException {
        registerPatient();
        SoftAssertions cells = new SoftAssertions();
        for (Row row : RouteAccessTable.rows()) {
            URI uri = addresses.get(row.service()).resolve(path(row));
            for (Token token : Token.values()) {
                int status = send(row.method(), uri, token(token, row.service()), "{}");
                cells.assertThat(status)
                        .as("%s %s with the token %s", row.service(), row.route(), token)
                        .isLessThan(500)
                        .matches(
                                actual -> row.admits(token) != (actual == 401 || actual == 403),
                                row.admits(token) ? "admitted" : "refused");
            }
        }
        cells.assertAll();
    }

    /** Creates the patient, because a patient's token grants no access unless the patient exists. */
    private void registerPatient() throws IOException, InterruptedException {
        String resource = """
                {"resourceType": "Patient", "id": "%s", "name": [{"family": "Pellworth"}], "birthDate": "1964-07-21"}
                """.formatted(patient);
        URI uri = addresses.get(Service.ORGANIZATION).resolve("/fhir/Patient/" + patient);
        assertThat(send("PUT", uri, token(Token.WRITE, Service.ORGANIZATION), resource))
                .isEqualTo(201);
    }

    /**
     * Fills the placeholders in the route's path with ids that are well-formed but do not exist, so that no request
     * changes any data.
     */
    private String path(Row row) {
        return row.path()
                .replace(":type", "Consent")
                .replace(":organization", own.value())
                .replaceAll(":(change|file|version)", "ab".repeat(32))
                .replaceAll(":\\w+", UUID.randomUUID().toString());
    }

    private Optional<String> token(Token token, Service service) {
        return tokens.computeIfAbsent(List.of(token, service), key -> issue(token, service));
    }

    private Optional<String> issue(Token token, Service service) {
        return switch (token) {
            case ANYBODY -> Optional.empty();
            case UNSCOPED -> staff();
            case READ -> staff("cards:read");
            case WRITE -> staff("cards:write");
            case ERASE -> staff("cards:erase");
            case EMERGENCY -> staff("emergency:request");
            case AUDIT -> staff("audit:read");
            case WEBHOOKS -> staff("cards:read", "subscriptions:write");
            case PATIENT -> Optional.of(issuer.patientToken(own, patient));
            case PEER -> Optional.of(peerToken(service));
        };
    }

    private Optional<String> staff(String... scopes) {
        return Optional.of(issuer.token(own, SUBJECT, Set.of(scopes)));
    }

    private String peerToken(Service service) {
        Set<String> scopes = new HashSet<>(LocalTokenScopes.ALL);
        scopes.addAll(List.of("admissions:write", "attachments:read", "emergencies:write"));
        return service == Service.NOTIFICATION
                ? issuer.notificationToken(peer, SUBJECT, scopes)
                : issuer.tokenAt(own, peer, SUBJECT, scopes);
    }

    /** Returns the status without reading the body, because an event stream does not end. */
    private int send(String method, URI uri, Optional<String> token, String body)
            throws IOException, InterruptedException {
        boolean hasBody = method.startsWith("P");
        HttpRequest.Builder request = HttpRequest.newBuilder(uri)
                .timeout(Duration.ofMinutes(1))
                .header("content-type", "application/json")
                .method(
                        method,
                        hasBody ? HttpRequest.BodyPublishers.ofString(body) : HttpRequest.BodyPublishers.noBody());
        token.ifPresent(bearer -> request.header("authorization", "Bearer " + bearer));
        HttpResponse<InputStream> response = client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        response.body().close();
        return response.statusCode();
    }
}

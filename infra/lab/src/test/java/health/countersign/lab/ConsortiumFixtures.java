package health.countersign.lab;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.FeaturelessDirectory;
import health.countersign.client.Change;
import health.countersign.client.Response;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.client.AcceptedChange;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.lab.local.LocalConsortiumSettings;
import health.countersign.lab.local.LocalPorts;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Common steps of tests that run a whole consortium. */
public final class ConsortiumFixtures {
    /** Hospital A and the sample insurer, which also have the names that the tests' claims use. */
    private static final Map<OrganizationId, MemberProfile> PROFILES = Map.of(
            new OrganizationId("hospital-a"),
            new MemberProfile(List.of(), List.of(), List.of("A", "Practice"), List.of()),
            new OrganizationId("insurer"),
            new MemberProfile(
                    List.of(),
                    FoundingTerms.SAMPLE_INSURER.payerIds(),
                    Stream.concat(
                                    FoundingTerms.SAMPLE_INSURER.aliases().stream(),
                                    Stream.of("Plan", "First insurer", "Second Fund", "Prairie"))
                            .toList(),
                    List.of()));

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private ConsortiumFixtures() {}

    /** Starts the five default organizations in this JVM. */
    public static LocalConsortium startLocal(ConsortiumDirectoryLayout files) {
        return startLocal(files, FoundingTerms.localExample().withLanes(4).withProfiles(PROFILES));
    }

    public static LocalConsortium startLocal(ConsortiumDirectoryLayout files, FoundingTerms agreement) {
        return LocalConsortium.start(
                new LocalConsortiumSettings(files, LocalPorts.free(), agreement), (part, milliseconds) -> {});
    }

    /** Prepares the directory for a consortium without protocol features, as releases before 0.6.0 founded it. */
    public static void foundWithoutFeatures(ConsortiumDirectoryLayout files, FoundingTerms agreement)
            throws IOException {
        ConsortiumSettingsWriter.openOrCreate(files, agreement);
        FeaturelessDirectory.refound(files);
    }

    /** Opens a card for a patient. The future succeeds when the change is committed. */
    public static Future<AcceptedChange> open(ConsortiumClients clients, OrganizationId author, String patient) {
        Change opening = Change.of("first visit").entry(FhirSamples.patient(patient));
        String key = UUID.randomUUID().toString();
        return committed(
                clients, clients.retrying().send(() -> clients.members().open(author, opening, key)));
    }

    /** Adds an entry to a card. The future succeeds when the change is committed. */
    public static Future<AcceptedChange> add(
            ConsortiumClients clients, OrganizationId author, String card, byte[] resource) {
        Change change = Change.of("visit").entry(resource);
        String key = UUID.randomUUID().toString();
        return committed(
                clients,
                clients.retrying().sendUntilFound(() -> clients.members().submit(author, card, change, key)));
    }

    /** Waits for the outcome of a change. It arrives only if hospital-a is notified of that change. */
    public static Future<AcceptedChange> committed(ConsortiumClients clients, Future<Response> sent) {
        return sent.map(ConsortiumFixtures::succeeded)
                .map(AcceptedChange::of)
                .compose(accepted -> clients.outcomes().of(accepted.change()).map(outcome -> {
                    assertThat(outcome.isCommitted())
                            .as("%s", clients.outcomes().refusals(accepted.change()))
                            .isTrue();
                    return accepted;
                }))
                .timeout(2, TimeUnit.MINUTES);
    }

    public static Response succeeded(Response reply) {
        assertThat(reply.isSuccess()).as(reply.problem().toString()).isTrue();
        return reply;
    }

    public static HttpRequest.Builder request(URI address, String token) {
        return HttpRequest.newBuilder(address).header("authorization", "Bearer " + token);
    }

    public static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}

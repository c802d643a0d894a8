package health.countersign.member.citation;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.platform.auth.MemberUrlAndTokenKeyRegistry;
import health.countersign.platform.auth.PeerServiceCallDependencies;
import health.countersign.platform.auth.PeerServiceCallSettings;
import health.countersign.platform.auth.SampleEpochs;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.Problems;
import health.countersign.platform.settings.Secret;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how a billing office fetches citations from services that are slow, outdated or behind. */
@Tag("campaign")
class RemoteCitationFetcherTest {
    private static final OrganizationId BILLING = new OrganizationId("billing-office");
    private static final CardId CARD = new CardId("6b1ed2a4-9c1d-4f6c-9d6f-0a1b2c3d4e5f");
    private static final MedicalReaderList READERS = new MedicalReaderList(
            List.of(new OrganizationId("hospital-a"), new OrganizationId("clinic")), Optional.empty(), List.of());

    @AutoClose
    private final Vertx vertx = Vertx.vertx();

    private final Context context = vertx.getOrCreateContext();
    private final StubCitationServer hospital = new StubCitationServer(vertx);
    private final StubCitationServer clinic = new StubCitationServer(vertx);
    private PeerCitationService peers = peers(Duration.ofMinutes(1));

    @Test
    void fetchesAClaimsCitationsTogether() {
        assertThat(ids(await(fetch(fetcher(), care(250))))).isEqualTo(ids(250));
        assertThat(hospital.requests).containsExactly("POST", "POST", "POST");
        assertThat(clinic.requests).isEmpty();
    }

    @Test
    void continuesAfterAPartialResponse() {
        hospital.maxResults = 2;

        assertThat(ids(await(fetch(fetcher(), care(5))))).isEqualTo(ids(5));
        assertThat(hospital.requests).hasSize(3);
    }

    @Test
    void refusedBatchIsNotRepeatedAsSingleRequests() {
        hospital.refuses = true;

        assertThat(fetch(fetcher(), care(3))
                        .transform(result -> Future.succeededFuture(result.failed()))
                        .await())
                .isTrue();
        assertThat(hospital.requests).containsOnly("POST");
    }

    @Test
    void smallerChangesOfARefusedOneNeedNoFurtherRequests() {
        RemoteCitationFetcher fetcher = fetcher();
        List<CareReference> care = List.of(care("e0"), care("missing"));

        assertThat(problem(fetch(fetcher, care)).status()).isEqualTo(409);
        assertThat(ids(await(fetch(fetcher, care.subList(0, 1))))).containsExactly("e0");
        assertThat(problem(fetch(fetcher, care.subList(1, 2))).status()).isEqualTo(409);
        assertThat(hospital.requests).hasSize(1);
    }

    @Test
    void entryThatOnlyLaggingServicesLackIsNotRefusedForGood() {
        hospital.missingStatus = 503;
        clinic.missingStatus = 503;

        assertThat(problem(fetch(fetcher(), List.of(care("missing")))).retryable())
                .isTrue();
        assertThat(clinic.requests).hasSize(1);
    }

    @Test
    void limitsConcurrencyAndDropsRequestsWhoseCallersHaveGone() {
        hospital.hold = number -> number <= 4;
        AtomicBoolean gone = new AtomicBoolean();
        List<Future<List<Citation>>> abandoned = IntStream.range(0, 20)
                .mapToObj(i -> fetch(
                        new RemoteCitationFetcher(peers, Optional.empty(), gone::get, Cancellation.NEVER), care(1)))
                .toList();
        Future<List<Citation>> wanted = fetch(fetcher(), care(1));
        until(() -> hospital.held.size() == 4);

        gone.set(true);
        hospital.held.forEach(Runnable::run);

        assertThat(await(wanted)).hasSize(1);
        assertThat(abandoned.subList(4, 20)).allMatch(result -> problem(result).retryable());
        assertThat(hospital.requests).hasSize(5);
    }

    @Test
    void overdueRequestStillFetchesForOneChange() {
        RemoteCitationFetcher overdue = overdueFetcher();

        assertThat(problem(fetch(overdue, List.of(care("missing")))).status()).isEqualTo(409);
        assertThat(await(fetch(overdue, List.of(care("first"))))).hasSize(1);
        assertThat(problem(fetch(overdue, List.of(care("second")))).retryable()).isTrue();
        assertThat(hospital.requests).hasSize(2);
    }

    @Test
    void slowServiceGetsASecondAttemptAfterAllOthersEvenIfTheResponseIsDue() {
        await(fetch(fetcher(), care(1))); // loads the classes, which must not count against the short timeout
        peers = peers(Duration.ofSeconds(1));
        hospital.hold = number -> number == 2;
        clinic.hold = number -> true;

        assertThat(await(fetch(overdueFetcher(), care(2)))).hasSize(2);
        assertThat(clinic.requests).hasSize(1);
        assertThat(hospital.requests).hasSize(3);
    }

    @Test
    void waitingRequestsSkipAServiceThatHasTimedOut() {
        await(fetch(fetcher(), care(1))); // loads the classes, which must not count against the short timeout
        peers = peers(Duration.ofSeconds(2));
        hospital.hold = number -> true;

        await(Future.all(
                IntStream.range(0, 12).mapToObj(i -> fetch(fetcher(), care(1))).toList()));

        assertThat(hospital.held).hasSize(4);
        assertThat(clinic.requests).hasSize(12);
    }

    @Test
    void anotherVisitIsNotOfferedWhileTheAuthorOfRestrictedEntriesIsUnavailable() {
        hospital.visitStatus = 503;
        clinic.visits = List.of(new BillableVisit("Encounter/e1", "2026-02-01"));

        assertThat(await(searchVisits().map("").otherwise(Throwable::getMessage)))
                .contains("hospital-a", "503");
    }

    @Test
    void refusalLeavesAClaimCheckUnanswered() {
        hospital.refuses = true;
        ClaimCheck check =
                new ClaimCheck(List.of(new ClaimedFacts(List.of("Encounter/e1"), List.of(), List.of(), "")), false);

        Optional<?> answer = await(onContext(() -> peers.check(new OrganizationId("hospital-a"), check, options())));

        assertThat(answer).isEmpty();
    }

    private Future<VisitSearchResult> searchVisits() {
        MedicalReaderList readers = new MedicalReaderList(
                READERS.organizations(), Optional.empty(), List.of(new OrganizationId("hospital-a")));
        BillableVisitQuery query = BillableVisitQuery.of(
                MultiMap.caseInsensitiveMultiMap().add("from", "2026-02-01").add("author", "clinic"));
        return onContext(() -> peers.visits(readers, query, options()));
    }

    private RemoteCitationClient.Options options() {
        return peers.options(CARD, Optional.empty(), Cancellation.NEVER);
    }

    private <T> Future<T> onContext(Supplier<Future<T>> work) {
        return Future.future(result -> context.runOnContext(
                v -> Future.succeededFuture().compose(started -> work.get()).onComplete(result)));
    }

    private PeerCitationService peers(Duration timeout) {
        PeerServiceCallSettings settings = new PeerServiceCallSettings(
                Map.of("hospital-a", hospital.uri(), "clinic", clinic.uri()),
                Optional.empty(),
                Optional.of(new PeerServiceCallSettings.Oauth(
                        clinic.uri().resolve("/token"), "client", new Secret("secret"), "{scope}", Map.of())),
                Optional.empty(),
                timeout);
        MemberUrlAndTokenKeyRegistry endpoints = new MemberUrlAndTokenKeyRegistry(
                BILLING, () -> SampleEpochs.first(BILLING.value(), "clinic", "hospital-a"));
        return new PeerCitationService(
                vertx, new PeerServiceCallDependencies(settings, endpoints, InstantSource.system()), "citations:read");
    }

    private RemoteCitationFetcher overdueFetcher() {
        return new RemoteCitationFetcher(peers, Optional.empty(), Cancellation.NEVER, () -> true);
    }

    private RemoteCitationFetcher fetcher() {
        return new RemoteCitationFetcher(peers, Optional.empty(), Cancellation.NEVER, Cancellation.NEVER);
    }

    private Future<List<Citation>> fetch(RemoteCitationFetcher fetcher, List<CareReference> care) {
        return onContext(() -> fetcher.fetch(CARD, READERS, care));
    }

    private static Problem problem(Future<?> result) {
        return Problems.of(await(result.<Throwable>map(value -> null).otherwise(failure -> failure)), 0);
    }

    private static List<CareReference> care(int count) {
        return ids(count).stream().map(RemoteCitationFetcherTest::care).toList();
    }

    private static CareReference care(String id) {
        return new CareReference(FhirReference.of("Encounter/" + id), "/entries/0/item/0/encounter/0", List.of());
    }

    private static List<String> ids(int count) {
        return IntStream.range(0, count).mapToObj(i -> "e" + i).toList();
    }

    private static List<String> ids(List<Citation> citations) {
        return citations.stream()
                .map(citation -> citation.value(0, DisclosableField.ID).orElseThrow())
                .toList();
    }
}

package health.countersign.faults.load;

import health.countersign.client.Change;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.FhirSamples;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs three privacy scenarios concurrently during a fault injection test.
 *
 * <ul>
 *   <li>A patient grants a consent and then revokes it.
 *   <li>A patient grants a consent and then has her entries erased.
 *   <li>A patient's records are sent as a FHIR transaction.
 * </ul>
 *
 * <p>The two consent scenarios each use a card with two parties. Requests are retried if they fail because of a fault
 * or an update of the consortium document.
 */
public final class PrivacyWorkload implements AutoCloseable {
    private static final Duration RECEIPTS_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(2);
    private static final Set<String> MISSING_CONTENT = Set.of("waiting", "unavailable");

    private final RetryingClient reader;
    private final RetryingClient author;
    private final RetryingClient party;
    private final Consumer<String> progress;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<CompletableFuture<Void>> scenarios = new ArrayList<>();
    private final List<ReadAccessCanary> markers = new CopyOnWriteArrayList<>();
    private final List<String> erasures = new CopyOnWriteArrayList<>();

    private record Card(String id, String patient) {
        String path() {
            return "/v1/cards/" + id;
        }
    }

    /**
     * Creates the workload without starting it.
     *
     * @param medical at least three medical organizations. The second and third share the test's cards. The first gets
     *     access only through the patients' consent
     */
    public PrivacyWorkload(
            Vertx vertx, ReplicaFailoverClient replicas, List<OrganizationId> medical, Consumer<String> progress) {
        this.reader = new RetryingClient(vertx, replicas, medical.get(0));
        this.author = new RetryingClient(vertx, replicas, medical.get(1));
        this.party = new RetryingClient(vertx, replicas, medical.get(2));
        this.progress = progress;
    }

    /**
     * Starts the three privacy scenarios. Most of their steps wait for the first step of {@link AmendmentWorkload}, so
     * that they overlap with the later amendments.
     */
    public void start() {
        Stream.<Runnable>of(this::revokeConsent, this::eraseEntries, this::sendTransaction)
                .forEach(scenario -> scenarios.add(CompletableFuture.runAsync(scenario, threads)));
    }

    private void revokeConsent() {
        Card card = open();
        grantConsent(card);
        byte[] ended = FhirSamples.consent(
                card.patient(), card.patient(), reader.organization().value(), "inactive");
        write(card, Change.of("ended").entry(ended), "\"inactive\"");
        addNote(card);
        progress.accept(
                "revoked the consent for %s, then added another entry to the card".formatted(reader.organization()));
    }

    private void eraseEntries() {
        Card card = open();
        grantConsent(card);
        Buffer section = JsonObject.of("section", "medical").toBuffer();
        String erasure = author.until("an erasure to be committed", () -> {
            String change = author.post(card.path() + "/erasures", section).getString("change");
            return Optional.of(change).filter(this::approveErasure);
        });
        erasures.add(erasure);
        progress.accept("erased a section with change " + erasure);
    }

    /**
     * Approves the erasure on behalf of each organization that holds the data, and returns whether the erasure was
     * committed. Each approval is resent until the organization that requested the erasure has received it.
     */
    private boolean approveErasure(String erasure) {
        Buffer approval = JsonObject.of("approve", true).toBuffer();
        String path = "/v1/erasures/%s/answer".formatted(erasure);
        return isCommitted(author.until("the outcome of erasure " + erasure, () -> {
            Optional<JsonObject> report = author.get("/v1/proposals/" + erasure);
            JsonArray awaited = report.map(now -> now.getJsonArray("awaiting")).orElse(JsonArray.of());
            Stream.of(reader, party)
                    .filter(holder -> awaited.contains(holder.organization().value()))
                    .forEach(holder -> holder.trySend(api -> api.post(path, approval, Optional.empty())));
            return report.filter(now -> now.getBoolean("final"));
        }));
    }

    private void sendTransaction() {
        awaitFirstAmendment();
        String url = "urn:uuid:" + UUID.randomUUID();
        List<String> texts = List.of(newMarker(), newMarker());
        JsonObject patient =
                json(FhirSamples.patient("any")).put("name", JsonArray.of(JsonObject.of("family", texts.get(0))));
        JsonObject note =
                json(FhirSamples.note("any", "any", texts.get(1))).put("subject", JsonObject.of("reference", url));
        JsonArray entries = JsonArray.of(entry(url, patient), entry("urn:uuid:" + UUID.randomUUID(), note));
        Buffer bundle = JsonObject.of("resourceType", "Bundle", "type", "transaction", "entry", entries)
                .toBuffer();
        JsonArray responses = party.until(
                "a FHIR transaction to be committed",
                () -> party.trySend(api -> api.post("/fhir", bundle, Optional.empty()))
                        .map(reply -> reply.json().getJsonArray("entry")));
        for (int n = 0; n < texts.size(); n++) {
            String location =
                    responses.getJsonObject(n).getJsonObject("response").getString("location");
            JsonObject report = party.awaitOutcome(location.substring(location.lastIndexOf('/') + 1));
            markers.add(new ReadAccessCanary(report.getString("card"), report.getString("change"), texts.get(n)));
        }
        progress.accept("committed a FHIR transaction that spans two sections");
    }

    private static JsonObject entry(String url, JsonObject resource) {
        resource.remove("id");
        JsonObject request = JsonObject.of("method", "POST", "url", resource.getString("resourceType"));
        return JsonObject.of("fullUrl", url, "resource", resource, "request", request);
    }

    private Card open() {
        return author.until("a card with two parties to be created", () -> {
            String patient = UUID.randomUUID().toString();
            Change opening = Change.of("opening")
                    .entry(FhirSamples.patient(patient))
                    .with(
                            "parties",
                            JsonArray.of(
                                    author.organization().value(),
                                    party.organization().value()));
            return Optional.of(author.awaitOutcome(
                            author.post("/v1/cards", opening.json()).getString("change")))
                    .filter(PrivacyWorkload::isCommitted)
                    .map(report -> new Card(report.getString("card"), patient));
        });
    }

    /**
     * Uses a Consent to give read access to an organization that does not share the card. The method writes a first
     * entry, the Consent and a second entry, in that order. It then waits until the organization can read the second
     * entry. The Consent has the same id as the Patient.
     *
     * <p>The method does not wait for the first entry, which the organization fetches in the background. That fetch may
     * still be running when the test revokes the Consent or erases the data.
     */
    private void grantConsent(Card card) {
        addNote(card);
        awaitFirstAmendment();
        byte[] consent = FhirSamples.consent(
                card.patient(), card.patient(), reader.organization().value(), "active");
        write(card, Change.of("given").entry(consent), "\"permit\"");
        String later = addNote(card);
        reader.until("an entry shared by consent to become readable", () -> version(reader, card, later));
    }

    private void awaitFirstAmendment() {
        author.until(
                "the first amendment to take effect",
                () -> author.get("/v1/consortium/status")
                        .filter(status ->
                                objects(status.getJsonArray("lanes")).allMatch(lane -> lane.getLong("version") > 1)));
    }

    private String addNote(Card card) {
        String text = newMarker();
        Change note =
                Change.of("noted").entry(FhirSamples.note(UUID.randomUUID().toString(), card.patient(), text));
        markers.add(new ReadAccessCanary(card.id(), write(card, note, text), text));
        return text;
    }

    /**
     * Submits the change repeatedly until the card has an entry that contains the given text. Returns that entry's
     * version. The service may resubmit a failed change automatically, so this method checks the card before each
     * attempt to avoid a duplicate.
     */
    private String write(Card card, Change change, String text) {
        return author.until(
                "the entry containing " + text,
                () -> version(author, card, text).or(() -> {
                    Optional<String> key = Optional.of(UUID.randomUUID().toString());
                    return author.trySend(api -> api.post(card.path() + "/changes", change.json(), key))
                            .map(accepted -> author.awaitOutcome(accepted.json().getString("change")))
                            .filter(PrivacyWorkload::isCommitted)
                            .map(report -> report.getString("change"));
                }));
    }

    private static Optional<String> version(RetryingClient client, Card card, String text) {
        return client.get(card.path()).stream()
                .flatMap(json -> json.getJsonObject("sections").stream())
                .flatMap(section -> objects(((JsonObject) section.getValue()).getJsonArray("entries")))
                .filter(entry -> entry.getJsonObject("resource").encode().contains(text))
                .map(entry -> entry.getString("version"))
                .findFirst();
    }

    /**
     * Waits until the organizations that held erased data have received each other's erasure confirmations. On timeout
     * it just returns, and the invariant checks report the missing confirmations.
     */
    public void awaitReceipts() {
        List<RetryingClient> holders = List.of(reader, author, party);
        for (String erasure : erasures) {
            author.within(
                    RECEIPTS_TIMEOUT,
                    () -> Optional.of(erasure)
                            .filter(change ->
                                    holders.stream().allMatch(holder -> receipts(holder, change) >= holders.size())));
        }
    }

    private static int receipts(RetryingClient holder, String erasure) {
        return holder.get("/v1/proposals/" + erasure)
                .map(report ->
                        report.getJsonObject("erasure").getJsonArray("receipts").size())
                .orElse(0);
    }

    /**
     * Waits until the authors can read their own changes again. A service that has rebuilt its read model knows the
     * outcomes first, and requests missing keys and contents a few seconds later. On timeout, this method just returns.
     * Invariant I4 then reports an unreadable marker, but not an unreadable change that has no marker.
     */
    public void awaitKeyRecovery() {
        List<String> cards =
                markers.stream().map(ReadAccessCanary::card).distinct().toList();
        author.within(
                RECOVERY_TIMEOUT,
                () -> Optional.of(cards)
                        .filter(all -> all.stream()
                                .allMatch(card -> hasOwnContent(author, card) && hasOwnContent(party, card))));
    }

    private static boolean hasOwnContent(RetryingClient client, String card) {
        return client.allReplicasMatch(
                "/v1/cards/%s/history".formatted(card),
                history -> objects(history.getJsonArray("changes"))
                        .filter(change -> change.getString("author")
                                .equals(client.organization().value()))
                        .noneMatch(change -> MISSING_CONTENT.contains(change.getString("content"))));
    }

    public List<ReadAccessCanary> markers() {
        return List.copyOf(markers);
    }

    private static boolean isCommitted(JsonObject report) {
        return report.getString("state").equals("committed");
    }

    private static String newMarker() {
        return "Kanarie" + UUID.randomUUID().toString().replace("-", "");
    }

    private static JsonObject json(byte[] resource) {
        return new JsonObject(Buffer.buffer(resource));
    }

    private static Stream<JsonObject> objects(JsonArray list) {
        return IntStream.range(0, list.size()).mapToObj(list::getJsonObject);
    }

    /** Waits until all scenarios are complete, and fails if any of them failed. */
    @Override
    public void close() {
        try {
            scenarios.forEach(CompletableFuture::join);
        } finally {
            threads.shutdownNow();
        }
    }
}

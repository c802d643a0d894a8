package health.countersign.lab;

import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.verify.LedgerLanesVerifier;
import health.countersign.app.verify.LedgerReport;
import health.countersign.client.Change;
import health.countersign.client.ChangeEvent;
import health.countersign.client.EventStream;
import health.countersign.client.ProblemException;
import health.countersign.client.Subscription;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.client.AcceptedChange;
import health.countersign.lab.demo.DemoClientSession;
import health.countersign.ledger.Ed25519;
import health.countersign.processes.ChildJvmProcess;
import health.countersign.processes.LongRunning;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills the whole consortium with SIGKILL while changes are in flight. */
@LongRunning
class KilledProgramIT {
    private static final OrganizationId AUTHOR = new OrganizationId("hospital-a");
    private static final int CARDS = 4;
    private static final int CHANGES_PER_CARD = 20;
    private static final int COMMITTED_BEFORE = 20;

    /** The changes that a service accepted. The key is a change id, and the value is the id of that change's card. */
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();

    private final Map<String, String> patients = new ConcurrentHashMap<>();

    @TempDir
    private Path directory;

    @Test
    void nothingAcknowledgedIsLostAndNothingIsCommittedTwice() throws Exception {
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("data"));

        StreamedEvents before = new StreamedEvents();
        String killedCard;
        String cardBefore;
        try (ChildJvmProcess program = up(files);
                DemoClientSession demoSession = new DemoClientSession(files)) {
            assertThat(demoSession.listenAsAuthors().features()).isEqualTo(ProtocolFeature.supportedNames());
            EventStream stream = follow(files, demoSession, "start", before);
            killedCard = openAndCommit(demoSession.clients());
            // Wait for the card to update: the stream may report a commit before this organization has applied it.
            cardBefore =
                    until(() -> card(demoSession.clients(), killedCard), card -> !card.contains("\"unconfirmed\":[{"));
            IntStream.range(0, CARDS).forEach(card -> load(demoSession.clients()));
            until(() -> before.committed().size() >= COMMITTED_BEFORE);
            stream.close();
            program.kill();
        }

        Map<String, String> accepted = new HashMap<>(acknowledged);
        StreamedEvents after = new StreamedEvents();
        try (ChildJvmProcess program = up(files);
                DemoClientSession demoSession = new DemoClientSession(files)) {
            EventStream stream = follow(files, demoSession, before.cursor(), after);
            assertThat(program.process().isAlive()).isTrue();
            until(() -> allCommitted(demoSession.clients(), accepted));
            until(() -> after.committedWith(before).containsAll(accepted.keySet()));

            assertThat(card(demoSession.clients(), killedCard)).isEqualTo(cardBefore);
            assertThat(after.committed()).doesNotContainAnyElementsOf(before.committed());
            assertThat(after.committedWith(before)).doesNotHaveDuplicates();
            LedgerReport ledger = audit(demoSession.clients());
            assertThat(ledger.isValid()).isTrue();
            assertThat(ledger.lanes().stream().mapToLong(lane -> lane.changes()).sum())
                    .isGreaterThanOrEqualTo(accepted.size());
            assertThat(commitsOnceMore(demoSession.clients(), killedCard)).isTrue();
            stream.close();
        }
    }

    private ChildJvmProcess up(ConsortiumDirectoryLayout files) {
        ChildJvmProcess program = ChildJvmProcess.start(
                directory,
                LabMain.class,
                "up",
                "--free-ports",
                "--dir",
                files.directory().toString());
        program.awaitOutput("up after");
        return program;
    }

    private static EventStream follow(
            ConsortiumDirectoryLayout files,
            DemoClientSession demoSession,
            String from,
            StreamedEvents streamedEvents) {
        LocalKeyTokenIssuer issuer = LocalKeyTokenIssuer.of(files);
        return EventStream.follow(
                        demoSession.clients().vertx(),
                        new Subscription(
                                List.of(demoSession.clients().addresses().notification()), new JsonObject(), from),
                        () -> Future.succeededFuture(issuer.token(AUTHOR, "test", LocalTokenScopes.ALL)),
                        streamedEvents)
                .await();
    }

    /** Opens a card whose patient differs from those of the load, which would otherwise add a duplicate warning. */
    private String openAndCommit(ConsortiumClients clients) {
        JsonObject demographics = JsonObject.of(
                "name", JsonArray.of(JsonObject.of("family", "Unique")), "gender", "male", "birthDate", "1955-07-01");
        AcceptedChange opened = open(clients, demographics).await();
        assertThat(clients.outcomes().of(opened.change()).await().isCommitted()).isTrue();
        return opened.card();
    }

    private Future<AcceptedChange> open(ConsortiumClients clients, JsonObject demographics) {
        String patient = UUID.randomUUID().toString();
        JsonObject resource = new JsonObject(Buffer.buffer(FhirSamples.patient(patient))).mergeIn(demographics);
        Change opening = Change.of("new").entry(resource.toBuffer());
        return clients.members()
                .open(AUTHOR, opening, UUID.randomUUID().toString())
                .map(AcceptedChange::of)
                .onSuccess(opened -> patients.put(opened.card(), patient));
    }

    private Future<AcceptedChange> change(ConsortiumClients clients, String card) {
        byte[] finding = FhirSamples.observation(UUID.randomUUID().toString(), patients.get(card), 70);
        String key = UUID.randomUUID().toString();
        return clients.retrying()
                .send(() ->
                        clients.members().submit(AUTHOR, card, Change.of("load").entry(finding), key))
                .map(AcceptedChange::of);
    }

    /**
     * Creates a card and submits changes to it. Each change is sent once the previous one is acknowledged, without
     * waiting for its commit.
     */
    private void load(ConsortiumClients clients) {
        open(clients, JsonObject.of()).onSuccess(opened -> {
            acknowledged.put(opened.change(), opened.card());
            load(clients, opened.card(), CHANGES_PER_CARD);
        });
    }

    private void load(ConsortiumClients clients, String card, int left) {
        if (left > 0) {
            change(clients, card).onSuccess(accepted -> {
                acknowledged.put(accepted.change(), card);
                load(clients, card, left - 1);
            });
        }
    }

    private static boolean allCommitted(ConsortiumClients clients, Map<String, String> changes) {
        return changes.keySet().stream()
                .allMatch(change -> clients.retrying()
                        .send(() -> clients.members().proposal(AUTHOR, change))
                        .await()
                        .json()
                        .getString("state", "")
                        .equals("committed"));
    }

    private static String card(ConsortiumClients clients, String card) {
        return clients.members().card(AUTHOR, card).await().json().encode();
    }

    private static LedgerReport audit(ConsortiumClients clients) {
        return new LedgerLanesVerifier(clients.vertx(), clients.consortium(), clients.ledger(), Ed25519.preferred())
                .run(stage -> {})
                .await();
    }

    private boolean commitsOnceMore(ConsortiumClients clients, String card) {
        return change(clients, card)
                .compose(accepted -> clients.outcomes().of(accepted.change()))
                .await()
                .isCommitted();
    }

    /** Records the events that the stream delivered. */
    private static final class StreamedEvents implements EventStream.Listener {
        private final List<ChangeEvent> events = new CopyOnWriteArrayList<>();

        @Override
        public void event(ChangeEvent event) {
            events.add(event);
        }

        @Override
        public void gap(JsonObject missing) {
            throw new AssertionError(missing.encode());
        }

        @Override
        public void ended(ProblemException refused) {
            throw refused;
        }

        String cursor() {
            return events.get(events.size() - 1).cursor();
        }

        List<String> committed() {
            return events.stream()
                    .filter(event -> event.step().equals("committed"))
                    .map(ChangeEvent::change)
                    .toList();
        }

        List<String> committedWith(StreamedEvents other) {
            List<String> both = new ArrayList<>(other.committed());
            both.addAll(committed());
            return both;
        }
    }
}

package health.countersign.lab.leak;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.leak.CommittedChanges.Change;
import health.countersign.lab.leak.TestCaller.Kind;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the event streams notify each organization of exactly the changes that it should be notified of, and
 * never deliver the content of a change.
 */
final class StreamLeakCheck {

    private final ConsortiumClients clients;
    private final CanaryRegistry canaries;
    private final CommittedChanges committedChanges;

    StreamLeakCheck(ConsortiumClients clients, CanaryRegistry canaries, CommittedChanges committedChanges) {
        this.clients = clients;
        this.canaries = canaries;
        this.committedChanges = committedChanges;
    }

    /**
     * Checks which events each caller receives. Each caller subscribes twice: once without a filter, and once with a
     * filter that explicitly asks for every section and card.
     */
    void check(List<TestCaller> callers) {
        JsonObject greedy = json(
                "{sections: ?, cards: ?}",
                new JsonArray(Stream.of(Section.values()).map(Section::wire).toList()),
                new JsonArray(List.copyOf(committedChanges.cards().keySet())));
        List<StreamCapture> captures = new ArrayList<>();
        try {
            callers.stream()
                    .filter(caller -> caller.kind() != Kind.SCOPELESS)
                    .forEach(caller -> captures.add(StreamCapture.open(
                            clients.vertx(), clients.addresses().notification(), caller, greedy)));
            captures.forEach(capture -> eventually(() -> check(capture)));
        } finally {
            captures.forEach(StreamCapture::close);
        }
    }

    private void check(StreamCapture capture) {
        Set<String> expected = capture.isMember() ? expectedChanges(capture.organization()) : Set.of();
        assertThat(capture.isRefused()).as("%s is sent away", capture).isEqualTo(!capture.isMember());
        assertThat(capture.committedBySocket())
                .as("changes of which %s hears by websocket", capture)
                .isEqualTo(expected);
        assertThat(capture.committedByEvents())
                .as("changes of which %s hears by events", capture)
                .isEqualTo(expected);
        assertThat(canaries.scanner().find(capture.bytes()))
                .as("a content that %s hears", capture)
                .isEmpty();
    }

    private Set<String> expectedChanges(OrganizationId listener) {
        return committedChanges.changes().stream()
                .filter(change -> isNotified(listener, change))
                .map(Change::id)
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether an organization should be notified of a change. The organization must be a party of the card. It
     * must also be the change's author, be one of the change's reviewers, or have read access to the change's section.
     * For a claim, its provider, its office and its payer are notified instead.
     */
    private boolean isNotified(OrganizationId listener, Change change) {
        ConsortiumDocument document = clients.consortium().document();
        if (change.section().holdsClaims()) {
            return !new ClaimAudience(document).excludes(listener, change.section());
        }
        return canaries.isParty(listener, change.parties())
                && (change.author().equals(listener)
                        || document.reads(listener, change.section())
                        || document.resolve(change.section(), change.parties(), change.author())
                                .organizations()
                                .contains(listener));
    }
}

package health.countersign.lab.demo;

import health.countersign.app.submit.EntryResult;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Checks the outcomes reported by the event stream against the organizations' REST APIs. */
final class OutcomeCrossCheck {
    private static final int CONCURRENCY = 32;

    private final ConsortiumClients clients;
    private final List<OrganizationId> organizations;

    OutcomeCrossCheck(ConsortiumClients clients, List<OrganizationId> organizations) {
        this.clients = clients;
        this.organizations = List.copyOf(organizations);
    }

    /**
     * Checks that each change's import result matches its status in the REST API, and returns a message for each
     * mismatch. Each change is looked up at just one organization. The lookups are spread over all organizations.
     */
    Future<List<String>> differences(List<EntryResult> results) {
        Set<String> seen = new HashSet<>();
        ConcurrentLinkedQueue<EntryResult> waiting = new ConcurrentLinkedQueue<>(results.stream()
                .filter(result -> !result.change().isEmpty() && seen.add(result.change() + " " + result.isOnCard()))
                .toList());
        List<String> differences = java.util.Collections.synchronizedList(new ArrayList<>());
        List<Future<Void>> workers = new ArrayList<>();
        for (int worker = 0; worker < CONCURRENCY; worker++) {
            OrganizationId organization = organizations.get(worker % organizations.size());
            workers.add(SequentialFutures.repeat(() -> checkNext(waiting, organization, differences)));
        }
        return Future.all(workers).map(all -> List.copyOf(differences));
    }

    /** Returns false if no result was left to check. */
    private Future<Boolean> checkNext(
            ConcurrentLinkedQueue<EntryResult> waiting, OrganizationId organization, List<String> differences) {
        EntryResult result = waiting.poll();
        if (result == null) {
            return Future.succeededFuture(false);
        }
        return clients.retrying()
                .send(() -> clients.members().proposal(organization, result.change()))
                .map(reply -> {
                    String state = reply.isSuccess()
                            ? reply.json().getString("state", "?")
                            : reply.problem().toString();
                    if (result.isOnCard() != state.equals("committed")) {
                        differences.add(
                                ("the service of %s reports a different status for change %s than the import did:"
                                                + " %s")
                                        .formatted(organization, result.change(), state));
                    }
                    return true;
                });
    }
}

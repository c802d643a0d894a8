package health.countersign.lab.attack;

import health.countersign.client.Change;
import health.countersign.client.Response;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.client.AcceptedChange;
import health.countersign.lab.client.OutcomeCollector.Outcome;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;

/**
 * The card that simulated attacks target: a fictitious patient with a committed Encounter, Observation and Claim.
 *
 * @param opening the change that created the card
 * @param observation the change that added the Observation
 * @param transaction the ledger transaction that contains the Observation's change
 * @param claim the change that added the Claim
 * @param visitCitation the proof, included with the Claim, that the Encounter was committed
 */
public record TargetCard(
        CardId card,
        String patient,
        ChangeId opening,
        String observationId,
        ChangeId observation,
        String transaction,
        String claimId,
        ChangeId claim,
        Buffer visitCitation) {

    /** Creates the card and its entries. The future completes when all of them are committed. */
    public static Future<TargetCard> create(ConsortiumClients clients, ScenarioRoleSelector roles) {
        return new Builder(clients, roles).create();
    }

    /** Returns a valid change that no member has a reason to refuse. */
    Change validChange() {
        return Change.of("routine check").entry(FhirSamples.observation(FhirSamples.id(), patient, 72));
    }

    /** Holds the state that is needed while the card is being created. */
    private static final class Builder {
        private final ConsortiumClients clients;
        private final ScenarioRoleSelector roles;
        private final String patient = FhirSamples.id();
        private final String visit = FhirSamples.id();
        private final String observation = FhirSamples.id();
        private final String claim = FhirSamples.id();

        Builder(ConsortiumClients clients, ScenarioRoleSelector roles) {
            this.clients = clients;
            this.roles = roles;
        }

        Future<TargetCard> create() {
            Change opening = Change.of("new patient").entry(FhirSamples.patient(patient));
            return clients.open(roles.author(), opening)
                    .compose(opened -> send(roles.author(), opened, change(FhirSamples.encounter(visit, patient)))
                            .compose(visited -> withVisit(opened, visited)));
        }

        private Future<TargetCard> withVisit(AcceptedChange opened, AcceptedChange visited) {
            Future<AcceptedChange> observed =
                    send(roles.author(), opened, change(FhirSamples.observation(observation, patient, 60)));
            Future<Buffer> citation = awaitCommit(visited)
                    .compose(v -> AcceptedChange.requireSuccess(clients.retrying()
                                    .send(() -> clients.members()
                                            .citation(
                                                    roles.author(),
                                                    roles.billing(),
                                                    opened.card(),
                                                    visited.change(),
                                                    "Encounter/" + visit)))
                            .map(Response::body));
            Future<AcceptedChange> claimed = citation.compose(cited -> send(
                    roles.billing(),
                    opened,
                    change(FhirSamples.claim(claim, patient, visit)).citation(cited)));
            return Future.all(observed.compose(this::awaitCommit), claimed.compose(this::awaitCommit))
                    .map(all -> new TargetCard(
                            new CardId(opened.card()),
                            patient,
                            new ChangeId(opened.change()),
                            observation,
                            new ChangeId(observed.result().change()),
                            ((Outcome) all.resultAt(0)).event().data().getString("transaction"),
                            claim,
                            new ChangeId(claimed.result().change()),
                            citation.result()));
        }

        private static Change change(byte[] resource) {
            return Change.of("care").entry(resource);
        }

        private Future<AcceptedChange> send(OrganizationId author, AcceptedChange opened, Change change) {
            return AcceptedChange.requireSuccess(clients.submit(author, opened.card(), change))
                    .map(AcceptedChange::of);
        }

        private Future<Outcome> awaitCommit(AcceptedChange change) {
            return clients.outcomes()
                    .of(change.change())
                    .compose(outcome -> outcome.isCommitted()
                            ? Future.succeededFuture(outcome)
                            : Future.failedFuture("a valid change was not committed: " + outcome.code() + " "
                                    + clients.outcomes().refusals(change.change())));
        }
    }
}

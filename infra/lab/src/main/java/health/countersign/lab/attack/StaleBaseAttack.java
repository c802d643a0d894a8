package health.countersign.lab.attack;

import health.countersign.client.Change;
import health.countersign.client.Response;
import health.countersign.lab.client.OutcomeCollector.Outcome;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/**
 * A simulated attack that tries to overwrite a newer version of an Observation. It submits two corrections that are
 * both based on the original version. The second correction must be refused.
 */
final class StaleBaseAttack extends Attack {
    StaleBaseAttack() {
        super(
                "a change based on a stale version",
                "an Observation is corrected twice, and the second correction is still based on the"
                        + " original version",
                "the first correction is committed, and the second is refused as stale");
    }

    @Override
    Result run(AttackToolkit context) throws Exception {
        Outcome first = context.outcome(correct(context, 61));
        if (!first.isCommitted()) {
            return Result.succeeded("the first, valid correction was not committed: " + first.code());
        }
        return context.expectFailure(correct(context, 62));
    }

    private static Future<Response> correct(AttackToolkit context, double value) {
        TargetCard victim = context.victim();
        Change change = Change.of("correction")
                .entry(FhirSamples.observation(victim.observationId(), victim.patient(), value))
                .with(
                        "bases",
                        new JsonObject()
                                .put(
                                        "Observation/" + victim.observationId(),
                                        victim.observation().hex()));
        return context.clients().submit(context.roles().author(), victim.card().value(), change);
    }
}

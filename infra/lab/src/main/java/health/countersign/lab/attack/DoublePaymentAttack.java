package health.countersign.lab.attack;

import health.countersign.client.Change;
import health.countersign.client.Response;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A simulated attack that submits the same payment twice concurrently, under different resource ids. Only one may be
 * committed.
 */
final class DoublePaymentAttack extends Attack {
    DoublePaymentAttack() {
        super(
                "the same payment submitted twice concurrently",
                "two notices for the same claim payment are submitted concurrently under different ids",
                "one payment is committed and the other is refused");
    }

    @Override
    Result run(AttackToolkit context) throws Exception {
        List<Future<Response>> sent = List.of(pay(context), pay(context));
        List<String> refused = new ArrayList<>();
        for (Future<Response> each : sent) {
            Optional.of(context.expectFailure(each))
                    .filter(Result::blocked)
                    .map(Result::reason)
                    .ifPresent(refused::add);
        }
        return refused.size() == 1
                ? Result.blocked("one payment was committed and the other was refused: " + refused.get(0))
                : Result.succeeded("expected one of the two payments to be refused, but %d were refused: %s"
                        .formatted(refused.size(), refused));
    }

    private static Future<Response> pay(AttackToolkit context) {
        TargetCard victim = context.victim();
        Change payment = Change.of("payment").entry(FhirSamples.payment(FhirSamples.id(), victim.claimId()));
        return context.clients().submit(context.roles().billing(), victim.card().value(), payment);
    }
}

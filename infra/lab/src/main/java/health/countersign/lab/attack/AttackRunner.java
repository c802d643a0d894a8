package health.countersign.lab.attack;

import health.countersign.app.console.StallMonitor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;

/** Runs all attacks in sequence. */
public final class AttackRunner {
    private final CollusiveBatchSigningAttack dishonestSeals = new CollusiveBatchSigningAttack();
    private final List<Attack> all = List.of(
            new TooFewApprovalsAttack(),
            new ForgedApprovalAttack(),
            new ApprovalAsSealAttack(),
            new StaleBaseAttack(),
            new ReplayedProposalAttack(),
            new PhantomClaimAttack(),
            new DoublePaymentAttack(),
            new ForeignClaimAttack(),
            new WrongLaneAttack(),
            new DirectLedgerWriteAttack(),
            dishonestSeals);

    /** The report of a run, which lists the attacks and their results. Each result has the same index as its attack. */
    public record Report(List<Attack> attacks, List<Attack.Result> results) {
        public Report {
            attacks = List.copyOf(attacks);
            results = List.copyOf(results);
        }

        /** Returns the number of attacks that were blocked. */
        public long blockedCount() {
            return results.stream().filter(Attack.Result::blocked).count();
        }
    }

    /**
     * Returns the id of the invalid change that an attack managed to write to the ledger, if any. The change stays
     * there permanently, and ledger verification must report it.
     */
    public Optional<String> flawedChange() {
        return dishonestSeals.flawedChange();
    }

    /** Runs every attack. An attack that cannot be carried out counts as not blocked. */
    public Report run(AttackToolkit context, StallMonitor stalls, BiConsumer<Attack, Attack.Result> listener) {
        List<Attack.Result> results = new ArrayList<>();
        for (Attack attack : all) {
            Attack.Result result = runOne(attack, context, stalls);
            results.add(result);
            listener.accept(attack, result);
        }
        return new Report(all, results);
    }

    private static Attack.Result runOne(Attack attack, AttackToolkit context, StallMonitor stalls) {
        try {
            return stalls.during("the organizations to react to " + attack.name(), () -> attack.run(context));
        } catch (TimeoutException timeout) {
            return Attack.Result.succeeded("timed out waiting for the result of the attack");
        } catch (Exception failure) {
            // If the attack itself throws, report it as "not blocked". An attack that did not run proves nothing about
            // the defenses.
            return Attack.Result.succeeded("the attack could not be carried out: " + failure);
        }
    }
}

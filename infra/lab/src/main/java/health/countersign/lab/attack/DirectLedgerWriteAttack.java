package health.countersign.lab.attack;

import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Signature;
import health.countersign.ledger.Asset;
import health.countersign.ledger.Base58;
import health.countersign.ledger.Fulfillment;
import health.countersign.ledger.LaneTransactionBuilder;
import health.countersign.ledger.Ledger;
import health.countersign.ledger.Output;
import health.countersign.ledger.SigningKey;
import health.countersign.ledger.SpendingCondition;
import health.countersign.ledger.Transaction;
import health.countersign.ledger.TransactionBody;
import health.countersign.ledger.UnsignedInput;
import health.countersign.ledger.UnsignedTransaction;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * A simulated attack in which one member writes directly to the ledger. The member first tries to append a batch that
 * only it has signed. It then creates a rogue lane, which the other members never agreed to.
 */
final class DirectLedgerWriteAttack extends Attack {
    DirectLedgerWriteAttack() {
        super(
                "an unapproved transaction written directly to the ledger",
                "one member sends a batch that only it has signed, then creates a rogue lane that the"
                        + " other members never agreed to",
                "the ledger rejects the batch; it stores the rogue lane, but verification reports that"
                        + " the lane is not the consortium's");
    }

    @Override
    Result run(AttackToolkit context) throws Exception {
        UnsignedTransaction draft = context.draft(
                new EndorsedChange(context.unseenProposal(context.forger().garbage()), List.of(), List.of()));
        SigningKey memberKey = context.forger().sealKey(context.roles().author());
        Optional<String> error = context.tryPost(draft, member -> memberKey.sign(draft.message()));
        if (error.isEmpty()) {
            return Result.succeeded("the ledger accepted a batch with only one signature");
        }
        Transaction lane = rogueGenesis(context, memberKey);
        context.await(postIfAbsent(context, lane));
        if (!context.validChangeCommits()) {
            return Result.succeeded("a valid change was not committed after the attack");
        }
        return context.await(context.clients().audit()).foreign().contains(lane.id())
                ? Result.blocked(("the ledger rejected the batch: %s; verification reports that the attacker's lane"
                                + " does not belong to the consortium")
                        .formatted(error.get()))
                : Result.succeeded("ledger verification failed to detect the lane that the attacker created");
    }

    /** Returns a transaction that imitates the first transaction of a lane but is signed by only one member. */
    private static Transaction rogueGenesis(AttackToolkit context, SigningKey key) {
        String owner = Base58.encode(key.publicKey().bytes());
        Asset agreed = new LaneTransactionBuilder(context.clients().consortium().document())
                .genesis(context.lane(context.victim().card()))
                .asset();
        TransactionBody body = TransactionBody.of(
                agreed,
                List.of(new UnsignedInput(List.of(owner), Optional.empty())),
                null,
                List.of(Output.of(new SpendingCondition.Key(owner))));
        Signature signature = key.sign(body.message(0));
        return body.withFulfillments(List.of(new Fulfillment.Signed(owner, signature)));
    }

    /**
     * Creates a lane that belongs to the attacker and that the other members never agreed to. This method writes the
     * lane's first transaction to the ledger and waits for the commit. It does nothing if an earlier demo run already
     * created the lane.
     */
    private static Future<Void> postIfAbsent(AttackToolkit context, Transaction lane) {
        Ledger ledger = context.clients().ledger();
        return ledger.find(lane.id())
                .compose(found -> found.isPresent()
                        ? Future.succeededFuture()
                        : ledger.post(lane).compose(posted -> awaitCommit(context, lane.id())));
    }

    private static Future<Void> awaitCommit(AttackToolkit context, String transaction) {
        return context.clients()
                .ledger()
                .find(transaction)
                .compose(found -> found.isPresent()
                        ? Future.succeededFuture()
                        : context.clients().vertx().timer(20).compose(later -> awaitCommit(context, transaction)));
    }
}

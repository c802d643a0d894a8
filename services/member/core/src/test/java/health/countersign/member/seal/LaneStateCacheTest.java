package health.countersign.member.seal;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.LaneState;
import health.countersign.domain.Proposal;
import health.countersign.domain.TouchKey;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.seal.LaneStateCache.Step;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.LaneHeadTable;
import health.countersign.store.ledger.LaneHeadTable.Head;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class LaneStateCacheTest extends InMemoryConsortiumTestBase {
    private static final int LANE = 0;

    /**
     * Checks that two replicas that share a database both see the lane's latest transaction. The replica that stored
     * the transaction must see it even if that replica reads from an outdated database snapshot.
     */
    @Test
    void replicaSeesOwnStepsAndReloadsAfterOthers() throws Exception {
        InMemoryConsortium.MemberNode clinic = consortium.member("clinic");
        clinic.run(session -> new LaneHeadTable(session).begin(LANE, new Head(head(0), 0, 0)));
        List<LaneStateCache> replicas = List.of(new LaneStateCache(LANE), new LaneStateCache(LANE));
        Random random = new Random(5);
        for (int seq = 1; seq <= 30; seq++) {
            LaneStateCache writer = replicas.get(random.nextInt(2));
            String before = head(seq - 1);
            String head = latest(clinic, writer, LaneState::head);
            assertThat(head).isEqualTo(before);

            ProposalSubmitted opening = hospital.sign(InMemoryConsortium.opening(CardId.random()));
            Head next = new Head(head(seq), seq, seq);
            Proposal proposal = opening.proposal();
            boolean known = clinic.read(outdated -> {
                assertThat(new LaneHeadTable(outdated).head(LANE))
                        .map(Head::transaction)
                        .contains(before);
                consortium.commit(opening, Set.of("clinic"));
                clinic.write(session -> new LaneHeadTable(session).advance(LANE, new Head(before, 0, 0), next));
                boolean reloads = random.nextInt(4) == 0;
                if (reloads) {
                    latest(clinic, writer, LaneState::head); // Sometimes load the update by reading before advance().
                }
                writer.advance(new Step(before, next.transaction(), List.of(proposal), 1));

                Function<SqlSession, Boolean> check =
                        session -> writer.withState(session, false, state -> shows(state, next, proposal));
                return reloads ? clinic.read(check) : check.apply(outdated);
            });
            assertThat(known).isTrue();
            for (LaneStateCache replica : replicas) {
                boolean learned = latest(clinic, replica, state -> shows(state, next, proposal));
                assertThat(learned).isTrue();
            }
        }
    }

    private static <T> T latest(
            InMemoryConsortium.MemberNode node, LaneStateCache lane, Function<LaneState, T> action) {
        return node.read(session -> lane.withState(session, true, action));
    }

    private static boolean shows(LaneState state, Head head, Proposal opening) {
        CardId card = opening.header().card();
        return state.head().equals(head.transaction())
                && state.seq() == head.seq()
                && state.committed(opening.id())
                && state.parties(card).isPresent()
                && state.current(card, TouchKey.structural(card, TouchKey.CARD)).equals(Optional.of(opening.id()));
    }

    private static String head(int seq) {
        return "%064x".formatted(seq);
    }
}

package health.countersign.member.readmodel;

import health.countersign.store.engine.SqlSession;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A test listener that records which lanes have entered a new epoch. */
final class RecordingEpochListener implements EpochListener {
    final List<Integer> entering = new CopyOnWriteArrayList<>();
    final List<Integer> entered = new CopyOnWriteArrayList<>();

    @Override
    public void onEntering(SqlSession session, int lane) {
        entering.add(lane);
    }

    @Override
    public void onEntered(int lane) {
        entered.add(lane);
    }
}

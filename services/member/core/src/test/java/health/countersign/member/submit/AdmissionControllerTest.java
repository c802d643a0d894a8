package health.countersign.member.submit;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AdmissionControllerTest {
    private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);

    private final Deque<ChangeId> open = new ArrayDeque<>();
    private long now;
    private long last;
    private long ledger;
    private final AdmissionController controller = new AdmissionController(() -> now, () -> ledger);

    @Test
    void rejectsLoadAboveDecisionRate() {
        int accepted = 0;
        for (int millisecond = 0; millisecond < 20_000; millisecond++) {
            now += MILLISECOND;
            if (millisecond % 5 == 0 && submit(Section.MEDICAL)) { // 200 submissions per second
                accepted++;
            }
            if (millisecond % 20 == 0) { // Simulate a rate of 50 decided changes per second.
                decide();
            }
        }

        assertThat(accepted).isBetween(20 * 50, 20 * 50 + 2 * 50 + AdmissionController.BURST_CAPACITY);
        assertThat(open).hasSizeBetween(AdmissionController.MIN_CAPACITY, 3 * 50);
    }

    @Test
    void admitsLoadThatMatchesDecisionRate() {
        for (int change = 0; change < 5_000; change++) {
            now += 5 * MILLISECOND;

            assertThat(submit(Section.MEDICAL)).isTrue();

            if (open.size() > 200) { // each change is decided after one second
                decide();
            }
        }
    }

    @Test
    void backlogFromSlowStartDrains() {
        for (int millisecond = 0; millisecond < 60_000; millisecond++) {
            now += MILLISECOND;
            if (millisecond % 5 == 0) { // 200 submissions per second
                submit(Section.MEDICAL);
            }
            if (millisecond > 5_000 && millisecond % 20 == 0) { // 50 decisions per second, starting after 5 seconds
                decide();
            }
        }

        assertThat(open).hasSizeBetween(AdmissionController.MIN_CAPACITY, 2 * 50);
    }

    @Test
    void slowLedgerRaisesLimit() {
        ledger = 5_000 * MILLISECOND;
        for (int millisecond = 0; millisecond < 60_000; millisecond++) {
            now += MILLISECOND;
            if (millisecond % 10 == 0) { // 100 submissions per second
                assertThat(submit(Section.MEDICAL)).isTrue();
            }
            if (millisecond % 5_000 == 0) {
                List.copyOf(open).forEach(change -> decide());
            }
        }
    }

    @Test
    void burstIsLimitedUntilFirstDecisions() {
        for (int millisecond = 0; millisecond < 8_000; millisecond++) {
            now += MILLISECOND;
            if (millisecond % 5 == 0) { // 200 submissions per second
                submit(Section.MEDICAL);
            }
        }

        assertThat(open).hasSizeBetween(200, 2 * 200);
    }

    @Test
    void liftsLimitWhileReviewersAreUnavailable() {
        submit(Section.INSURANCE);
        now += 15_000 * MILLISECOND;
        for (int change = 0; change < 5_000; change++) {
            now += 10 * MILLISECOND;

            assertThat(submit(Section.INSURANCE)).isTrue();
        }
    }

    @Test
    void stalledSectionDoesNotBlockOtherSections() {
        for (int change = 0; change < 1_000; change++) {
            now += 10 * MILLISECOND;
            submit(Section.INSURANCE);
            open.clear();

            assertThat(submit(Section.MEDICAL)).isTrue();
            decide();
        }
    }

    @Test
    void lowPriorityCallersLeaveRoomForOthers() {
        for (int millisecond = 0; millisecond < 60_000; millisecond++) {
            now += MILLISECOND;
            if (controller.admitLowPriority(Section.MEDICAL)) { // 1,000 attempts per second
                signed(Section.MEDICAL);
            }
            if (millisecond % 20 == 0) { // Simulate a rate of 50 decided changes per second.
                decide();
            }
        }

        assertThat(submit(Section.MEDICAL)).isTrue();
    }

    private boolean submit(Section section) {
        if (!controller.admit(section)) {
            return false;
        }
        signed(section);
        return true;
    }

    private void signed(Section section) {
        ChangeId change = new ChangeId("%064x".formatted(last++));
        controller.onSigned(section, change);
        open.add(change);
    }

    private void decide() {
        if (!open.isEmpty()) {
            controller.onDecided(open.remove());
        }
    }
}

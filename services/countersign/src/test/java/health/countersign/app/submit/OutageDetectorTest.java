package health.countersign.app.submit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OutageDetectorTest {
    private final OutageDetector outages = new OutageDetector();

    @Test
    void lateSuccessFromBeforeTheOutageDoesNotHideIt() {
        OutageDetector.Attempt early = outages.startAttempt();
        failAttempts(15);
        outages.recordAttempt(early, false);
        assertThat(outages.isStopped()).isFalse();

        failAttempts(1);

        assertThat(outages.isStopped()).isTrue();
    }

    @Test
    void successAfterFailuresRestartsTheCount() {
        failAttempts(15);
        outages.recordAttempt(outages.startAttempt(), false);
        failAttempts(15);

        assertThat(outages.isStopped()).isFalse();
        assertThat(outages.hasAnyFailure()).isTrue();
    }

    private void failAttempts(int count) {
        for (int i = 0; i < count; i++) {
            outages.recordAttempt(outages.startAttempt(), true);
        }
    }
}

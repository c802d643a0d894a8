package health.countersign.validator.lane;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs random lane scenarios and checks them with an oracle that is independent of the state machine's implementation.
 */
@Tag("campaign")
class LaneStateMachinePropertyTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
    void draftsAreSealableAndNoProposalIsStuckInAnyOrder(long seed) {
        RandomLaneScenario scenario = new RandomLaneScenario(new Random(seed), true);

        scenario.run(600);
        scenario.settle();

        new LaneScenarioChecker(scenario).verify();
    }

    @ParameterizedTest
    @ValueSource(longs = {21, 22, 23, 24, 25, 26, 27, 28, 29, 30})
    void firstQuorumWinsWhenTopicsAreReadInTimeOrder(long seed) {
        RandomLaneScenario scenario = new RandomLaneScenario(new Random(seed), false);

        scenario.run(600);
        scenario.settle();

        LaneScenarioChecker oracle = new LaneScenarioChecker(scenario);
        oracle.verify();
        oracle.verifyWinners();
    }

    @ParameterizedTest
    @ValueSource(longs = {31, 32, 33, 34, 35})
    void restartBeforeEachEventGivesSameOutput(long seed) {
        RandomLaneScenario straight = new RandomLaneScenario(new Random(seed), true);
        RandomLaneScenario reopened = new RandomLaneScenario(new Random(seed), true).reopening();

        straight.run(300);
        reopened.run(300);

        assertThat(reopened.lane.published).isEqualTo(straight.lane.published);
        assertThat(reopened.lane.violations).isEqualTo(straight.lane.violations);
    }
}

package health.countersign.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class FreePortAllocatorTest {
    /**
     * The number of ports that the test's child process reserves. The number is large, so that the test almost
     * certainly fails if the allocator ignores reservations.
     */
    private static final int THEIRS = 1_000;

    private static final int OURS = 200;

    @Test
    void neverReturnsPortReservedByAnotherProcess() throws IOException {
        Process other = new ProcessBuilder(
                        JavaCommandBuilder.command(PortHolderProcess.class.getName(), List.of(), List.of()))
                .start();
        try (BufferedReader output = other.inputReader()) {
            List<Integer> theirs =
                    output.lines().limit(THEIRS).map(Integer::valueOf).toList();

            List<Integer> ours = FreePortAllocator.take(OURS);

            assertThat(theirs).hasSize(THEIRS);
            assertThat(ours).hasSize(OURS).doesNotHaveDuplicates().doesNotContainAnyElementsOf(theirs);
        } finally {
            other.destroyForcibly();
        }
    }

    /** Reserves ports, prints them, and waits. */
    static final class PortHolderProcess {
        private PortHolderProcess() {}

        public static void main(String... arguments) throws IOException {
            FreePortAllocator.take(THEIRS).forEach(System.out::println);
            System.in.readAllBytes();
        }
    }
}

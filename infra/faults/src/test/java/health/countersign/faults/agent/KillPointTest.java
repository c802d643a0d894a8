package health.countersign.faults.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import net.bytebuddy.description.method.MethodDescription;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that the target method of each kill point (a place where a test can crash the process) exists. If such a
 * method were renamed, the crash would silently never happen.
 */
class KillPointTest {
    @ParameterizedTest
    @EnumSource
    void targetMethodExists(KillPoint point) throws Exception {
        Class<?> type = Class.forName(point.type(), false, getClass().getClassLoader());

        assertThat(Arrays.stream(type.getDeclaredMethods())
                        .map(MethodDescription.ForLoadedMethod::new)
                        .filter(point.methods()::matches))
                .isNotEmpty();
        assertThat(point.programs()).isNotEmpty();
    }
}

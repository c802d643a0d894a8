package health.countersign.faults.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import net.bytebuddy.description.method.MethodDescription;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that every kill point refers to an existing method. A kill point names a method at which a test crashes the
 * process. If that method were renamed, the test would silently run without the crash.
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

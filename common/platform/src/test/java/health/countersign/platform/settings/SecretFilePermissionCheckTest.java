package health.countersign.platform.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretFilePermissionCheckTest {
    @ParameterizedTest
    @CsvSource({"r--r-----, true", "rw-r-----, true", "r--r--r--, false", "rw-rw----, false", "r-xr-----, false"})
    void rootOwnedFileMayBeGroupReadableOnly(String permissions, boolean expected) {
        assertThat(SecretFilePermissionCheck.isPrivate(PosixFilePermissions.fromString(permissions), true))
                .isEqualTo(expected);
    }
}

package health.countersign.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.http.TransientFailure;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

class StoreUnavailableExceptionTest {
    @ParameterizedTest
    @CsvSource({
        "08006, true",
        "25P03, true",
        "40001, true",
        "40P01, true",
        "53100, true",
        "53300, true",
        "55P03, true",
        "57014, true",
        "57P03, true",
        "08004, false",
        "23505, false",
        "42501, false",
        ", false"
    })
    void classifiesTransientSqlStates(String state, boolean isTransient) {
        StoreException failure = StoreException.of(new SQLException("", state));

        assertThat(failure instanceof TransientFailure).isEqualTo(isTransient);
    }

    @ParameterizedTest
    @EnumSource(
            value = SQLiteErrorCode.class,
            names = {"SQLITE_BUSY", "SQLITE_BUSY_SNAPSHOT", "SQLITE_LOCKED", "SQLITE_FULL", "SQLITE_IOERR_SHMSIZE"})
    void busyOrFullSqliteFileIsTransient(SQLiteErrorCode code) {
        assertThat(StoreException.of(new SQLiteException("", code)))
                .isInstanceOf(TransientFailure.class)
                .hasMessageContaining(code.name());
    }

    @ParameterizedTest
    @EnumSource(
            value = SQLiteErrorCode.class,
            names = {"SQLITE_CORRUPT", "SQLITE_CONSTRAINT_PRIMARYKEY", "SQLITE_ERROR"})
    void otherSqliteErrorsAreNotTransient(SQLiteErrorCode code) {
        assertThat(StoreException.of(new SQLiteException("", code))).isNotInstanceOf(TransientFailure.class);
    }
}

package health.countersign.store.engine;

import java.util.Map;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.exception.FlywayValidateException;

/**
 * The schema migrations of a store. SQLite and PostgreSQL use the same migration files, with placeholders for the SQL
 * that differs.
 *
 * @param placeholders the values of these placeholders for one kind of database
 */
record Migrations(Map<String, String> placeholders) {
    static final Migrations SQLITE = new Migrations(Map.of(
            "text",
            "TEXT",
            "bytes",
            "BLOB",
            "number",
            "INTEGER",
            "now",
            "(CAST(unixepoch('subsec') * 1000 AS INTEGER))",
            "clustered",
            "WITHOUT ROWID",
            "postgres_only",
            "--",
            "immutable_actor",
            """
            CREATE TRIGGER read_records_actor_is_immutable BEFORE UPDATE OF actor ON read_records
                BEGIN SELECT RAISE(ABORT, 'only the query and the purpose of an entry can be redacted'); END;
            """,
            "append_only",
            """
            CREATE TRIGGER read_records_stay BEFORE DELETE ON read_records
                BEGIN SELECT RAISE(ABORT, 'what was read stays recorded'); END;
            CREATE TRIGGER read_records_do_not_change BEFORE UPDATE ON read_records
                BEGIN SELECT RAISE(ABORT, 'what was read stays recorded'); END;
            """,
            "redact_only",
            """
            DROP TRIGGER IF EXISTS read_records_do_not_change;
            CREATE TRIGGER read_records_do_not_change
                BEFORE UPDATE OF number, at, organization, subject, card, hash ON read_records
                BEGIN SELECT RAISE(ABORT, 'only the query and the purpose of an entry can be redacted'); END;
            CREATE TRIGGER read_records_show_redaction BEFORE UPDATE OF what, reason ON read_records
                WHEN instr(NEW.what || coalesce(NEW.reason, ''), '[erased]') = 0
                BEGIN SELECT RAISE(ABORT, 'a redacted entry must contain [erased]'); END;
            """));

    /**
     * The migrations for PostgreSQL. Text columns use the C collation. As a result, ids sort in byte order regardless
     * of the server's locale, and an update of the locale data cannot invalidate indexes.
     */
    static final Migrations POSTGRES = new Migrations(Map.of(
            "text",
            "TEXT COLLATE \"C\"",
            "bytes",
            "BYTEA",
            "number",
            "BIGINT",
            "now",
            "(CAST(extract(epoch FROM clock_timestamp()) * 1000 AS BIGINT))",
            "clustered",
            "",
            "postgres_only",
            "",
            "immutable_actor",
            "",
            "redact_only",
            "",
            "append_only",
            // The "append_only" placeholder is empty for PostgreSQL, because the service's role has no DELETE privilege
            // on the audit log. For SQLite, it creates triggers that prevent the deletion of audit entries.
            ""));

    /** The table that records which migrations have been applied. */
    static final String HISTORY = "flyway_schema_history";

    private static final String FILES = "classpath:health/countersign/store/migration/";

    /**
     * Applies the pending migrations.
     *
     * @throws IllegalStateException if the tables were created by an unreleased build
     */
    static void run(FluentConfiguration migrations) {
        try {
            migrations.load().migrate();
        } catch (FlywayValidateException changed) {
            throw new IllegalStateException(
                    "cannot migrate this read model: it was created by a pre-release build. Delete it;"
                            + " it will be rebuilt from Kafka and the ledger."
                            + " The access audit log is stored separately and is not affected",
                    changed);
        }
    }

    /**
     * Returns the migrations of the read model. They run under the database role with which the data source logs in.
     */
    FluentConfiguration readModel(DataSource source) {
        return of(source, "view");
    }

    /** Returns the migrations of the access audit log. */
    FluentConfiguration auditLog(DataSource source) {
        return of(source, "audit");
    }

    private FluentConfiguration of(DataSource source, String files) {
        return Flyway.configure(Migrations.class.getClassLoader())
                .dataSource(source)
                .locations(FILES + files)
                .placeholders(placeholders)
                .table(HISTORY)
                .loggers("slf4j");
    }
}

package health.countersign.store.engine;

import java.nio.file.Path;
import javax.sql.DataSource;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.FluentConfiguration;

/** The two parts of an organization's database. Each has its own SQLite file or PostgreSQL schema. */
public enum StorePart {
    READ_MODEL,
    AUDIT_LOG;

    /** The table that records the applied migrations of a part. It holds no data of the organization. */
    public static final String MIGRATION_TABLE = Migrations.HISTORY;

    /** Returns the SQLite file of this part. */
    public Path file(ReadModelDatabaseSettings.File settings) {
        return this == READ_MODEL ? settings.file() : settings.auditLogFile();
    }

    /** Returns the PostgreSQL schema of this part. */
    public String schema(PostgresSettings settings) {
        return this == READ_MODEL ? settings.schema() : settings.auditSchema();
    }

    /** Returns the number of the latest migration that was applied to the session's default file or schema. */
    public static int version(SqlSession session) {
        return session.one(
                        "SELECT MAX(CAST(version AS INTEGER)) FROM " + MIGRATION_TABLE + " WHERE success",
                        row -> row.getInt(1))
                .orElseThrow();
    }

    /** Creates this part's tables in an empty SQLite file, as they were at the given migration. */
    public void createInSqlite(DataSource file, int version) {
        create(migrations(Migrations.SQLITE, file), version);
    }

    /** Creates a PostgreSQL schema with this part's tables, as they were at the given migration. */
    public void createInPostgres(DataSource server, String schema, int version) {
        create(migrations(Migrations.POSTGRES, server).defaultSchema(schema), version);
    }

    FluentConfiguration migrations(Migrations dialect, DataSource source) {
        return this == READ_MODEL ? dialect.readModel(source) : dialect.auditLog(source);
    }

    private static void create(FluentConfiguration migrations, int version) {
        try {
            migrations.target(String.valueOf(version)).load().migrate();
        } catch (FlywayException failed) {
            throw new StoreException(
                    "cannot create the tables of schema version %d; if a newer release wrote the backup, use that"
                                    .formatted(version)
                            + " release. Cause: " + failed.getMessage(),
                    failed);
        }
    }
}

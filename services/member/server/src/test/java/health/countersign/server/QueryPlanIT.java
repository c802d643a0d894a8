package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.at;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.StorePart;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/**
 * Checks that the cost of the common operations does not grow with the store. The test starts real services, imports
 * patients, reads them and waits for the periodic tasks. It then inspects the plan of every statement that has run.
 */
class QueryPlanIT extends MemberApiTestBase {
    private static final String HOSPITAL = "hospital-a";

    private static final Set<String> SMALL_TABLES = Set.of(
            // A few rows, or a few for each lane or amendment. An upgrade empties the table "reads".
            "reads",
            "tombstone_key",
            "cursor_key",
            "removal_log_state",
            "meta",
            "lanes",
            "epochs",
            "said_of_batches",
            "early_drafts",
            // One row for each migration.
            StorePart.MIGRATION_TABLE,
            // Work in progress, whose rows are deleted when it is done.
            "outbox",
            "pending_touches",
            "pragma_table_info",
            "sqlite_master",
            "repeats",
            "loose_files",
            "restriction_checks",
            "claim_checks",
            "patient_lookups",
            "check_tasks",
            "stale_receivable_cards",
            "export_jobs",
            "escrow_downloads",
            // Rows for erasures and invalid transactions, which are rare.
            "erasures",
            "erased_sections",
            "erased_copies",
            "faults",
            "revoked_admissions",
            // The results of subqueries, whose own steps are checked.
            "pairs",
            "block",
            "revised",
            "gaps",
            "stored",
            "counted");

    /** The wide steps that are harmless. Add one only if it stops early or does not run repeatedly. */
    private static final List<BoundedStep> BOUNDED_STEPS = List.of(
            // One page, in the order of the index.
            new BoundedStep("ORDER BY card, other LIMIT ?", "((card,other)>(?,?))"),
            new BoundedStep("NOT LIKE ? AND card > ? ORDER BY card LIMIT ?", "(card>?)"),
            new BoundedStep("ORDER BY received, card LIMIT ?", "(received,card)>(?,?)"),
            new BoundedStep("ORDER BY l.received, l.card, l.line LIMIT ?", "check_lines_listed"),
            new BoundedStep("AND card > ? ORDER BY card LIMIT ?", "(list=? AND members=? AND card>?)"),
            new BoundedStep("ORDER BY due, card LIMIT ?", "(list=? AND filters=? AND (due,card)>(?,?))"),
            new BoundedStep("ORDER BY m.change_id LIMIT ?", "missing_contents_of_section"),
            new BoundedStep("ORDER BY m.change_id LIMIT ?", "(change_id>?)"),
            new BoundedStep(" LIMIT ?", "(type=? AND (changed,ord,place)"),
            new BoundedStep("AND seq >= ? AND seq < ? ORDER BY seq", "(lane=? AND seq>? AND seq<?)"),
            new BoundedStep("ORDER BY file LIMIT ?) AS stored", "(file>?)"),
            // The count of missing data reads a table that is empty unless a recovery is in progress or has failed.
            new BoundedStep("AS gaps", "SCAN missing_contents"),
            new BoundedStep("SET noticed = ?", "SCAN missing_contents"),
            // Only the rows that match a search, or that have become due.
            new BoundedStep(" LIMIT ", "(key>? AND key<?)"),
            new BoundedStep("ORDER BY k.key, k.ord, k.place LIMIT ?", "((key,ord,place)>(?,?,?) AND key<?)"),
            new BoundedStep("LIMIT 1 OFFSET ?", "(type=? AND changed>? AND changed<?)"),
            new BoundedStep("FROM cards WHERE card BETWEEN", "(card>? AND card<?)"),
            new BoundedStep("DELETE FROM idempotency", "(at<?)"),
            // Once, at the first start after an upgrade.
            new BoundedStep("SELECT DISTINCT r.card FROM restricted_entries r", "SCAN r"),
            // Only until the periodic task has noticed an upgrade or an amendment.
            new BoundedStep("SELECT DISTINCT r.card FROM resources r WHERE r.type = 'Claim'", " r "),
            // The directories, of which each member has one.
            new BoundedStep("card > '00000000-' AND card < '00000001'", "(card>? AND card<?)"),
            // The first or the last row.
            new BoundedStep("SELECT MAX(ord) FROM proposals", "SEARCH proposals"),
            new BoundedStep("FROM site_cards WHERE site > ? AND site < ? LIMIT 1", "(site>? AND site<?)"),
            new BoundedStep("WHERE appended > 0 ORDER BY ord LIMIT 1", "SCAN proposals"),
            // These two tables grow only with erasures.
            new BoundedStep("FROM erasure_history", "erasure_history"),
            new BoundedStep("SELECT card, seq FROM erased_copies", "erased_copies"),
            new BoundedStep("SELECT 1 FROM import_gaps LIMIT 1", "SCAN import_gaps"),
            new BoundedStep("FROM read_records ORDER BY number DESC LIMIT 1", "SCAN read_records"),
            // The consortium's status examines a fixed number of recent proposals.
            new BoundedStep("ORDER BY p.ord DESC LIMIT 1", "(rowid>?)"),
            new BoundedStep("AND appended < ? ORDER BY ord LIMIT ?", "(rowid>?)"),
            // These run once, for a new store or after an amendment.
            new BoundedStep("SELECT DISTINCT sealed_by", "SCAN transactions"),
            new BoundedStep("SELECT evidence FROM changes ORDER BY change_id LIMIT ?", "SCAN changes"),
            new BoundedStep("'damaged', 'closed') ORDER BY c.change_id LIMIT ?", "(change_id>?)"),
            new BoundedStep("SELECT DISTINCT card FROM resources WHERE type = 'Consent'", "(type=?)"));

    /** Parts of the statements of periodic tasks. */
    private static final List<String> PERIODIC = List.of(
            "r.type = 'Patient' AND r.compared = 0",
            "r.type = 'Consent' AND r.compared = 0",
            "FROM repeats r",
            "FROM outbox o",
            "FROM restriction_checks",
            "FROM claim_checks",
            "FROM check_tasks",
            "FROM stale_receivable_cards WHERE token",
            "FROM erasures WHERE scrubbed = 0",
            "FROM loose_files",
            "FROM missing_contents m");

    private final SqlStatementRecorder recorder = new SqlStatementRecorder();

    /** A step of a plan, identified by a part of the statement and a part of the step's description. */
    private record BoundedStep(String inSql, String inStep) {}

    @AfterAll
    void stopRecording() {
        recorder.close();
    }

    @Test
    void noStatementReadsAWholeTable() throws Exception {
        amend();
        importPatient("first");
        importPatient(patient);
        findPatients();
        readChart();
        readWorkLists();
        labelResult();
        restart(HOSPITAL);
        expect(200, get(HOSPITAL, "/v1/consortium/status"));
        until(() -> PERIODIC.stream()
                .allMatch(part -> recorder.statements().stream().anyMatch(sql -> sql.contains(part))));

        assertThat(wideSteps(recorder.statements())).isEmpty();
        assertThat(wideSteps(Set.of(
                        "SELECT 1 FROM proposals p WHERE p.state = 'committed'",
                        "SELECT card FROM resources WHERE type = 'Patient' AND search LIKE ?")))
                .as("statements that the check must report")
                .hasSize(2);
    }

    private void importPatient(String id) {
        JsonObject[] entries = Stream.of(person(id), encounter(id), observation("o-" + id, id))
                .map(MemberApiTestBase::entry)
                .toArray(JsonObject[]::new);
        JsonObject response =
                expect(200, post(HOSPITAL, "/fhir", bundle("batch", entries))).bodyAsJsonObject();
        assertThat(response.getJsonArray("entry").stream().map(entry -> at((JsonObject) entry, "/response/status")))
                .containsOnly("201 Created");
    }

    private static JsonObject person(String id) {
        return patient(id)
                .put("name", List.of(json("{family: 'Canary', given: ['Ines']}")))
                .put("identifier", List.of(JsonObject.of("system", "urn:mrn", "value", id)));
    }

    private void findPatients() {
        Stream.of(
                        "Patient?name:text=canary&birthdate=1980-02-03&_revinclude=Patient:link",
                        "Patient?identifier=" + patient,
                        "Patient?_sort=-_lastUpdated&_total=none",
                        "Claim?_lastUpdated=ge2026-01-01&_sort=_lastUpdated")
                .forEach(search -> expect(200, get(HOSPITAL, "/fhir/" + search)));
        JsonObject match =
                json("{resourceType: 'Parameters', parameter: [{name: 'resource', resource: ?}]}", person(patient));
        assertThat(expect(200, post(HOSPITAL, "/fhir/Patient/$match", match)).bodyAsString())
                .contains(patient);
    }

    private void readChart() {
        String card = (String) at(read(HOSPITAL, "/v1/cards?identifier=urn:mrn%7C" + patient), "/cards/0");
        String id = (String) at(read(HOSPITAL, "/fhir/Patient?identifier=" + patient), "/entry/0/resource/id");
        Stream.of("", "/history", "/proposals", "/reads", "/emergencies", "/holders", "/accounts", "/authorizations")
                .forEach(part -> expect(200, get(HOSPITAL, "/v1/cards/" + card + part)));
        Stream.of("", "?entry=Observation/o-" + patient)
                .forEach(query -> expect(200, get(HOSPITAL, "/v1/cards/" + card + "/chart/history" + query)));
        Stream.of("Patient/%s", "Patient/%s/$summary", "Patient/%s/$everything", "Observation?patient=%s&_sort=-date")
                .forEach(path -> expect(200, get(HOSPITAL, "/fhir/" + path.replace("%s", id))));
    }

    private void labelResult() {
        JsonObject result = read(HOSPITAL, "/fhir/Observation/o-first").put("meta", json("{security: [{code: 'R'}]}"));
        assertThat(expect(
                                200,
                                request(HOSPITAL, HttpMethod.PUT, "/fhir/Observation/o-first")
                                        .sendJsonObject(result)
                                        .await())
                        .getHeader("warning"))
                .contains("label-not-retroactive");
    }

    private void readWorkLists() {
        Stream.of("failed-changes", "possible-duplicates", "emergencies?pending=true", "receivables", "unbilled-visits")
                .forEach(list -> expect(200, get(HOSPITAL, "/v1/" + list)));
        Stream.of("checks?since=2026-01-01T00:00:00Z", "checks?number=K1", "unmatched-amounts")
                .forEach(list -> expect(200, get(HOSPITAL, "/v1/" + list)));
        // The lists use their index once the periodic task has started it.
        eventually(() -> {
            Stream.of("denied", "overdue").forEach(list -> expect(200, get(HOSPITAL, "/v1/receivables?list=" + list)));
            expect(200, get(HOSPITAL, "/v1/authorizations"));
            assertThat(recorder.statements())
                    .anyMatch(sql -> sql.contains("filters = ? AND (due, card) >"))
                    .anyMatch(sql -> sql.contains("members = ? AND card > ?"))
                    .anyMatch(sql -> sql.contains("members = ? AND since < ?"));
        });
    }

    private List<String> wideSteps(Set<String> statements) throws Exception {
        ReadModelDatabaseSettings store = stores().apply(new OrganizationId(HOSPITAL));
        try (SqlitePlanInspector plans = new SqlitePlanInspector(store.sqlite().orElseThrow(), SMALL_TABLES)) {
            return statements.stream()
                    .filter(sql -> sql.matches("(?s)\\s*(SELECT|INSERT|UPDATE|DELETE|WITH)\\b.*"))
                    .flatMap(sql -> plans.wideSteps(sql).stream()
                            .filter(step -> !isBounded(sql, step))
                            .map(step -> step + " in " + sql + "\n"))
                    .toList();
        }
    }

    private static boolean isBounded(String sql, String step) {
        return BOUNDED_STEPS.stream()
                .anyMatch(bounded -> sql.contains(bounded.inSql()) && step.contains(bounded.inStep()));
    }
}

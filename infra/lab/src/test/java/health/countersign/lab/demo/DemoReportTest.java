package health.countersign.lab.demo;

import static health.countersign.platform.http.JsonTemplates.json;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.records.FhirFileReader;
import health.countersign.app.records.SourceEntry;
import health.countersign.app.submit.EntryResult;
import health.countersign.app.submit.EntryResult.State;
import health.countersign.app.submit.FhirBulkImporter;
import health.countersign.app.verify.LaneReport;
import health.countersign.app.verify.LaneReport.Violation;
import health.countersign.app.verify.LedgerReport;
import health.countersign.lab.attack.AttackRunner;
import health.countersign.lab.load.LatencyHistogram;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DemoReportTest {
    private static final AttackRunner.Report NO_ATTACKS = new AttackRunner.Report(List.of(), List.of());
    private static final LedgerReport GOOD =
            new LedgerReport(List.of(new LaneReport(0, 2, 1, List.of())), List.of(), List.of());

    @Test
    void accountsForEveryEntry() throws Exception {
        ImportedEntryCounts importedEntryCounts = ImportedEntryCounts.of(
                5,
                submitted(
                        result(0, State.COMMITTED, ""),
                        result(1, State.REFUSED, "paid twice"),
                        result(2, State.LEFT_OUT, "no card holds this type")));

        assertThat(importedEntryCounts.committed()).isEqualTo(1);
        assertThat(importedEntryCounts.refused()).containsEntry("paid twice", 1L);
        assertThat(importedEntryCounts.leftOut()).containsEntry("no card holds this type", 1L);
        assertThat(importedEntryCounts.unaccounted()).isEqualTo(1);
        assertThat(report(importedEntryCounts, Optional.empty(), GOOD).problems())
                .containsExactly(
                        "1 entries were refused",
                        "1 entries were not sent, because they do not belong to any patient's card",
                        "the outcome of 1 imported entries is unknown");
    }

    @Test
    void allowedLossesAreReportedWithoutFailing() throws Exception {
        ImportedEntryCounts importedEntryCounts = ImportedEntryCounts.of(
                3, submitted(result(0, State.REFUSED, "stale"), result(1, State.LEFT_OUT, "nobody's")));
        DemoReport.Load load = new DemoReport.Load(1, 1, new LatencyHistogram());

        DemoReport report =
                new DemoReport(importedEntryCounts, load, NO_ATTACKS, Optional.empty(), GOOD, GOOD, true, List.of());

        assertThat(report.isSuccessful()).isTrue();
        assertThat(report.lines())
                .anyMatch(line -> line.contains("allowed") && line.contains("1 entries were refused"))
                .anyMatch(line -> line.contains("allowed") && line.contains("1 entries were not sent"));
    }

    @Test
    void passesOnlyIfExactlyTheAttacksFlawIsFound() throws Exception {
        ImportedEntryCounts importedEntryCounts = ImportedEntryCounts.of(1, submitted());

        assertThat(report(importedEntryCounts, Optional.of("c1"), flawed("c1")).isSuccessful())
                .isTrue();
        assertThat(report(importedEntryCounts, Optional.of("c1"), GOOD).isSuccessful())
                .isFalse();
        assertThat(report(importedEntryCounts, Optional.empty(), flawed("c1")).isSuccessful())
                .isFalse();
        assertThat(report(importedEntryCounts, Optional.of("c1"), flawed("c2")).lines())
                .anyMatch(line -> line.contains("PROBLEM") && line.contains("c2"))
                .last()
                .asString()
                .contains("some checks FAILED");
    }

    @Test
    void ignoresFlawsLeftByAnEarlierDemo() {
        ImportedEntryCounts importedEntryCounts = ImportedEntryCounts.of(1, submitted());

        assertThat(report(importedEntryCounts, Optional.empty(), flawed("c1"), flawed("c1"))
                        .isSuccessful())
                .isTrue();
        assertThat(report(importedEntryCounts, Optional.of("c1"), flawed("c0"), flawed("c0"))
                        .problems())
                .containsExactly("an attack wrote a change to the ledger without enough approvals, and ledger"
                        + " verification failed to detect it");
    }

    private static LedgerReport flawed(String change) {
        Violation violation =
                new Violation("t", 1, Optional.of(change), "quorum", "the approvals do not satisfy the policy");
        return new LedgerReport(List.of(new LaneReport(0, 2, 1, List.of(violation))), List.of(), List.of());
    }

    private static DemoReport report(
            ImportedEntryCounts importedEntryCounts, Optional<String> flawedChange, LedgerReport ledger) {
        return report(importedEntryCounts, flawedChange, GOOD, ledger);
    }

    private static DemoReport report(
            ImportedEntryCounts importedEntryCounts,
            Optional<String> flawedChange,
            LedgerReport before,
            LedgerReport ledger) {
        DemoReport.Load load = new DemoReport.Load(1, 1, new LatencyHistogram());
        return new DemoReport(importedEntryCounts, load, NO_ATTACKS, flawedChange, before, ledger, false, List.of());
    }

    /** Returns an import result with the given entries and one duplicate entry. */
    private static FhirBulkImporter.Result submitted(EntryResult... results) {
        return new FhirBulkImporter.Result(List.of(results), 1, List.of());
    }

    private static EntryResult result(int position, State state, String reason) throws Exception {
        return new EntryResult(entry(position), state, "", reason);
    }

    private static SourceEntry entry(int position) throws Exception {
        JsonArray entries = new JsonArray();
        for (int i = 0; i <= position; i++) {
            entries.add(json("{resource: {resourceType: 'Observation', id: ?}}", "o" + i));
        }
        JsonObject bundle = new JsonObject().put("resourceType", "Bundle").put("entry", entries);
        return FhirFileReader.readFile(
                        "file", new ByteArrayInputStream(bundle.toBuffer().getBytes()))
                .get(position);
    }
}

package health.countersign.app.demo;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Exit;
import health.countersign.app.consortium.Addresses;
import health.countersign.app.consortium.ConsortiumFiles;
import health.countersign.app.verify.LaneReport;
import health.countersign.app.verify.LedgerReport;
import health.countersign.domain.Fields;
import health.countersign.json.JsonLimits;
import health.countersign.json.StrictJson;
import health.countersign.processes.JavaProgram;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;

/** Runs {@code countersign verify} in a process of its own, which is told nothing but the file and the address. */
final class ChildVerify {
    private static final JsonLimits LIMITS = JsonLimits.ofBytes(64 * 1024 * 1024);

    private ChildVerify() {}

    static LedgerReport run(ConsortiumFiles files, Addresses addresses) throws IOException, InterruptedException {
        Process child = new ProcessBuilder(JavaProgram.command(
                        "health.countersign.app.CountersignMain",
                        List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                        List.of(
                                "verify",
                                "--json",
                                "--consortium",
                                files.consortium().toString(),
                                "--ledger",
                                addresses.ledger().toString())))
                .redirectError(Redirect.DISCARD)
                .start();
        byte[] verdict = child.getInputStream().readAllBytes();
        int exit = child.waitFor();
        if (exit != Exit.OK && exit != Exit.NO) {
            throw new CommandFailure(Exit.BROKEN, "the verifying process ended with exit code " + exit);
        }
        LedgerReport report = report(StrictJson.read(verdict, LIMITS));
        if (report.stands() != (exit == Exit.OK)) {
            throw new CommandFailure(Exit.BROKEN, "the verifying process says one thing and ends with another");
        }
        return report;
    }

    /** Reads what {@code verify --json} printed. */
    private static LedgerReport report(Object tree) {
        Fields fields = Fields.of(tree);
        fields.bool("stands");
        if (fields.has("amendments")) {
            fields.raw("amendments");
        }
        LedgerReport report =
                new LedgerReport(fields.list("lanes", ChildVerify::lane), fields.list("foreign", String.class::cast));
        fields.end();
        return report;
    }

    private static LaneReport lane(Object tree) {
        Fields fields = Fields.of(tree);
        fields.bool("stands");
        LaneReport lane = new LaneReport(
                fields.index("lane", Integer.MAX_VALUE),
                fields.integer("transactions"),
                fields.integer("changes"),
                fields.list("flaws", ChildVerify::flaw));
        fields.end();
        return lane;
    }

    private static LaneReport.Flaw flaw(Object tree) {
        Fields fields = Fields.of(tree);
        LaneReport.Flaw flaw = new LaneReport.Flaw(
                fields.string("transaction"),
                fields.integer("seq"),
                fields.optional("change", text -> text),
                fields.string("code"),
                fields.string("sentence"));
        fields.end();
        return flaw;
    }
}

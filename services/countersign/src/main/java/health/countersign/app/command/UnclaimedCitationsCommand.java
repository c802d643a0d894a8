package health.countersign.app.command;

import picocli.CommandLine.Command;

/**
 * {@code countersign reads unclaimed}: lists the requests for citations that were not followed by an insurance claim. A
 * citation proves that care took place by disclosing selected fields of a medical entry. Other organizations may
 * request citations only to support claims, so a request without a claim is worth checking.
 */
@Command(
        name = "unclaimed",
        description = "Lists proofs of care (citations) that another organization requested to support a claim,"
                + " if no claim followed within 30 days.",
        footer = "  countersign reads unclaimed --as hospital-a",
        exitCodeList = {
            "0:The unused citations (proofs of care) were listed.",
            "1:The service rejected the request.",
            "2:Invalid usage.",
            "3:Cannot reach the service."
        })
public final class UnclaimedCitationsCommand extends AuditReportCommand {
    public UnclaimedCitationsCommand() {
        super("/v1/reads/unclaimed", "citations without a claim");
    }
}

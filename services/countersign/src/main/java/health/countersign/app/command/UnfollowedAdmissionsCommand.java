package health.countersign.app.command;

import picocli.CommandLine.Command;

/** {@code countersign reads admissions}: lists the admitted providers that have recorded no care for the patient. */
@Command(
        name = "admissions",
        description = "Lists the providers that this organization admitted to a card more than 30 days ago, and that"
                + " have written no clinical entry for the patient.",
        footer = "  countersign reads admissions --as hospital-a",
        exitCodeList = {
            "0:The admissions were listed.",
            "1:The service rejected the request.",
            "2:Invalid usage.",
            "3:Cannot reach the service."
        })
public final class UnfollowedAdmissionsCommand extends AuditReportCommand {
    public UnfollowedAdmissionsCommand() {
        super("/v1/reads/unfollowed-admissions", "admissions without a clinical entry");
    }
}

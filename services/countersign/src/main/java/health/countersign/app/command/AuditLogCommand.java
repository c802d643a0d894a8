package health.countersign.app.command;

import health.countersign.app.command.option.CommandGroup;
import picocli.CommandLine.Command;

/** {@code countersign reads}: verifies and searches the access audit log. */
@Command(
        name = "reads",
        description = "Verifies and searches an organization's access audit log.",
        footer = {
            "  countersign reads verify organizations/hospital-a/medical.yaml",
            "  countersign reads unclaimed --as hospital-a",
            "  countersign reads emergencies --as clinic"
        },
        exitCodeList = {
            "0:Success.",
            "1:The audit log is incomplete or was modified.",
            "2:Invalid usage.",
            "3:Cannot read the audit log or reach the service."
        },
        subcommands = {
            VerifyAuditLogCommand.class,
            UnclaimedCitationsCommand.class,
            UnfollowedAdmissionsCommand.class,
            EmergencyReviewCommand.class
        })
public final class AuditLogCommand extends CommandGroup {}

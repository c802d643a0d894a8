package health.countersign.app.command.message;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import io.vertx.core.buffer.Buffer;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code countersign messages assign}: assigns a held C-CDA document to a patient, and waits for the outcome. */
@Command(
        name = "assign",
        description = {
            "Assigns a C-CDA document without a usable patient identifier to a patient.",
            "The document is stored unchanged, and its history names you and the patient."
        },
        footer = "  countersign messages assign 3f9a… 7c1e…",
        exitCodeList = {
            "0:The document was delivered or, with --no-wait, queued.",
            "1:The document was refused again, or the gateway rejected the request.",
            "2:Invalid usage.",
            "3:Cannot reach the gateway.",
            "4:The document is still waiting (see --wait)."
        })
final class AssignMessageCommand extends QueueingCommandBase {
    @Parameters(index = "0", paramLabel = "MESSAGE", description = ID_DESCRIPTION)
    private String id;

    @Parameters(index = "1", paramLabel = "PATIENT", description = "ID of the FHIR Patient resource.")
    private String patient;

    @Option(names = "--confirm", description = "Assign the document although its name, birth date or sex differs.")
    private boolean confirm;

    @Override
    protected int run(Console console) {
        String patientId = patient.replaceFirst("^Patient/", "");
        if (!patientId.matches("[A-Za-z0-9.-]{1,64}")) {
            throw CommandFailure.usage("'" + patient + "' is not the ID of a Patient resource");
        }
        String path = path(id) + "/assign?patient=" + patientId + "&confirm=" + confirm;
        return awaitOutcome(console, id, call(api -> api.post(path, Buffer.buffer(), Map.of())));
    }
}

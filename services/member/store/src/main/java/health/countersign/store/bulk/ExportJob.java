package health.countersign.store.bulk;

import java.util.List;
import java.util.Optional;

/**
 * A stored Bulk Data export. It describes what to export, and holds no resources.
 *
 * @param started the time of the kick-off in epoch milliseconds. Every resource that arrived earlier was stored before
 *     the job, and every resource that was stored after the job has this arrival time or a later one.
 * @param plan the result of listing the job's cards, as JSON; empty until that work is complete
 */
public record ExportJob(String id, KickOff kickOff, long started, Optional<String> plan) {
    /**
     * The accepted request for an export.
     *
     * @param subject the client that made the request
     * @param request the URL, relative to the FHIR base URL
     * @param types the resource types to export
     * @param purpose an HL7 PurposeOfUse code
     * @param warnings an OperationOutcome about the request, as JSON
     */
    public record KickOff(
            String subject, String request, List<String> types, Optional<String> purpose, Optional<String> warnings) {
        public KickOff {
            types = List.copyOf(types);
        }
    }
}

package health.countersign.app.command.card;

import health.countersign.app.client.FutureAwaiter;
import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.command.option.ConsortiumApiClient;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.ProgressReporter;
import health.countersign.app.records.FhirFileContents;
import health.countersign.app.submit.FhirBulkImporter;
import health.countersign.app.submit.SubmissionSummary;
import health.countersign.client.RestClient;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Submits all entries of FHIR files. Each entry is sent through an organization that is allowed to write the entry's
 * section.
 */
record FhirFileSubmitter(Console console, CallerOptions caller, boolean onlyCaller, Duration timeout) {
    private static final int MAX_CONCURRENCY = 16;

    /**
     * Submits the entries and waits for their outcomes.
     *
     * @param card the target card for all entries, if the user specified one
     */
    FhirBulkImporter.Result send(
            FhirFileContents records, Optional<String> card, String reason, boolean newRegistration) {

        String query = "?reason="
                + URLEncoder.encode(reason.isBlank() ? "imported from FHIR records" : reason, StandardCharsets.UTF_8)
                + card.map(id -> "&card=" + id).orElse("") + (newRegistration ? "&registration=new" : "");
        try (ProgressReporter progress =
                console.progress("entries", records.entries().size())) {
            Function<Section, OrganizationId> authors = authors();
            FhirBulkImporter.Settings settings =
                    new FhirBulkImporter.Settings(authors, query, timeout, MAX_CONCURRENCY);
            return FutureAwaiter.run(vertx -> {
                Map<OrganizationId, RestClient> services = Stream.of(Section.values())
                        .map(authors)
                        .distinct()
                        .collect(Collectors.toMap(id -> id, id -> caller.service(vertx, id)));
                return new FhirBulkImporter(vertx, services::get, settings, progress)
                        .run(records.entries(), records.documents());
            });
        }
    }

    /** Prints the outcomes of all entries and returns the exit code. */
    int printSummary(FhirFileContents records, FhirBulkImporter.Result result) {
        Map<String, String> patients = new LinkedHashMap<>();
        result.cards()
                .forEach((patient, card) ->
                        patients.putIfAbsent(card, patient.id().isEmpty() ? patient.fullUrl() : patient.id()));
        patients.forEach((card, patient) -> console.line("card %s  patient %s".formatted(card, patient)));
        SubmissionSummary summary = new SubmissionSummary(records, result);
        summary.lines().forEach(console::line);
        if (summary.hasLosses()) {
            return ExitCode.NO;
        }
        return summary.hasUndecided() ? ExitCode.NOT_YET : ExitCode.OK;
    }

    /**
     * Returns a function that chooses which organization submits each section's entries. The choice must be the same on
     * every run. Otherwise a reimported entry would not be recognized as a new version of the entry that was imported
     * earlier.
     */
    private Function<Section, OrganizationId> authors() {
        OrganizationId self = caller.organization();
        if (onlyCaller
                || caller.hasExplicitTarget()
                || caller.directory().soleOrganization().isPresent()) {
            return section -> self;
        }
        ConsortiumDocument document =
                new ConsortiumApiClient(caller).latestKnownEpoch().document();
        Set<OrganizationId> local = caller.directory().addresses().services().keySet();
        return section -> Stream.concat(
                        Stream.of(self), document.organizations().stream().map(organization -> organization.id()))
                .filter(organization -> local.contains(organization) && document.writes(organization, section))
                .findFirst()
                .orElse(self);
    }
}

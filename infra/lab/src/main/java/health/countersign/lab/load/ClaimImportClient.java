package health.countersign.lab.load;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.ProgressReporter;
import health.countersign.app.console.StallMonitor;
import health.countersign.app.records.FhirFileReader;
import health.countersign.app.submit.EntryResult;
import health.countersign.app.submit.FhirBulkImporter;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.attack.ScenarioRoleSelector;
import io.vertx.core.Future;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.apache.commons.io.function.Uncheck;

/**
 * Imports patients with their claims, using the importer of {@code demo} and {@code submit}. A hospital writes the
 * care, a billing office the claims, and an insurer the coverage and the claim responses.
 */
final class ClaimImportClient implements AutoCloseable {
    private final FhirBulkImporter importer;

    /** The insurer, if a sharing term would otherwise keep it from the cards on which it writes the first Coverage. */
    private final Optional<OrganizationId> furtherParty;

    /** The importer blocks, so each patient in progress needs a thread. The caller limits their number. */
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /**
     * Creates a client.
     *
     * @param timeout how long to wait while a patient's import makes no progress
     * @param progress advances by one step for each resource
     */
    ClaimImportClient(ConsortiumClients clients, Duration timeout, ProgressReporter progress, StallMonitor stalls) {
        ScenarioRoleSelector roles =
                new ScenarioRoleSelector(clients.consortium().document());
        OrganizationId hospital = roles.medical().get(0);
        OrganizationId billingOffice = roles.billing();
        OrganizationId insurer = roles.insurance();
        Function<Section, OrganizationId> authors = section -> switch (section) {
            case BILLING -> billingOffice;
            case INSURANCE -> insurer;
            case IDENTITY, MEDICAL, CONSENT -> hospital;
        };
        this.furtherParty = clients.consortium().document().sharing().map(_ -> insurer);
        this.importer = new FhirBulkImporter(
                clients.vertx(),
                clients.members()::of,
                new FhirBulkImporter.Settings(authors, "", timeout, 1),
                progress,
                stalls);
    }

    /** Imports a new copy of the patient. The future fails unless every resource is committed. */
    Future<Void> importCopy(PatientBundleTemplate template) {
        PatientBundleTemplate patient = furtherParty.map(template::sharedWith).orElse(template);
        return Future.fromCompletionStage(CompletableFuture.runAsync(
                        () -> {
                            InputStream bundle =
                                    new ByteArrayInputStream(patient.newCopy().getBytes());
                            requireCommitted(
                                    importer.run(Uncheck.apply(FhirFileReader::readFile, "patient.json", bundle)));
                        },
                        threads))
                .recover(failure -> Future.failedFuture(failure.getCause()));
    }

    private static void requireCommitted(FhirBulkImporter.Result result) {
        List<EntryResult> failed =
                result.results().stream().filter(each -> !each.isOnCard()).toList();
        if (!failed.isEmpty()) {
            throw CommandFailure.no("a patient was not imported; %,d of its resources were not committed. %s"
                    .formatted(failed.size(), failed.get(0).reason()));
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}

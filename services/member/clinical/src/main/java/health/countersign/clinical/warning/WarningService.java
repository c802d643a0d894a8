package health.countersign.clinical.warning;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reconcile.Reconciler;
import health.countersign.chart.reconcile.RecordEntry;
import health.countersign.chart.substance.SubstanceCatalog;
import health.countersign.chart.warning.ClinicalWarning;
import health.countersign.clinical.warning.rules.Draft;
import health.countersign.clinical.warning.rules.WarningEvaluator;
import health.countersign.domain.CardId;
import health.countersign.fhirapi.search.MedicalRecordReader;
import health.countersign.fhirapi.search.OrganizationDataVisibility;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.entry.CurrentResourceVersion;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Computes clinical warnings from the record that a caller may read. It audits nothing, so record the read on {@link
 * RecordChecker#cards} before a warning leaves the service.
 *
 * <pre>{@code
 * store.read(session -> {
 *     ResourceAccessPolicy access = ResourceAccessPolicy.of(new ResourceRepository(session), caller, SEARCH);
 *     return warnings.open(access, card, ReadModelReadyGate.isBehind(context)).check(orders);
 * });
 * }</pre>
 */
public final class WarningService {
    private final LocalMember self;
    private volatile SubstanceCatalog substances = SubstanceCatalog.builtIn();

    public WarningService(LocalMember self) {
        this.self = self;
    }

    /** Loads RxNorm's files, if the operator has named their directory. Fails if the files cannot be read. */
    public Future<Void> start(Vertx vertx, Optional<Path> rxNormDirectory) {
        return rxNormDirectory
                .map(directory -> vertx.executeBlocking(() -> SubstanceCatalog.withRxNorm(directory), false)
                        .onSuccess(loaded -> substances = loaded)
                        .<Void>mapEmpty())
                .orElseGet(Future::succeededFuture);
    }

    /**
     * Opens the record of a card's patient, with its linked cards. The result is valid while the policy's session is
     * open.
     *
     * @param card a card that the request may name
     * @param isBehind whether the read model may lag behind the ledger
     */
    public RecordChecker open(ResourceAccessPolicy access, CardId card, boolean isBehind) {
        return new RecordChecker(record(access, card, isBehind), substances, true);
    }

    /** Opens a record without its restricted entries, for warnings that the caller stores or passes on. */
    public RecordChecker openUnrestricted(ResourceAccessPolicy access, CardId card, boolean isBehind) {
        return new RecordChecker(record(access, card, isBehind), substances, false);
    }

    /**
     * Returns the warnings of each draft that need no record, such as those for an impossible quantity.
     *
     * @param context has the patient, and resolves the references of the drafts
     */
    public List<List<ClinicalWarning<CurrentResourceVersion>>> checkWithoutRecord(
            List<? extends JsonNode> drafts, ReadingContext context) {
        Function<String, List<RecordEntry<CurrentResourceVersion>>> nothing = type -> List.of();
        return new WarningEvaluator<>(
                        new Reconciler<>(nothing, true, context.zone()), nothing, true, member -> member, substances)
                .check(drafts.stream()
                        .map(draft -> new Draft(draft, context, self.id().value()))
                        .toList());
    }

    private MedicalRecordReader record(ResourceAccessPolicy access, CardId card, boolean isBehind) {
        return MedicalRecordReader.of(access, OrganizationDataVisibility.of(self, isBehind), card);
    }
}

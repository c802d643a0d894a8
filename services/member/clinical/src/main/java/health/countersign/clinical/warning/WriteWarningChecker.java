package health.countersign.clinical.warning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.warning.ClinicalWarning;
import health.countersign.chart.warning.Level;
import health.countersign.chart.warning.WarningKind;
import health.countersign.domain.CardId;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.write.PlannedBundle;
import health.countersign.fhirapi.write.WriteWarningSource;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the orders and measurements of a FHIR write after they were written. A check never fails the write. */
public record WriteWarningChecker(StoreExecutor store, AccessAuditor auditor, WarningService warnings)
        implements WriteWarningSource {
    /** A Bundle with more entries is an import of history, which the check must not slow down. */
    static final int MAX_ENTRIES = 200;

    /** The maximum number of records that one request loads. */
    static final int MAX_CARDS = 50;

    private static final Logger LOG = LoggerFactory.getLogger(WriteWarningChecker.class);

    @Override
    public Future<WriteWarnings> check(
            PlannedBundle planned, Map<Integer, ObjectNode> responses, Predicate<String> prefers, boolean isBehind) {
        return check(
                new WrittenDraftFinder(planned.request(), planned.plan(), responses),
                WarningPreference.of(prefers),
                isBehind);
    }

    /**
     * Returns the warnings of a request, after recording in the audit log what they disclose. If the check or the audit
     * log fails, each entry gets the warning that it was not checked.
     *
     * @param isBehind whether the read model may lag behind the ledger
     */
    public Future<WriteWarnings> check(WrittenDraftFinder request, WarningPreference preference, boolean isBehind) {
        if (preference == WarningPreference.NONE || !request.hasCandidates()) {
            return Future.succeededFuture(WriteWarnings.NONE);
        }
        BundleRequest.Sender sender = request.bundle().sender();
        return store.forSite(sender.caller().site())
                .read(session -> check(
                        request,
                        ResourceAccessPolicy.of(
                                new ResourceRepository(session), sender.caller(), SmartScopeOperation.SEARCH),
                        preference,
                        isBehind))
                .compose(found -> found.disclosedCards().isEmpty()
                        ? Future.succeededFuture(found)
                        : auditor.record(
                                        sender.caller(),
                                        found.disclosedCards(),
                                        WarningsApi.AUDIT_TEXT,
                                        sender.purpose())
                                .map(found))
                .otherwise(failure -> reportFailure(request, failure));
    }

    private WriteWarnings check(
            WrittenDraftFinder request, ResourceAccessPolicy access, WarningPreference preference, boolean isBehind) {
        boolean isLarge = request.bundle().entries().size() > MAX_ENTRIES;
        List<WrittenDraft> drafts = Stream.concat(
                        request.written(), isLarge ? Stream.empty() : request.unchanged(access))
                .filter(draft -> draft.isDue(access.now()))
                .toList();
        Map<CardId, List<WrittenDraft>> byCard = drafts.stream().collect(Collectors.groupingBy(WrittenDraft::card));
        if (isLarge || byCard.size() > MAX_CARDS) {
            return notChecked(
                    drafts.stream(),
                    "request-too-large",
                    "Not checked: the request has more than %d entries or %d patients."
                            .formatted(MAX_ENTRIES, MAX_CARDS));
        }
        WriteWarnings found = new WriteWarnings(new HashMap<>(), new HashSet<>());
        byCard.forEach((card, own) -> {
            Function<String, Optional<JsonNode>> sent = reference -> request.resolve(card, reference);
            if (preference == WarningPreference.ALL) {
                collect(found, warnings.open(access, card, isBehind), own, sent, UnaryOperator.identity());
            } else {
                collectUnrestricted(found, warnings.openUnrestricted(access, card, isBehind), own, sent);
            }
        });
        return found;
    }

    /**
     * Checks restricted drafts separately, so that they are not quoted in the warnings of other drafts either. A caller
     * who may not read the drafts gets no texts at all. Otherwise, an omitted text would reveal an inherited label, and
     * with it a restricted fact.
     */
    private static void collectUnrestricted(
            WriteWarnings found,
            RecordChecker checker,
            List<WrittenDraft> drafts,
            Function<String, Optional<JsonNode>> sent) {
        if (!drafts.stream().map(WrittenDraft::type).allMatch(checker.record()::scopesCoverAll)) {
            collect(found, checker, drafts, sent, WriteWarningChecker::withoutText);
            return;
        }
        Map<Boolean, List<WrittenDraft>> byLabel =
                drafts.stream().collect(Collectors.partitioningBy(WrittenDraft::isRestricted));
        Function<String, Optional<JsonNode>> shared = reference -> sent.apply(reference)
                .filter(target -> ConfidentialityCodes.ofResource(target).isEmpty());
        collect(found, checker, byLabel.get(false), shared, UnaryOperator.identity());
        collect(found, checker, byLabel.get(true), sent, WriteWarningChecker::withoutText);
    }

    private static void collect(
            WriteWarnings found,
            RecordChecker checker,
            List<WrittenDraft> drafts,
            Function<String, Optional<JsonNode>> sent,
            UnaryOperator<ClinicalWarning<CurrentResourceVersion>> redaction) {
        List<List<ClinicalWarning<CurrentResourceVersion>>> results =
                checker.check(drafts.stream().map(WrittenDraft::resource).toList(), sent);
        for (int position = 0; position < drafts.size(); position++) {
            List<ClinicalWarning<CurrentResourceVersion>> own = results.get(position);
            found.byIndex()
                    .put(
                            drafts.get(position).index(),
                            own.stream().map(redaction).toList());
            if (own.stream().anyMatch(RecordChecker::disclosesRecord)) {
                found.disclosedCards().addAll(checker.cards());
            }
        }
    }

    private static ClinicalWarning<CurrentResourceVersion> withoutText(
            ClinicalWarning<CurrentResourceVersion> warning) {
        String text = "The details are omitted, because the entry may be restricted. Open the patient's record.";
        return new ClinicalWarning<>(warning.kind(), warning.level(), warning.reason(), text, text, List.of());
    }

    /** Logs only the class and the origin of the failure, because its message can quote a resource. */
    private static WriteWarnings reportFailure(WrittenDraftFinder request, Throwable failure) {
        LOG.atWarn()
                .addKeyValue("failure", failure.getClass().getName())
                .addKeyValue("at", Stream.of(failure.getStackTrace()).limit(5).toList())
                .log("failed to check a write for clinical warnings");
        return notChecked(request.written(), "check-failed", "Not checked: the check for clinical warnings failed.");
    }

    private static WriteWarnings notChecked(Stream<WrittenDraft> drafts, String reason, String text) {
        List<ClinicalWarning<CurrentResourceVersion>> notice =
                List.of(new ClinicalWarning<>(WarningKind.NOT_CHECKED, Level.INFO, reason, text, text, List.of()));
        return new WriteWarnings(drafts.collect(Collectors.toMap(WrittenDraft::index, draft -> notice)), Set.of());
    }
}

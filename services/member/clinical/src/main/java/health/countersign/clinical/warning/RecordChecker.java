package health.countersign.clinical.warning;

import static health.countersign.clinical.record.RecordEntryLoader.OBSERVATION;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.Group;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.ResourceReader;
import health.countersign.chart.reading.Texts;
import health.countersign.chart.reconcile.Reconciler;
import health.countersign.chart.reconcile.RecordEntry;
import health.countersign.chart.substance.SubstanceCatalog;
import health.countersign.chart.warning.ClinicalWarning;
import health.countersign.clinical.record.ReadableVersionLoader;
import health.countersign.clinical.record.RecordEntryLoader;
import health.countersign.clinical.record.RecordSubject;
import health.countersign.clinical.record.RestrictedEntryDetector;
import health.countersign.clinical.warning.rules.Draft;
import health.countersign.clinical.warning.rules.WarningEvaluator;
import health.countersign.domain.CardId;
import health.countersign.domain.Participant;
import health.countersign.fhirapi.search.MedicalRecordReader;
import health.countersign.fhirapi.search.SearchWarning;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks drafts and stored entries against one person's record, as one caller may read it. It serves one request. */
public final class RecordChecker {
    private static final String INCOMPLETE = "record-incomplete";
    private static final String NO_ALLERGIES = "allergies-not-recorded";
    private static final String TYPE = "resourceType";
    private static final String ALLERGY = "AllergyIntolerance";

    /** The types with evidence against a medication. Some senders record an allergy as a Condition. */
    private static final List<String> MEDICATION_TYPES =
            List.of(ALLERGY, "Condition", "MedicationRequest", "MedicationStatement", "MedicationDispense");

    private static final List<String> TEST_TYPES =
            List.of("ServiceRequest", "Observation", "DiagnosticReport", "ImagingStudy", "Procedure");

    private final MedicalRecordReader record;
    private final SubstanceCatalog substances;
    private final boolean includesRestricted;

    /** A locked card that serves nothing is read as empty, because its linked cards would tell whose card it is. */
    private final boolean isServed;

    private final ReadingContext context;
    private final RecordEntryLoader loader;
    private final Reconciler<CurrentResourceVersion> reconciler;
    private final Map<String, List<RecordEntry<CurrentResourceVersion>>> byType = new HashMap<>();
    private final Set<CurrentResourceVersion.Version> pending = new HashSet<>();
    private final RestrictedEntryDetector restrictions;

    /**
     * The warnings of a whole record.
     *
     * @param entries the warnings of each entry that has any
     * @param notices the warnings about the record itself, such as that it is incomplete
     */
    public record RecordWarnings(
            Map<RecordEntry<CurrentResourceVersion>, List<ClinicalWarning<CurrentResourceVersion>>> entries,
            List<ClinicalWarning<CurrentResourceVersion>> notices) {}

    RecordChecker(MedicalRecordReader record, SubstanceCatalog substances, boolean includesRestricted) {
        this.record = record;
        this.substances = substances;
        this.restrictions = new RestrictedEntryDetector(record.resources());
        this.includesRestricted = includesRestricted;
        this.isServed = record.access().lists(record.requestedCard());
        RecordSubject subject = isServed
                ? RecordSubject.of(record, record.warnings(Set.of("Patient")))
                : new RecordSubject(record, List.of(), true);
        this.context = subject.context(record.access().now());
        this.loader = new RecordEntryLoader(record, this::isAllowed, context, subject.isOnePerson());
        this.reconciler = new Reconciler<>(
                this::entriesOf, subject.isOnePerson(), context.zone(), new ReadableVersionLoader(record.access()));
    }

    /** Returns the cards on which the read must be audited. */
    public List<CardId> cards() {
        return isServed
                ? record.cards().stream().filter(record.access()::lists).toList()
                : List.of(record.requestedCard());
    }

    /** Returns the access to the linked cards, for example for the names of members and the gaps of the record. */
    public MedicalRecordReader record() {
        return record;
    }

    /** Returns the reconciled entries of {@link #entriesOf}. */
    public Reconciler<CurrentResourceVersion> reconciler() {
        return reconciler;
    }

    /** Returns the context with the patient and the time of the request. No reference resolves in it. */
    public ReadingContext context() {
        return context;
    }

    /**
     * Returns the entries of a type that the caller may read, without outdated Observations. A pending allergy is
     * included if it applies, so a pending change can add a warning but cannot lift one.
     */
    public List<RecordEntry<CurrentResourceVersion>> entriesOf(String type) {
        return byType.computeIfAbsent(
                type,
                any -> Stream.concat(
                                loader.entriesOf(type).stream(),
                                type.equals(ALLERGY) ? pendingAllergies() : Stream.empty())
                        .toList());
    }

    /** Returns whether an entry of {@link #entriesOf} is proposed, and not yet committed. */
    public boolean isPending(RecordEntry<CurrentResourceVersion> entry) {
        return pending.contains(entry.item().version());
    }

    private Stream<RecordEntry<CurrentResourceVersion>> pendingAllergies() {
        List<CurrentResourceVersion> proposed = record.findUndecided(ALLERGY);
        proposed.forEach(entry -> pending.add(entry.version()));
        return proposed.stream()
                .filter(this::isAllowed)
                .map(loader::load)
                .filter(entry ->
                        ResourceReader.read(entry.resource(), entry.context()).group() == Group.CURRENT);
    }

    /** Returns the warnings of each draft. A draft can refer to stored entries, and to other drafts as Type/id. */
    public List<List<ClinicalWarning<CurrentResourceVersion>>> check(List<JsonNode> drafts) {
        Map<String, JsonNode> byReference = new HashMap<>();
        drafts.forEach(draft -> byReference.put(
                draft.path(TYPE).asText() + "/" + draft.path("id").asText(), draft));
        return check(drafts, reference -> Optional.ofNullable(byReference.get(reference)));
    }

    /**
     * Returns the warnings of each draft.
     *
     * @param sent resolves a reference to another resource of the request. Other references resolve in the record.
     */
    public List<List<ClinicalWarning<CurrentResourceVersion>>> check(
            List<JsonNode> drafts, Function<String, Optional<JsonNode>> sent) {
        return checkExternal(drafts, reference -> sent.apply(reference).or(() -> resolveStored(reference)));
    }

    /** Returns the warnings of drafts from another system, whose references only the given function resolves. */
    public List<List<ClinicalWarning<CurrentResourceVersion>>> checkExternal(
            List<JsonNode> drafts, Function<String, Optional<JsonNode>> resolver) {
        ReadingContext resolving = context.withResolver(
                element -> Optional.of(element.path("reference").asText())
                        .filter(reference -> !reference.isEmpty())
                        .flatMap(resolver));
        Set<String> types =
                drafts.stream().flatMap(draft -> evidenceTypes(draft).stream()).collect(Collectors.toSet());
        String author = record.access().caller().participant().value();
        List<Draft> withContext = drafts.stream()
                .map(draft -> new Draft(draft, resolving, author))
                .toList();
        return evaluator(types).check(withContext).stream()
                .map(RecordChecker::withoutFalseAbsence)
                .toList();
    }

    /** Returns the warnings of the current medications, the latest vital signs and the open orders. */
    public RecordWarnings checkRecord() {
        WarningEvaluator<CurrentResourceVersion> evaluator = evaluator(
                Stream.concat(MEDICATION_TYPES.stream(), TEST_TYPES.stream()).collect(Collectors.toSet()));
        return new RecordWarnings(evaluator.checkRecord(), withoutFalseAbsence(evaluator.recordNotices()));
    }

    /** An incomplete record may have allergies that the caller does not see, so it must not be said to have none. */
    private static <T> List<ClinicalWarning<T>> withoutFalseAbsence(List<ClinicalWarning<T>> warnings) {
        boolean isIncomplete =
                warnings.stream().anyMatch(warning -> warning.reason().equals(INCOMPLETE));
        return warnings.stream()
                .filter(warning -> !(isIncomplete && warning.reason().equals(NO_ALLERGIES)))
                .toList();
    }

    /** Returns whether a warning tells the caller something about the stored entries. */
    static boolean disclosesRecord(ClinicalWarning<?> warning) {
        return !warning.evidence().isEmpty() || warning.reason().equals(NO_ALLERGIES);
    }

    /** Returns the resource types in which the evidence against a draft can be. */
    private static List<String> evidenceTypes(JsonNode draft) {
        if (!WarningEvaluator.isChecked(draft)) {
            return List.of();
        }
        return switch (draft.path(TYPE).asText()) {
            case "Observation" -> List.of();
            case "ServiceRequest" ->
                WarningEvaluator.mayGiveSubstance(draft)
                        ? Texts.concat(TEST_TYPES, List.of(ALLERGY, "Condition"))
                        : TEST_TYPES;
            case "Immunization" -> List.of(ALLERGY, "Condition");
            default -> MEDICATION_TYPES;
        };
    }

    private WarningEvaluator<CurrentResourceVersion> evaluator(Set<String> types) {
        return new WarningEvaluator<>(
                reconciler,
                type -> type.equals(OBSERVATION)
                        ? loader.newestResults(WarningEvaluator.MAX_COMPARED_RESULTS)
                        : entriesOf(type),
                types.isEmpty() || isComplete(types),
                member -> record.nameOf(Participant.parse(member)),
                substances);
    }

    /**
     * Returns whether the caller sees all entries of the given types. The result reveals no more than the warnings of a
     * search do. Pending changes do not count, because every write to a record is pending for a moment.
     */
    public boolean isComplete(Set<String> types) {
        return isServed
                && types.stream().allMatch(record::scopesCoverAll)
                && record.warnings(types).stream().allMatch(gap -> gap.code().equals(SearchWarning.UNDECIDED))
                && !announcesOmitted(types);
    }

    /** Returns whether entries were left out because of their label, and the consortium announces such omissions. */
    private boolean announcesOmitted(Set<String> types) {
        return !includesRestricted
                && record.access().announcesWithheldEntries()
                && types.stream().flatMap(this::possiblyRestricted).anyMatch(restrictions::isRestricted);
    }

    /** Returns readable entries that include a restricted one, if the type has any. A series has one label. */
    private Stream<CurrentResourceVersion> possiblyRestricted(String type) {
        if (!type.equals(OBSERVATION)) {
            return record.find(type).stream();
        }
        RestrictedChangeTable restricted =
                new RestrictedChangeTable(record.resources().session());
        return Stream.concat(
                new RecordEntryLoader(record, record.access()::allows, context, true)
                        .newestResults(1).stream().map(RecordEntry::item),
                record.cards().stream()
                        .flatMap(card -> restricted.currentMedical(card).stream())
                        .flatMap(change -> record.resources().changedBy(change).stream())
                        .filter(entry ->
                                entry.type().equals(type) && record.access().allows(entry)));
    }

    private Optional<JsonNode> resolveStored(String reference) {
        return Stream.concat(Stream.of(record.requestedCard()), record.cards().stream())
                .flatMap(card -> loader.resolve(card, reference).stream())
                .findFirst();
    }

    private boolean isAllowed(CurrentResourceVersion entry) {
        return isServed && record.access().allows(entry) && (includesRestricted || !restrictions.isRestricted(entry));
    }
}

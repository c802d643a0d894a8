package health.countersign.gateway.write;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.identity.PatientIdentityComparator;
import health.countersign.fhir.identity.PatientUpdatePolicy;
import health.countersign.gateway.delivery.DeliveryResult;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.journal.MessageState;
import health.countersign.gateway.journal.MessageWarning;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a message's data about one patient. It looks up the Patient and the existing resources, and sends the updates.
 *
 * @param original the message to store with the entries that it changes
 * @param reportsRetractions whether the result names the entries that the updates retract or make uncertain
 */
public record PatientDataWriter(
        FhirServer fhir,
        PatientResourceUpdates subject,
        String organization,
        Optional<OriginalMessage> original,
        boolean reportsRetractions) {
    /** The code with which the FHIR server refuses a transaction that it cannot commit atomically. */
    static final String TRANSACTION_DIVIDED = "transaction-divided";

    private static final int IDS_PER_SEARCH = 100;
    private static final String ALLERGY = "AllergyIntolerance";
    private static final String CONDITION = "Condition";
    private static final String OBSERVATION = "Observation";

    /** Creates a writer that stores no original message, and leaves it to the caller to report retractions. */
    public PatientDataWriter(FhirServer fhir, PatientResourceUpdates subject, String organization) {
        this(fhir, subject, organization, Optional.empty(), false);
    }

    /**
     * Writes an HL7 v2 message's data for one patient. The message is refused if its patient identifier matches a
     * stored Patient who might be a different person. Later messages about that Patient are still delivered.
     */
    public Future<DeliveryResult> run() {
        return find().compose(match -> match.conflict()
                .map(reason ->
                        Future.succeededFuture(DeliveryResult.refused(reason).nonBlocking()))
                .orElseGet(() ->
                        match.patient().map(this::deliverForExistingPatient).orElseGet(this::deliverForNewPatient)));
    }

    public Future<PatientMatch> find() {
        String identifiers =
                subject.lookupIdentifiers().stream().map(PatientMatch::token).collect(Collectors.joining(","));
        return fhir.search("Patient", Map.of("identifier", identifiers))
                .map(candidates -> PatientMatch.select(subject, candidates, ownId()));
    }

    private Future<DeliveryResult> deliverForNewPatient() {
        return switch (subject.role()) {
            case AMENDS -> Future.succeededFuture(DeliveryResult.delivered(List.of()));
            case NEEDS ->
                Future.succeededFuture(DeliveryResult.waiting("No patient has the identifier " + firstIdentifier()
                        + ". Either no hospital has registered the patient yet, or the assigning authority"
                        + " is missing from the endpoint's 'systems' setting."));
            case REGISTERS, CORRECTS, MENTIONS -> {
                inheritLabels(List.of());
                UpdateBundleBuilder builder = new UpdateBundleBuilder(ownId(), List.of());
                builder.add(subject.patient().create().put("id", ownId()));
                yield write(builder).map(outcome -> subject.entries().isEmpty() ? outcome.nonBlocking() : outcome);
            }
        };
    }

    private Future<DeliveryResult> deliverForExistingPatient(ObjectNode patient) {
        return new MergedPatientFinder(fhir)
                .withMerged(patient)
                .compose(ids ->
                        update(patient, ids).compose(result -> result.then(() -> labelEarlierReports(ids.get(0)))));
    }

    /** Writes the labels separately, so that this message does not become the original of those reports. */
    private Future<DeliveryResult> labelEarlierReports(String patient) {
        EarlierReportLabeler labeler = new EarlierReportLabeler(subject.entries());
        return search(patient, labeler.searches(), Set.of())
                .map(labeler::label)
                .compose(reports -> reports.isEmpty()
                        ? Future.succeededFuture(DeliveryResult.delivered(List.of()))
                        : write(fhir, reports));
    }

    private Future<DeliveryResult> update(ObjectNode patient, List<String> ids) {
        ObjectNode updated = subject.patient().applyTo(patient);
        boolean updates = subject.role().updatesDemographics() || subject.role() == PatientResourceUpdates.Role.AMENDS;
        return findStored(ids).compose(stored -> {
            if (!updates || updated.equals(patient)) {
                return write(new UpdateBundleBuilder(ids, stored));
            }
            if (subject.role().updatesDemographics()
                    && !PatientUpdatePolicy.isCorrection(
                            patient, subject.patient().create())) {
                return withoutUpdate(
                        patient,
                        new UpdateBundleBuilder(ids, stored),
                        "The message would replace the patient's real name with a placeholder name, which"
                                + " is not allowed.");
            }
            UpdateBundleBuilder builder = new UpdateBundleBuilder(ids, stored);
            builder.add(updated);
            return write(builder)
                    .compose(outcome -> outcome.state() == MessageState.REFUSED
                            ? withoutUpdate(patient, new UpdateBundleBuilder(ids, stored), outcome.reason())
                            : Future.succeededFuture(outcome));
        });
    }

    /**
     * Handles an HL7 v2 message whose update of the Patient was refused by the FHIR server. The message's clinical data
     * is still written if its demographics clearly match the stored Patient. Whether or not that data is written, the
     * message is marked as refused, so that an operator notices the failed update.
     */
    private Future<DeliveryResult> withoutUpdate(ObjectNode patient, UpdateBundleBuilder builder, String cause) {
        DeliveryResult refusal = DeliveryResult.refused(
                        "patient-not-updated: " + cause + " Correct and resend the message, or erase it.")
                .nonBlocking();
        boolean certain = PatientIdentityComparator.compare(
                        patient, subject.patient().create())
                .confirmsAddressee();
        return certain ? refusal.then(() -> write(builder)) : Future.succeededFuture(refusal);
    }

    /**
     * Searches for the patient's stored resources that the message might update. Encounters are searched by identifier.
     * A billing office is not allowed to read Encounters, so its gateway skips that search.
     */
    private Future<List<ObjectNode>> findStored(List<String> patients) {
        String patient = patients.get(0);
        Map<List<String>, Set<String>> wanted = new LinkedHashMap<>();
        for (ResourceUpdate entry : subject.entries()) {
            if (entry.identifiers().isEmpty()) {
                wanted.computeIfAbsent(List.of(entry.type(), "_id"), search -> new LinkedHashSet<>())
                        .addAll(patients.stream()
                                .flatMap(each -> EntryIdSelector.candidateIds(each, entry))
                                .toList());
            } else if (subject.role() != PatientResourceUpdates.Role.NEEDS) {
                entry.identifiers()
                        .forEach(identifier -> wanted.computeIfAbsent(
                                        List.of(entry.type(), "identifier"), search -> new LinkedHashSet<>())
                                .add(inAnySystem(identifier.path("value").asText())));
            }
        }
        return search(patient, wanted, Set.of(CONDITION, "MedicationRequest"))
                .compose(found -> search(patient, labelSources(wanted), Set.of())
                        .map(sources -> {
                            inheritLabels(Stream.concat(found.stream(), sources.stream())
                                    .toList());
                            return found;
                        }))
                .compose(found -> search(patient, replaceable(patient, found), Set.of(ALLERGY, CONDITION, OBSERVATION))
                        .map(more ->
                                Stream.concat(found.stream(), more.stream()).toList()));
    }

    static String inAnySystem(String value) {
        return FhirServer.token("", value).substring(1);
    }

    /** Returns the searches for the entries whose labels the message inherits, except those that are already done. */
    private Map<List<String>, Set<String>> labelSources(Map<List<String>, Set<String>> done) {
        Map<List<String>, Set<String>> wanted = new LinkedHashMap<>();
        subject.entries().stream()
                .flatMap(entry -> entry.labelSources().stream())
                .distinct()
                .forEach(source -> {
                    for (String type : source.types()) {
                        Set<String> values = wanted.computeIfAbsent(
                                List.of(type, source.parameter()), search -> new LinkedHashSet<>());
                        source.values().forEach(value -> values.add(inAnySystem(value)));
                    }
                });
        wanted.forEach((search, values) -> values.removeAll(done.getOrDefault(search, Set.of())));
        return wanted;
    }

    /** Labels the entries like their sources. A source is either stored, or an earlier request in the message. */
    private void inheritLabels(List<ObjectNode> stored) {
        List<ObjectNode> sources = new ArrayList<>(stored);
        for (ResourceUpdate entry : subject.entries()) {
            entry.labelSources().forEach(source -> source.labelAmong(sources).ifPresent(entry::label));
            if (entry.orderChange().isPresent()) {
                sources.add(entry.create());
            }
        }
    }

    /** Returns the searches for the entries that the message may retract without mentioning them. */
    private Map<List<String>, Set<String>> replaceable(String patient, List<ObjectNode> found) {
        Map<List<String>, Set<String>> wanted = new LinkedHashMap<>();
        Set<String> replaced = subject.entries().stream()
                .filter(entry -> entry.extent() != ResourceUpdate.Extent.PART)
                .map(ResourceUpdate::type)
                .collect(Collectors.toSet());
        // A correction may give the time of a repeated test with another UTC offset, so that no derived id finds it.
        boolean corrects = subject.entries().stream()
                .anyMatch(entry -> entry.type().equals(OBSERVATION) && ResultStatus.isCorrection(entry.create()));
        if (subject.entries().stream().anyMatch(entry -> entry.type().equals(ALLERGY))) {
            wanted.put(List.of(ALLERGY, "patient"), Set.of(patient));
        }
        for (ObjectNode resource : found) {
            String type = resource.path("resourceType").asText();
            if (type.equals("Encounter") && replaced.contains(CONDITION)) {
                wanted.computeIfAbsent(List.of(CONDITION, "encounter"), search -> new LinkedHashSet<>())
                        .add("Encounter/" + resource.path("id").asText());
            } else if (type.equals("DiagnosticReport") && (replaced.contains(type) || corrects)) {
                wanted.computeIfAbsent(List.of(OBSERVATION, "_id"), search -> new LinkedHashSet<>())
                        .addAll(RetractionPlanner.results(resource).stream()
                                .filter(path -> path.matches("Observation/[\\w.-]+"))
                                .map(path -> path.substring(path.indexOf('/') + 1))
                                .toList());
            }
        }
        wanted.put(List.of("Specimen", "_id"), missingSpecimens(found));
        return wanted;
    }

    /** Returns the ids of the specimens of stored results, if the message has not found them. It may mean others. */
    private Set<String> missingSpecimens(List<ObjectNode> found) {
        if (subject.entries().stream().allMatch(entry -> entry.specimenType().isEmpty())) {
            return new LinkedHashSet<>();
        }
        Set<String> known = found.stream().map(UpdateBundleBuilder::path).collect(Collectors.toSet());
        return found.stream()
                .map(result -> result.at("/specimen/reference").asText())
                .filter(path -> path.matches("Specimen/[\\w.-]+") && !known.contains(path))
                .map(path -> path.substring(path.indexOf('/') + 1))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /**
     * Searches among the patient's resources. The searches run one at a time, so that none outlives a failed attempt.
     *
     * @param wanted the values to search for, by resource type and search parameter
     * @param withAuthors the resource types for which to also return the Provenance of each current version
     */
    private Future<List<ObjectNode>> search(
            String patient, Map<List<String>, Set<String>> wanted, Set<String> withAuthors) {
        List<Supplier<Future<List<ObjectNode>>>> searches = new ArrayList<>();
        wanted.forEach((search, values) -> {
            List<String> all = List.copyOf(values);
            for (int from = 0; from < all.size(); from += IDS_PER_SEARCH) {
                String chunk = String.join(",", all.subList(from, Math.min(all.size(), from + IDS_PER_SEARCH)));
                Map<String, String> parameters = new HashMap<>(Map.of("patient", patient));
                parameters.put(search.get(1), chunk);
                if (withAuthors.contains(search.get(0))) {
                    parameters.put("_revinclude", "Provenance:target");
                }
                searches.add(() -> fhir.search(search.get(0), parameters));
            }
        });
        return SequentialFutures.map(searches, Supplier::get)
                .map(results -> results.stream().flatMap(List::stream).toList());
    }

    /**
     * Writes the resources as one FHIR transaction Bundle. If they do not fit into one transaction, writes them as a
     * FHIR batch Bundle instead.
     */
    static Future<DeliveryResult> write(FhirServer fhir, List<ObjectNode> resources) {
        return fhir.write(UpdateBundleBuilder.bundle("transaction", resources))
                .compose(outcome -> outcome.codes().contains(TRANSACTION_DIVIDED)
                        ? fhir.write(UpdateBundleBuilder.bundle("batch", resources))
                        : Future.succeededFuture(outcome));
    }

    private Future<DeliveryResult> write(UpdateBundleBuilder builder) {
        builder.addAll(subject.entries());
        return original.map(message -> new OriginalMessageWriter(fhir, message, builder, organization).run())
                .orElseGet(() -> write(fhir, builder.resources()))
                .map(result -> result.state() == MessageState.REFUSED
                                && result.entries().isEmpty()
                        ? result
                        : result.withWarnings(builder.warnings()).withWarnings(retractions(builder)));
    }

    private List<MessageWarning> retractions(UpdateBundleBuilder builder) {
        if (!reportsRetractions) {
            return List.of();
        }
        Optional<String> path =
                original.map(message -> UpdateBundleBuilder.path(message.placeholder(organization, builder.patient())));
        return new RetractionReporter(builder, path).warnings();
    }

    private String firstIdentifier() {
        return PatientMatch.token(subject.lookupIdentifiers().get(0));
    }

    /** Returns the id that the Patient gets if this gateway creates it. */
    public String ownId() {
        return UpdateBundleBuilder.id(organization, "Patient", firstIdentifier());
    }
}

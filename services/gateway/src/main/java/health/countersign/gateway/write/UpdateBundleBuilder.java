package health.countersign.gateway.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.journal.MessageWarning;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Builds the FHIR Bundle that applies one HL7 v2 message to a patient's resources. The id of a new resource is derived
 * from the patient and from identifying fields of the message, so a redelivered message creates no duplicates.
 */
public final class UpdateBundleBuilder {
    private static final String TYPE = "resourceType";
    private static final String REFERENCE = "reference";
    private static final String REPORT = "DiagnosticReport";
    private static final String SPECIMEN = "specimen";
    private static final String TIME = "effectiveDateTime";

    private final String patient;

    /**
     * The current state of each resource, keyed by {@code Type/id}. It is the stored version plus any updates from this
     * message so far.
     */
    private final Map<String, ObjectNode> current = new LinkedHashMap<>();

    private final Map<String, ObjectNode> storedVersions;

    private final Set<String> mentioned = new HashSet<>();
    private final Set<String> written = new LinkedHashSet<>();
    private final Map<String, ObjectNode> references = new HashMap<>();
    private final Set<MessageWarning> warnings = new LinkedHashSet<>();
    private final OrderMatcher orders = new OrderMatcher(current, this::add, warnings::add);
    private final EntryIdSelector ids;
    private final RetractionPlanner retractions;

    public UpdateBundleBuilder(String patient, List<ObjectNode> stored) {
        this(List.of(patient), stored);
    }

    /** Creates a builder for the first of the given Patients, into which the others were merged. */
    public UpdateBundleBuilder(List<String> patients, List<ObjectNode> stored) {
        this.patient = patients.get(0);
        stored.forEach(resource -> current.put(path(resource), resource));
        this.storedVersions = Map.copyOf(current);
        this.ids = new EntryIdSelector(patients, storedVersions, current, written);
        this.retractions = new RetractionPlanner(patient, storedVersions, current, this::add);
        references.put("@Patient", reference("Patient/" + patient));
    }

    /** Returns the id that a new resource with the given key gets. */
    public static String id(String owner, String type, String key) {
        return UUID.nameUUIDFromBytes(
                        String.join("\n", "hl7v2", owner, type, key).getBytes(UTF_8))
                .toString();
    }

    /** Adds the updates of a message, and retracts the stored entries that the message replaces. */
    public void addAll(List<ResourceUpdate> entries) {
        entries.forEach(this::add);
        retractions.retract();
    }

    public void add(ObjectNode resource) {
        current.put(path(resource), resource);
        written.add(path(resource));
    }

    /**
     * Adds the update of one resource. If that resource references other resources from the message, add their updates
     * first.
     */
    public void add(ResourceUpdate entry) {
        List<ObjectNode> matches = entry.identifiers().isEmpty()
                ? List.of()
                : current.values().stream()
                        .filter(resource ->
                                resource.path(TYPE).asText().equals(entry.type()) && entry.matches(resource))
                        .toList();
        matches.forEach(match -> mentioned.add(path(match)));
        if (entry.isReferenceOnly()) {
            addReference(entry, matches);
            return;
        }
        OrderMatcher.Selection selection = entry.orderChange()
                .map(change -> orders.select(entry, change))
                .orElseGet(() -> new OrderMatcher.Selection(
                        matches, entry.warningIfUnknown().isEmpty()));
        if (selection.resources().isEmpty() && !selection.creates()) {
            entry.warningIfUnknown().ifPresent(warnings::add);
            addReference(entry, List.of());
            return;
        }
        List<String> targets = selection.resources().isEmpty()
                ? List.of(ids.select(entry))
                : selection.resources().stream()
                        .map(resource -> resource.path("id").asText())
                        .toList();
        references.put(entry.placeholder(), reference(entry.type() + "/" + targets.get(0)));
        targets.forEach(id -> apply(entry, id));
    }

    private void apply(ResourceUpdate entry, String id) {
        ObjectNode before = current.getOrDefault(
                entry.type() + "/" + id,
                FhirServer.JSON.createObjectNode().put(TYPE, entry.type()).put("id", id));
        ObjectNode next = resolveReferences(entry.applyTo(entry.listing()
                .map(listing -> retractions.withAuthor(before, listing))
                .orElse(before)));
        if (before.has(TIME) && ObservationTime.isSame(next, before)) {
            // The id may be derived from this text, so the time keeps its UTC offset.
            next.set(TIME, before.get(TIME));
        }
        inheritSpecimen(next);
        inheritLabel(next);
        boolean dropsValue = ResultStatus.dropsValue(before, next);
        if (dropsValue) {
            warnings.add(MessageWarning.routine(
                    "The message repeats " + EntryNames.describe(before) + " without a value. The value was kept."));
        }
        Optional<ObjectNode> guarded = entry.listing()
                .filter(sender -> storedVersions.containsKey(path(before)))
                .flatMap(sender -> new CorrectionGuard(
                                entry, sender, before, next, new EntryOwnership(storedVersions), warnings::add)
                        .resolve());
        boolean outdated = dropsValue || (guarded.isEmpty() && isOutdated(entry, next, before));
        if (!outdated) {
            add(guarded.orElse(next));
        }
        if (entry.orderChange().isPresent()) {
            entry.listing().ifPresent(sender -> orders.doubtIfOvertaken(sender, before, next));
        }
        if (entry.listing().isPresent()) {
            retractions.add(new RetractionPlanner.Item(path(next), entry, resolveReferences(entry.create()), outdated));
        }
    }

    /** Gives a result such as a susceptibility the specimen of the result that it describes. */
    private void inheritSpecimen(ObjectNode result) {
        ObjectNode parent = current.get(result.at("/derivedFrom/0/reference").asText());
        if (parent != null && parent.has(SPECIMEN) && !result.has(SPECIMEN)) {
            result.set(SPECIMEN, parent.get(SPECIMEN).deepCopy());
        }
    }

    /** Makes a resource at least as restricted as the entry that it adds to, replaces or describes. */
    private void inheritLabel(ObjectNode resource) {
        List<String> inherited = Stream.of("/relatesTo/0/target", "/partOf/0", "/derivedFrom/0")
                .flatMap(pointer -> Stream.ofNullable(
                        current.get(resource.at(pointer).path(REFERENCE).asText())))
                .flatMap(parent -> ConfidentialityCodes.ofResource(parent).stream())
                .toList();
        Optional<String> own = ConfidentialityCodes.ofResource(resource);
        ConfidentialityCodes.highest(Stream.concat(inherited.stream(), own.stream()))
                .filter(code -> !own.equals(Optional.of(code)))
                .ifPresent(code -> resource.set("meta", ConfidentialityCodes.labeledMeta(resource, code)));
    }

    private void addReference(ResourceUpdate entry, List<ObjectNode> matches) {
        ObjectNode logical = FhirServer.JSON.createObjectNode().put("type", entry.type());
        if (entry.identifiers().isEmpty()) {
            String path = entry.type() + "/" + id(ids.owner(entry), entry.type(), entry.key());
            references.putIfAbsent(
                    entry.placeholder(),
                    current.containsKey(path) ? reference(path) : logical.put("display", entry.display()));
        } else {
            logical.set("identifier", entry.identifiers().get(0));
            references.put(entry.placeholder(), matches.size() == 1 ? reference(path(matches.get(0))) : logical);
        }
    }

    /**
     * Returns whether an update arrived out of order, so that it must not replace the stored version. An update of a
     * lab result that moves the status forward, such as from preliminary to final, is always applied. One that moves
     * the status backward is applied only if its {@code issued} time is later than the stored one.
     */
    private static boolean isOutdated(ResourceUpdate entry, ObjectNode next, ObjectNode before) {
        if (!Set.of("Observation", REPORT).contains(entry.type())) {
            return entry.listing()
                    .filter(listing -> listing.isOlderThan(before))
                    .isPresent();
        }
        int nextRank = ResultStatus.rank(next);
        int storedRank = ResultStatus.rank(before);
        if (nextRank < 0 || storedRank < 0 || nextRank == storedRank) {
            return RetractionPlanner.isOlder(entry, next, before);
        }
        return nextRank < storedRank && RetractionPlanner.compareIssued(next, before) <= 0;
    }

    private ObjectNode resolveReferences(ObjectNode resource) {
        resource.findParents(REFERENCE).forEach(parent -> {
            ObjectNode target = references.get(parent.path(REFERENCE).asText());
            if (target != null) {
                ((ObjectNode) parent).removeAll().setAll(target.deepCopy());
            }
        });
        if (resource.get("result") instanceof ArrayNode results) {
            List<JsonNode> distinct = results.valueStream().distinct().toList();
            results.removeAll().addAll(distinct);
        }
        return resource;
    }

    /**
     * Builds the Bundle. Each update sets {@code ifMatch} to the version of the resource that the gateway read. If
     * another writer has changed the resource since then, the server reports a conflict, and the gateway translates the
     * message again.
     */
    public ObjectNode bundle(String type) {
        return bundle(type, resources());
    }

    static ObjectNode bundle(String type, List<ObjectNode> resources) {
        ObjectNode bundle =
                FhirServer.JSON.createObjectNode().put(TYPE, "Bundle").put("type", type);
        for (ObjectNode resource : resources) {
            ObjectNode entry = bundle.withArrayProperty("entry").addObject();
            entry.set("resource", resource);
            ObjectNode request = entry.putObject("request").put("method", "PUT").put("url", path(resource));
            if (resource.at("/meta/versionId").isTextual()) {
                request.put("ifMatch", "W/\"" + resource.at("/meta/versionId").asText() + "\"");
            }
        }
        return bundle;
    }

    public String patient() {
        return patient;
    }

    /** Returns the resources to write, including those that the message repeats without a change. */
    public List<ObjectNode> resources() {
        return written.stream().map(current::get).toList();
    }

    /** Returns the latest state of all resources that the builder knows, whether or not the message changes them. */
    Stream<ObjectNode> all() {
        return current.values().stream();
    }

    /** Returns whether a result was retracted or canceled as a consequence of its report. */
    boolean isRetracted(String path) {
        return retractions.isRetracted(path);
    }

    /** Returns the warnings about updates that were not applied as they were sent. */
    List<MessageWarning> warnings() {
        return List.copyOf(warnings);
    }

    /** Returns the version of a resource that was stored before the message. */
    public Optional<ObjectNode> stored(String path) {
        return Optional.ofNullable(storedVersions.get(path));
    }

    /** Returns the resources that the message writes or refers to, or of which it has an outdated version. */
    Stream<ObjectNode> mentioned() {
        Stream<String> referenced = references.values().stream()
                .map(reference -> reference.path(REFERENCE).asText());
        return Stream.of(written.stream(), mentioned.stream(), referenced)
                .flatMap(paths -> paths)
                .filter(current::containsKey)
                .map(current::get);
    }

    private static ObjectNode reference(String path) {
        return FhirServer.JSON.createObjectNode().put(REFERENCE, path);
    }

    static String path(JsonNode resource) {
        return resource.path(TYPE).asText() + "/" + resource.path("id").asText();
    }
}

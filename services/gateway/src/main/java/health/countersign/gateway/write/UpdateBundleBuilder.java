package health.countersign.gateway.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.FhirServer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the FHIR Bundle that applies one HL7 v2 message to a patient's resources. The id of a new resource is derived
 * from the patient and from identifying fields of the message, so a redelivered message creates no duplicates.
 */
public final class UpdateBundleBuilder {
    private static final String TYPE = "resourceType";
    private static final String REFERENCE = "reference";
    private static final String REPORT = "DiagnosticReport";
    private static final String TIME = "effectiveDateTime";

    /**
     * Ranks the statuses of a lab result in the order in which a result reaches them. For example, {@code final} ranks
     * above {@code preliminary}. Statuses that are not listed have no rank.
     */
    private static final Map<String, Integer> STATUS_RANKS =
            Map.of("registered", 0, "partial", 1, "preliminary", 1, "final", 2, "amended", 3, "corrected", 3);

    private final String patient;
    private final List<String> patients;

    /**
     * The current state of each resource, keyed by {@code Type/id}. It is the stored version plus any updates from this
     * message so far.
     */
    private final Map<String, ObjectNode> current = new LinkedHashMap<>();

    private final Map<String, ObjectNode> storedVersions;

    /** The observation times of the stored resources as they are written, grouped by the instant that they denote. */
    private final Map<String, Set<String>> storedTimes;

    private final Set<String> mentioned = new HashSet<>();
    private final Set<String> written = new LinkedHashSet<>();
    private final Map<String, ObjectNode> references = new HashMap<>();
    private final RetractionPlanner retractions;

    public UpdateBundleBuilder(String patient, List<ObjectNode> stored) {
        this(List.of(patient), stored);
    }

    /** Creates a builder for the first of the given Patients, into which the others were merged. */
    public UpdateBundleBuilder(List<String> patients, List<ObjectNode> stored) {
        this.patients = patients;
        this.patient = patients.get(0);
        stored.forEach(resource -> current.put(path(resource), resource));
        this.storedVersions = Map.copyOf(current);
        this.storedTimes = stored.stream()
                .collect(Collectors.groupingBy(
                        ObservationTime::of,
                        Collectors.mapping(
                                resource -> resource.path(TIME).asText(), Collectors.toCollection(TreeSet::new))));
        this.retractions = new RetractionPlanner(patient, storedVersions, current, this::add);
        references.put("@Patient", reference("Patient/" + patient));
    }

    /** Returns the id that a new resource with the given key gets. */
    public static String id(String owner, String type, String key) {
        return UUID.nameUUIDFromBytes(
                        String.join("\n", "hl7v2", owner, type, key).getBytes(UTF_8))
                .toString();
    }

    /**
     * Returns the ids under which a resource might already be stored. Most resources have one possible id. An
     * Observation has three, because a lab test can be repeated:
     *
     * <ol>
     *   <li>The normal id, which is derived from {@link ResourceUpdate#key}.
     *   <li>The id for a repeat of the test, which is derived from the test and its effective time.
     *   <li>The id for the first result of the test. It differs from the normal id only if the message contains the
     *       test more than once.
     * </ol>
     */
    static List<String> ids(String patient, ResourceUpdate entry) {
        return ids(patient, entry, entry.create().path(TIME).asText());
    }

    private static List<String> ids(String patient, ResourceUpdate entry, String time) {
        String id = id(patient, entry.type(), entry.key());
        if (!entry.type().equals("Observation")) {
            return List.of(id);
        }
        String test = entry.key().replaceFirst("\\|#\\d+$", "");
        return List.of(id, id(patient, entry.type(), test + "|at " + time), id(patient, entry.type(), test));
    }

    /** Returns the ids under which an earlier release might have stored an entry that has a parent result. */
    static List<String> formerIds(String patient, ResourceUpdate entry) {
        return entry.parent().stream()
                .flatMap(parent -> parent.formerKeys().stream())
                .map(key -> id(patient, entry.type(), key))
                .toList();
    }

    /** Returns all ids under which an entry might be stored for a Patient. */
    static Stream<String> candidateIds(String patient, ResourceUpdate entry) {
        return Stream.concat(ids(patient, entry).stream(), formerIds(patient, entry).stream());
    }

    /**
     * Returns the Patient for whom an entry was first written. An allergy or a diagnosis is identified only by its
     * code, so it never updates an entry of a merged Patient. If the merge is undone, both lists are then still intact.
     */
    private String owner(ResourceUpdate entry) {
        if (patients.size() == 1 || Set.of("AllergyIntolerance", "Condition").contains(entry.type())) {
            return patient;
        }
        return patients.stream()
                .filter(each ->
                        candidateIds(each, entry).anyMatch(id -> storedVersions.containsKey(entry.type() + "/" + id)))
                .findFirst()
                .orElse(patient);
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
        List<String> ids = matches.isEmpty()
                ? List.of(id(entry))
                : matches.stream().map(resource -> resource.path("id").asText()).toList();
        references.put(entry.placeholder(), reference(entry.type() + "/" + ids.get(0)));
        for (String id : ids) {
            ObjectNode before = current.getOrDefault(
                    entry.type() + "/" + id,
                    FhirServer.JSON.createObjectNode().put(TYPE, entry.type()).put("id", id));
            ObjectNode next = resolveReferences(entry.applyTo(entry.listing()
                    .map(listing -> retractions.withAuthor(before, listing))
                    .orElse(before)));
            if (before.has(TIME) && hasSameTime(next, before)) {
                // The id may be derived from this text, so the time keeps its UTC offset.
                next.set(TIME, before.get(TIME));
            }
            boolean outdated = isOutdated(entry, next, before);
            if (!outdated) {
                add(next);
            }
            if (entry.listing().isPresent()) {
                retractions.add(
                        new RetractionPlanner.Item(path(next), entry, resolveReferences(entry.create()), outdated));
            }
        }
    }

    private void addReference(ResourceUpdate entry, List<ObjectNode> matches) {
        ObjectNode logical = FhirServer.JSON.createObjectNode().put("type", entry.type());
        if (entry.identifiers().isEmpty()) {
            String path = entry.type() + "/" + id(owner(entry), entry.type(), entry.key());
            references.putIfAbsent(
                    entry.placeholder(),
                    current.containsKey(path) ? reference(path) : logical.put("display", entry.display()));
        } else {
            logical.set("identifier", entry.identifiers().get(0));
            references.put(entry.placeholder(), matches.size() == 1 ? reference(path(matches.get(0))) : logical);
        }
    }

    /**
     * Chooses the id of the resource to write. A lab test that is repeated at another time gets its own id, because it
     * is a new result and not a correction.
     */
    private String id(ResourceUpdate entry) {
        // A stored repeat may have the same time with another UTC offset, and its id is derived from that text.
        List<String> ids = storedTimes.getOrDefault(ObservationTime.of(entry.create()), Set.of()).stream()
                .map(time -> ids(owner(entry), entry, time))
                .filter(candidates ->
                        candidates.size() > 1 && current.containsKey(entry.type() + "/" + candidates.get(1)))
                .findFirst()
                .orElseGet(() -> ids(owner(entry), entry));
        Optional<String> former = entry.parent()
                .filter(parent -> !current.containsKey(entry.type() + "/" + ids.get(0)))
                .flatMap(parent -> formerId(entry, parent));
        if (former.isPresent() || ids.size() == 1) {
            return former.orElse(ids.get(0));
        }
        String timed = entry.type() + "/" + ids.get(1);
        String first = entry.type() + "/" + ids.get(2);
        ObjectNode incoming = entry.create();
        if (current.containsKey(timed) || !current.containsKey(first)) {
            return current.containsKey(timed) && !written.contains(timed) ? ids.get(1) : ids.get(0);
        }
        ObjectNode earlier = current.get(first);
        boolean otherTime = incoming.has(TIME) && earlier.has(TIME) && !hasSameTime(incoming, earlier);
        return otherTime && (written.contains(first) || !corrects(entry, incoming, earlier)) ? ids.get(1) : ids.get(0);
    }

    /**
     * Returns the id under which an earlier release stored the entry. The stored entry must name the same parent
     * result. If it names none, the message must show that it belongs to this parent.
     */
    private Optional<String> formerId(ResourceUpdate entry, ParentResult parent) {
        Optional<String> adoptable = parent.adoptableKey().map(key -> id(owner(entry), entry.type(), key));
        Map<String, Optional<String>> parents = new LinkedHashMap<>();
        for (String id : formerIds(owner(entry), entry)) {
            String path = entry.type() + "/" + id;
            if (current.containsKey(path) && !written.contains(path)) {
                parents.put(id, ParentResult.keyOf(current.get(path)));
            }
        }
        return parents.keySet().stream()
                .filter(id -> parents.get(id).equals(Optional.of(parent.key())))
                .findFirst()
                .or(() -> adoptable.filter(id -> parents.containsKey(id)
                        && parents.get(id).isEmpty()
                        && !SenderListing.isListed(current.get(entry.type() + "/" + id))));
    }

    /**
     * Returns whether a result replaces a stored result that has another observation time. It does if its status says
     * so, if the stored result was only announced, or if it concludes a preliminary result of the same specimen.
     */
    private boolean corrects(ResourceUpdate entry, ObjectNode incoming, ObjectNode earlier) {
        if (isCorrection(incoming) || statusRank(earlier) == STATUS_RANKS.get("registered")) {
            return true;
        }
        return statusRank(earlier) < STATUS_RANKS.get("final")
                && entry.conclusion().stream().anyMatch(report -> {
                    ObjectNode stored = current.get(REPORT + "/" + id(owner(entry), REPORT, report.reportKey()));
                    return stored != null
                            && ObservationTime.of(stored).equals(ObservationTime.inUtc(report.observed()));
                });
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
        if (statusRank(next) < 0 || statusRank(before) < 0 || statusRank(next) == statusRank(before)) {
            return RetractionPlanner.isOlder(entry, next, before);
        }
        return statusRank(next) < statusRank(before) && RetractionPlanner.compareIssued(next, before) <= 0;
    }

    /** Returns whether the status of a result says that it corrects or withdraws an earlier one. */
    static boolean isCorrection(JsonNode result) {
        return statusRank(result) > STATUS_RANKS.get("final")
                || result.path("status").asText().equals("entered-in-error");
    }

    private static boolean hasSameTime(JsonNode one, JsonNode other) {
        return ObservationTime.of(one).equals(ObservationTime.of(other));
    }

    private static int statusRank(JsonNode result) {
        return STATUS_RANKS.getOrDefault(result.path("status").asText(), -1);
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

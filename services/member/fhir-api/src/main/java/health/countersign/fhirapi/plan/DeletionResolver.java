package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.merge.SourceOrder;
import health.countersign.chart.merge.Stamp;
import health.countersign.chart.merge.Statement;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.fhir.StructureValidator;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhirapi.plan.BundleCardResolver.Item;
import health.countersign.fhirapi.plan.BundleRequest.Entry;
import health.countersign.fhirapi.plan.ResourceToEntryConverter.ReceivedResource;
import health.countersign.fhirapi.response.UnsupportedInteractionCheck;
import health.countersign.member.merge.EntryVersions;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.rules.resource.EntryJoinPolicy;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceKeyLookup;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.ResourceRepository.Content;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns a {@code DELETE} entry of a named source into that source's statement that the resource was entered in error.
 * The entry's URL has the resource's id in the source system (Bulk Data Access 2.0, "Complete Status").
 */
final class DeletionResolver {
    private static final String ERROR = "entered-in-error";
    private static final String TERMINOLOGY = "http://terminology.hl7.org/CodeSystem/";
    private static final Map<String, String> VERIFICATION_SYSTEMS = Map.of(
            "AllergyIntolerance", TERMINOLOGY + "allergyintolerance-verification",
            "Condition", TERMINOLOGY + "condition-ver-status");

    private final ResourceRepository resources;
    private final ResourceKeyLookup lookup;
    private final BundleRequest bundle;
    private final Caller caller;
    private final SourceNames sources;

    /** For each type, the entries that have an id which a deletion may mean. */
    private final Map<String, Map<String, List<CurrentResourceVersion>>> storedById = new HashMap<>();

    /**
     * A stored entry that a deletion may mean.
     *
     * @param alias the deleted address, if the source has joined the entry under it
     * @param isFromSource whether the entry is known to come from the deleting source
     */
    private record Target(CurrentResourceVersion stored, Optional<String> alias, boolean isFromSource) {}

    DeletionResolver(ResourceRepository resources, BundleRequest bundle) {
        this.resources = resources;
        this.lookup = new ResourceKeyLookup(resources.session());
        this.bundle = bundle;
        this.caller = bundle.sender().caller();
        this.sources = new SourceNames(bundle);
    }

    /**
     * Binds a deletion to its stored entry, and gives it the resource that it states.
     *
     * @throws ProblemException 405 if the resource cannot be retracted, 404 if the source has not imported it, or 409
     *     unless exactly one of the entries with its id is known to come from the source
     */
    void resolve(EntryPlanState entryPlan) {
        Entry entry = entryPlan.entry;
        requireRetractable(entry);
        List<Target> targets = identities(entry)
                .map(identity -> find(entryPlan, identity))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        404, "not-found", "Not found", "The source has not imported a resource with this id."))
                .stream()
                .filter(Target::isFromSource)
                .toList();
        if (targets.size() != 1) {
            throw new ProblemException(
                    409,
                    "deletion-ambiguous",
                    "Ambiguous deletion",
                    "Several entries were imported with this id, or its entry may come from another source."
                            + " Mark the intended entry as entered in error.");
        }
        entryPlan.alias = targets.getFirst().alias();
        state(entryPlan, targets.getFirst().stored());
    }

    /** Works like {@link #resolve} for a retried request, whose first attempt has found the entry. */
    void restore(EntryPlanState entryPlan) {
        state(entryPlan, resources.find(entryPlan.entry.type(), entryPlan.name).orElseThrow(Problems::notFound));
    }

    private void requireRetractable(Entry entry) {
        String type = entry.type();
        if (fhirSource().isEmpty()) {
            throw UnsupportedInteractionCheck.delete(type).exception();
        }
        UnsupportedInteractionCheck.requireSupported(type);
        if (!entry.url().equals(type + "/" + entry.sentId()) || !FhirReference.isId(entry.sentId())) {
            throw Problems.malformed("The URL of a deletion must be a type and an id, such as Condition/123.");
        }
        if (caller.access(SmartScopeOperation.UPDATE, type) != FhirPermissionExtent.ALL) {
            throw Problems.forbidden("A deletion requires a scope to update this resource type for all patients.");
        }
        if (DirectoryContentPolicy.allowsType(type) || !hasErrorStatus(type)) {
            throw new ProblemException(
                    405,
                    "method-not-allowed",
                    "Delete not supported",
                    "A deletion marks one patient's entry as entered in error, which is not possible for this type."
                            + " Correct the entry by hand. To erase a patient's data at all organizations, use"
                            + " POST /v1/cards/{card}/erasures.");
        }
    }

    private Optional<String> fhirSource() {
        return bundle.source().filter(name -> name.startsWith(Stamp.FHIR));
    }

    /** Returns the identities that the resource had if it was imported with a {@code fullUrl}, and without one. */
    private Stream<SourceResourceIdentity> identities(Entry entry) {
        String base = fhirSource().orElseThrow().substring(Stamp.FHIR.length());
        String url = entry.fullUrl().isEmpty() ? base + "/" + entry.url() : entry.fullUrl();
        return Stream.of(url, "")
                .map(fullUrl -> SourceResourceIdentity.of(entry.type(), fullUrl, entry.sentId()))
                .distinct();
    }

    private Stream<String> storedIds(SourceResourceIdentity identity) {
        return Stream.of(identity.id(), identity.alternativeId(caller.organization(), 1));
    }

    private List<Target> find(EntryPlanState entryPlan, SourceResourceIdentity identity) {
        String type = entryPlan.entry.type();
        Map<String, List<CurrentResourceVersion>> byId = storedById.computeIfAbsent(type, this::findAll);
        Stream<Target> created = storedIds(identity)
                .flatMap(id -> byId.getOrDefault(id, List.of()).stream())
                .filter(stored -> isStillKnownByFirstAddress(entryPlan, stored))
                .map(stored ->
                        new Target(stored, Optional.empty(), identity.isGlobal() || isFromSource(entryPlan, stored)));
        Stream<Target> joined = lookup.withAlias(type, identity.address()).stream()
                .filter(stored -> hasJoined(stored, identity))
                .map(stored -> new Target(stored, Optional.of(identity.address()), true));
        Optional<Set<CardId>> cards = bundle.sender().card().map(new LinkedCardFinder(resources)::of);
        return Stream.concat(created, joined)
                .filter(target ->
                        cards.map(own -> own.contains(target.stored().card())).orElse(true))
                .toList();
    }

    private Map<String, List<CurrentResourceVersion>> findAll(String type) {
        return lookup.withIds(
                type,
                bundle.entries().stream()
                        .filter(entry -> entry.isDeletion() && entry.type().equals(type))
                        .flatMap(this::identities)
                        .flatMap(this::storedIds)
                        .collect(Collectors.toSet()));
    }

    /** Several systems can use one plain id. An entry without a stamp counts as that of the unnamed import. */
    private boolean isFromSource(EntryPlanState entryPlan, CurrentResourceVersion stored) {
        String source =
                probe(entryPlan, JsonNodeFactory.instance.objectNode()).stamp().source();
        List<Content> versions = resources.versions(stored);
        if (source.equals(SourceNames.UNNAMED_IMPORT)
                && Stamp.of(versions.getLast().tree()).isEmpty()) {
            return true;
        }
        return versions.stream()
                .filter(version -> version.writtenBy().equals(caller.participant()))
                .map(Content::tree)
                .anyMatch(version -> source.equals(Stamp.FHIR + Statement.systemOf(version))
                        || Stamp.of(version).map(Stamp::source).equals(Optional.of(source)));
    }

    /** A source that has replaced a resource by one with the same identifier deletes only the old address. */
    private boolean isStillKnownByFirstAddress(EntryPlanState entryPlan, CurrentResourceVersion stored) {
        List<Content> versions = resources.versions(stored);
        return versions.getLast().writtenBy().equals(caller.participant())
                && !EntryJoinPolicy.aliases(versions.getFirst().tree())
                        .containsKey(probe(entryPlan, versions.getLast().tree())
                                .stamp()
                                .source());
    }

    /** A plain id counts only for the source that has used it. */
    private boolean hasJoined(CurrentResourceVersion stored, SourceResourceIdentity identity) {
        EntryVersions history = EntryVersions.committed(resources, stored);
        return history.hasVersionBy(caller.participant())
                && (identity.isGlobal()
                        || identity.address()
                                .equals(EntryJoinPolicy.aliases(history.latest().tree())
                                        .get(fhirSource().orElseThrow())));
    }

    private Statement probe(EntryPlanState entryPlan, JsonNode resource) {
        return sources.statement(entryPlan, resource, fhirSource().orElseThrow());
    }

    private void state(EntryPlanState entryPlan, CurrentResourceVersion stored) {
        EntryVersions history = EntryVersions.committed(resources, stored)
                .withPending(new EntryTable(resources.session()), stored, caller);
        JsonNode first = entryPlan.alias.isPresent()
                ? JsonNodeFactory.instance.objectNode()
                : history.versions().getLast().tree();
        JsonNode stated = EntryVersions.areMerged(stored.card(), stored.type())
                ? history.asStatedBy(probe(entryPlan, first))
                : history.latest().tree();
        ObjectNode retracted = retract(stated);
        entryPlan.bindTo(stored);
        entryPlan.item = new Item(
                new ReceivedResource(stored.type(), retracted, Bytes.of(FhirJsonCodec.bytes(retracted))),
                entryPlan.name,
                Optional.of(stored.card()));
    }

    /**
     * Places the retraction after the source's last statement, so that an older export does not undo it. A deletion
     * whose Bundle is older than that statement only repeats it, and the merger reports it as outdated.
     */
    private ObjectNode retract(JsonNode stated) {
        ObjectNode before = Stamp.removeFrom(stated).deepCopy();
        SourceOrder order = Stamp.of(stated).map(Stamp::order).orElseGet(() -> SourceOrder.of(stated));
        Optional<Instant> deleted = bundle.timestamp();
        boolean isOutdated =
                deleted.flatMap(time -> order.time().filter(time::isBefore)).isPresent();
        ObjectNode resource = isOutdated ? before : markAsError(before.deepCopy());
        int step = resource.equals(before) ? 0 : 1;
        ObjectNode meta = resource.get("meta") instanceof ObjectNode present ? present : resource.putObject("meta");
        meta.remove(List.of("versionId", "lastUpdated"));
        order.version().ifPresent(version -> meta.put("versionId", Long.toString(version + step)));
        deleted.filter(time -> !order.time().equals(Optional.of(time)) && !time.isAfter(caller.requestTime()))
                .or(() -> order.time().map(time -> time.plusMillis(step)))
                .ifPresent(time -> meta.put("lastUpdated", time.toString()));
        return meta.isEmpty() ? resource.without("meta") : resource;
    }

    /** FHIR R4 allows no clinical status beside this verification status (ait-2, con-5). */
    private static ObjectNode markAsError(ObjectNode resource) {
        String type = resource.path("resourceType").asText();
        if (!VERIFICATION_SYSTEMS.containsKey(type)) {
            return resource.put(statusElement(type), ERROR);
        }
        resource.putObject("verificationStatus")
                .putArray("coding")
                .addObject()
                .put("system", VERIFICATION_SYSTEMS.get(type))
                .put("code", ERROR);
        return resource.without("clinicalStatus");
    }

    private static String statusElement(String type) {
        return type.equals("Goal") ? "lifecycleStatus" : "status";
    }

    private static boolean hasErrorStatus(String type) {
        ObjectNode sample = markAsError(JsonNodeFactory.instance.objectNode().put("resourceType", type));
        return StructureValidator.r4().check(sample).stream()
                .noneMatch(issue -> issue.expression().equals(type + "." + statusElement(type)));
    }
}

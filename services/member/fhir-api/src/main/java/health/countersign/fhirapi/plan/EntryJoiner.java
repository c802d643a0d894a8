package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.search.GlobalIndexKeyBuilder;
import health.countersign.fhir.value.FoundReference;
import health.countersign.fhirapi.person.NewResourceCardResolver;
import health.countersign.fhirapi.plan.StoredResourceMatcher.EntryLocation;
import health.countersign.member.merge.EntryVersions;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.rules.resource.EntryJoinPolicy;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceKeyLookup;
import health.countersign.store.entry.ResourceRepository;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the stored entry for a Bundle entry that the card does not have under its address. The entry joins the only one
 * that this organization has written with the same identifier and code, so that one fact stays one entry if it arrives
 * through two channels or under a new UUID. The entries of merged Patients count too.
 */
final class EntryJoiner {
    private static final String PATIENT = "Patient";

    /** A number that more entries share, such as that of an account, identifies none of them. */
    private static final int MAX_PER_IDENTIFIER = 200;

    private final ResourceRepository resources;
    private final Caller caller;
    private final BundlePlanningWorkspace plans;
    private final ExportContext export;
    private final SourceVersionComparator versions;
    private final StoredResourceMatcher matcher;

    /** The stored entries to which an entry of the Bundle corresponds. */
    private final Set<Version> claimed = new HashSet<>();

    /** The references of the Bundle's Compositions. */
    private final Set<String> listed = new HashSet<>();

    private final Map<Version, Optional<JsonNode>> joinable = new HashMap<>();

    EntryJoiner(
            ResourceRepository resources,
            Caller caller,
            BundlePlanningWorkspace plans,
            ExportContext export,
            SourceVersionComparator versions,
            StoredResourceMatcher matcher) {
        this.resources = resources;
        this.caller = caller;
        this.plans = plans;
        this.export = export;
        this.versions = versions;
        this.matcher = matcher;
    }

    /** Moves the entries that have been assigned to an existing card as new resources. */
    void joinAll(EntryCardAssigner cards) {
        List<EntryPlanState> located = plans.located();
        Map<CardId, List<EntryPlanState>> candidates = located.stream()
                .filter(each -> each.isNewOnCard() && cards.opening(each).isEmpty() && mayJoin(each))
                .collect(Collectors.groupingBy(each -> each.card));
        if (candidates.isEmpty()) {
            return;
        }
        for (EntryPlanState each : located) {
            each.entryLocation.known().ifPresent(stored -> claimed.add(stored.version()));
            if (each.entry.type().equals("Composition")) {
                FoundReference.in(each.tree())
                        .forEach(found -> listed.add(found.reference().text()));
            }
        }
        candidates.forEach(this::joinOnCards);
        located.forEach(each -> each.entryLocation.twin().map(plans::get).ifPresent(first -> {
            each.card = first.card;
            each.entryLocation =
                    new EntryLocation(first.entryLocation.id(), first.entryLocation.known(), Optional.of(first.index));
        }));
    }

    private boolean mayJoin(EntryPlanState entryPlan) {
        String type = entryPlan.entry.type();
        return !plans.isSingle()
                && EntryVersions.areMerged(entryPlan.card, type)
                && caller.access(SmartScopeOperation.UPDATE, type) == FhirPermissionExtent.ALL;
    }

    /** Demographics stay with the Patient that the Bundle names, so that a merge can be undone. */
    private void joinOnCards(CardId card, List<EntryPlanState> candidates) {
        List<EntryPlanState> remaining = joinOn(card, candidates);
        if (remaining.isEmpty()) {
            return;
        }
        for (CardId linked : new LinkedCardFinder(resources).of(card)) {
            if (!linked.equals(card) && !resources.isReadOnly(linked)) {
                remaining = joinOn(
                        linked,
                        remaining.stream()
                                .filter(each -> NewResourceCardResolver.hasSubject(each.tree()))
                                .filter(each -> !findByPlainId(linked, each))
                                .toList());
            }
        }
    }

    /** A URL or a UUID has already been searched on all cards. Returns whether the entry was found. */
    private boolean findByPlainId(CardId linked, EntryPlanState entryPlan) {
        SourceResourceIdentity source = SourceResourceIdentity.of(entryPlan.entry);
        Optional<CurrentResourceVersion> found = Optional.of(source)
                .filter(plain -> !plain.isGlobal())
                .flatMap(plain -> resources.onCard(linked, Optional.of(entryPlan.entry.type()), plain.id()))
                .filter(stored -> isOwnVersion(entryPlan, stored));
        found.ifPresent(stored -> move(entryPlan, stored));
        return found.isPresent();
    }

    /** Joins entries to those of one card, and returns the entries that resemble none of them. */
    private List<EntryPlanState> joinOn(CardId card, List<EntryPlanState> candidates) {
        Set<String> keys = candidates.stream()
                .flatMap(each -> Stream.concat(aliasKey(each), identifierKeys(each)))
                .collect(Collectors.toSet());
        Map<String, List<CurrentResourceVersion>> stored =
                new ResourceKeyLookup(resources.session()).onCard(card, keys);
        if (stored.isEmpty()) {
            return candidates;
        }
        stored.values().removeIf(sharing -> sharing.size() > MAX_PER_IDENTIFIER);
        Function<String, Stream<CurrentResourceVersion>> find = key -> stored.getOrDefault(key, List.of()).stream();
        Map<EntryPlanState, List<CurrentResourceVersion>> matches = new LinkedHashMap<>();
        for (EntryPlanState each : candidates) {
            aliasKey(each)
                    .flatMap(find)
                    .filter(found -> isOwnVersion(each, found))
                    .findFirst()
                    .ifPresentOrElse(
                            found -> join(each, found),
                            () -> matches.put(
                                    each, sameFacts(each, identifierKeys(each).flatMap(find))));
        }
        joinUnique(matches);
        return matches.keySet().stream()
                .filter(each -> matches.get(each).isEmpty())
                .toList();
    }

    private void joinUnique(Map<EntryPlanState, List<CurrentResourceVersion>> matches) {
        Map<Version, Long> rivals = matches.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(CurrentResourceVersion::version, Collectors.counting()));
        matches.forEach((entryPlan, found) -> found.stream()
                .filter(only -> found.size() == 1 && rivals.get(only.version()) == 1)
                .filter(only -> !claimed.contains(only.version()) && !export.isInOtherBundle(only))
                .forEach(only -> join(entryPlan, only)));
    }

    private static Stream<String> aliasKey(EntryPlanState entryPlan) {
        return alias(entryPlan).stream().map(address -> ResourceKeyLookup.aliasKey(entryPlan.entry.type(), address));
    }

    private static Optional<String> alias(EntryPlanState entryPlan) {
        return entryPlan.hasPlaceholderUrl()
                ? Optional.empty()
                : Optional.of(SourceResourceIdentity.of(entryPlan.entry).address());
    }

    /** Documents arrive in any order, so the entries of an old one must not become the next versions of newer ones. */
    private Stream<String> identifierKeys(EntryPlanState entryPlan) {
        String type = entryPlan.entry.type();
        boolean isInDocument = entryPlan.hasPlaceholderUrl() && listed.contains(entryPlan.item.path());
        return !type.equals(PATIENT) && (isInDocument || export.hasUnknownParts())
                ? Stream.empty()
                : EntryJoinPolicy.identifiers(entryPlan.tree()).stream()
                        .map(each -> GlobalIndexKeyBuilder.ofIdentifier(type, each.system(), each.value()));
    }

    private boolean isOwnVersion(EntryPlanState entryPlan, CurrentResourceVersion stored) {
        return !claimed.contains(stored.version()) && matcher.isOurs(stored) && matcher.isVersionOf(entryPlan, stored);
    }

    private List<CurrentResourceVersion> sameFacts(EntryPlanState entryPlan, Stream<CurrentResourceVersion> sharing) {
        return sharing.distinct()
                .filter(stored -> joinable.computeIfAbsent(stored.version(), _ -> readIfJoinable(stored))
                        .filter(tree -> versions.isSameFact(entryPlan, stored.card(), tree))
                        .isPresent())
                .toList();
    }

    /** The channels divide a report into results differently, so results and reports never join across channels. */
    private Optional<JsonNode> readIfJoinable(CurrentResourceVersion stored) {
        EntryVersions history = EntryVersions.committed(resources, stored);
        return Optional.of(history)
                .filter(each -> each.hasVersionBy(caller.participant()))
                .filter(each -> !EntryJoinPolicy.isResult(stored.type()) || !each.hasGatewayStatement())
                .map(each -> each.latest().tree());
    }

    private void join(EntryPlanState entryPlan, CurrentResourceVersion stored) {
        entryPlan.alias = alias(entryPlan);
        move(entryPlan, stored);
    }

    private void move(EntryPlanState entryPlan, CurrentResourceVersion stored) {
        claimed.add(stored.version());
        entryPlan.card = stored.card();
        entryPlan.entryLocation = new EntryLocation(stored.id(), Optional.of(stored), Optional.empty());
    }
}

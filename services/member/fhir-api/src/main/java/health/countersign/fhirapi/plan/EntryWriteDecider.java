package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhirapi.person.CardRelativeReferenceRewriter;
import health.countersign.fhirapi.person.CardRelativeReferenceRewriter.Target;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.fhirapi.plan.StoredResourceMatcher.EntryLocation;
import health.countersign.fhirapi.response.FhirResourceRenderer;
import health.countersign.fhirapi.response.RenderedResource;
import health.countersign.member.access.GuardianWriteGuard;
import health.countersign.member.access.ProfileWriteGuard;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.profile.ProfileResource;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides whether each Bundle entry changes any stored data, and builds the resources to write. This is the last phase
 * of planning a Bundle's writes.
 */
final class EntryWriteDecider {
    private final BundlePlanningWorkspace plans;
    private final ResourceRepository resources;
    private final FhirResourceRenderer renderer;
    private final Sender sender;
    private final OrganizationId self;
    private final ResourceToEntryConverter reader;
    private final WritableTypes writable;
    private final UpdatePlanner updates;
    /**
     * The Bundle entries that other entries can reference, by {@code Type/id}. A resource without a subject can be
     * copied to several cards, so one key can map to several entries.
     */
    private final Map<String, List<EntryPlanState>> targets = new HashMap<>();

    private final DirectoryReferenceResolver directory;
    private final Map<SmartScopeOperation, ResourceAccessPolicy> policies = new EnumMap<>(SmartScopeOperation.class);

    EntryWriteDecider(
            ResourceRepository resources,
            BundleRequest request,
            BundlePlanningWorkspace plans,
            ResourceToEntryConverter reader,
            WritableTypes writable) {
        this.plans = plans;
        this.resources = resources;
        this.sender = request.sender();
        this.updates = new UpdatePlanner(resources, request);
        this.self = sender.caller().organization();
        this.renderer = new FhirResourceRenderer(resources, sender.caller().requestTime());
        this.reader = reader;
        this.writable = writable;
        this.directory = new DirectoryReferenceResolver(resources, plans);
    }

    /**
     * Decides for each Bundle entry whether to write it. If the Patient entry that would create a new card is not
     * written, the other entries for that card are skipped too.
     */
    void decideAll(EntryCardAssigner cards) {
        plans.all().forEach(this::registerTarget);
        plans.forEachUndecided(
                entryPlan -> decide(entryPlan, cards.opening(entryPlan).equals(Optional.of(entryPlan))));
        plans.all().stream()
                .filter(EntryPlanState::isWritten)
                .forEach(entryPlan -> cards.opening(entryPlan)
                        .filter(first -> !first.isWritten())
                        .ifPresent(first -> entryPlan.respondWith(
                                BundleResponseEntryBuilder.withoutPatient(first.finalDecision()))));
    }

    /** Returns the resources to write, by entry index. */
    Map<Integer, RequestedResourceWrite> writes() {
        Map<Integer, RequestedResourceWrite> writes = new TreeMap<>();
        plans.all().stream()
                .filter(EntryPlanState::isWritten)
                .forEach(entryPlan -> writes.put(entryPlan.index, finalWrite(entryPlan)));
        return writes;
    }

    /** Registers a Bundle entry, so that references from other entries can be resolved to it. */
    void registerTarget(EntryPlanState entryPlan) {
        if (entryPlan.item == null && entryPlan.isStoredInDirectory()) {
            directory.addConditionalMatch(entryPlan.known.orElseThrow());
        }
        if (entryPlan.entryLocation != null && entryPlan.item != null) {
            targets.computeIfAbsent(entryPlan.item.path(), path -> new ArrayList<>())
                    .add(entryPlan);
            if (entryPlan.card != null && entryPlan.card.isDirectory()) {
                directory.add(toTarget(entryPlan));
            }
        }
    }

    private void decide(EntryPlanState entryPlan, boolean opens) {
        EntryLocation entryLocation = entryPlan.entryLocation;
        requireWrite(entryPlan);
        EntryDecision decision = EntryDecision.written(entryLocation.name(), entryPlan.card, opens);
        if (entryLocation.twin().isPresent()) {
            decision = EntryDecision.sameAs(plans.get(entryLocation.twin().get()));
        } else if (entryLocation.known().isPresent()) {
            CurrentResourceVersion stored = entryLocation.known().get();
            RenderedResource current = renderer.render(stored);
            EntryDecision planned = decision;
            Optional<EntryDecision> update = updates.plan(
                    new UpdatePlanner.Update(
                            entryPlan,
                            current,
                            isMention(entryPlan),
                            redirects -> redirects ? write(entryPlan, planned) : write(entryPlan, planned, false)),
                    decision);
            if (update.isEmpty()) {
                respondUnchanged(entryPlan, stored, current);
                return;
            }
            decision = update.get();
            requireMayChange(entryPlan, decision);
        } else {
            requireMayChange(entryPlan, decision);
        }
        entryPlan.decision = Optional.of(decision);
    }

    /** Cancels a planned write if its final form equals the stored version, and returns whether it did. */
    boolean skipIfUnchanged(EntryPlanState entryPlan, JsonNode resource) {
        Optional<CurrentResourceVersion> same =
                entryPlan.entryLocation.known().filter(stored -> updates.equalsStored(entryPlan, stored, resource));
        same.ifPresent(stored -> respondUnchanged(entryPlan, stored, renderer.render(stored)));
        return same.isPresent();
    }

    private void respondUnchanged(EntryPlanState entryPlan, CurrentResourceVersion stored, RenderedResource current) {
        plans.disclosedCards().add(entryPlan.card);
        boolean full = plans.isSingle() && policy(SmartScopeOperation.UPDATE).isVisible(stored);
        entryPlan.respondWith(sender.responses().unchanged(current, full));
    }

    /** Returns whether an entry is a provider that a patient's Bundle names, as opposed to a deliberate update. */
    private boolean isMention(EntryPlanState entryPlan) {
        return entryPlan.card.isDirectory() && !plans.selector().isStandalone() && !entryPlan.entry.isUpdate();
    }

    private RequestedResourceWrite finalWrite(EntryPlanState entryPlan) {
        RequestedResourceWrite write = updates.complete(entryPlan, write(entryPlan, entryPlan.decision.orElseThrow()));
        return entryPlan
                .entryLocation
                .known()
                .filter(listed -> isMention(entryPlan))
                .map(listed -> ProviderMentionMerger.merge(write, resources.tree(listed)))
                .orElse(write);
    }

    private void requireWrite(EntryPlanState entryPlan) {
        boolean isProvider =
                entryPlan.card.isDirectory() && !entryPlan.entry.type().equals(DirectoryContentPolicy.MEDICATION);
        String type = entryPlan.entry.type();

        if (!isProvider && !writable.includes(type)) {
            String advice = writable.needsSeparateRequest(type)
                    ? " in a Bundle that has medical entries. Send the " + type + " in a separate request."
                    : ".";
            throw Problems.forbidden(self + " is not allowed to write resources of this type" + advice);
        }
        boolean update =
                entryPlan.entry.isUpdate() || entryPlan.entryLocation.known().isPresent();
        policy(update ? SmartScopeOperation.UPDATE : SmartScopeOperation.CREATE)
                .requireWrite(
                        entryPlan.entry.type(), entryPlan.card, entryPlan.tree(), entryPlan.entryLocation.known());
    }

    private void requireMayChange(EntryPlanState entryPlan, EntryDecision decision) {
        if (entryPlan.card.isDirectory() && entryPlan.entry.type().equals(ProfileResource.TYPE)) {
            String id = write(entryPlan, decision).entry().id();
            ProfileWriteGuard.require(sender.caller(), entryPlan.card, ProfileResource.TYPE, id);
        }
        if (sender.caller().hasGuardianLimits()) {
            new GuardianWriteGuard(policy(SmartScopeOperation.UPDATE))
                    .require(entryPlan.card, write(entryPlan, decision).resource());
        }
    }

    private ResourceAccessPolicy policy(SmartScopeOperation permission) {
        return policies.computeIfAbsent(permission, key -> ResourceAccessPolicy.of(resources, sender.caller(), key));
    }

    private RequestedResourceWrite write(EntryPlanState entryPlan, EntryDecision decision) {
        return write(entryPlan, decision, DirectoryReferenceResolver.appliesTo(entryPlan.entry.type()));
    }

    private RequestedResourceWrite write(EntryPlanState entryPlan, EntryDecision decision, boolean redirects) {
        CardId card = entryPlan.card;
        // The references of a deletion come from the stored entry, and already have their stored form.
        CardRelativeReferenceRewriter references = entryPlan.entry.isDeletion()
                ? new CardRelativeReferenceRewriter(resources, card, _ -> Optional.empty(), _ -> Optional.empty())
                : new CardRelativeReferenceRewriter(
                        resources,
                        card,
                        reference -> plans.findStored(reference, Optional.of(card)),
                        text -> findInBundle(text, card)
                                .or(() -> directory.findEarlierCopy(text, card))
                                .or(() -> redirects ? directory.resolve(text, card) : Optional.empty()));
        return reader.write(
                entryPlan.item.sent(), decision, entryPlan.entryLocation.id(), references, entryPlan.keptLabel);
    }

    /**
     * Resolves a reference to an entry of the Bundle. An entry on the same card is preferred to one on another card.
     */
    private Optional<Target> findInBundle(String text, CardId card) {
        List<EntryPlanState> candidates = targets.getOrDefault(text, List.of());
        return candidates.stream()
                .filter(entryPlan -> card.equals(entryPlan.card))
                .findFirst()
                .or(() -> candidates.stream().findFirst())
                .map(EntryWriteDecider::toTarget);
    }

    private static Target toTarget(EntryPlanState entryPlan) {
        return new Target(entryPlan.card, entryPlan.entry.type(), entryPlan.entryLocation.id(), entryPlan.tree());
    }
}

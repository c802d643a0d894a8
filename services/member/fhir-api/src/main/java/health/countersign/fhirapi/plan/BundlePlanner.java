package health.countersign.fhirapi.plan;

import health.countersign.domain.Confidentiality;
import health.countersign.domain.OrganizationId;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.label.LabelEffect;
import health.countersign.member.label.LabelSpreader;
import health.countersign.member.repeat.AttachmentTexts;
import health.countersign.member.repeat.LabelInheritance;
import health.countersign.member.repeat.ProposedEntry;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ResourceRepository;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Plans the writes of a Bundle. For each resource, the planner determines the card, whether the resource is new or an
 * update, and where its references point. It also checks whether the resource differs from the stored version. If a
 * resource does not need to be written, the planner builds its response right away.
 */
public final class BundlePlanner {
    private final ResourceRepository resources;
    private final BundleRequest bundle;
    private final Sender sender;
    private final SourceVersionComparator versions;
    private final StoredResourceMatcher matcher;
    private final BundlePlanningWorkspace plans;
    private final EntryIdentityResolver identification;
    private final EntryWriteDecider decisions;
    private final LabelInheritance inheritance;
    private final BundleLabelPlanner labels;

    /** Creates a planner that searches only inline attachments for restricted facts. */
    public BundlePlanner(SqlSession session, BundleRequest bundle, WritableTypes writable, LocalMember self) {
        this(session, bundle, writable, self, new AttachmentTexts());
    }

    /**
     * Creates a planner for one Bundle.
     *
     * @param writable tests whether this organization may write a resource type to a patient's card
     */
    public BundlePlanner(
            SqlSession session, BundleRequest bundle, WritableTypes writable, LocalMember self, AttachmentTexts texts) {
        this.resources = new ResourceRepository(session);
        this.bundle = bundle;
        this.sender = bundle.sender();
        this.inheritance = new LabelInheritance(session, sender.caller(), texts);
        this.plans = new BundlePlanningWorkspace(
                resources, bundle, new DirectoryEntrySelector(bundle, self.directory(session)));
        this.versions = new SourceVersionComparator(resources, plans);
        OrganizationId author = sender.caller().organization();
        this.matcher = new StoredResourceMatcher(
                session,
                sender.caller().participant(),
                writable::includes,
                versions,
                new UnusedIdFinder(session, author, bundle.entries()));
        ResourceToEntryConverter reader = new ResourceToEntryConverter(session, sender);
        this.identification = new EntryIdentityResolver(session, bundle, plans, reader, matcher);
        this.decisions = new EntryWriteDecider(resources, bundle, plans, reader, writable);
        this.labels =
                new BundleLabelPlanner(new LabelSpreader(self, session, sender.caller(), texts), plans, decisions);
    }

    /**
     * Plans the writes of a Bundle from scratch. Use it if no earlier attempt at the same request has submitted
     * changes.
     */
    public BundlePlan plan() {
        identification.identifyAll();
        EntryCardAssigner cards = new EntryCardAssigner(resources, sender, plans, matcher);
        cards.assignAll();
        new AmbiguousReferenceGuard(resources, sender).checkRefusedPatients(plans);
        ExportContext export = new ExportContext(resources, bundle, plans);
        new EntryJoiner(resources, sender.caller(), plans, export, versions, matcher).joinAll(cards);
        new RepeatedExportMatcher(resources, sender.caller(), plans, export, versions).matchAll(cards);
        identification.matchDependentConditions();
        decisions.decideAll(cards);
        return buildPlan(/* isRetry= */ false);
    }

    /**
     * Rebuilds the plan for a retried Bundle from the decisions that the earlier attempt stored. Use it if that attempt
     * has already submitted changes.
     */
    public BundlePlan plan(List<EntryDecision> stored) {
        stored.subList(plans.all().size(), stored.size())
                .forEach(copy -> plans.addCopy(plans.get(copy.sameAs().orElseThrow())));
        plans.all()
                .forEach(entryPlan ->
                        entryPlan.name = stored.get(entryPlan.index).name());
        plans.forEachUndecided(entryPlan -> restore(entryPlan, stored.get(entryPlan.index)));
        return buildPlan(/* isRetry= */ true);
    }

    private void restore(EntryPlanState entryPlan, EntryDecision decision) {
        decision.card().ifPresent(card -> {
            entryPlan.card = card;
            entryPlan.alias = decision.alias();
            identification.restore(entryPlan);
            entryPlan.entryLocation = matcher.locateById(card, entryPlan.entry.type(), entryPlan.name);
            decisions.registerTarget(entryPlan);
        });
        entryPlan.decision = Optional.of(decision);
    }

    private BundlePlan buildPlan(boolean isRetry) {
        Map<Integer, RequestedResourceWrite> writes = decisions.writes();
        Map<Integer, Confidentiality> inherited = inheritLabels(writes);
        Map<Integer, LabelEffect> effects = labels.apply(writes, inherited.keySet(), isRetry);
        inherited.keySet().retainAll(writes.keySet());
        return new BundlePlan(
                plans.all().stream().map(EntryPlanState::finalDecision).toList(),
                writes,
                identification.unmatchedConditions(),
                plans.disclosedCards(),
                plans.all().stream()
                        .filter(entryPlan -> entryPlan.addsProvider)
                        .map(entryPlan -> entryPlan.index)
                        .collect(Collectors.toSet()),
                inherited,
                effects,
                plans.all().stream()
                        .filter(entryPlan -> entryPlan.merge.isPresent())
                        .collect(Collectors.toMap(entryPlan -> entryPlan.index, entryPlan -> entryPlan.merge.get())));
    }

    /** Labels the writes that repeat a restricted fact, and returns their levels. */
    private Map<Integer, Confidentiality> inheritLabels(Map<Integer, RequestedResourceWrite> writes) {
        Map<Integer, ProposedEntry> proposed = new HashMap<>();
        writes.forEach((index, write) -> proposed.put(
                index,
                new ProposedEntry(write.card(), write.resource(), write.base().isPresent())));
        Map<Integer, Confidentiality> inherited = inheritance.find(proposed);
        inherited.forEach((index, level) -> {
            RequestedResourceWrite write = writes.get(index);
            Content.Entry entry = LabelInheritance.label(write.entry(), level);
            writes.put(
                    index,
                    new RequestedResourceWrite(write.card(), write.opens(), entry, entry.resource(), write.base()));
        });
        return inherited;
    }
}

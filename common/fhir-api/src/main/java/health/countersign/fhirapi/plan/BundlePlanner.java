package health.countersign.fhirapi.plan;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhirapi.person.ReferenceCanonicalizer;
import health.countersign.fhirapi.person.ReferenceCanonicalizer.Target;
import health.countersign.fhirapi.person.SubjectCardResolver;
import health.countersign.fhirapi.plan.BundleCardResolver.Item;
import health.countersign.fhirapi.plan.BundleConditions.Match;
import health.countersign.fhirapi.plan.BundleRequest.Entry;
import health.countersign.fhirapi.plan.BundleRequest.Kind;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.fhirapi.plan.EntryMatcher.EntryLocation;
import health.countersign.fhirapi.plan.ResourceWriteReader.ReceivedResource;
import health.countersign.fhirapi.response.FhirResponse;
import health.countersign.fhirapi.response.Issue;
import health.countersign.fhirapi.response.RenderedResource;
import health.countersign.fhirapi.response.Renderer;
import health.countersign.fhirapi.response.UnsupportedInteractions;
import health.countersign.fhirapi.search.ReadAccess;
import health.countersign.platform.auth.Permission;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.store.engine.Session;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.StoredResource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Plans the writes of a Bundle. For each resource it determines the entry that it creates or updates, its card, the
 * targets of its references, and whether it changes anything. An entry that is not written gets its response
 * immediately.
 */
public final class BundlePlanner {
    private static final String PATIENT = "Patient";

    private final ResourceRepository resources;
    private final BundleRequest bundle;
    private final OrganizationId self;
    private final ResourceWriteReader reader;
    private final EntryMatcher matcher;
    private final PatientCardFinder people;
    private final BundleReferenceResolver links;
    private final BundleConditions conditions;
    private final ResponseEntries responses;
    private final Predicate<String> writable;
    private final PatientWriteGuard guard;
    private final List<EntryPlanState> drafts = new ArrayList<>();
    /**
     * The reference targets, by the path to which references were rewritten. An entry without a subject may be on
     * several cards.
     */
    private final Map<String, List<EntryPlanState>> targets = new HashMap<>();

    private final Map<CardId, ReferenceCanonicalizer> canonicalizers = new HashMap<>();
    /** The cards whose existing data a response reveals. */
    private final Set<CardId> disclosedCards = new HashSet<>();

    /** @param writable tests whether this organization may write a resource type */
    public BundlePlanner(Session session, BundleRequest bundle, Predicate<String> writable) {
        this.resources = new ResourceRepository(session);
        this.bundle = bundle;
        this.self = bundle.sender().caller().organization();
        this.reader = new ResourceWriteReader(session, bundle.sender());
        this.matcher = new EntryMatcher(session, self, writable);
        this.people = new PatientCardFinder(session, self);
        this.links = new BundleReferenceResolver(bundle.entries(), resources, bundle.sender());
        this.conditions = new BundleConditions(session, bundle, links);
        this.responses = bundle.sender().responses();
        this.writable = writable;
        this.guard = new PatientWriteGuard(resources, bundle.sender());
        bundle.entries().forEach(entry -> drafts.add(new EntryPlanState(drafts.size(), entry)));
    }

    public BundlePlan plan() {
        forEachUndecided(drafts, this::assignId);
        forEachUndecided(drafts, guard::accept);
        forEachUndecided(drafts, this::read);
        forEachUndecided(drafts, this::recognize);
        BundleCardResolver cards = BundleCardResolver.of(
                resources, items(), this::findStored, bundle.sender().card());
        forEachUndecided(latestFirst(), entryPlan -> locate(entryPlan, cards));
        forEachUndecided(List.copyOf(drafts), entryPlan -> copyToOtherCards(entryPlan, cards));
        forEachUndecided(drafts, this::matchLate);
        drafts.forEach(this::registerTarget);
        forEachUndecided(
                drafts, entryPlan -> decide(entryPlan, opening(entryPlan, cards).equals(Optional.of(entryPlan))));
        List.copyOf(drafts).stream()
                .filter(EntryPlanState::isWritten)
                .forEach(entryPlan -> opening(entryPlan, cards)
                        .filter(first -> !first.isWritten())
                        .ifPresent(
                                first -> entryPlan.respondWith(ResponseEntries.withoutPatient(first.finalDecision()))));
        return buildPlan();
    }

    /**
     * Returns the entries latest first, so that the latest of several versions wins. The order is by {@code
     * meta.lastUpdated}, and then by reverse position in the Bundle.
     */
    private List<EntryPlanState> latestFirst() {
        List<EntryPlanState> latestFirst = new ArrayList<>(drafts);
        Collections.reverse(latestFirst);
        latestFirst.sort(Comparator.comparing(EntryPlanState::updated).reversed());
        return latestFirst;
    }

    /** Rebuilds the plan from stored decisions, for a Bundle that already has changes in progress. */
    public BundlePlan plan(List<EntryDecision> decided) {
        for (EntryDecision copy : decided.subList(drafts.size(), decided.size())) {
            drafts.add(
                    new EntryPlanState(drafts.size(), drafts.get(copy.sameAs().orElseThrow())));
        }
        drafts.forEach(
                entryPlan -> entryPlan.name = decided.get(entryPlan.index).name());
        forEachUndecided(drafts, entryPlan -> {
            EntryDecision decision = decided.get(entryPlan.index);
            if (decision.card().isPresent()) {
                read(entryPlan);
                conditions.markUnmatched(entryPlan.index, this::path);
                entryPlan.card = decision.card().get();
                entryPlan.entryLocation = matcher.locateById(entryPlan.card, entryPlan.entry.type(), entryPlan.name);
                registerTarget(entryPlan);
            }
            entryPlan.decision = Optional.of(decision);
        });
        return buildPlan();
    }

    /** Registers an entry as a target for the references of other entries. */
    private void registerTarget(EntryPlanState entryPlan) {
        if (entryPlan.entryLocation != null && entryPlan.item != null) {
            targets.computeIfAbsent(entryPlan.item.path(), path -> new ArrayList<>())
                    .add(entryPlan);
        }
    }

    private BundlePlan buildPlan() {
        Map<Integer, ResourceWrite> writes = new TreeMap<>();
        drafts.stream()
                .filter(EntryPlanState::isWritten)
                .forEach(entryPlan -> writes.put(entryPlan.index, write(entryPlan, entryPlan.decision.orElseThrow())));
        List<EntryDecision> decisions =
                drafts.stream().map(EntryPlanState::finalDecision).toList();
        return new BundlePlan(decisions, writes, conditions.unmatched(), disclosedCards);
    }

    /**
     * Applies a planning step to each undecided entry. In a batch, a failure becomes that entry's response and the
     * others continue. In a transaction, it fails the whole Bundle.
     */
    private void forEachUndecided(List<EntryPlanState> all, Consumer<EntryPlanState> step) {
        for (EntryPlanState entryPlan : all) {
            try {
                if (entryPlan.decision.isEmpty() && !entryPlan.entry.isRead()) {
                    step.accept(entryPlan);
                }
            } catch (ProblemException refused) {
                Problem problem = refused.problem();
                if (bundle.isTransaction()) {
                    throw Issue.inBundle(problem, List.of(entryPlan.index)).exception();
                }
                FhirResponse.header(problem, "etag")
                        .map(version -> entryPlan.card)
                        .ifPresent(disclosedCards::add);
                entryPlan.respondWith(ResponseEntries.refused(problem));
            }
        }
    }

    /** Validates the request of an entry, and determines its id on this server as far as the request implies it. */
    private void assignId(EntryPlanState entryPlan) {
        Entry entry = entryPlan.entry;
        if (entry.isPatch()) {
            throw entry.rejection().orElseThrow().exception();
        }
        if (entry.method().equals("DELETE")) {
            throw UnsupportedInteractions.delete(entry.type()).exception();
        }
        if (!Set.of("POST", "PUT").contains(entry.method())) {
            throw new ProblemException(
                    405,
                    "method-not-allowed",
                    "Method not supported in a Bundle",
                    "Bundle entries support only the methods GET, POST, PUT and PATCH.");
        }
        UnsupportedInteractions.requireSupported(entry.type());
        guard.checkTarget(entry);
        if (entry.condition().isPresent()) {
            entryPlan.name = SourceId.of(entry).id();
            if (!conditions.referencesOtherEntries(entry)) {
                match(entryPlan);
            }
        } else if (entry.isUpdate()) {
            entryPlan.name = entry.urlId();
            entryPlan.known = resources.find(entry.type(), entryPlan.name);
        } else {
            entryPlan.name = SourceId.of(entry).id();
        }
    }

    /** Resolves the condition of an entry to a resource on this server, or to an earlier entry of the Bundle. */
    private void match(EntryPlanState entryPlan) {
        Match match = conditions.find(entryPlan.index, this::path);
        match.resource().ifPresent(stored -> {
            disclosedCards.add(stored.card());
            entryPlan.bindTo(stored);
            if (!entryPlan.entry.isUpdate()) {
                entryPlan.respondWith(responses.existing(render(stored), isSingle()));
            }
        });
        match.twin().map(drafts::get).ifPresent(twin -> {
            entryPlan.bindTo(twin);
            if (!entryPlan.entry.isUpdate()) {
                entryPlan.decision = Optional.of(EntryDecision.sameAs(twin));
            }
        });
    }

    private ResourceWrite write(EntryPlanState entryPlan, EntryDecision decision) {
        ReferenceCanonicalizer references = canonicalizers.computeIfAbsent(
                entryPlan.card,
                card -> new ReferenceCanonicalizer(
                        resources, card, this::findStored, text -> findInBundle(text, card)));
        return reader.write(entryPlan.item.sent(), decision, entryPlan.entryLocation.id(), references);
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
                .map(entryPlan -> new Target(
                        entryPlan.card, entryPlan.entry.type(), entryPlan.entryLocation.id(), entryPlan.tree()));
    }

    /**
     * Resolves a reference to a resource on this server. In a file import, ids that are not globally unique resolve
     * only on the card that the sender names.
     */
    private Optional<StoredResource> findStored(FhirReference reference) {
        Sender sender = bundle.sender();
        boolean isGlobal = !sender.lenient() || FhirReference.isGloballyUnique(reference.id());
        return reference
                .type()
                .filter(type -> reference.isLocal())
                .flatMap(type -> isGlobal
                        ? resources.find(type, reference.id())
                        : sender.card().flatMap(card -> resources.onCard(card, Optional.of(type), reference.id())));
    }

    private void matchLate(EntryPlanState entryPlan) {
        if (conditions.referencesOtherEntries(entryPlan.entry)) {
            match(entryPlan);
        }
    }

    /**
     * Returns the type and id on this server of a Bundle entry. For a new Patient entry of a known person, it returns
     * those of the card's existing Patient.
     */
    private String path(int index) {
        EntryPlanState entryPlan = drafts.get(index);
        return entryPlan.entryLocation != null
                        && entryPlan.entryLocation.known().isEmpty()
                        && entryPlan.entry.type().equals(PATIENT)
                ? resources.ofCard(entryPlan.card, PATIENT).stream()
                        .findFirst()
                        .map(StoredResource::name)
                        .map(name -> PATIENT + "/" + name)
                        .orElseGet(entryPlan::path)
                : entryPlan.path();
    }

    private void read(EntryPlanState entryPlan) {
        Entry entry = entryPlan.entry;
        ReceivedResource receivedResource = reader.read(
                entry,
                reference -> links.indexOf(entry, reference)
                        .map(drafts::get)
                        .filter(target -> !target.name.isEmpty())
                        .map(EntryPlanState::path)
                        .or(() -> links.findImported(entry, reference))
                        .orElseGet(() -> links.unresolved(entry, reference)));
        guard.checkReferences(entryPlan, receivedResource.tree(), this::findStored);
        entryPlan.item = new Item(receivedResource, entryPlan.name, entryPlan.known.map(StoredResource::card));
    }

    /** Determines an entry's card from the data on this server, even for a Patient without an identifier. */
    private void recognize(EntryPlanState entryPlan) {
        if (entryPlan.known.isPresent()) {
            return;
        }
        Optional<CardId> card = Optional.empty();
        if (entryPlan.entry.type().equals(PATIENT)) {
            card = people.card(entryPlan.entry, entryPlan.tree());
        } else if (SubjectCardResolver.hasSubject(entryPlan.tree())) {
            entryPlan.known = matcher.findOwn(entryPlan.entry);
            card = entryPlan.known.map(StoredResource::card);
        }
        entryPlan.item = new Item(entryPlan.item.sent(), entryPlan.name, card);
    }

    private Map<Integer, Item> items() {
        return drafts.stream()
                .filter(entryPlan -> entryPlan.item != null)
                .collect(Collectors.toMap(
                        entryPlan -> entryPlan.index, entryPlan -> entryPlan.item, (a, b) -> a, TreeMap::new));
    }

    private void locate(EntryPlanState entryPlan, BundleCardResolver cards) {
        entryPlan.card = cards.of(entryPlan.index);
        entryPlan.entryLocation = matcher.locate(entryPlan.card, entryPlan);
    }

    /** Copies an entry without a subject, such as a practitioner, to each card that references it. */
    private void copyToOtherCards(EntryPlanState entryPlan, BundleCardResolver cards) {
        if (entryPlan.entryLocation.twin().isEmpty()) {
            cards.all(entryPlan.index).stream()
                    .filter(card -> !card.equals(entryPlan.card))
                    .forEach(card -> {
                        EntryPlanState copy = new EntryPlanState(drafts.size(), entryPlan);
                        copy.card = card;
                        copy.entryLocation = matcher.locate(card, copy);
                        drafts.add(copy);
                    });
        }
    }

    /** Returns the Patient entry that opens the card of an entry. */
    private Optional<EntryPlanState> opening(EntryPlanState entryPlan, BundleCardResolver cards) {
        return cards.opening(entryPlan.card)
                .map(drafts::get)
                .map(first -> Optional.ofNullable(first.entryLocation)
                        .flatMap(EntryLocation::twin)
                        .map(drafts::get)
                        .orElse(first));
    }

    private void decide(EntryPlanState entryPlan, boolean opens) {
        EntryLocation entryLocation = entryPlan.entryLocation;
        requireWrite(entryPlan);
        EntryDecision decision = EntryDecision.written(entryLocation.name(), entryPlan.card, opens);
        if (entryLocation.twin().isPresent()) {
            decision = EntryDecision.sameAs(drafts.get(entryLocation.twin().get()));
        } else if (entryLocation.known().isPresent()) {
            StoredResource stored = entryLocation.known().get();
            UpdateClassifier classifier = new UpdateClassifier(resources, stored, self);
            Optional<String> seen = classifier.seenVersion(entryPlan.item.sent().tree(), entryPlan.entry.ifMatch());
            ResourceWrite write = write(entryPlan, decision);
            boolean copy = !classifier.isOurs() && !entryPlan.entry.isUpdate();
            RenderedResource current = render(stored);
            if (copy
                    || !classifier.isChange(write.resource(), seen)
                    || EntryContent.isEchoOf(current, entryPlan.tree())) {
                disclosedCards.add(entryPlan.card);
                entryPlan.respondWith(responses.unchanged(current, isSingle()));
                return;
            }
            decision = decision.withBase(classifier.base(self, seen));
        }
        entryPlan.decision = Optional.of(decision);
    }

    private void requireWrite(EntryPlanState entryPlan) {
        if (!writable.test(entryPlan.entry.type())) {
            throw Problems.forbidden(self + " is not allowed to write resources of this type.");
        }
        boolean update =
                entryPlan.entry.isUpdate() || entryPlan.entryLocation.known().isPresent();
        ReadAccess.of(resources, bundle.sender().caller(), update ? Permission.UPDATE : Permission.CREATE)
                .requireWrite(entryPlan.entry.type(), entryPlan.card);
    }

    /**
     * Returns whether the request is for a single resource. Its response always includes the resource, even if it is
     * unchanged.
     */
    private boolean isSingle() {
        return bundle.kind() == Kind.SINGLE;
    }

    private RenderedResource render(StoredResource resource) {
        return new Renderer(resources).render(resource);
    }
}

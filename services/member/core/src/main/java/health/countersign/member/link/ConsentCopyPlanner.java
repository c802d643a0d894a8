package health.countersign.member.link;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.HistoryScope;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.member.card.ConsentCopyOrigin;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.reviewer.RestrictionCheck;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.DerivedConsent;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.GuardianRestrictionMark;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.rules.resource.RefusalInterpreter;
import health.countersign.rules.resource.RestrictingConsent;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.proposal.ContentState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the changes that make a patient's Consent apply to all of the patient's linked cards. For each Consent that
 * grants read access or restricts sharing:
 *
 * <ul>
 *   <li>The Consent is copied to each linked card.
 *   <li>If a copy is edited, the same edit is made to the original.
 *       The copy of a {@link DerivedConsent} is restored instead.
 *   <li>If the cards are unlinked, the copy is deactivated.
 * </ul>
 *
 * <p>For each pair of cards, exactly one organization proposes these changes. It must be a party of both cards.
 */
public record ConsentCopyPlanner(LocalMember self, SqlSession session) {
    /**
     * The Consent fields that are copied to a linked card. Fields that reference other entries are excluded, because
     * those references would not resolve on the linked card.
     */
    private static final List<String> COPIED =
            List.of("status", "scope", "category", "dateTime", "policy", "policyRule", "provision");

    private static final List<String> EDITABLE = List.of("status", "provision");
    private static final String STATUS = "status";
    private static final String ENDED = "inactive";
    private static final String REASON = "consent applies to linked cards";

    /** A committed Consent. */
    private record Consent(CardId card, EntryVersion stored, ObjectNode tree) {
        Submission update(ObjectNode next) {
            return LinkAndConsentSubmissionFactory.of(
                    card, REASON, List.of(next), Map.of(stored.name(), stored.change()));
        }
    }

    /**
     * Returns the changes that this organization must propose to synchronize the Consents of one patient's linked
     * cards.
     */
    public List<Submission> requiredChanges(CardId card, Instant now) {
        Set<CardId> person = new LinkedCardFinder(session).person(card).undisputed();
        return person.stream()
                .flatMap(this::consents)
                .flatMap(consent -> ConsentCopyOrigin.isCopy(consent.stored().id())
                        ? endOrphan(consent, person).stream()
                        : person.stream()
                                .filter(target -> !target.equals(consent.card()))
                                .flatMap(target -> synchronize(consent, target, now).stream()))
                .filter(change -> !isPending(change))
                .collect(Collectors.toMap(
                        change -> change.card() + "/" + change.entries().get(0).id(),
                        change -> change,
                        (first, second) -> first,
                        TreeMap::new))
                .values()
                .stream()
                .toList();
    }

    private Optional<Submission> synchronize(Consent original, CardId target, Instant now) {
        if (!isResponsible(original.card(), target, original)) {
            return Optional.empty();
        }
        ConsentCopyOrigin origin = new ConsentCopyOrigin(
                original.card(), original.stored().id(), original.stored().change());
        boolean enforced = PermittingConsent.of(original.tree(), self.epoch())
                        .map(PermittingConsent::until)
                        .or(() -> RestrictingConsent.of(original.tree(), self.epoch())
                                .map(RestrictingConsent::until))
                        .filter(now::isBefore)
                        .isPresent()
                || !RefusalInterpreter.sitesRefusedAfter(original.tree(), now).isEmpty();
        Optional<ObjectNode> wanted = copy(original, origin, target);
        Optional<Consent> existing = find(target, origin.idOn(target));
        if (enforced && isNamed(self.id(), original)) {
            // Nobody else can update the copy. An outdated copy may grant more than the original does, so it must end.
            return existing.filter(copy -> isActive(copy) && differs(copy, original))
                    .map(copy -> end(copy, origin));
        }
        if (existing.isEmpty()) {
            return wanted.filter(copy -> enforced)
                    .map(copy -> LinkAndConsentSubmissionFactory.of(target, REASON, List.of(copy), Map.of()));
        }
        Consent copy = existing.get();
        // A copied Consent has a FHIR extension that records which version of the original it was copied from. The code
        // below must also work without this extension, because some clients drop unknown extensions when they update a
        // resource.
        Optional<ConsentCopyOrigin> copied = ConsentCopyOrigin.of(copy.tree());
        boolean current = copied.equals(Optional.of(origin));
        if (enforced && differs(copy, original) && DerivedConsent.isDerived(origin.id())) {
            return wanted.map(copy::update);
        }
        if (enforced && differs(copy, original) && (current || (copied.isEmpty() && isNewer(copy, original)))) {
            return Optional.of(original.update(withFields(original.tree(), copy.tree())));
        }
        return wanted.filter(next -> !current).map(next -> copy.update(enforced ? next : ended(next)));
    }

    private static boolean differs(Consent copy, Consent original) {
        return EDITABLE.stream()
                .anyMatch(
                        field -> !copy.tree().path(field).equals(original.tree().path(field)));
    }

    private static boolean isActive(Consent consent) {
        return consent.tree().path(STATUS).asText().equals("active");
    }

    private boolean isNamed(OrganizationId organization, Consent consent) {
        return RestrictionCheck.namesAsRestrictedReader(consent.tree(), organization, self.epoch());
    }

    private boolean isNewer(Consent one, Consent other) {
        return height(one) >= height(other);
    }

    private long height(Consent consent) {
        return new CommittedChangeTable(session)
                .find(consent.stored().change())
                .orElseThrow()
                .position()
                .height();
    }

    private Optional<ObjectNode> copy(Consent original, ConsentCopyOrigin origin, CardId target) {
        return new LinkedCardFinder(session).patient(target).map(patient -> {
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            copy.put("resourceType", PermittingConsent.TYPE).put("id", origin.idOn(target));
            origin.writeTo(copy);
            copy.putObject("patient").put("reference", "Patient/" + patient.id());
            COPIED.stream()
                    .filter(original.tree()::has)
                    .forEach(field -> copy.set(field, original.tree().get(field)));
            return copy;
        });
    }

    private static ObjectNode withFields(ObjectNode original, ObjectNode copy) {
        ObjectNode next = original.deepCopy().without(EDITABLE);
        EDITABLE.stream().filter(copy::has).forEach(field -> next.set(field, copy.get(field)));
        return GuardianRestrictionMark.apply(next, GuardianRestrictionMark.isValidOn(copy));
    }

    /**
     * Returns a change that deactivates an orphaned copy of a Consent. A copy is orphaned if the original Consent was
     * erased, or if the original's card is no longer linked to the copy's card.
     */
    private Optional<Submission> endOrphan(Consent copy, Set<CardId> person) {
        return ConsentCopyOrigin.of(copy.tree())
                .filter(origin -> isActive(copy))
                .filter(origin -> !person.contains(origin.card())
                        || find(origin.card(), origin.id()).isEmpty())
                .filter(origin -> isResponsible(origin.card(), copy.card(), copy))
                .map(origin -> end(copy, origin));
    }

    /** Returns a change that deactivates a copy without affecting its original. */
    private static Submission end(Consent copy, ConsentCopyOrigin origin) {
        ObjectNode next = ended(copy.tree());
        // The copy must be reactivated if it can be synchronized again later. The planner refreshes a copy only if its
        // recorded source version differs from the original's version, so record one that the original can never have.
        new ConsentCopyOrigin(origin.card(), origin.id(), copy.stored().change()).writeTo(next);
        return copy.update(next);
    }

    private static ObjectNode ended(ObjectNode consent) {
        return consent.deepCopy().put(STATUS, ENDED);
    }

    /**
     * Returns whether this organization is responsible for copying a Consent between two cards of the same patient. The
     * candidates are the organizations that are parties of both cards. The Consent's author is chosen if it is a
     * candidate. Otherwise, the candidate with the lowest id is chosen. An organization that the Consent names as a
     * reader of restricted entries comes last, because it must not write the copy.
     */
    private boolean isResponsible(CardId one, CardId other, Consent consent) {
        List<OrganizationId> common =
                writers(one).filter(writers(other).toList()::contains).toList();
        Comparator<OrganizationId> namedLast = Comparator.comparing(candidate -> isNamed(candidate, consent));
        return new ProposalTable(session)
                        .summary(consent.stored().change())
                        .map(StoredProposal.Summary::author)
                        .filter(common::contains)
                        .or(() -> common.stream().min(namedLast.thenComparing(Comparator.naturalOrder())))
                        .equals(Optional.of(self.id()))
                && isComplete(one)
                && isComplete(other);
    }

    private Stream<OrganizationId> writers(CardId card) {
        return new CardTable(session)
                .parties(card).stream()
                        .flatMap(parties -> self.epoch().members(parties).stream())
                        .filter(party -> self.document().writes(party, Section.CONSENT));
    }

    private boolean isComplete(CardId card) {
        return new MissingContentTable(session)
                .of(card).stream()
                        .noneMatch(missing -> HistoryScope.isAlwaysShared(missing.section())
                                && missing.reason() != ContentState.DAMAGED);
    }

    /**
     * Returns whether an update to the same Consent is already pending. The given change is a planned update to that
     * Consent. If the result is true, the caller can skip the change for now, because this planner runs again after the
     * pending update is committed.
     */
    private boolean isPending(Submission change) {
        Content.Entry written = change.entries().get(0);
        return new EntryTable(session)
                .proposed(change.card(), written.type(), true).stream()
                        .anyMatch(entry -> entry.id().equals(written.id()));
    }

    private Stream<Consent> consents(CardId card) {
        return new EntryTable(session)
                .current(card, PermittingConsent.TYPE).stream()
                        .flatMap(entryVersion -> parse(card, entryVersion).stream());
    }

    private Optional<Consent> find(CardId card, String id) {
        return new EntryTable(session)
                .current(card, Optional.of(PermittingConsent.TYPE), id)
                .flatMap(entryVersion -> parse(card, entryVersion));
    }

    private static Optional<Consent> parse(CardId card, EntryVersion entryVersion) {
        return FhirJsonCodec.tryRead(entryVersion.body().array())
                .map(tree -> new Consent(card, entryVersion, (ObjectNode) tree));
    }
}

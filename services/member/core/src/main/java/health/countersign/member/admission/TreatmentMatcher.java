package health.countersign.member.admission;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.domain.SiteId;
import health.countersign.fhir.identity.MatchScoreFactor;
import health.countersign.fhir.identity.PatientSimilarityScorer;
import health.countersign.member.card.PeerDisclosurePolicy;
import health.countersign.member.emergency.PatientQuery;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.profile.ProfileRepository;
import health.countersign.platform.http.Problems;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.LinkedCardGroup;
import health.countersign.store.entry.PersonMatchFinder.Person;
import health.countersign.store.entry.RemoteMatch;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.SiteExclusionFinder;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the cards in this organization's read model that a {@link TreatmentQuery} may disclose to a provider. */
public record TreatmentMatcher(LocalMember self, SqlSession session, Instant now) {
    private static final int MAX_MATCHES = 20;

    /** The evidence that rules out an automatic admission, although the name and the birth date agree. */
    private static final Set<MatchScoreFactor> DOUBTS = Set.of(
            MatchScoreFactor.SIMILAR_IDENTIFIER,
            MatchScoreFactor.DIFFERENT_IDENTIFIER,
            MatchScoreFactor.DIFFERENT_SEX,
            MatchScoreFactor.DIFFERENT_BIRTH_ORDER,
            MatchScoreFactor.DIFFERENT_SUFFIX);

    /**
     * The result of a search.
     *
     * @param found the cards that the requester does not share and whose patient matches, including those that are not
     *     disclosed. Their audit logs record the search.
     */
    public record Result(List<RemoteMatch> disclosed, List<CardId> found) {}

    /**
     * Checks that a member may search for the patient of a card, and that this service can give a complete response.
     *
     * @throws ProblemException 403 if the member may not ask, or 503 if this service still lacks the card
     */
    public void requireReady(TreatmentQuery query, OrganizationId requester) {
        Epoch epoch = self.epoch();
        if (epoch.sharing().isEmpty()
                || !epoch.document().writes(requester, Section.IDENTITY)
                || !query.site().stream().map(SiteId::host).allMatch(requester::equals)
                || query.card().isDirectory()
                || query.card().isCheck()) {
            throw Problems.forbidden("Only a provider looks up its patients, and only under a sharing term.");
        }
        // Of two concurrent registrations, the one that is looked up later thereby finds the other.
        boolean isKnown = new CardTable(session)
                .parties(query.card())
                .filter(parties -> epoch.isParty(parties, requester))
                .filter(parties -> !self.isAmong(parties) || hasIdentity(query.card()))
                .isPresent();
        if (!isKnown) {
            throw Problems.unavailable("This service does not know the requester as a party of its card yet.");
        }
    }

    boolean hasIdentity(CardId card) {
        MissingContentTable missing = new MissingContentTable(session);
        return new LinkedCardFinder(session).patient(card).isPresent()
                && !missing.isAwaited(card, Section.IDENTITY)
                && !missing.isAwaited(card, Section.INSURANCE);
    }

    public Result find(TreatmentQuery query, OrganizationId requester) {
        LinkedCardGroup own = new LinkedCardFinder(session).person(query.card());
        List<Person> people = query.demographics().candidates(session).stream()
                .filter(person -> !own.isDifferentFrom(person.patient().card()))
                .toList();
        PeerDisclosurePolicy policy = new PeerDisclosurePolicy(self, session, now);
        ProfileRepository profiles = new ProfileRepository(self.epoch(), session);
        List<Person> certain =
                people.stream().filter(person -> isCertain(query, person)).toList();
        List<RemoteMatch> disclosed = people.stream()
                .filter(person -> PatientQuery.isDisclosed(person, policy, requester) && !excludesSite(query, person))
                .flatMap(person -> matches(query, person, certain.contains(person) && !hasRival(person, certain)))
                .filter(match -> profiles.isDiscoverable(match.other()))
                .limit(MAX_MATCHES)
                .toList();
        List<CardId> found = people.stream()
                .flatMap(person -> person.cards().stream())
                .filter(card -> !query.isShared(self.epoch(), session, requester, card))
                .toList();
        return new Result(disclosed, found);
    }

    private boolean excludesSite(TreatmentQuery query, Person person) {
        SiteExclusionFinder exclusions = new SiteExclusionFinder(session, now);
        return query.site().stream()
                .anyMatch(site -> person.cards().stream().anyMatch(card -> exclusions.excludes(card, site)));
    }

    /** The cards that are linked with the provider's own need no further evidence. */
    private Stream<RemoteMatch> matches(TreatmentQuery query, Person person, boolean certain) {
        LinkedCardFinder links = new LinkedCardFinder(session);
        Set<CardId> linked = links.person(query.card()).undisputed();
        Set<CardId> same = certain ? links.person(person.patient().card()).undisputed() : Set.of();
        return person.cards().stream()
                .filter(card -> !card.equals(query.card()))
                .map(card -> new RemoteMatch(
                        card,
                        linked.contains(card) || same.contains(card),
                        person.match().score(),
                        person.match().evidence()));
    }

    /** Twins share their birth date and often a member id, so a similar name never suffices. */
    private boolean isCertain(TreatmentQuery query, Person person) {
        List<MatchScoreFactor> evidence = person.match().evidence();
        return evidence.containsAll(List.of(MatchScoreFactor.SAME_NAME, MatchScoreFactor.SAME_BIRTH_DATE))
                && Collections.disjoint(evidence, DOUBTS)
                && (evidence.contains(MatchScoreFactor.SAME_IDENTIFIER)
                        || evidence.contains(MatchScoreFactor.SAME_FAMILY_IDENTIFIER)
                        || !Collections.disjoint(
                                query.memberIds(), TreatmentQuery.memberIdsOf(self.epoch(), session, person.cards())));
    }

    /** Several unlinked cards can be one patient's, unless a user or their details say otherwise. */
    private boolean hasRival(Person person, List<Person> certain) {
        LinkedCardGroup group =
                new LinkedCardFinder(session).person(person.patient().card());
        ResourceRepository resources = new ResourceRepository(session);
        JsonNode patient = resources.tree(person.patient());
        return certain.stream()
                .anyMatch(other -> group.isDifferentFrom(other.patient().card())
                        || !Collections.disjoint(
                                PatientSimilarityScorer.compare(patient, resources.tree(other.patient()))
                                        .evidence(),
                                DOUBTS));
    }
}

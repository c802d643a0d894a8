package health.countersign.member.card;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Section;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.HistoryGrantTable;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.SectionKeyTable;
import health.countersign.store.proposal.ContentState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines who may read a card according to its Consents. A Consent grants access only after it is committed. The
 * access ends as soon as a revocation is proposed, without waiting for the revocation to be committed. A restriction on
 * sharing overrides every Consent that permits access.
 */
public record ConsentAccessEvaluator(LocalMember self, SqlSession session, CardId card) {

    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(10);

    /**
     * Returns the organizations that may currently read the card with the patient's consent. Each organization is
     * mapped to the change that wrote its Consent resource. A revocation that the local organization has signed applies
     * immediately, even before it reaches Kafka.
     */
    public Map<OrganizationId, ChangeId> permitted(Instant now) {
        return permitted(now, Set.of());
    }

    /**
     * Returns the organizations that may read a new change because of the card's Consents. Each organization is mapped
     * to the change that wrote its Consent.
     *
     * <p>A Consent that was copied from a linked card stops granting access when the original Consent ends. There is
     * one exception: the organizations named in the copy may still read a change that updates the copy. That is how
     * they learn that their access has ended.
     *
     * @param replaced the entries that the new change replaces, as {@code Type/id}
     */
    public Map<OrganizationId, ChangeId> permitted(Instant now, Set<String> replaced) {
        return permitted(now, replaced, grant -> true);
    }

    private Map<OrganizationId, ChangeId> permitted(
            Instant now, Set<String> replaced, Predicate<PermittingConsent> filter) {
        List<EntryVersion> committed = self.epoch().allows(ProtocolFeature.CONSENT)
                ? committed().stream()
                        .filter(consent -> replaced.contains(consent.name()) || isBacked(consent))
                        .toList()
                : List.of();
        if (committed.isEmpty()) {
            return Map.of();
        }
        Map<OrganizationId, ChangeId> permitted =
                permitted(committed, proposed(true).toList(), filter.and(grant -> grant.isInEffect(now)));
        permitted.keySet().removeIf(CardRestrictions.forAuthor(session, card, now, replaced)::applyTo);
        return permitted;
    }

    /**
     * Returns whether a Consent that was copied from another card of the same patient is still valid. The copy becomes
     * invalid as soon as the original ends or the two cards are unlinked, even before the copy itself is updated.
     *
     * <p>A Consent that is not a copy always counts as valid. A copy also counts as valid if this organization is not a
     * party of both cards, because it then cannot check the original.
     */
    private boolean isBacked(EntryVersion consent) {
        return !ConsentCopyOrigin.isCopy(consent.id())
                || ConsentCopyOrigin.of(FhirJsonCodec.read(consent.body()))
                        .filter(origin -> isParty(card) && isParty(origin.card()))
                        .map(this::isInForce)
                        .orElse(true);
    }

    private boolean isInForce(ConsentCopyOrigin origin) {
        return new LinkedCardFinder(session).person(card).undisputed().contains(origin.card())
                && new EntryTable(session)
                        .current(origin.card(), Optional.of(PermittingConsent.TYPE), origin.id())
                        .filter(original -> !readers(original, grant -> true).isEmpty())
                        .isPresent();
    }

    private boolean isParty(CardId of) {
        return new CardTable(session).parties(of).filter(self::isAmong).isPresent();
    }

    /**
     * Returns the organizations that the patient currently names as readers of restricted entries of the given level.
     * Each organization is mapped to the change that wrote its Consent.
     */
    public Map<OrganizationId, ChangeId> named(Confidentiality level, Instant now) {
        return permitted(now, Set.of(), grant -> grant.covers(level));
    }

    /** Returns the organizations that are granted read access by the Consents among the given resources. */
    public Set<OrganizationId> grantedBy(List<JsonNode> resources, Instant now) {
        return grantedBy(resources, grant -> grant.isInEffect(now));
    }

    /**
     * Returns whether a change is encrypted for an organization that no longer has the patient's consent to read the
     * card. The organizations that share the card (its parties) need consent only for restricted entries. The result is
     * always false for a change to the card's consent section.
     */
    public boolean hasRevokedReader(Header header, Instant now) {
        return header.section() != Section.CONSENT
                && !(permitted(now).keySet().containsAll(nonPartyReaders(header))
                        && header.audience().stream()
                                .allMatch(audience ->
                                        named(audience.level(), now).keySet().containsAll(namedReaders(header))));
    }

    /**
     * Returns whether the patient has consented to all outside readers of the change. An outside reader is an
     * organization that is not one of the card's parties. Its Consent must be in effect at one or both of the times
     * {@code appended} and {@code localTime}. For a restricted change, the patient must also have named every recipient
     * except the author.
     *
     * @param appended the time at which the change was appended to Kafka
     */
    public boolean permitsReaders(Proposal change, List<JsonNode> resources, Instant appended, Instant localTime) {
        Header header = change.header();
        Set<OrganizationId> nonParties = nonPartyReaders(header);
        Set<OrganizationId> named = namedReaders(header);
        if (nonParties.isEmpty() && named.isEmpty()) {
            return true;
        }
        Predicate<PermittingConsent> inEffect = grant -> Stream.of(appended, localTime)
                .anyMatch(time -> grant.isInEffect(time.minus(MAX_CLOCK_SKEW), time.plus(MAX_CLOCK_SKEW)));
        Set<ChangeId> needs = header.dependencies();
        Map<Boolean, List<EntryVersion>> open = proposed(false)
                .filter(entry -> !entry.change().equals(change.id()))
                .collect(Collectors.partitioningBy(entry -> needs.contains(entry.change())));
        Map<String, EntryVersion> current = new HashMap<>();
        Stream.concat(committed().stream(), open.get(true).stream()).forEach(entry -> current.put(entry.id(), entry));
        CardRestrictions restrictions = CardRestrictions.forReviewer(session, card, localTime, header.touches());
        if (Stream.concat(nonParties.stream(), named.stream()).anyMatch(restrictions::applyTo)) {
            return false;
        }
        header.audience()
                .ifPresent(audience -> named.removeAll(permitted(
                                current.values(),
                                open.get(false),
                                inEffect.and(grant -> grant.covers(audience.level())))
                        .keySet()));
        nonParties.removeAll(
                permitted(current.values(), open.get(false), inEffect).keySet());
        nonParties.removeAll(grantedBy(resources, inEffect));
        return nonParties.isEmpty() && named.isEmpty();
    }

    /** Returns the audience of a medical change without its author. The set is empty for any other change. */
    private static Set<OrganizationId> namedReaders(Header header) {
        return header.audience().stream()
                .filter(audience -> header.section() == Section.MEDICAL)
                .flatMap(audience -> audience.members().stream())
                .filter(member -> !member.equals(header.author()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /**
     * Returns the organizations that can read a change without being parties of its card (the organizations that share
     * the card). Such an organization is either listed as a reader in the change's header, or it has or may request the
     * change's encryption key.
     */
    private Set<OrganizationId> nonPartyReaders(Header header) {
        Set<OrganizationId> nonParties = new HashSet<>(header.readers());
        if (self.epoch().allows(ProtocolFeature.CONSENT)
                && !header.createsKeys()
                && !new HistoryGrantTable(session).of(card).isEmpty()) {
            new SectionKeyTable(session)
                    .find(card, header.section(), header.content().key()).stream()
                            .flatMap(keys ->
                                    new PeerHistoryAccessPolicy(self, session, card).recipients(keys.change()).stream())
                            .filter(organization -> self.document().reads(organization, header.section()))
                            .forEach(nonParties::add);
        }
        nonParties.removeIf(organization -> self.epoch().isParty(header.parties(), organization)
                || self.document().organization(organization).isEmpty());
        return nonParties;
    }

    /**
     * Returns the organizations that the current Consents permit to read the card. Each organization is mapped to the
     * change that wrote the Consent for it.
     *
     * @param later proposed updates to the Consents, which are not yet committed. An organization is left out of the
     *     result if one of these updates withdraws its access.
     */
    private Map<OrganizationId, ChangeId> permitted(
            Collection<EntryVersion> current, List<EntryVersion> later, Predicate<PermittingConsent> inEffect) {
        Map<OrganizationId, ChangeId> permitted = new TreeMap<>();
        if (isIncomplete()) {
            return permitted;
        }
        for (EntryVersion consent : current) {
            Set<OrganizationId> readers = readers(consent, inEffect);
            later.stream()
                    .filter(next -> next.id().equals(consent.id()))
                    .forEach(next -> readers.retainAll(readers(next, inEffect)));
            readers.forEach(reader -> permitted.putIfAbsent(reader, consent.change()));
        }
        return permitted;
    }

    /**
     * Returns whether this organization is still missing the content of a committed change to the card's Consents. If
     * so, any Consent may have been revoked without this organization's knowledge.
     */
    public boolean isIncomplete() {
        return new MissingContentTable(session)
                .of(card).stream()
                        .anyMatch(missing ->
                                missing.section() == Section.CONSENT && missing.reason() != ContentState.DAMAGED);
    }

    private Set<OrganizationId> readers(EntryVersion consent, Predicate<PermittingConsent> inEffect) {
        return grantedBy(List.of(FhirJsonCodec.read(consent.body())), inEffect);
    }

    private Set<OrganizationId> grantedBy(List<JsonNode> resources, Predicate<PermittingConsent> inEffect) {
        return resources.stream()
                .filter(resource -> resource.path("resourceType").asText().equals(PermittingConsent.TYPE))
                .flatMap(consent -> PermittingConsent.of(consent, self.epoch()).stream())
                .filter(inEffect)
                .flatMap(grant -> grant.readers().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private List<EntryVersion> committed() {
        return new EntryTable(session).current(card, PermittingConsent.TYPE);
    }

    private Stream<EntryVersion> proposed(boolean includeSubmitted) {
        return new EntryTable(session).proposed(card, PermittingConsent.TYPE, includeSubmitted).stream();
    }
}

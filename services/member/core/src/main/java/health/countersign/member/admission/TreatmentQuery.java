package health.countersign.member.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.fhir.identity.NormalizedPatientProfile;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.emergency.PatientQuery;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.party.CoverageStatement;
import health.countersign.member.party.CoverageStatementReader;
import health.countersign.member.profile.ProfileRepository;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.LockedCardFinder;
import health.countersign.store.ledger.SiteCardTable;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A provider's search for the other cards of a patient whom it has registered.
 *
 * @param card the card on which the provider has registered her
 * @param site the site that has registered her, unless a member has
 * @param memberIds her {@linkplain CoverageStatement#qualifiedMemberIds member ids with their payers}
 */
public record TreatmentQuery(CardId card, Optional<SiteId> site, PatientQuery demographics, Set<String> memberIds) {
    private static final int MAX_MEMBER_IDS = 50;

    public TreatmentQuery {
        memberIds = Set.copyOf(memberIds);
    }

    /**
     * Returns the query for one of this organization's cards. Returns empty if the patient or her provider has ruled
     * out lookups, or if the card lacks her full name and birth date.
     */
    static Optional<TreatmentQuery> of(LocalMember self, SqlSession session, CardId card, String reason, Instant now) {
        Epoch epoch = self.epoch();
        CardTable cards = new CardTable(session);
        ProfileRepository profiles = new ProfileRepository(epoch, session);
        Optional<SiteId> site =
                RegistrationDetector.providerOf(self, session, card).site();

        boolean mayAsk = epoch.sharing().isPresent()
                && cards.parties(card).filter(self::isAmong).isPresent()
                && !CardRestrictions.forAuthor(session, card, now, Set.of()).applyTo(self.id())
                && profiles.isDiscoverable(self.id())
                && profiles.isDiscoverable(card)
                && site.flatMap(own -> new LockedCardFinder(session, self.id(), now).ofSite(own, card))
                        .isEmpty();
        ResourceRepository resources = new ResourceRepository(session);
        return resources.ofCard(card, "Patient").stream()
                .filter(_ -> mayAsk)
                .map(patient -> ((ObjectNode) resources.tree(patient)).deepCopy())
                .filter(patient -> NormalizedPatientProfile.of(patient).hasFullNameAndBirthDate())
                .max(Comparator.comparingInt(
                        patient -> patient.path("identifier").size()))
                .map(patient -> new TreatmentQuery(
                        card,
                        site,
                        new PatientQuery(patient.retain(NormalizedPatientProfile.ELEMENTS), reason),
                        memberIdsOf(epoch, session, List.of(card))));
    }

    static Set<String> memberIdsOf(Epoch epoch, SqlSession session, Collection<CardId> cards) {
        return new CoverageStatementReader(epoch, session)
                .of(cards).stream()
                        .flatMap(CoverageStatement::qualifiedMemberIds)
                        .distinct()
                        .limit(MAX_MEMBER_IDS)
                        .collect(Collectors.toSet());
    }

    /**
     * Reads the fields of a request body that {@link #tree} has written.
     *
     * @throws ProblemException 400 or 413 if they are invalid, 422 if the Patient has too few fields
     */
    public static TreatmentQuery parse(JsonNode body) {
        JsonNode memberIds = body.path("memberIds");
        if (!memberIds.isArray()
                || memberIds.size() > MAX_MEMBER_IDS
                || !body.path("query").isObject()) {
            throw Problems.malformed("The body needs the object 'query', and a list of at most %d 'memberIds'."
                    .formatted(MAX_MEMBER_IDS));
        }
        try {
            return new TreatmentQuery(
                    new CardId(body.path("card").asText()),
                    SiteId.parse(body.path("site").asText()),
                    PatientQuery.parse(FhirJsonCodec.bytes(body.path("query"))),
                    memberIds.valueStream().map(JsonNode::asText).collect(Collectors.toSet()));
        } catch (IllegalArgumentException _) {
            throw Problems.malformed("'card' must be the id of the card on which the patient is registered.");
        }
    }

    ObjectNode tree() {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("card", card.value());
        site.ifPresent(own -> body.put("site", own.value()));
        memberIds.stream().sorted().forEach(body.putArray("memberIds")::add);
        return body.set("query", demographics.tree());
    }

    /** Returns the purpose of use that the audit log records. */
    public Optional<String> purpose() {
        return Optional.of("TREAT: " + demographics.reason()
                + site.map(own -> " (site " + own + ")").orElse(""));
    }

    /** Returns whether the provider that asks, which is the given member or its site, is a party of a card. */
    boolean isShared(Epoch epoch, SqlSession session, OrganizationId requester, CardId other) {
        return new CardTable(session)
                        .parties(other)
                        .filter(parties -> epoch.isParty(parties, requester))
                        .isPresent()
                && site.stream().allMatch(own -> new SiteCardTable(session).isAdmitted(own, other));
    }
}

package health.countersign.member.party;

import static health.countersign.member.InMemoryConsortium.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.EndorsementStatus;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Handover;
import health.countersign.domain.Header;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Role;
import health.countersign.domain.SharingTerm;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.keyrecovery.KeyExchangeFixture;
import health.countersign.member.profile.ProfileResource;
import health.countersign.member.restriction.RestrictionPlanner;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.content.Content;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.ledger.CardTable;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Base class for tests under a sharing term. The hospital is the partner of three practices, and north is its own. Each
 * of two offices works for one practice, and there are two plans.
 */
public abstract class CareNetworkTestBase {
    protected static final String HOSPITAL = "hospital-a";
    protected static final String NORTH = "north";
    protected static final String SOUTH = "south";
    protected static final String EAST = "east";
    protected static final String NORTH_OFFICE = "office-north";
    protected static final String SOUTH_OFFICE = "office-south";
    protected static final String PLAN = "plan-a";
    protected static final String OTHER_PLAN = "plan-b";
    protected static final List<String> PROVIDERS = List.of(EAST, HOSPITAL, NORTH, SOUTH);
    protected static final List<String> MEMBERS =
            List.of(EAST, HOSPITAL, NORTH, NORTH_OFFICE, SOUTH_OFFICE, PLAN, OTHER_PLAN, SOUTH);

    @AutoClose
    protected InMemoryConsortium consortium;

    /** The time at which the members plan. */
    protected Instant now = NOW;

    @BeforeEach
    protected final void found(@TempDir Path directory) throws Exception {
        List<PlannedFoundingMember> founders = MEMBERS.stream()
                .map(member -> new PlannedFoundingMember(id(member), member, rolesOf(member)))
                .toList();
        FoundingTerms defaults = FoundingTerms.withDefaults("network", founders, "embedded");
        Map<OrganizationId, List<OrganizationId>> partners = new HashMap<>();
        PROVIDERS.forEach(provider -> partners.put(
                id(provider), List.of(id(provider.equals(HOSPITAL) ? NORTH : HOSPITAL), id(PLAN), id(OTHER_PLAN))));
        if (rolesOf(PLAN).contains(Role.MEDICAL)) {
            partners.put(id(PLAN), List.of(id(HOSPITAL)));
        }
        Map<OrganizationId, MemberProfile> profiles = Map.of(
                id(NORTH), new MemberProfile(List.of(), List.of(), List.of(), List.of(id(NORTH_OFFICE))),
                id(SOUTH), new MemberProfile(List.of(), List.of(), List.of(), List.of(id(SOUTH_OFFICE))),
                id(PLAN), new MemberProfile(List.of(), List.of("70001"), List.of(), List.of()),
                id(OTHER_PLAN), new MemberProfile(List.of(), List.of("70002"), List.of(), List.of()));
        consortium = new InMemoryConsortium(
                directory,
                new FoundingTerms(
                        defaults.id(),
                        founders,
                        defaults.sections(),
                        defaults.sealPolicy(),
                        1,
                        defaults.ledger(),
                        Optional.of(partners),
                        profiles,
                        sharing()));
    }

    protected Set<Role> rolesOf(String member) {
        return Set.of(
                member.startsWith("plan") ? Role.INSURANCE : member.startsWith("office") ? Role.BILLING : Role.MEDICAL);
    }

    protected Optional<SharingTerm> sharing() {
        return Optional.of(SharingTerm.TREATMENT);
    }

    protected static OrganizationId id(String member) {
        return new OrganizationId(member);
    }

    protected MemberNode member(String member) {
        return consortium.member(member);
    }

    /** Returns an entry whose fields are JSON with single quotes. */
    protected static Content.Entry entry(String type, String id, String... fields) {
        return InMemoryConsortium.entry(type, id, String.join(",", fields).replace('\'', '"'));
    }

    protected static Content.Entry patient(String given, String birthDate, String... more) {
        return entry(
                "Patient",
                "p1",
                Stream.concat(
                                Stream.of("'name':[{'family':'Okafor','given':['%s']}],'birthDate':'%s'"
                                        .formatted(given, birthDate)),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    /** Returns a Coverage that names its plan by the payer id. */
    protected static Content.Entry coverage(String id, String status, String plan, String memberId, String... more) {
        return entry(
                "Coverage",
                id,
                Stream.concat(Stream.of(policy(status, plan, memberId, "Patient/p1")), Stream.of(more))
                        .toArray(String[]::new));
    }

    /** Returns the Patient's field for an IN1 segment. */
    protected static String in1(String plan, String memberId) {
        return "'contained':[{'resourceType':'Coverage','id':'c',%s}],".formatted(policy("active", plan, memberId, "#"))
                + "'extension':[{'url':'urn:presented','valueReference':{'reference':'#c'}}]";
    }

    private static String policy(String status, String plan, String memberId, String patient) {
        return ("'status':'%s','subscriberId':'%s','beneficiary':{'reference':'%s'},"
                        + "'payor':[{'identifier':{'value':'%s'}}]")
                .formatted(status, memberId, patient, plan.equals(PLAN) ? "70001" : "70002");
    }

    /** Returns a Consent that excludes a member, or that opts out if the member is empty. */
    protected static Content.Entry denial(String excluded) {
        String actor = ",'actor':[{'role':{'coding':[{'code':'IRCP'}]},'reference':{'identifier':{'system':'%s',"
                        .formatted(MemberReferenceResolver.SYSTEM)
                + "'value':'%s'}}}]".formatted(excluded);
        return entry(
                "Consent",
                "deny-" + excluded,
                "'status':'active','patient':{'reference':'Patient/p1'},'category':[{'text':'x'}]",
                "'scope':{'coding':[{'code':'patient-privacy'}]}",
                "'policyRule':{'coding':[{'code':'%s'}]}".formatted(excluded.isEmpty() ? "OPTOUT" : "OPTIN"),
                "'provision':{'type':'deny'%s}".formatted(excluded.isEmpty() ? "" : actor));
    }

    protected CardId register(String provider, Content.Entry patient) {
        CardId card = CardId.random();
        commit(member(provider).sign(InMemoryConsortium.opening(card, Parties.ALL, patient)));
        return card;
    }

    /** Signs an entry as the new version of whatever its author has stored under its name. */
    protected ProposalSubmitted sign(String author, CardId card, Content.Entry entry) {
        Optional<ChangeId> base = member(author)
                .read(session -> new EntryTable(session).current(card, Optional.of(entry.type()), entry.id()))
                .map(EntryTable.EntryVersion::change);
        return member(author).sign(InMemoryConsortium.change(card, Map.of(entry.name(), base), entry));
    }

    protected void write(String author, CardId card, Content.Entry entry) {
        commit(sign(author, card, entry));
    }

    /** Commits a change, which must get its approvals and no refusal. */
    protected void commit(ProposalSubmitted change) {
        Header header = change.proposal().header();
        List<ReviewResponse> responses = deliver(change, MEMBERS);
        assertThat(responses).noneMatch(ReviewResponse.Refusal.class::isInstance);
        assertThat(EndorsementStatus.decide(member(HOSPITAL).self().epoch().resolve(header), responses))
                .isInstanceOf(EndorsementStatus.Endorsed.class);
        consortium.commit(change);
    }

    /** Delivers a proposal to those of some members that it involves, and returns their responses. */
    protected List<ReviewResponse> deliver(ProposalSubmitted change, List<String> members) {
        return members.stream()
                .map(this::member)
                .filter(node -> node.self().isInvolved(change.proposal().header()))
                .flatMap(node -> node.receive(change).stream())
                .toList();
    }

    protected void handOver(String author, CardId card, String... parties) {
        Handover handover = new Handover(
                Stream.of(parties).map(CareNetworkTestBase::id).sorted().toList(), true);
        commit(member(author)
                .sign(CardHandoverRequestParser.submission(member(author).self(), card, "", handover)));
        exchangeKeys();
    }

    protected Optional<Submission> plan(String provider, CardId card) {
        return member(provider)
                .read(session -> new RestrictionPlanner(member(provider).self(), session, card).next(now))
                .map(RestrictionPlanner.PlannedChange::submission);
    }

    /** Lets all providers carry out their plans for some cards, which must come to an end. */
    protected void settle(CardId... cards) {
        int changes = 0;
        int before;
        do {
            before = changes;
            for (CardId card : cards) {
                for (String provider : PROVIDERS) {
                    Optional<Submission> planned = plan(provider, card);
                    if (planned.isPresent()) {
                        commit(member(provider).sign(planned.get()));
                        exchangeKeys();
                        assertThat(++changes).as("automatic changes").isLessThan(10);
                    }
                }
            }
        } while (changes > before);
    }

    protected void exchangeKeys() {
        KeyExchangeFixture.exchange(MEMBERS.stream().map(this::member).toList());
    }

    protected List<String> parties(CardId card) {
        Parties parties = member(HOSPITAL)
                .read(session -> new CardTable(session).parties(card).orElseThrow());
        return member(HOSPITAL).self().epoch().members(parties).stream()
                .map(OrganizationId::value)
                .toList();
    }

    protected List<String> readers(CardId card, String entry) {
        return MEMBERS.stream()
                .filter(member -> member(member).names(card).contains(entry))
                .toList();
    }

    protected void turnOffDiscovery(String provider) {
        write(
                provider,
                CardId.directoryOf(id(provider)),
                entry(
                        "Organization",
                        ProfileResource.idOf(id(provider)),
                        "'name':'Clinic','extension':[{'url':'https://countersign.health/profile-sharing',"
                                + "'extension':[{'url':'discovery','valueString':'off'}]}]"));
    }

    protected void handOverWithoutHistory(String author, CardId card, String... parties) {
        Handover handover = new Handover(
                Stream.of(parties).map(CareNetworkTestBase::id).sorted().toList(), false);
        commit(member(author)
                .sign(CardHandoverRequestParser.submission(member(author).self(), card, "", handover)));
        exchangeKeys();
    }
}

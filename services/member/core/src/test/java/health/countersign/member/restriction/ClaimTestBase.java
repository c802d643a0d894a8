package health.countersign.member.restriction;

import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Role;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.keyrecovery.KeyExchangeFixture;
import health.countersign.member.link.SamePatientDecisionPlanner;
import health.countersign.member.profile.ProfileResource;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.content.Content;
import health.countersign.store.entry.SamePatientDecision;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** Base class for tests of claims in a consortium that has two insurers. */
public abstract class ClaimTestBase extends RestrictionTestBase {
    public static final String OFFICE = "billing-office";
    protected static final String SECOND = "second-insurer";
    protected static final String BY_HOSPITAL = "'provider':{'display':'Hospital A'}";

    @BeforeEach
    final void addSecondInsurer() throws Exception {
        Organization keys = consortium.newcomer(SECOND);
        Organization second = new Organization(keys.id(), SECOND, Set.of(Role.INSURANCE), keys.keys());
        consortium.amend(members -> Stream.concat(members, Stream.of(second)));
    }

    /** Creates another card of the patient, links it to the current card, and makes it the current card. */
    protected void openLinked(String... parties) {
        CardId first = card;
        open(parties);
        member(B)
                .read(session -> new SamePatientDecisionPlanner(member(B).self(), session)
                        .decide(first, card, SamePatientDecision.SAME))
                .forEach(change -> consortium.write(B, change));
    }

    /** Writes the office's claims while no member is only an insurer, so that both insurers can decrypt them. */
    protected void writeForBothInsurers(Submission claims) {
        setRoles(Set.of(Role.INSURANCE, Role.BILLING), Set.of(Role.BILLING));
        write(OFFICE, claims);
        setRoles(Set.of(Role.INSURANCE), Set.of(Role.INSURANCE));
    }

    private void setRoles(Set<Role> first, Set<Role> second) {
        Map<String, Set<Role>> roles = Map.of(INSURER, first, SECOND, second);
        consortium.amend(members -> members.map(member -> new Organization(
                member.id(), member.name(), roles.getOrDefault(member.id().value(), member.roles()), member.keys())));
    }

    @Override
    protected void exchangeKeys() {
        KeyExchangeFixture.exchange(Stream.of(A, B, CLINIC, OFFICE, INSURER, SECOND)
                .map(this::member)
                .toList());
    }

    /** Returns the members that can decrypt a change with any of their keys. */
    protected List<String> readers(ProposalSubmitted change) {
        return Stream.of(A, B, CLINIC, OFFICE, INSURER, SECOND)
                .filter(member -> canDecrypt(member, change))
                .toList();
    }

    /** Stores a member's profile in its directory. */
    protected void writeProfile(String owner, String... extensions) {
        consortium.write(owner, profile(owner, extensions));
    }

    protected Submission profile(String owner, String... extensions) {
        OrganizationId id = new OrganizationId(owner);
        String fields = "'name':'Profile','extension':[%s]".formatted(String.join(",", extensions));
        Content.Entry entry =
                InMemoryConsortium.entry(ProfileResource.TYPE, ProfileResource.idOf(id), fields.replace('\'', '"'));
        CardId directory = CardId.directoryOf(id);
        return member(owner).names(directory).isEmpty()
                ? InMemoryConsortium.opening(directory, Parties.ALL, entry)
                : InMemoryConsortium.change(directory, entry);
    }

    /** Returns the extension by which a profile states one value of its owner. */
    protected static String ownProfile(String field, String value) {
        return "{'url':'https://countersign.health/profile','extension':[{'url':'%s','valueString':'%s'}]}"
                .formatted(field, value);
    }

    /** Returns the extension by which a profile accepts one identifier of another member. */
    protected static String accepted(String member, String field, String value) {
        return """
                {'url':'https://countersign.health/accepted-profile',
                 'extension':[{'url':'member','valueString':'%s'},{'url':'%s','valueString':'%s'}]}
                """.formatted(member, field, value);
    }

    protected static Content.Entry claim(String id, String payer) {
        return entry("Claim", id, insurer(payer));
    }

    /** Returns the field of a Claim that names a member as its payer. */
    protected static String insurer(String member) {
        return "'insurer':{'identifier':{'system':'%s','value':'%s'}}"
                .formatted(MemberReferenceResolver.SYSTEM, member);
    }

    static Content.Entry aboutClaim(String type) {
        return entry(type, "r1", "'request':{'reference':'Claim/c1'}");
    }

    /** Returns an entry of the Patient {@code p1}. The fields use single quotes in place of double quotes. */
    public static Content.Entry entry(String type, String id, String... fields) {
        String subject = type.equals("Coverage") ? "beneficiary" : "patient";
        return InMemoryConsortium.entry(
                type,
                id,
                (String.join(",", fields) + ",'" + subject + "':{'reference':'Patient/p1'}").replace('\'', '"'));
    }
}

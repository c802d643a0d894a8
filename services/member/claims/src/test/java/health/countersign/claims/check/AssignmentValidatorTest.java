package health.countersign.claims.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import health.countersign.domain.CardId;
import health.countersign.domain.Organization;
import health.countersign.domain.Parties;
import health.countersign.domain.Role;
import health.countersign.member.InMemoryConsortium;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.check.AssignmentTarget;
import health.countersign.store.check.CheckFields;
import health.countersign.store.check.CheckLineTable;
import health.countersign.store.check.StoredLine;
import health.countersign.store.entry.ResourceRepository;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests to which claims a line of a check can be assigned. */
@Tag("campaign")
class AssignmentValidatorTest extends CheckTestBase {
    private CardId card;
    private CardId check;

    @BeforeEach
    void storeCheck() {
        card = bill(OFFICE, "Doe", "C100");
        check = store(request("", adjustment("OLD")), A, OFFICE).card();
    }

    @Test
    void acceptsAClaimOfTheOfficeToThePayer() {
        assertThat(assignToNewClaim(OFFICE, "'total':{'value':20,'currency':'USD'}," + insurer(PAYER)))
                .isEqualTo(new AssignmentTarget(Optional.of(card), "c2", ""));
    }

    @Test
    void refusesAnotherCurrency() {
        assertUnfit(OFFICE, "'total':{'value':20,'currency':'EUR'}", "another currency");
    }

    @Test
    void refusesAnotherPayer() throws Exception {
        Organization added = consortium.newcomer("other-insurer");
        Organization payer = new Organization(added.id(), added.name(), Set.of(new Role("insurance")), added.keys());
        consortium.amend(members -> Stream.concat(members, Stream.of(payer)));
        card = CardId.random();
        Parties all = Parties.of(hospital.self().epoch().members());
        consortium.write(A, InMemoryConsortium.opening(card, all, InMemoryConsortium.patient()));

        assertUnfit(OFFICE, insurer("other-insurer"), "another payer");
    }

    @Test
    void refusesTheClaimOfAnotherProvider() {
        assertUnfit(B, "'status':'active'", "Neither the payee");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'status':'draft'", "'use':'preauthorization'", "'use':'predetermination'"})
    void refusesAClaimWithoutAnAccount(String fields) {
        assertUnfit(OFFICE, fields, "no account");
    }

    private static String insurer(String member) {
        return "'insurer':{'identifier':{'system':'%s','value':'%s'}}"
                .formatted(MemberReferenceResolver.SYSTEM, member);
    }

    private void assertUnfit(String author, String fields, String reason) {
        assertThatThrownBy(() -> assignToNewClaim(author, fields)).hasMessageContainingAll("claim-unfit", reason);
    }

    private AssignmentTarget assignToNewClaim(String author, String fields) {
        consortium.write(
                author,
                InMemoryConsortium.change(
                        card, resource("Claim", "c2", "'patient':{'reference':'Patient/p1'}," + fields)));
        InMemoryConsortium.MemberNode office = consortium.member(OFFICE);
        return office.write(session -> {
            String name = new ResourceRepository(session)
                    .onCard(card, Optional.of("Claim"), "c2")
                    .orElseThrow()
                    .name();
            CheckFields body =
                    new CheckFields(JsonNodeFactory.instance.objectNode().put("claim", "Claim/" + name), "");
            StoredLine line = new CheckLineTable(session).find(check, 1).orElseThrow();
            return new AssignmentValidator(office.self(), office.staffAccess(session), line).target(body);
        });
    }
}

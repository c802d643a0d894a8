package health.countersign.member.party;

import static health.countersign.ledger.LedgerConsortiumFixture.CLINIC;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_A;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_B;
import static health.countersign.ledger.LedgerConsortiumFixture.INSURER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.ledger.LedgerConsortiumFixture;
import health.countersign.ledger.TestEpoch;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.MemberReferenceResolver;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DefaultPartySelectorTest {

    private final ConsortiumDocument original =
            new LedgerConsortiumFixture("laptop").consortium().document();
    private final OrganizationId otherInsurer = new OrganizationId("mutual");

    @Test
    void withoutPartnersEveryMemberIsAParty() {
        assertThat(DefaultPartySelector.of(Epoch.first(original), _ -> List.of(), HOSPITAL_A, List.of()))
                .isEqualTo(Parties.ALL);
    }

    @Test
    void withPartnersOnlyAuthorAndPartnersAreParties() {
        assertThat(parties("")).containsOnly(HOSPITAL_A, HOSPITAL_B, INSURER);
    }

    @Test
    void memberNamedByPatientIsAddedAndReplacesPayingPartner() {
        String named = "{'identifier':{'system':'" + MemberReferenceResolver.SYSTEM + "','value':'%s'}}";

        assertThat(parties(",'generalPractitioner':[" + named.formatted("clinic") + "]"))
                .containsOnly(HOSPITAL_A, HOSPITAL_B, CLINIC, INSURER);
        assertThat(parties(",'managingOrganization':" + named.formatted(otherInsurer)))
                .containsOnly(HOSPITAL_A, HOSPITAL_B, otherInsurer);
    }

    private List<OrganizationId> parties(String more) {
        ConsortiumDocument joined = TestEpoch.first(new LedgerConsortiumFixture("laptop"))
                .amended()
                .amend()
                .joining(otherInsurer, "insurance")
                .unsigned()
                .document();
        ConsortiumDocument document = new ConsortiumDocument(
                original.version(),
                original.previous(),
                original.lanes(),
                joined.organizations(),
                original.sections(),
                original.sealPolicy(),
                original.ledger(),
                Map.of(HOSPITAL_A, List.of(HOSPITAL_B, INSURER)));
        assertThat(ConsortiumDocument.of(document.tree())).isEqualTo(document);
        byte[] patient =
                ("{'resourceType':'Patient'" + more + "}").replace('\'', '"').getBytes(UTF_8);
        return DefaultPartySelector.of(
                        Epoch.first(document), _ -> List.of(), HOSPITAL_A, List.of(FhirJsonCodec.read(patient)))
                .listed()
                .orElseThrow();
    }
}

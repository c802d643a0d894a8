package health.countersign.member.emergency;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.ledger.LedgerConsortiumFixture;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.rules.resource.PermittingConsent;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PermittingConsentTest {

    private static final Epoch EPOCH = Epoch.first(FoundingTerms.localExample()
            .document(new LedgerConsortiumFixture("laptop")
                    .consortium()
                    .document()
                    .organizations()));

    @Test
    void permitsNamedMemberOnlyWithTheProtocolFeature() {
        assertThat(PermittingConsent.of(consent(""), EPOCH).orElseThrow().readers())
                .containsExactly(LedgerConsortiumFixture.CLINIC);
        assertThat(PermittingConsent.of(
                        consent(""), Epoch.first(EPOCH.document().withFeatures(List.of()))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'class':[{'code':'Observation'}],",
                "'provision':[{'type':'deny'}],",
                "'dataPeriod':{'start':'2020'},",
                "'purpose':[{'code':'HRESCH'}],",
                "'period':{'end':'2026-02-30'},",
                "'action':[{'coding':[{'code':'correct'}]}],",
                "'securityLabel':[{'code':'N'}],",
                "'purpose':'HRESCH',",
                "'purpose':[{'system':'urn:example:local','code':'TREAT'}],",
                "'purpose':[{'code':'ETREAT'}],",
                "'purpose':[{'code':'ETREAT'}],'period':{'start':'2026','end':'2031'},",
                "'period':'2020',",
                "'period':{'_end':{'id':'unknown'}},"
            })
    void doesNotEnforceConsentNarrowerThanWholeSections(String more) {
        assertThat(PermittingConsent.of(consent(more), EPOCH)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"active,proposed", "permit,deny", "clinic,stranger", "countersign.health,example.org"})
    void doesNotEnforceInactiveDenyingOrForeignConsent(String original, String replacement) {
        String text = consent("").toString().replace(original, replacement);

        assertThat(PermittingConsent.of(FhirJsonCodec.read(text.getBytes(UTF_8)), EPOCH))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "2026,2027-01-01T00:00:00Z",
        "2026-02,2026-03-01T00:00:00Z",
        "2026-02-03,2026-02-04T00:00:00Z",
        "2026-02-03T10:00:00+01:00,2026-02-03T09:00:00Z"
    })
    void aPeriodIncludesItsLastDay(String end, Instant expiry) {
        PermittingConsent enforceableConsent = PermittingConsent.of(consent("'period':{'end':'" + end + "'},"), EPOCH)
                .orElseThrow();

        assertThat(enforceableConsent.isInEffect(expiry.minusMillis(1))).isTrue();
        assertThat(enforceableConsent.isInEffect(expiry)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'scope':{'coding':[{'code':'research'}]}}",
                "{'scope':{'coding':[{'code':'treatment'}]}}",
                "{'scope':{'coding':[{'code':'patient-privacy'},{'code':'adr'}]}}",
                "{'scope':{'coding':[{'system':'urn:example:local','code':'patient-privacy'}]}}",
                "{'scope':{'text':'research'}}",
                "{'category':[{'coding':[{'code':'RESEARCH'}]}]}",
                "{'category':[{'coding':[{'system':'HL7/consentcategorycodes','code':'dnr'}]}]}",
                "{'category':[{'coding':[{'system':'HL7/v3-ActCode','code':'EMRGONLY'}]}]}",
                "{'policyRule':{'coding':[{'system':'HL7/v3-ActCode','code':'OPTOUT'}]}}",
                "{'policyRule':{'coding':[{'system':'HL7/v3-ActCode','code':'OPTINR'}]}}",
                "{'policyRule':{'text':'opt out'}}",
                "{'policy':[{'uri':'urn:example:opt-out'}]}",
                "{'verification':[{'verified':true},{'verified':false}]}",
                "{'implicitRules':'urn:example:rules'}"
            })
    void doesNotEnforceConsentWithAnotherMeaning(String elements) {
        assertThat(PermittingConsent.of(consentWith(elements), EPOCH)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'scope':{'coding':[{'code':'patient-privacy'},{'system':'urn:x','code':'7'}]}}",
                "{'category':[{'coding':[{'system':'http://loinc.org','code':'59284-0'}]},{'text':'signed form'}]}",
                "{'policy':[{'uri':'urn:example:law'}],'policyRule':{'coding':[{'code':'OPTIN'}]}}",
                "{'verification':[{'verified':true}]}"
            })
    void enforcesConsentWhoseElementsDoNotRestrictIt(String elements) {
        assertThat(PermittingConsent.of(consentWith(elements), EPOCH)).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"IRCP,true", "PRCP,true", "CST,false", "AUT,false", "INF,false"})
    void onlyARecipientBecomesAReader(String role, boolean enforced) {
        JsonNode consent = consent("");
        ((ObjectNode) consent.at("/provision/actor/0"))
                .set("role", json("{'coding':[{'system':'HL7/v3-ParticipationType','code':'" + role + "'}]}"));

        assertThat(PermittingConsent.of(consent, EPOCH).isPresent()).isEqualTo(enforced);
    }

    @Test
    void doesNotEnforceConsentThatIsLimitedToOneCustodianOrPractitioner() {
        JsonNode ofOneCustodian = consent("");
        ((ArrayNode) ofOneCustodian.at("/provision/actor"))
                .add(json("{'role':{'coding':[{'code':'CST'}]},'reference':{'display':'Laboratory'}}"));
        JsonNode forOnePractitioner = consent("");
        ((ObjectNode) forOnePractitioner.at("/provision/actor/0/reference")).put("reference", "Practitioner/7");

        assertThat(PermittingConsent.of(ofOneCustodian, EPOCH)).isEmpty();
        assertThat(PermittingConsent.of(forOnePractitioner, EPOCH)).isEmpty();
    }

    @Test
    void enforcesEmergencyAccess() {
        Instant now = Instant.parse("2026-03-01T12:00:00Z");
        JsonNode consent = new EmergencyAccessGrant(LedgerConsortiumFixture.CLINIC, "unconscious", now)
                .submission(CardId.random(), "p1")
                .resources()
                .get(0);

        assertThat(PermittingConsent.of(consent, EPOCH).orElseThrow().isInEffect(now))
                .isTrue();
    }

    private static JsonNode consentWith(String elements) {
        return ((ObjectNode) consent("")).setAll((ObjectNode) json(elements));
    }

    private static JsonNode json(String text) {
        return FhirJsonCodec.read(text.replace("HL7/", "http://terminology.hl7.org/CodeSystem/")
                .replace('\'', '"')
                .getBytes(UTF_8));
    }

    private static JsonNode consent(String more) {
        String text = "{'status':'active','provision':{%s'type':'permit','actor':[{'reference':{'identifier':"
                + "{'system':'%s','value':'clinic'}}}]}}";
        return FhirJsonCodec.read(text.formatted(more, MemberReferenceResolver.SYSTEM)
                .replace('\'', '"')
                .getBytes(UTF_8));
    }
}

package health.countersign.member.restriction;

import static health.countersign.member.InMemoryConsortium.NOW;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.ledger.LedgerConsortiumFixture;
import health.countersign.rules.resource.ConsentRefusal;
import health.countersign.rules.resource.DerivedConsent;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.GuardianConsent;
import health.countersign.rules.resource.GuardianRestrictionMark;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.rules.resource.RefusalInterpreter;
import health.countersign.rules.resource.RestrictingConsent;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which restrictions enforce a Consent. In the tables, {@code @id} is a member as a recipient, and {@code #CODE}
 * is a CodeableConcept. An expected result lists the restrictions, and ends with {@code !} if they are stricter.
 */
class RefusalInterpreterTest {

    private static final Epoch EPOCH = Epoch.first(FoundingTerms.localExample()
            .document(new LedgerConsortiumFixture("laptop")
                    .consortium()
                    .document()
                    .organizations()));

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
policyRule:#OPTOUT | all
policyRule:#OPTOUTE | all
policyRule:{text:'Opt out'} | all
category:[#OPTOUT] | all
policy:[{uri:'http://hl7.org/fhir/ConsentPolicy/opt-out'}] | all
policy:[{uri:'https://profiles.ihe.net/ITI/PCF/Policy-deny'}] | all
policyRule:#OPTOUT, provision:{period:{start:'2026-01-01'}} | all 2026-01-01..
policyRule:#OPTOUT, provision:{period:{start:'2030',end:'2031-06'}} | all 2030-01-01..2031-07-01
policyRule:#OPTOUT, provision:{period:{end:'2020'}} | all ..2021-01-01
policyRule:#OPTOUT, verification:[{verified:false}] | all
provision:{type:'deny',actor:[@clinic]} | clinic
provision:{type:'deny',purpose:[{code:'TREAT'},{code:'HPAYMT'},{code:'HOPERAT'}]} | all
provision:{type:'permit',provision:[{type:'deny',actor:[@clinic]}]} | clinic
provision:{provision:[{provision:[{type:'deny',actor:[@clinic]}]},{type:'deny',actor:[@insurer]}]} | clinic,insurer
provision:{type:'permit',actor:[@clinic],provision:[{type:'deny',period:{start:'2027'}}]} | clinic 2027-01-01..
provision:{period:{end:'2027'},provision:[{type:'deny',period:{start:'2026',end:'2040'}}]} | all 2026-01-01..2028-01-01
provision:{type:'deny',actor:[@clinic,@insurer],provision:[{type:'permit',actor:[@clinic]}]} | insurer
provision:{type:'deny',provision:[{type:'permit',actor:[@hospital-a,@hospital-b]}]} | billing-office,clinic,insurer
policyRule:#OPTOUTE, provision:{provision:[{type:'permit',actor:[@hospital-a,@hospital-b,@clinic]}]} \
| billing-office,insurer
policyRule:#OPTOUT, provision:{type:'permit',actor:[@hospital-a,@hospital-b,@clinic]} | billing-office,insurer
provision:{type:'deny',provision:[{type:'permit',period:{start:'2027',end:'2027'}}]} \
| all ..2027-01-01; all 2028-01-01..
provision:{type:'deny',provision:[{type:'permit',actor:[@clinic],provision:[{type:'deny'}]}]} | all
provision:{type:'deny',actor:[@left,@clinic],provision:[{type:'deny',actor:[@left]}]} | clinic
scope:#treatment, category:[#IDSCL], provision:{type:'deny'} | all
scope:#treatment, provision:{type:'deny',action:[#disclose]} | all
scope:#local, provision:{type:'deny',actor:[@clinic]} | clinic
provision:{type:'deny',purpose:[{code:'TREAT'}]} | all !
provision:{type:'deny',actor:[@insurer],purpose:[{code:'COVERAGE'}]} | insurer !
provision:{type:'deny',purpose:[{code:'HRESCH'},{display:'other'}]} | all !
provision:{type:'deny',actor:[@clinic],class:[{code:'Observation'}]} | clinic !
provision:{type:'permit',provision:[{type:'deny',securityLabel:[{code:'PSY'}]}]} | all !
provision:{type:'deny',dataPeriod:{end:'2020'}} | all !
provision:{type:'deny',action:[#use]} | all !
provision:{type:'deny',actor:[@clinic,@stranger]} | clinic; all !
provision:{type:'deny',actor:[{reference:{reference:'Organization/f001'}}]} | all !
provision:{type:'deny',actor:[@clinic,{role:#CST,reference:{display:'Ward'}}]} | clinic !
provision:{type:'deny',actor:[@clinic],modifierExtension:[{url:'urn:x'}]} | all !
provision:{type:'deny',period:{end:'2026-02-30'}} | all !
provision:{type:'deny',period:{start:'2027',end:'2020'}} | all !
provision:[{type:'DENY',actor:@clinic}] | clinic
provision:{type:'deny',provision:[{type:'permit',purpose:[{code:'BTG'}]}]} | all !
provision:{type:'deny',provision:[{type:'permit',actor:[@clinic],class:[{code:'Observation'}]}]} | all !
policyRule:#OPTOUT, provision:{type:'permit'} | all !
policyRule:#OPTOUT, provision:{actor:[@clinic]} | all !
policyRule:#OPTOUT, provision:{purpose:[{code:'ETREAT'}],provision:[{type:'deny',actor:[{role:#CST}]}]} | all !
policyRule:#OPTIN, provision:{actor:[{role:#PRCP,reference:{reference:'Practitioner/f204'}}],action:[#access]} | all !
policyRule:#OPTIN, provision:{data:[{meaning:'related',reference:{reference:'Task/3'}}]} | all !
policyRule:#OPTIN, provision:{actor:[{role:#CST,reference:{reference:'Organization/f001'}}]} | all !
policyRule:#hipaa-restrictions | all !
policyRule:#OPTINR, provision:{provision:[{type:'deny',actor:[@clinic]}]} | clinic
""")
    void enforcesRefusalOfSharing(String elements, String expected) {
        JsonNode consent = consent(elements);
        ConsentRefusal refusal = interpret(consent);

        assertThat(format(refusal)).isEqualTo(expected);
        assertThat(PermittingConsent.of(consent, EPOCH)).isEmpty();
        assertThat(GuardianRestrictionMark.isDenial(consent)).isTrue();
        assertThat(refusal.restrictions()).allSatisfy(restriction -> {
            JsonNode derived = DerivedConsent.of(consent, 0, restriction, refusal.stricter());
            assertThat(RestrictingConsent.of(derived, EPOCH)).contains(restriction);
            assertThat(interpret(derived).restrictions()).containsExactly(restriction);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
status:'inactive', policyRule:#OPTOUT
status:'draft', provision:{type:'deny'}
provision:{type:'permit',actor:[@clinic]}
policyRule:#OPTIN, provision:{period:{start:'2015',end:'2040'}}
policyRule:#OPTIN, provision:{actor:[@clinic],provision:[{type:'permit',class:[{code:'Observation'}]}]}
policy:[{uri:'https://profiles.ihe.net/ITI/PCF/Policy-deny'}], provision:{type:'permit',purpose:[{code:'TREAT'}]}
provision:{type:'deny',purpose:[{code:'HRESCH'},{code:'HMARKT'}]}
policyRule:#OPTOUT, provision:{purpose:[{code:'CLINTRCH'}]}
provision:{type:'permit',provision:[{type:'deny',purpose:[{code:'HMARKT'}]}]}
provision:{type:'permit',purpose:[{code:'HRESCH'}],provision:[{type:'deny',actor:[@clinic]}]}
scope:#research, policyRule:#OPTOUT, provision:{type:'permit',actor:[{role:#CST}]}
scope:#research, provision:{type:'deny',action:[#access]}
category:[#RESEARCH], policyRule:#OPTOUT
scope:#adr, policyRule:#OPTOUT, provision:{type:'deny'}
category:[{coding:[{system:'http://terminology.hl7.org/CodeSystem/consentcategorycodes',code:'dnr'}]}], provision:{type:'deny'}
scope:#treatment, provision:{type:'deny',purpose:[{code:'TREAT'}],code:[{text:'transfusion'}]}
provision:{type:'deny',action:[#correct]}
provision:{type:'deny',actor:[@left]}
""")
    void restrictsNothingWithoutARefusalOfSharing(String elements) {
        assertThat(interpret(consent(elements)).isEmpty()).isTrue();
    }

    @Test
    void mergesTooManyPeriodsIntoOne() {
        String denials = IntStream.range(2030, 2060)
                .filter(year -> year % 2 == 0)
                .mapToObj(year -> "{type:'deny',actor:[@clinic],period:{start:'%d',end:'%d'}}".formatted(year, year))
                .collect(Collectors.joining(","));

        assertThat(format(interpret(consent("provision:{provision:[" + denials + "]}"))))
                .isEqualTo("clinic 2030-01-01..2059-01-01 !");
    }

    @Test
    void refusesAGuardianWithoutRestrictingOrganizations() {
        JsonNode consent = consent("provision:{type:'deny',period:{end:'2026'},actor:[{reference:{identifier:"
                + "{system:'%s',value:'father'}}}]}".formatted(GuardianConsent.SYSTEM));

        assertThat(interpret(consent)).isEqualTo(new ConsentRefusal(List.of(), List.of("father"), List.of(), false));
        assertThat(RefusalInterpreter.refusedGuardians(consent, Instant.parse("2027-01-01T00:00:00Z")))
                .isEmpty();
    }

    private static ConsentRefusal interpret(JsonNode consent) {
        List<OrganizationId> everMembers = Stream.concat(
                        EPOCH.members().stream(), Stream.of(new OrganizationId("left")))
                .toList();
        return RefusalInterpreter.interpret(consent, EPOCH, everMembers, NOW);
    }

    private static String format(ConsentRefusal refusal) {
        return refusal.restrictions().stream()
                        .map(RefusalInterpreterTest::format)
                        .collect(Collectors.joining("; "))
                + (refusal.stricter() ? " !" : "");
    }

    private static String format(RestrictingConsent restriction) {
        String period = restriction.start().map(Instant::toString).orElse("") + ".."
                + restriction.end().map(Instant::toString).orElse("");
        String excluded =
                restriction.excluded().stream().map(OrganizationId::value).collect(Collectors.joining(","));
        return (excluded.isEmpty() ? "all" : excluded)
                + (period.equals("..") ? "" : " " + period.replace("T00:00:00Z", ""));
    }

    private static JsonNode consent(String elements) {
        ObjectNode consent = json("resourceType:'Consent',id:'c1',status:'active',scope:#patient-privacy");
        return consent.setAll(json(elements));
    }

    private static ObjectNode json(String elements) {
        String text = ("{" + elements + "}")
                .replaceAll(
                        "@([a-z-]+)",
                        "{role:#IRCP,reference:{identifier:{system:'" + MemberReferenceResolver.SYSTEM
                                + "',value:'$1'}}}")
                .replaceAll("#([A-Za-z-]+)", "{coding:[{code:'$1'}]}")
                .replaceAll("([{,] ?)(\\w+):", "$1'$2':")
                .replace('\'', '"');
        return (ObjectNode) FhirJsonCodec.read(text.getBytes(UTF_8));
    }
}

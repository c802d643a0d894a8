package health.countersign.fhirapi.plan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhirapi.SignedReferencesTest;
import health.countersign.fhirapi.plan.BundleCardResolver.Item;
import health.countersign.fhirapi.plan.ResourceToEntryConverter.ReceivedResource;
import health.countersign.member.InMemoryConsortium;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.ResourceRepository;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how Bundle entries are assigned to cards. If an entry's subject cannot be resolved, the resolver must not guess
 * that the subject is one of the Bundle's Patients.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public class BundleCardResolverTest {
    private static final String FRIDA = "{'resourceType':'Patient','id':'frida','birthDate':'1962-01-02',"
            + "'identifier':[{'system':'urn:mrn','value':'1'}],"
            + "'name':[{'family':'Muster','given':['Frida','Eva']}]}";
    private static final String THEO = "{'resourceType':'Patient','id':'theo','birthDate':'1945-04-03',"
            + "'identifier':[{'system':'urn:mrn','value':'2'}],'name':[{'family':'Beispiel','given':['Theo']}]}";

    @TempDir
    static Path directory;

    @AutoClose
    private InMemoryConsortium consortium;

    private CardId ida;

    @BeforeAll
    void open() throws Exception {
        consortium = new InMemoryConsortium(directory);
        ida = card("ida", "'identifier':[{'system':'urn:mrn','value':'4811'}],'name':[{'text':'Ida'}]");
    }

    /** Creates a card at hospital-a, for a Patient with the given id and JSON fields. */
    private CardId card(String id, String fields) {
        return consortium.openCard("hospital-a", InMemoryConsortium.entry("Patient", id, fields.replace('\'', '"')));
    }

    private BundleCardResolver cards(String... resources) {
        return consortium
                .member("hospital-a")
                .read(session -> cards(new ResourceRepository(session), items(resources)));
    }

    public static BundleCardResolver cards(ResourceRepository resources, Map<Integer, Item> items) {
        return BundleCardResolver.of(
                resources,
                new OrganizationId("hospital-a"),
                items,
                reference -> SignedReferencesTest.resolve(resources, reference),
                Optional.empty());
    }

    public static Map<Integer, Item> items(String... resources) {
        Map<Integer, Item> items = new TreeMap<>();
        for (String resource : resources) {
            byte[] body = resource.replace('\'', '"').getBytes(UTF_8);
            JsonNode tree = FhirJsonCodec.read(body);
            ReceivedResource receivedResource =
                    new ReceivedResource(tree.path("resourceType").asText(), tree, Bytes.of(body));
            items.put(items.size(), new Item(receivedResource, tree.path("id").asText()));
        }
        return items;
    }

    private static String about(String fields) {
        return "{'resourceType':'Condition','id':'c','code':{'text':'Asthma'}," + fields + "}";
    }

    @Test
    void assignsPaymentToCardOfClaimByIdentifier() {
        consortium.write(
                "hospital-a",
                InMemoryConsortium.change(
                        ida,
                        InMemoryConsortium.entry(
                                "Claim", "k", "\"identifier\":[{\"system\":\"urn:claims\",\"value\":\"9\"}]")));
        String request = "'request':{'identifier':{'system':'urn:claims','value':'9'}}}";

        BundleCardResolver cards = cards(
                FRIDA,
                "{'resourceType':'PaymentNotice','id':'n'," + request,
                "{'resourceType':'PaymentReconciliation','id':'r','detail':[{" + request + "]}");

        assertThat(List.of(cards.of(1), cards.of(2))).containsOnly(ida);
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "'subject':{'identifier':{'system':'urn:customers','value':'C-5'}}; urn:customers|C-5",
                "'subject':{'identifier':{'system':'urn:customers','value':'C-5'},'display':'Gustav'}; Gustav,"
                        + " urn:cust",
                "'subject':{'type':'Patient','display':'Gustav Beispiel'}; Gustav Beispiel",
                "'subject':{'display':'Frida Beispiel'}; Frida Beispiel",
                "'subject':{'reference':'Patient/unknown'}; Patient/unknown",
                "'subject':{'reference':'https://elsewhere.example/fhir/Patient/frida'}; https://elsewhere.example",
                "'subject':{'reference':'Patient?identifier=urn:mrn|77'}; urn:mrn|77",
                "'subject':{'reference':'Group/ward-7'}; Group/ward-7",
                "'patient':{'identifier':{'value':'77'}}; |77",
                "'for':{'display':'Gustav'}; Gustav",
                "'beneficiary':{'reference':'#p'},'contained':[{'resourceType':'Patient','id':'p',"
                        + "'name':[{'family':'Beispiel','given':['Dora']}],'birthDate':'1950-01-01'}]; Dora Beispiel",
                "'subject':{'reference':'#p'},'contained':[{'resourceType':'Patient','id':'p'}]; no name or identifier",
                "'subject':[{'reference':'Patient/frida'},{'display':'Gustav'}]; Gustav",
            })
    void doesNotAssignStrangersEntryToOnlyPatient(String fields, String expectedSubject) {
        BundleCardResolver cards = cards(FRIDA, about(fields), about("'subject':{'reference':'Patient/frida'}"));

        assertThatThrownBy(() -> cards.of(1))
                .hasMessageStartingWith("patient-unknown")
                .hasMessageContaining(expectedSubject);
        assertThat(cards.of(2)).isEqualTo(cards.of(0));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "'subject':{'reference':'Patient/theo'}",
                "'subject':{'identifier':{'system':'urn:mrn','value':'2'}}",
                "'subject':{'identifier':{'value':'2'}}",
                "'subject':{'reference':'Patient?identifier=urn:mrn|2'}",
                "'subject':{'display':'BEISPIEL, Theo (m)'}",
                "'subject':[{'reference':'Patient/theo'}]",
                "'subject':{'reference':'#p'},'contained':[{'resourceType':'Patient','id':'p',"
                        + "'identifier':[{'system':'urn:mrn','value':'2'}]}]",
                "'subject':{'reference':'#p'},'contained':[{'resourceType':'Patient','id':'p',"
                        + "'birthDate':'1945-04-03','name':[{'family':'Beispiel','given':['Theo']}]}]",
            })
    void findsBundlePatientByAnyKindOfReference(String fields) {
        BundleCardResolver cards = cards(FRIDA, THEO, about(fields));

        assertThat(cards.of(2)).isEqualTo(cards.of(1)).isNotEqualTo(cards.of(0));
    }

    @Test
    void findsStoredPatientByIdentifier() {
        String identifier = "'identifier':{'system':'urn:mrn','value':'4811'}";

        BundleCardResolver cards = cards(
                FRIDA,
                about("'subject':{" + identifier + "}"),
                about("'subject':{'reference':'#p'},'contained':[{'resourceType':'Patient','id':'p',"
                        + identifier.replace("{", "[{").replace("}", "}]") + "}]"));

        assertThat(cards.of(1)).isEqualTo(cards.of(2)).isEqualTo(ida);
    }

    @Test
    void rejectedEntryDoesNotRejectEntriesThatReferToIt() {
        BundleCardResolver cards = cards(
                FRIDA,
                "{'resourceType':'Observation','id':'ctl','subject':{'display':'Dora'},"
                        + "'performer':[{'reference':'Practitioner/doc'}]}",
                "{'resourceType':'DiagnosticReport','id':'rep','subject':{'reference':'Patient/frida'},"
                        + "'result':[{'reference':'Observation/ctl'}]}",
                "{'resourceType':'Provenance','id':'who','target':[{'reference':'Observation/ctl'},"
                        + "{'reference':'DiagnosticReport/rep'}]}",
                "{'resourceType':'Practitioner','id':'doc'}");

        assertThatThrownBy(() -> cards.of(1)).hasMessageContaining("Dora");
        assertThat(cards.of(2)).isEqualTo(cards.of(3)).isEqualTo(cards.of(4)).isEqualTo(cards.of(0));
    }

    @Test
    void rejectsEntryWithoutSubjectIfLinkedToStrangersEntry() {
        BundleCardResolver cards = cards(
                FRIDA,
                "{'resourceType':'Claim','id':'bill','patient':{'display':'Dora'}}",
                "{'resourceType':'PaymentNotice','id':'paid','request':{'reference':'Claim/bill'}}",
                "{'resourceType':'MedicationStatement','id':'takes','subject':{'display':'Dora'},"
                        + "'medicationReference':{'reference':'Medication/methadone'}}",
                "{'resourceType':'Medication','id':'methadone'}");

        assertThatThrownBy(() -> cards.of(2)).hasMessageContaining("Dora");
        assertThatThrownBy(() -> cards.of(4)).hasMessageContaining("Dora");
    }

    @Test
    void entryWithoutSubjectFollowsReferencesAndDirectoryEntriesGoOnEachCard() {
        String visit = "{'resourceType':'Encounter','id':'%s','subject':{'reference':'Patient/%s'},"
                + "'serviceProvider':{'reference':'Organization/clinic'}}";
        BundleCardResolver cards = cards(
                "{'resourceType':'Organization','id':'clinic'}",
                "{'resourceType':'PaymentNotice','id':'paid','request':{'reference':'Claim/bill'},"
                        + "'payee':{'reference':'Organization/clinic'}}",
                "{'resourceType':'Claim','id':'bill','patient':{'reference':'Patient/theo'}}",
                FRIDA,
                THEO,
                visit.formatted("one", "frida"),
                visit.formatted("two", "theo"));

        assertThat(cards.of(1)).isEqualTo(cards.of(4));
        assertThat(cards.all(0)).containsExactlyInAnyOrder(cards.of(3), cards.of(4));
    }

    @Test
    void acceptsResultsForPersonWithTwoCards() {
        String both = "'identifier':[{'system':'urn:mrn','value':'twice'}],'birthDate':'1970-01-01'";
        CardId first = card("t1", both);
        CardId second = card("t2", both);
        String result = about("'subject':{'identifier':{'system':'urn:mrn','value':'twice'}}");

        assertThat(first).isNotEqualTo(second);
        assertThat(cards(result).of(0)).isEqualTo(first);
        assertThat(cards("{'resourceType':'Patient','id':'again'," + both + "}").of(0))
                .isEqualTo(first);
        assertThat(cards(about("'subject':{'reference':'Patient/t2',"
                                + "'identifier':{'system':'urn:mrn','value':'twice'}}"))
                        .of(0))
                .isEqualTo(second);
    }

    @Test
    void identifierSharedByTwoPeopleMatchesNobody() {
        card("m1", "'identifier':[{'system':'urn:family','value':'9'}],'birthDate':'1970-01-01'");
        card("m2", "'identifier':[{'system':'urn:family','value':'9'}],'birthDate':'2001-01-01'");

        BundleCardResolver cards = cards(about("'subject':{'identifier':{'system':'urn:family','value':'9'}}"));

        assertThatThrownBy(() -> cards.of(0)).hasMessageContaining("urn:family|9");
    }
}

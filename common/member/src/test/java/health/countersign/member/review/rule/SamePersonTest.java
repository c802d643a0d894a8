package health.countersign.member.review.rule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.member.review.resource.FhirJson;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A second Patient on a card is the same person or is not taken; near misses are not certain. */
class SamePersonTest {
    private static final String ADA = "'name':[{'family':'Muster','given':['Ada']}],'birthDate':'1980-02-03'";

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "another hospital's number; 'name':[{'family':'Muster','given':['Ada']}],'birthDate':'1980-02-03'",
                "names in another order; 'name':[{'family':'Ada','given':['Muster']}],'birthDate':'1980-02-03'",
                "capitals and accents; 'name':[{'family':'MÜSTER','given':['ÁDA']}],'birthDate':'1980-02-03'",
                "a second given name; 'name':[{'family':'Muster','given':['Ada','Eva']}],'birthDate':'1980-02-03'",
                "a name in one piece; 'name':[{'text':'Muster, Ada'}],'birthDate':'1980-02-03'",
                "a maiden name; 'name':[{'family':'Braut','given':['Ada']},{'family':'Muster','given':['Ada']}],"
                        + "'birthDate':'1980-02-03'",
                "the same number and another family name; 'identifier':[{'system':'urn:ssn','value':'7'}],"
                        + "'name':[{'family':'Braut','given':['Ada']}]",
                "a link; 'link':[{'other':{'reference':'Patient/p1'},'type':'replaces'}]",
                "a link by number; 'link':[{'other':{'identifier':{'system':'urn:ssn','value':'7'}},'type':'seealso'}]",
            })
    void certainlyTheSame(String what, String other) {
        assertThat(ask(ADA, other)).isTrue();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "a twin; 'name':[{'family':'Muster','given':['Eva']}],'birthDate':'1980-02-03'",
                "a twin with a shared number; 'identifier':[{'system':'urn:ssn','value':'7'}],"
                        + "'name':[{'family':'Muster','given':['Eva']}],'birthDate':'1980-02-03'",
                "a twin of whom a part of the name is known; 'multipleBirthInteger':2,"
                        + "'name':[{'family':'Muster','given':['Ada','Eva']}],'birthDate':'1980-02-03'",
                "a daughter of the same name; 'name':[{'family':'Muster','given':['Ada']}],'birthDate':'2004-05-06'",
                "a birth date is missing; 'name':[{'family':'Muster','given':['Ada']}]",
                "only the year of birth; 'name':[{'family':'Muster','given':['Ada']}],'birthDate':'1980'",
                "no given name; 'name':[{'family':'Muster'}],'birthDate':'1980-02-03'",
                "an initial; 'name':[{'family':'Muster','given':['A.']}],'birthDate':'1980-02-03'",
                "another sex; 'gender':'male','name':[{'family':'Muster','given':['Ada']}],'birthDate':'1980-02-03'",
                "two numbers of one system; 'identifier':[{'system':'urn:ssn','value':'8'}],"
                        + "'name':[{'family':'Muster','given':['Ada']}],'birthDate':'1980-02-03'",
                "one number of two systems; 'identifier':[{'system':'urn:other','value':'7'}]",
                "a number without a system; 'identifier':[{'value':'7'}]",
                "a link to somebody else; 'link':[{'other':{'reference':'Patient/p2'},'type':'replaces'}]",
                "nothing;",
            })
    void notCertainlyTheSame(String what, String other) {
        assertThat(ask(ADA, other == null ? "" : other)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"van de Heuvel, ''", "'', van de Heuvel"})
    void aFamilyNameOfManyWordsIsNoFullName(String family, String text) {
        String full = "'name':[{'family':'van de Heuvel','given':['Pieter']}],'birthDate':'1944-11-17'";
        String part = "'name':[{'family':'" + family + "','text':'" + text + "'}],'birthDate':'1944-11-17'";

        assertThat(ask(full, part)).isFalse();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "a new address; 'name':[{'family':'Muster','given':['Ada']}],'birthDate':'1980-02-03',"
                        + "'address':[{'city':'Basel'}]; true",
                "a marriage; 'name':[{'family':'Braut','given':['Ada']}],'birthDate':'1980-02-03'; true",
                "a marriage with her number; 'name':[{'family':'Braut','given':['Ada']}],"
                        + "'identifier':[{'system':'urn:ssn','value':'7'}]; true",
                "a slip in the birth date; 'name':[{'family':'Muster','given':['Ada']}],'birthDate':'1980-03-02'; true",
                "another birth date and her number; 'name':[{'family':'Muster','given':['Ada']}],"
                        + "'birthDate':'1975-11-30','identifier':[{'system':'urn:ssn','value':'7'}]; true",
                "a corrected number; 'name':[{'family':'Muster','given':['Ada']}],'birthDate':'1980-02-03',"
                        + "'identifier':[{'system':'urn:ssn','value':'8'}]; true",
                "another given name and sex; 'name':[{'family':'Muster','given':['Max']}],'gender':'male',"
                        + "'birthDate':'1980-02-03','identifier':[{'system':'urn:ssn','value':'7'}]; true",
                "nothing in common; 'name':[{'family':'Beispiel','given':['Theo']}],'birthDate':'1945-04-03'; false",
                "a sister; 'name':[{'family':'Muster','given':['Eva']}],'birthDate':'1982-05-06'; false",
                "a twin; 'name':[{'family':'Muster','given':['Eva']}],'birthDate':'1980-02-03'; false",
                "a daughter of the same name; 'name':[{'family':'Muster','given':['Ada']}],"
                        + "'birthDate':'2004-05-06'; false",
                "a child with her number; 'name':[{'family':'Muster','given':['Kim']}],'birthDate':'2004-05-06',"
                        + "'identifier':[{'system':'urn:ssn','value':'7'}]; false",
                "a namesake; 'name':[{'family':'Muster','given':['Ada']}],'birthDate':'1961-07-08',"
                        + "'identifier':[{'system':'urn:ssn','value':'8'}]; false",
                "nobody; 'active':true; false",
                "a merged record; 'link':[{'other':{'reference':'Patient/p0'},'type':'replaces'}]; true",
            })
    void aNewerVersionIsOfTheSamePerson(String what, String later, boolean same) {
        JsonNode earlier = patient("p1", ADA + ",'identifier':[{'system':'urn:ssn','value':'7'}]");

        assertThat(SamePerson.canFollow(patient("p1", later), earlier)).isEqualTo(same);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "'name':[{'family':'Muster'}]; 'name':[{'family':'Muster','given':['Kim']}]; true",
                "'name':[{'family':'Muster','given':['Baby']}]; 'name':[{'family':'Muster','given':['Kim']}]; true",
                "'name':[{'text':'Boy Muster'}]; 'name':[{'text':'Kim Muster'}]; true",
                "'gender':'male'; 'name':[{'text':'Kim Muster'}]; true",
                "'name':[{'family':'Muster','given':['Kim']}]; 'name':[{'family':'Muster','given':['Kai']}]; false",
                "'multipleBirthInteger':1; 'multipleBirthInteger':2; false",
            })
    void aNewbornGetsItsFirstName(String earlier, String later, boolean same) {
        String born = ",'birthDate':'2026-03-09'";

        assertThat(SamePerson.canFollow(patient("p1", later + born), patient("p1", earlier + born)))
                .isEqualTo(same);
    }

    private static boolean ask(String known, String other) {
        JsonNode one = patient("p1", known + ",'gender':'female','identifier':[{'system':'urn:ssn','value':'7'}]");
        JsonNode two = patient("b77", other);
        assertThat(SamePerson.certainly(two, one)).isEqualTo(SamePerson.certainly(one, two));
        return SamePerson.certainly(one, two);
    }

    private static JsonNode patient(String id, String fields) {
        String json = "{'resourceType':'Patient','id':'" + id + "'" + (fields.isEmpty() ? "" : "," + fields) + "}";
        return FhirJson.read(json.replace('\'', '"').getBytes(UTF_8));
    }
}

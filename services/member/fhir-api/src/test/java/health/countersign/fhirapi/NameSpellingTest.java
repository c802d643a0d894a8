package health.countersign.fhirapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a search ignores the separators in a name, and that a conditional write does not. */
class NameSpellingTest extends NightlyExportFixture {
    @BeforeEach
    void storePatient() {
        send(A, posts(IdScheme.FILE, List.of(IDA.formatted("Bern").replace("Wieder", "De la Cruz"))));
    }

    @Test
    void searchFindsANameWithoutItsSeparators() {
        assertThat(search("family=De la Cruz")).hasSize(1);
        assertThat(search("family=DELACRUZ")).hasSize(1);
        assertThat(search("name=DELACRUZ")).hasSize(1);
        assertThat(search("name:text=DELACRUZ&name:text=Ida")).hasSize(1);
        assertThat(search("family:exact=DelaCruz")).isEmpty();
    }

    @Test
    void recordPagesQueryFindsANameThatIsStoredWithoutSeparators() {
        send(A, List.of(BundleTestDriver.post("", BundleTestDriver.tree("""
                {"resourceType":"Patient","name":[{"family":"DELACRUZ","given":["OMAR"]}],"birthDate":"1950-01-02"}
                """))));
        String query = "name:text=De&name:text=la,De la&name:text=Cruz,De la Cruz,la Cruz";

        assertThat(search(query)).hasSize(2);
        assertThat(search(query + "&name:text=Omar,Cruz Omar")).hasSize(1);
        assertThat(search("name:text=De&name:text=Soto,De Soto")).isEmpty();
    }

    @Test
    void conditionalCreateMatchesANameAsWritten() {
        ObjectNode entry = BundleTestDriver.post("", BundleTestDriver.tree("""
                {"resourceType":"Patient","name":[{"family":"Delacruz","given":["Omar"]}],"birthDate":"1950-01-02"}
                """));
        entry.withObject("/request").put("ifNoneExist", "family=DELACRUZ");

        assertThat(send(A, List.of(entry))).containsExactly("written");
        assertThat(search("family=DELACRUZ")).hasSize(2);
    }

    private List<String> search(String query) {
        JsonNode bundle = BundleTestDriver.get(
                        driver.consortium().member(A), driver.sender(A).caller(), "Patient?" + query)
                .bundle();
        return bundle.findValuesAsText("mode").stream().filter("match"::equals).toList();
    }
}

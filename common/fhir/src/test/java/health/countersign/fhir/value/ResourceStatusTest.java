package health.countersign.fhir.value;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceStatusTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"status": "entered-in-error"} | ENTERED_IN_ERROR
            {"status": "unknown"}          | UNKNOWN
            {"status": "Active"}           | OTHER
            {"status": "absent"}           | OTHER
            {"status": 1}                  | OTHER
            {"status": null}               | ABSENT
            {"status": ["active"]}         | ABSENT
            {}                             | ABSENT
            """)
    void readsOnlyExactCodes(String resource, ResourceStatus expected) throws IOException {
        assertThat(ResourceStatus.of(new ObjectMapper().readTree(resource))).isEqualTo(expected);
    }
}

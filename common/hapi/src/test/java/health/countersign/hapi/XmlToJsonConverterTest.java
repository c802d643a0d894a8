package health.countersign.hapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import health.countersign.hapi.XmlToJsonConverter.MalformedXmlException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class XmlToJsonConverterTest {
    @Test
    void preservesValuesAsWritten() throws Exception {
        String json = json("<Observation xmlns='http://hl7.org/fhir'><id value='x1'/><status value='final'/>"
                + "<subject><reference value='https://a.example/Patient/1/_history/2'/></subject>"
                + "<effectiveDateTime value='31.05.2026'/><valueQuantity><value value='1.00'/></valueQuantity>"
                + "</Observation>");

        assertThat(json)
                .contains(
                        "\"id\":\"x1\"", "\"value\":1.00", "\"31.05.2026\"", "https://a.example/Patient/1/_history/2");
    }

    @Test
    void acceptsManyEscapedCharacters() throws Exception {
        String name = "<name><text value='" + "&lt;".repeat(1_000) + "'/></name>";

        assertThat(json("<Patient xmlns='http://hl7.org/fhir'>" + name.repeat(150) + "</Patient>"))
                .hasSizeGreaterThan(150_000);
    }

    @Test
    void bundleEntriesKeepIdsAndFullUrls() throws Exception {
        String json = json("<Bundle xmlns='http://hl7.org/fhir'><type value='collection'/><entry>"
                + "<fullUrl value='urn:uuid:4a1b5a3e-0f2f-4a86-9e0a-6a0f6c1b2d3e'/><resource><Patient>"
                + "<id value='p1'/></Patient></resource></entry></Bundle>");

        assertThat(json).contains("\"fullUrl\":\"urn:uuid:4a1b5a3e-0f2f-4a86-9e0a-6a0f6c1b2d3e\"", "\"id\":\"p1\"");
    }

    @ParameterizedTest
    @CsvSource({
        "<Patient xmlns='http://hl7.org/fhir'><shoe value='43'/></Patient>, FHIR R4 does not allow shoe",
        "<Patient xmlns='http://hl7.org/fhir'><id value='p'></Patient>, not valid XML",
        "<note/>, not a FHIR R4 resource"
    })
    void rejectsInputThatCannotBeConvertedLosslessly(String xml, String reason) {
        assertThatExceptionOfType(MalformedXmlException.class)
                .isThrownBy(() -> json(xml))
                .withMessageContaining(reason)
                .satisfies(malformed -> assertThat(malformed.line()).isEqualTo(1));
    }

    @Test
    void doesNotResolveExternalEntities() {
        String xml = "<!DOCTYPE x [<!ENTITY other SYSTEM 'file:///etc/hostname'>]>"
                + "<Patient xmlns='http://hl7.org/fhir'><name><family value='a'/></name>&other;</Patient>";

        assertThatExceptionOfType(MalformedXmlException.class).isThrownBy(() -> json(xml));
    }

    private static String json(String xml) throws MalformedXmlException {
        return new String(XmlToJsonConverter.toJson(xml), UTF_8);
    }
}

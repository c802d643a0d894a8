package health.countersign.member.review.resource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Amendment;
import health.countersign.domain.Form;
import health.countersign.ledger.LaptopConsortium;
import health.countersign.member.keys.Agreement;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PermitTest {

    private static final Optional<Amendment> AMENDED = Optional.of(new Amendment(
            Agreement.laptop()
                    .document(new LaptopConsortium("laptop")
                            .consortium()
                            .document()
                            .organizations()),
            Optional.empty(),
            Form.known(),
            List.of(),
            List.of()));

    @Test
    void aConsentThatNamesAMemberPermitsItOnceTheConsortiumHasAmended() {
        assertThat(Permit.of(consent(""), AMENDED).orElseThrow().readers()).containsExactly(LaptopConsortium.CLINIC);
        assertThat(Permit.of(consent(""), Optional.empty())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'class':[{'code':'Observation'}],",
                "'provision':[{'type':'deny'}],",
                "'dataPeriod':{'start':'2020'},",
                "'purpose':[{'code':'HRESCH'}],",
                "'period':{'end':'2026-02-30'},"
            })
    void whatIsNarrowerThanWholeSectionsIsOnlyRecorded(String more) {
        assertThat(Permit.of(consent(more), AMENDED)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"active,proposed", "permit,deny", "clinic,stranger", "countersign.health,example.org"})
    void soIsAnyOtherConsent(String usual, String other) {
        String text = consent("").toString().replace(usual, other);

        assertThat(Permit.of(FhirJson.read(text.getBytes(UTF_8)), AMENDED)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "2026,2027-01-01T00:00:00Z",
        "2026-02,2026-03-01T00:00:00Z",
        "2026-02-03,2026-02-04T00:00:00Z",
        "2026-02-03T10:00:00+01:00,2026-02-03T09:00:00Z"
    })
    void aPeriodIncludesItsLastDay(String end, Instant over) {
        Permit permit =
                Permit.of(consent("'period':{'end':'" + end + "'},"), AMENDED).orElseThrow();

        assertThat(permit.holds(over.minusMillis(1))).isTrue();
        assertThat(permit.holds(over)).isFalse();
    }

    private static JsonNode consent(String more) {
        String text = "{'status':'active','provision':{%s'type':'permit','actor':[{'reference':{'identifier':"
                + "{'system':'%s','value':'clinic'}}}]}}";
        return FhirJson.read(
                text.formatted(more, MemberReference.SYSTEM).replace('\'', '"').getBytes(UTF_8));
    }
}

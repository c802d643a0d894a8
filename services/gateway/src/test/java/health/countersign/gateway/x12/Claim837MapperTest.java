package health.countersign.gateway.x12;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.Adjustment;
import health.countersign.accounts.claim.ClaimResponseReader;
import health.countersign.accounts.claim.Settlement;
import health.countersign.gateway.journal.UndeliveredReason;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("campaign")
class Claim837MapperTest {
    @Test
    void everyValueOfAClaimReachesThePayer() {
        for (String file : List.of(ExampleClaimFiles.PROFESSIONAL, ExampleClaimFiles.INSTITUTIONAL)) {
            List<String> original = contents(file);
            Matcher value = Pattern.compile("(?<=[*:])[^*:~]+")
                    .matcher(file)
                    .region(file.indexOf("HL*1"), file.indexOf("\nSE*"));
            while (value.find()) {
                String start = file.substring(file.lastIndexOf('\n', value.start()) + 1, value.end());
                String changed = file.substring(0, value.end()) + "9" + file.substring(value.end());
                // Counters and the format qualifier of a date have no meaning of their own.
                if (!start.matches("(HL|LX).*|DTP.472.D8")) {
                    assertThat(contents(changed)).as(start).isNotEqualTo(original);
                }
            }
        }
    }

    @Test
    void primaryPayersDecisionBecomesAClaimResponse() {
        JsonNode claim = Claim837Mapper.of(
                ExampleClaimFiles.read(ExampleClaimFiles.PROFESSIONAL).claims().get(1));

        Settlement settlement =
                new ClaimResponseReader(claim.at("/contained/0")).settle(claim).orElseThrow();

        assertThat(claim.at("/insurance/1/claimResponse/reference").asText())
                .isEqualTo("#" + claim.at("/contained/0/id").asText());
        assertThat(settlement.paid()).isEqualByComparingTo("40");
        assertThat(settlement.allAdjustments()).containsExactly(new Adjustment("PR", "1", new BigDecimal("50.00")));
    }

    @Test
    void mapsAccidentReferralAssignmentDrugQuantityAndTaxId() {
        String file = ExampleClaimFiles.PROFESSIONAL
                .replace("*Y*A*Y*Y", "*Y*A*N*Y**AA:::WI")
                .replace("REF*G1*AUTH-77", "DTP*439*D8*20260301")
                .replace("REF*EA*MRN-1001", "REF*9F*R7")
                .replace("ABF:", "APR:");

        JsonNode claim = Claim837Mapper.of(ExampleClaimFiles.read(file).claims().get(0));

        assertThat(Stream.of(
                                "/accident/date",
                                "/accident/locationAddress/state",
                                "/referral/identifier/value",
                                "/payee/type/coding/0/code",
                                "/item/1/detail/0/quantity/value",
                                "/diagnosis/1/type/0/coding/0/code")
                        .map(path -> claim.at(path).asText()))
                .containsExactly("2026-03-01", "WI", "R7", "subscriber", "2", "patientreasonforvisit");
        assertThat(claim.path("supportingInfo"))
                .filteredOn(info -> info.findValuesAsText("code").contains("provider/NM1-85/REF-EI"))
                .extracting(info -> info.path("valueString").asText())
                .containsExactly("REF*EI*390000001");
    }

    /**
     * Returns each claim of a file without its id, which is a hash of the input, or else the reason for rejecting it.
     */
    private static List<String> contents(String file) {
        return ExampleClaimFiles.read(file).messages().stream()
                .map(message -> message.rejection()
                        .map(UndeliveredReason::text)
                        .orElseGet(() -> Claim837Mapper.of(ClaimFile.singleClaim(message.content()))
                                .without("id")
                                .toString()))
                .toList();
    }
}

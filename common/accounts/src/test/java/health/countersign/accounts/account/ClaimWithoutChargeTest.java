package health.countersign.accounts.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.accounts.claim.ClaimState;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the state of a claim that states no charge. */
class ClaimWithoutChargeTest {
    private static final String CLAIM = "{'resourceType':'Claim','id':'c1','item':[{'sequence':1}]%s}";
    private static final String RESPONSE = """
            {'resourceType':'ClaimResponse','id':'r1','status':'active','outcome':'complete',
             'request':{'reference':'Claim/c1'},%s}""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'disposition':'Denied'                                                       | ANSWERED
            'total':[{'category':{'coding':[{'code':'submitted'}]},'amount':{'value':9}}] | ANSWERED
            'payment':{'amount':{'value':0}}                                             | DENIED
            'payment':{'amount':{'value':0,'currency':'USD'}}                            | DENIED
            'total':[{'category':{'coding':[{'code':'benefit'}]},'amount':{'value':0}}]   | DENIED
            'payment':{'amount':{'value':40}}                                            | ANSWERED
            'payment':{'amount':{'value':40,'currency':'USD'}}                           | ANSWERED
            """)
    void claimWithoutAmountsIsNeverPaidOrOverpaid(String decision, ClaimState expected) throws Exception {
        ClaimSummary account = account(CLAIM.formatted(""), RESPONSE.formatted(decision));

        assertThat(account.state()).isEqualTo(expected);
        assertThat(account.balance()).isZero();
    }

    @Test
    void paymentDoesNotSettleAnUnknownCharge() throws Exception {
        ClaimSummary account = account(
                CLAIM.formatted(",'total':{'currency':'USD'}"),
                "{'resourceType':'PaymentNotice','request':{'reference':'Claim/c1'},'amount':{'value':5}}");

        assertThat(account.state()).isEqualTo(ClaimState.SUBMITTED);
        assertThat(account.paid()).isEqualByComparingTo("5");
    }

    @Test
    void statedChargeOfZeroIsPaid() throws Exception {
        ClaimSummary account = account(
                CLAIM.formatted(",'total':{'value':0}"), RESPONSE.formatted("'payment':{'amount':{'value':0}}"));

        assertThat(account.state()).isEqualTo(ClaimState.PAID);
    }

    private static ClaimSummary account(String claim, String related) throws JsonProcessingException {
        return new AccountBook(new ClaimIndex(List.of(parse(claim), parse(related)), Set.of()), payment -> false)
                .summary(parse(claim))
                .orElseThrow();
    }

    private static JsonNode parse(String json) throws JsonProcessingException {
        return new ObjectMapper().readTree(json.replace('\'', '"'));
    }
}

package health.countersign.claims.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.claims.patient.ReceivableList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the receivables name the provider of a claim, however the claim refers to it. */
@Tag("campaign")
class ReceivableProviderTest extends BillingTestBase {
    @Test
    void namesTheProviderAndNeverTheOffice() {
        open(A, B, OFFICE, INSURER);
        commit(A, entry("Organization", "practice", "'name':'Stored Practice'"));
        commit(OFFICE, bill("c1", INSURER, "'provider':{'display':'Lakeside'}"));
        commit(OFFICE, bill("c2", INSURER, "'provider':{'reference':'Organization/practice'}"));
        commit(
                OFFICE,
                bill(
                        "c3",
                        INSURER,
                        "'provider':{'reference':'#p'}",
                        "'contained':[{'resourceType':'Practitioner','id':'p',"
                                + "'name':[{'family':'Ito','given':['Ken']}]}]"));
        commit(OFFICE, bill("c4", INSURER, "'provider':{'identifier':{'value':'1234567893'}}"));
        commit(OFFICE, bill("c5", INSURER, "'provider':{'reference':'Organization/unknown'}"));

        writeProfile(OFFICE, accepted(A, "npi", "1457390016"));
        commit(OFFICE, bill("c6", INSURER, "'provider':{'identifier':{'value':'1457390016'}}"));

        List<ObjectNode> rows = query(OFFICE, report -> report.receivables(card, ReceivableList.ALL, 30));
        assertThat(rows)
                .map(row -> row.path("provider").asText())
                .containsExactly("Lakeside", "Stored Practice", "Ken Ito", "1234567893", "", "Hospital A");
        assertThat(accountsOf(OFFICE).findValuesAsText("provider")).contains("Stored Practice", "Hospital A");
    }

    private ArrayNode accountsOf(String organization) {
        return query(organization, report -> accountsOf(report, card));
    }
}

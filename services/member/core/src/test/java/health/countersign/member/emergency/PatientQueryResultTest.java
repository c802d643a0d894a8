package health.countersign.member.emergency;

import static health.countersign.member.emergency.PatientQueryResult.combine;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class PatientQueryResultTest {
    private static final OrganizationId CLINIC = new OrganizationId("clinic");
    private static final CardId A = CardId.random();
    private static final CardId B = CardId.random();
    private static final CardId C = CardId.random();

    @Test
    void cardsThatAnyMemberKnowsToBeLinkedAreOnePerson() {
        JsonObject response = combine(List.of(fromService(A), fromService(C), fromService(B, C), fromService(B, A)))
                .toClinician();

        assertThat(response.getString("outcome")).isEqualTo("match");
        assertThat(response.encode()).contains(A.value()).doesNotContain(B.value(), C.value());
    }

    @Test
    void differentPeopleAtDifferentMembersAreAmbiguous() {
        PatientQueryResult ambiguous = combine(List.of(fromService(A), fromService(B)));

        assertThat(ambiguous.toService().encode()).contains("ambiguous").doesNotContain(A.value(), B.value());
        assertThat(combine(List.of(fromService(C), PatientQueryResult.parse(CLINIC, ambiguous.toService()))))
                .isEqualTo(ambiguous);
    }

    @Test
    void aMemberThatDidNotRespondIsReportedWithAndWithoutAMatch() {
        PatientQueryResult silent = PatientQueryResult.unanswered(CLINIC);

        assertThat(combine(List.of()).toClinician().getString("outcome")).isEqualTo("no-match");
        assertThat(combine(List.of(silent)).toClinician().getString("outcome")).isEqualTo("incomplete");
        assertThat(combine(List.of(silent, fromService(A))))
                .isEqualTo(new PatientQueryResult(List.of(A), false, List.of(CLINIC)));
    }

    private static PatientQueryResult fromService(CardId... cards) {
        return PatientQueryResult.parse(
                CLINIC, PatientQueryResult.match(List.of(cards)).toService());
    }
}

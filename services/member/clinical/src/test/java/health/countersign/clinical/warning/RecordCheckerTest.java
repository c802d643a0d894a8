package health.countersign.clinical.warning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.warning.ClinicalWarning;
import health.countersign.chart.warning.WarningKind;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.content.Content;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which entries take part in a check, and when the record counts as incomplete. */
class RecordCheckerTest extends InMemoryConsortiumTestBase {
    private static final String OTHER = "hospital-b";
    private static final String INCOMPLETE = "record-incomplete";
    private static final JsonNode ORDER = parse("""
            {"resourceType": "MedicationRequest", "status": "active", "intent": "order",
             "medicationCodeableConcept": {"text": "Amoxicillin"}}""");

    private CardId card;

    @BeforeEach
    void openCard() {
        card = consortium.openCard();
    }

    @Test
    void pendingAllergyWarns() {
        assertThat(check("cards:read")).extracting(ClinicalWarning::reason).containsExactly("allergies-not-recorded");

        consortium.propose(OTHER, InMemoryConsortium.change(card, allergy("active", "")));

        assertThat(check("cards:read")).extracting(ClinicalWarning::kind).containsExactly(WarningKind.ALLERGY);
    }

    @Test
    void pendingChangeDoesNotLiftAWarning() {
        ChangeId base = consortium
                .proposeAndCommit(OTHER, InMemoryConsortium.change(card, allergy("active", "")))
                .proposal()
                .id();
        Content.Entry resolved = allergy("resolved", "");
        ProposalSubmitted pending = consortium.propose(
                OTHER, InMemoryConsortium.change(card, Map.of(resolved.name(), Optional.of(base)), resolved));

        assertThat(check("cards:read")).extracting(ClinicalWarning::kind).containsExactly(WarningKind.ALLERGY);

        consortium.commit(pending);

        assertThat(check("cards:read")).extracting(ClinicalWarning::reason).containsExactly("allergies-not-recorded");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cards:write", "user/MedicationRequest.rs", "user/AllergyIntolerance.rs?category=food"})
    void tokenThatHidesTheAllergyGetsTheSameResultWithAndWithoutIt(String scope) {
        List<ClinicalWarning<CurrentResourceVersion>> before = check(scope);

        consortium.write(OTHER, InMemoryConsortium.change(card, allergy("active", "")));

        assertThat(check(scope))
                .isEqualTo(before)
                .extracting(ClinicalWarning::reason)
                .containsExactly(INCOMPLETE);
    }

    @Test
    void withheldAllergyOnlyMakesTheRecordIncomplete() {
        String label = "\"meta\":{\"security\":[{\"system\":\"%s\",\"code\":\"R\"}]},".formatted(SecurityLabels.SYSTEM);

        consortium.write(OTHER, InMemoryConsortium.change(card, allergy("active", label)));

        assertThat(check("cards:read")).singleElement().satisfies(notice -> {
            assertThat(notice.reason()).isEqualTo(INCOMPLETE);
            assertThat(notice.evidence()).isEmpty();
        });
    }

    @Test
    void serviceThatIsBehindReportsAnIncompleteRecord() {
        assertThat(check("cards:read", true))
                .extracting(ClinicalWarning::reason)
                .containsExactly(INCOMPLETE);
    }

    @Test
    void serviceDoesNotStartWithoutTheRxNormFilesThatItsOperatorNamed() {
        Vertx vertx = Vertx.vertx();
        try {
            WarningService service = new WarningService(hospital.self());
            assertThatThrownBy(
                            () -> service.start(vertx, Optional.of(directory)).await())
                    .hasMessageContaining("RXN");
        } finally {
            vertx.close().await();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{}",
                "{\"resources\": {}}",
                "{\"resources\": [7]}",
                "{\"resources\": [{}]}",
                "{\"resources\": [], \"other\": 1}"
            })
    void rejectsMalformedRequest(String body) {
        assertThatThrownBy(() -> WarningsApi.parseDrafts(body.getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("resources");
    }

    private List<ClinicalWarning<CurrentResourceVersion>> check(String scope) {
        return check(scope, false);
    }

    private List<ClinicalWarning<CurrentResourceVersion>> check(String scope, boolean isBehind) {
        Caller caller = new Caller(hospital.self().id(), Set.of(scope), "staff", Instant.now());
        return hospital.read(session -> new WarningService(hospital.self())
                .open(
                        ResourceAccessPolicy.of(new ResourceRepository(session), caller, SmartScopeOperation.SEARCH),
                        card,
                        isBehind)
                .check(List.of(ORDER))
                .get(0));
    }

    private static Content.Entry allergy(String status, String more) {
        return InMemoryConsortium.entry("AllergyIntolerance", "a1", more + """
                "clinicalStatus": {"coding": [{"code": "%s"}]}, "code": {"text": "Penicillin"},
                "patient": {"reference": "Patient/p1"}""".formatted(status));
    }

    private static JsonNode parse(String json) {
        return FhirJsonCodec.read(json.getBytes(StandardCharsets.UTF_8));
    }
}

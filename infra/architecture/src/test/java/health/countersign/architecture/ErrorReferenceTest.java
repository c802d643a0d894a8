package health.countersign.architecture;

import static health.countersign.architecture.ManualSection.codeSpans;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Rejection;
import health.countersign.member.report.FindingCatalog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks the reference of the error codes against the errors that the services create. */
class ErrorReferenceTest {
    private static final ManualSection PAGE = ManualSection.page("docs/reference/errors.md");

    private static ProblemCodeScanner scanner;

    @BeforeAll
    static void scanSources() throws IOException {
        scanner = new ProblemCodeScanner();
    }

    @Test
    void listsExactlyTheCodesOfHttpErrors() {
        assertThat(documentedStatuses().keySet())
                .containsExactlyInAnyOrderElementsOf(scanner.statuses().keySet());
    }

    @Test
    void statesTheStatusesOfEachCode() {
        assertThat(documentedStatuses()).allSatisfy((code, documented) -> {
            Set<String> actual = new TreeSet<>(scanner.statuses().getOrDefault(code, Set.of()));
            if (actual.remove(ProblemCodeScanner.COMPUTED_STATUS)) {
                assertThat(actual).as(code).isSubsetOf(documented);
            } else {
                assertThat(documented).as(code).isEqualTo(actual);
            }
        });
    }

    /** The scanner would miss the codes that reach an error through any other class. */
    @Test
    void onlyKnownClassesTakeTheCodeFromAVariable() {
        assertThat(scanner.forwardingClasses())
                .containsExactlyInAnyOrder(
                        "Problem",
                        "ProblemException",
                        "ChangeOutcomeLookup",
                        "OwnCopyErasureService",
                        "PayerAudienceSelector",
                        "SecurityLabelPolicy",
                        "SubscriptionWriter",
                        "WebhookSubscriptionService");
    }

    @Test
    void listsExactlyTheOutcomesOfRejectedChanges() {
        Set<String> outcomes = new TreeSet<>(Rejection.DESCRIPTIONS.keySet());
        outcomes.addAll(Set.of("expired", "withdrawn"));

        assertThat(PAGE.follow("#rejected-changes").rows("Code").stream()
                        .flatMap(row -> codeSpans(row.get(0)).stream()))
                .containsExactlyInAnyOrderElementsOf(outcomes)
                .isSubsetOf(new FindingCatalog(Map.of()).all().keySet());
    }

    private static Map<String, Set<String>> documentedStatuses() {
        Map<String, Set<String>> statuses = new TreeMap<>();
        for (List<String> row : PAGE.rows("Status")) {
            for (String code : codeSpans(row.get(1))) {
                statuses.computeIfAbsent(code, _ -> new TreeSet<>())
                        .addAll(List.of(row.get(0).split(", ", -1)));
            }
        }
        return statuses;
    }
}

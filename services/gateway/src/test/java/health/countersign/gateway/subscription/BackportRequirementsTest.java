package health.countersign.gateway.subscription;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.SampleDataLocator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Maps each server SHALL of the Subscriptions R5 Backport 1.1.0, by Inferno's id, to a test or to an exclusion. */
class BackportRequirementsTest {
    private static final Path ROOT = Path.of("../..");
    private static final Path TESTS = Path.of("src/test/java/health/countersign/gateway/subscription");
    private static final Path LAB_TESTS = ROOT.resolve("infra/lab/src/test/java/health/countersign/lab");
    private static final Pattern SHALL =
            Pattern.compile("(?m)^hl7[^,]*,(\\d+),[^,]*,(?:(?:\"[^\"]*\")+|[^,\"]*),SHALL");
    private static final Pattern EXCLUSION = Pattern.compile("(?m)^\\| (\\d+): ");

    /** Each row has a test class, a test method and the ids of the requirements that the method checks. */
    private static final List<List<String>> COVERAGE =
            """
            SubscriptionApiTest activatesAfterTheHandshakeAndFollowsCommitsOnlyWhileSubscribed 7 20 29 30 49 72 73 74
            SubscriptionApiTest failedHandshakeSetsError 21 31 97
            SubscriptionApiTest rejectsWhatItCannotHonor 59 60 66 75 90 137
            SubscriptionApiTest sendsHeadersButNeitherReturnsNorRedirectsThem 25 26 27 124 133 134
            SubscriptionApiTest searchesAndReportsStatus 47 106 107 108 109 110 111 112 121 129
            SubscriptionApiTest returnsRangesOfEventsWithTheCallersToken 115 118 119
            SubscriptionEventsTest sendsEachPayloadContent 14 15 35 38 39 42 51 53 65 67 70
            SubscriptionEventsTest appliesAllFiltersOfAType 135 136
            SubscriptionEventsTest sendsHeartbeatsOnlyOnRequestAndDoesNotCountThem 93 94 102
            SubscriptionRecoveryTest keepsCountingAfterTheLastRetryAndResumesWithoutLoss 77 78 79 98 103
            BackportFormatTest parametersHaveTheNamesAndTypesOfTheExamples 69 138 139
            SubscriptionsIT onlyAnOrganizationWithAGatewayOffersTopics 52 58 114
            """.lines().map(line -> List.of(line.split(" ", -1))).toList();

    @Test
    void everyListedTestExists() throws IOException {
        for (List<String> row : COVERAGE) {
            try (Stream<Path> own = Files.walk(TESTS);
                    Stream<Path> lab = Files.walk(LAB_TESTS)) {
                assertThat(Stream.concat(own, lab).filter(file -> file.endsWith(row.get(0) + ".java")))
                        .as(row.toString())
                        .anySatisfy(file -> assertThat(file).content(UTF_8).contains("void " + row.get(1) + "("));
            }
        }
    }

    @Test
    void everyShallHasATestOrAnExclusionInTheManual() throws IOException {
        List<String> required = find(
                SHALL, SampleDataLocator.folder("subscriptions/backport").resolve("server-requirements-1.1.0.csv"));
        List<String> excluded = find(EXCLUSION, ROOT.resolve("docs/events/reference.md"));

        assertThat(Stream.concat(COVERAGE.stream().flatMap(row -> row.stream().skip(2)), excluded.stream()))
                .containsExactlyInAnyOrderElementsOf(required);
    }

    private static List<String> find(Pattern id, Path file) throws IOException {
        return id.matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}

package health.countersign.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.BatchValidityCondition;
import health.countersign.domain.ProtocolFeature;
import health.countersign.ledger.tendermint.CommitProofErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks that the lists in the specification of packs (files that can be verified offline) match the code. Other people
 * rely on that specification to write their own verifiers.
 */
class PackSpecificationTest {
    private static final Pattern CODE_SPAN = Pattern.compile("`([^`]+)`");

    private static String specification;

    @BeforeAll
    static void readSpecification() throws IOException {
        specification = Files.readString(Path.of("../../docs/proof/reference.md"));
    }

    @Test
    void listsExactlyTheProtocolFeatures() {
        int start = specification.indexOf("The protocol features are");
        String sentence = specification.substring(start, specification.indexOf('.', start));

        assertThat(CODE_SPAN.matcher(sentence).results().map(span -> span.group(1)))
                .containsExactlyInAnyOrderElementsOf(ProtocolFeature.supportedNames());
    }

    @Test
    void namesEveryBatchConditionAndProofError() {
        Stream<String> codes = Stream.concat(
                Stream.of(BatchValidityCondition.values()).map(BatchValidityCondition::wire),
                Stream.of(CommitProofErrorCode.values())
                        .map(error -> error.violation().code()));

        assertThat(codes).allSatisfy(code -> assertThat(specification).contains("`" + code + "`"));
    }
}

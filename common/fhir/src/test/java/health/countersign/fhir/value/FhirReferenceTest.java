package health.countersign.fhir.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the parsers with regular expressions for the same formats. Signed commitments depend on their results. */
class FhirReferenceTest {
    private static final Pattern RELATIVE =
            Pattern.compile("([A-Z][A-Za-z]{1,63})/([A-Za-z0-9.-]{1,64})(/_history/[A-Za-z0-9.-]{1,64})?");
    private static final String UUID = "0a1B2c3d-0000-4fff-8AAA-0123456789ab";
    private static final String GLOBAL_ID = "0123456789abcdef".repeat(2);
    private static final List<String> VALID = List.of(
            "Patient/1",
            "Ab/a.B-9/_history/2",
            "A" + "b".repeat(63) + "/" + "1".repeat(64) + "/_history/" + "x".repeat(64),
            UUID,
            GLOBAL_ID,
            "");

    @Test
    void parsesRelativeReferencesAsTheirGrammarDoes() {
        samples().forEach(text -> {
            Matcher expected = RELATIVE.matcher(text);
            FhirReference parsed = FhirReference.of(text);

            assertThat(parsed.isLocal()).as(text).isEqualTo(expected.matches());
            if (parsed.isLocal()) {
                assertThat(parsed.type()).isEqualTo(Optional.of(expected.group(1)));
                assertThat(parsed.id()).isEqualTo(expected.group(2));
            }
        });
    }

    @Test
    void recognizesIdsAsTheirGrammarsDo() {
        samples().forEach(text -> {
            assertThat(FhirReference.isId(text)).as(text).isEqualTo(text.matches("[A-Za-z0-9.-]{1,64}"));
            assertThat(FhirReference.isGlobalId(text)).as(text).isEqualTo(text.matches("[0-9a-f]{32}"));
            assertThat(FhirReference.isUuid(text))
                    .as(text)
                    .isEqualTo(text.matches("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}"));
        });
    }

    private static Stream<String> samples() {
        return StringMutator.mutations(VALID, "/_-.@[`{AZazfFgG09:é٣\n ", new Random(51), 20_000);
    }
}

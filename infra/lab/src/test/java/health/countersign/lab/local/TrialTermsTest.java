package health.countersign.lab.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import health.countersign.consortium.keys.FoundingTerms;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrialTermsTest {
    @ParameterizedTest
    @ValueSource(ints = {5, 20, 130, 400})
    void hasFiveSignersAndFourPartiesPerCard(int size) {
        FoundingTerms terms = TrialTerms.ofSize(size);

        assertThat(terms.founders()).hasSize(size);
        assertThat(terms.sealPolicy().text()).matches("3 of [^,]+(,[^,]+){4}");
        assertThat(terms.partners().orElseThrow())
                .hasSize(size * 3 / 5)
                .allSatisfy(
                        (hospital, partners) -> assertThat(partners).hasSize(3).doesNotContain(hospital));
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 401})
    void rejectsSizeOutOfRange(int size) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TrialTerms.ofSize(size))
                .withMessageContaining("5 to 400");
    }
}

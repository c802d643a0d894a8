package health.countersign.clinical.warning.rules;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.chart.substance.SubstanceCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RxNormWarningsTest {
    @TempDir
    Path directory;

    @BeforeEach
    void writeFiles() throws IOException {
        Files.writeString(
                directory.resolve("RXNCONSO.RRF"),
                concept(1, "IN", "amoxicillin")
                        + concept(2, "BN", "Clavulin")
                        + concept(3, "SCDC", "amoxicillin 500 MG")
                        + concept(4, "SCD", "amoxicillin 500 MG Oral Tablet")
                        + concept(5, "IN", "riluzole"));
        Files.writeString(
                directory.resolve("RXNREL.RRF"),
                relation(2, "tradename_of", 1)
                        + relation(1, "has_tradename", 2)
                        + relation(3, "has_ingredient", 1)
                        + relation(4, "consists_of", 3)
                        + relation(3, "contains", 4));
    }

    @ParameterizedTest
    @CsvSource({
        "order Clavulin, allergy Penicillin, allergy/same-class",
        "order @rxnorm:4, allergy Clavulin, allergy/same-ingredient",
        "order Riluzole, allergy NKDA, none",
        "order Riluzole, allergy Riluzole, allergy/same-ingredient",
        "order Riluzole, allergy Penicillin, not-checked/relatives-not-known",
        "order Amoxicillin, allergy Riluzole, not-checked/relatives-not-known",
        "order Tazocin, allergy Penicillin, not-checked/substance-not-recognized"
    })
    void recognizesBrandsAndProductCodes(String draft, String record, String expected) {
        WarningFixture fixture = new WarningFixture(record, SubstanceCatalog.withRxNorm(directory));

        assertThat(WarningFixture.describe(fixture.check(draft))).isEqualTo(expected);
    }

    private static String concept(int id, String type, String name) {
        return id + "|ENG||||||9|9|" + id + "||RXNORM|" + type + "|" + id + "|" + name + "||N|4096|\n";
    }

    private static String relation(int subject, String name, int object) {
        return object + "||CUI|RO|" + subject + "||CUI|" + name + "|9||RXNORM|||||4096|\n";
    }
}

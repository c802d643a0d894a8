package health.countersign.chart.substance;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.chart.reading.BrandNames;
import health.countersign.chart.reading.CodedName;
import health.countersign.chart.reading.DataFiles;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubstanceCatalogTest {
    @Test
    void recognizesTheMostPrescribedDrugs() {
        List<String> drugs = DataFiles.read(SubstanceCatalogTest.class, "most-prescribed.txt")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .flatMap(line -> DataFiles.split(line, ",").stream())
                .toList();

        assertThat(drugs).hasSize(300);
        assertThat(drugs).filteredOn(drug -> !resolve(drug).isRecognized()).isEmpty();
    }

    @Test
    void givesEachBrandAllSubstancesOfItsGenericName() {
        List<BrandNames.Brand> brands = BrandNames.all().stream()
                .filter(brand -> !brand.generic().equals("extended release"))
                .toList();

        assertThat(brands)
                .filteredOn(brand -> !resolve(brand.generic()).isRecognized()
                        || !resolve(brand.name()).isRecognized()
                        || !resolve(brand.name())
                                .ingredients()
                                .containsAll(drugsOf(resolve(brand.generic()))))
                .isEmpty();
    }

    /** Spelling.fold could make a brand equal to another brand, and one would replace the other. */
    @Test
    void keepsBrandsApart() {
        assertThat(BrandNames.all()).map(brand -> Spelling.keyOf(brand.name())).doesNotHaveDuplicates();
    }

    /** Within one name, a mineral counts as the salt of the other substances. */
    private static List<Ingredient> drugsOf(Substance substance) {
        return substance.ingredients().stream()
                .filter(each -> each.kind() != Ingredient.Kind.MINERAL)
                .toList();
    }

    private static Substance resolve(String name) {
        return SubstanceCatalog.builtIn().resolveAll(List.of(CodedName.ofText(name)));
    }
}

package health.countersign.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import java.io.IOException;

@AnalyzeClasses(packages = "health.countersign", importOptions = ArchitectureTest.WithoutTests.class)
@ArchTag("campaign")
class ArchitectureTest {
    @ArchTest
    static final ArchTests rules = ArchTests.in(ArchitectureRules.class);

    @ArchTest
    static final ArchTests capabilityRules = ArchTests.in(CapabilityRules.class);

    @ArchTest
    static void everyModuleWithClassesIsAnalyzed(JavaClasses imported) throws IOException {
        assertThat(MavenModuleFinder.withClasses())
                .isNotEmpty()
                .allSatisfy(module -> assertThat(imported)
                        .filteredOn(type -> !type.getSimpleName().equals("package-info"))
                        .extracting(JavaClass::getName)
                        .anyMatch(name -> name.startsWith(MavenModuleFinder.packageOf(module) + ".")));
    }

    /**
     * Excludes test classes from the analysis. ArchUnit's built-in option for this purpose is not enough, because it
     * does not recognize the output directory of the Maven profile {@code quick}.
     */
    static final class WithoutTests implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("/test-classes/") && !location.contains("-tests.jar");
        }
    }
}

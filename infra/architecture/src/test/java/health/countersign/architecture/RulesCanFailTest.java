package health.countersign.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that each architecture rule is able to detect a violation. The classes in the {@code broken} packages violate
 * every rule on purpose.
 */
@Tag("campaign")
class RulesCanFailTest {
    private static final JavaClasses BROKEN = new ClassFileImporter()
            .importPackages(
                    "health.countersign.claims.broken",
                    "health.countersign.domain.broken",
                    "health.countersign.medical.broken",
                    "health.countersign.member.report.broken");

    @ParameterizedTest
    @MethodSource("rules")
    void detectsViolation(ArchRule rule) {
        assertThat(rule.evaluate(BROKEN).hasViolation()).isTrue();
    }

    static Stream<ArchRule> rules() {
        return Stream.of(
                ArchitectureRules.MODULE_DEPENDENCIES,
                CapabilityRules.CORE_KNOWS_NO_CAPABILITY,
                CapabilityRules.BILLING_IS_GATHERED_IN_THE_CORE,
                CapabilityRules.CAPABILITIES_ARE_INDEPENDENT,
                CapabilityRules.ONLY_THE_SERVER_WIRES_CAPABILITIES,
                ArchitectureRules.PRODUCT_IS_SELF_CONTAINED,
                ArchitectureRules.DOMAIN_IS_PURE,
                ArchitectureRules.NO_CYCLES,
                ArchitectureRules.REPORTS_ARE_APART_FROM_UPDATES,
                ArchitectureRules.KAFKA_CLIENT_IS_CONFINED,
                ArchitectureRules.STREAMS_IS_CONFINED,
                ArchitectureRules.BROKER_IS_CONFINED,
                ArchitectureRules.BIGCHAINDB_IS_CONFINED,
                ArchitectureRules.JDBC_IS_CONFINED,
                ArchitectureRules.HAPI_IS_CONFINED,
                ArchitectureRules.ONE_CLOCK,
                ArchitectureRules.ONE_ENVIRONMENT,
                ArchitectureRules.HTTP_CLIENTS_USE_THE_PROXY,
                ArchitectureRules.NO_SLEEP,
                ArchitectureRules.NO_BLOCKING,
                ArchitectureRules.NO_ABSTRACT_VERTICLE,
                ArchitectureRules.NO_VAGUE_NAMES,
                ArchitectureRules.NO_STANDARD_STREAMS);
    }
}

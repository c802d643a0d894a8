package health.countersign.claims.report;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.CallerRole;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedReadKeyTest {
    private static final OrganizationId OFFICE = new OrganizationId("billing-office");
    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");
    private static final Set<String> STAFF = Set.of("cards:read");
    private static final Set<String> OWN = Set.of("patient/*.rs");

    @Test
    void staffWithTheSameScopesShareARead() {
        assertThat(key(new Caller(OFFICE, STAFF, "ann", NOW)))
                .isEqualTo(key(new Caller(OFFICE, STAFF, "bob", NOW.plusSeconds(1))));
    }

    @Test
    void callersWhoCanSeeDifferentEntriesShareNoRead() {
        assertThat(Stream.of(
                                new Caller(OFFICE, STAFF, "ann", NOW),
                                new Caller(OFFICE, Set.of("user/Claim.rs"), "ann", NOW),
                                new Caller(new OrganizationId("insurer"), STAFF, "ann", NOW),
                                new Caller(OFFICE, OWN, "ann", Optional.of("p1"), NOW),
                                new Caller(OFFICE, OWN, "ann", Optional.of("p2"), NOW),
                                guardian("ann"),
                                guardian("bob"))
                        .map(SharedReadKeyTest::key))
                .doesNotHaveDuplicates();
    }

    private static Caller guardian(String subject) {
        return new Caller(
                OFFICE,
                OWN,
                subject,
                Optional.empty(),
                Optional.of(Set.of("p1")),
                CallerRole.GUARDIAN,
                Optional.empty(),
                NOW);
    }

    private static SharedReadKey key(Caller caller) {
        return new SharedReadKey(caller, "/v1/receivables", Optional.empty());
    }
}

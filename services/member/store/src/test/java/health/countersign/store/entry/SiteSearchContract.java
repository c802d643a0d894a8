package health.countersign.store.entry;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.SiteId;
import health.countersign.fhir.search.Criterion;
import health.countersign.fhir.search.GlobalIndexKeyBuilder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Contract tests of a site's searches among many other sites. They run against every supported database. */
public abstract class SiteSearchContract extends StoredResourceContract {
    protected static final int PATIENTS_OF_ALL_SITES = 10_000;

    private static final SiteId SITE = new SiteId(SELF, "s1");
    private static final Version FIRST = new Version(0, 0);

    @Test
    void smallSiteFindsOnlyWhatItMayRead() {
        run(SiteSearchContract::storeSites);

        run(SiteSearchContract::assertSearchesOfOneSite);
    }

    /**
     * Stores 2,000 sites with five Patients each, of whom two in three are named Smith. Site s1 has the Patients 1,
     * 2001, 4001, 6001 and 8001, but Patient 6001 is restricted to another site. Patient 2 is in a directory.
     */
    protected static void storeSites(SqlSession session) {
        String numbers = "WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < %d) "
                .formatted(PATIENTS_OF_ALL_SITES);
        Stream.of(
                        "proposals (ord, change_id, card, section, author, state, content, appended, site) SELECT n,"
                                + " n, CARD, 'identity', 'clinic', 'committed', 'open', 0, 'clinic/s' || (n % 1999)",
                        "site_cards (site, card, cause, active, height)"
                                + " SELECT CASE WHEN n = 2 THEN '' ELSE 'clinic/s' || (n % 2000) END, CARD, '', 1, 0",
                        "resources (ord, place, type, name, card, id, height, changed, search)"
                                + " SELECT n, 0, 'Patient', n, CARD, n, 0, 20000 - n, ''",
                        "resource_keys (key, ord, place)" + " SELECT CASE WHEN n % 3 = 0 THEN 'Patient family=jones'"
                                + " ELSE 'Patient family=smith' END, n, 0")
                .map(insert -> insert.replace("CARD", "(10000000 + n) || '-0000-4000-8000-000000000000'"))
                .forEach(insert -> session.update(numbers + "INSERT INTO " + insert + " FROM numbers"));
        session.update("INSERT INTO restricted_keys (change_id, secret) VALUES ('6001', ?)", (Object) new byte[1]);
    }

    /** Runs each kind of query that spans cards, in a store that {@link #storeSites} has filled. */
    protected static void assertSearchesOfOneSite(SqlSession session) {
        ResourceRepository resources = new ResourceRepository(session);
        List<GlobalIndexKeyBuilder.Range> smith = GlobalIndexKeyBuilder.of(
                        "Patient", Criterion.of("Patient", "family", "Smith").orElseThrow())
                .orElseThrow();
        session.asSite(Optional.of(SITE), _ -> {
            assertThat(ids(resources.findInRanges(smith, 100))).containsExactlyInAnyOrder("1", "2", "4001");
            assertThat(ids(resources.changedAfter("Patient", 0, FIRST, 100)))
                    .containsExactly("8001", "4001", "2001", "2", "1");
            assertThat(ids(resources.changedAfter("Patient", 15_999, new Version(4_001, 0), 2)))
                    .containsExactly("2001", "2");
            assertThat(ids(resources.changedBefore("Patient", 19_998, new Version(2, 0), 2)))
                    .containsExactly("2001", "4001");
            assertThat(ids(resources.changedAfter("Patient", 19_990, FIRST, 100)))
                    .as("a short period, which is read from the index")
                    .containsExactly("2", "1");
            assertThat(resources.hasMoreThan("Patient", 0, 19_998, 3)).isTrue();
            assertThat(resources.hasMoreThan("Patient", 0, 19_998, 4)).isFalse();
            return assertThat(resources.count("Patient")).isEqualTo(5);
        });
    }

    private static Stream<String> ids(List<CurrentResourceVersion> resources) {
        return resources.stream().map(CurrentResourceVersion::id);
    }
}

package health.countersign.store.entry;

import health.countersign.domain.Bytes;
import health.countersign.domain.Digest;
import health.countersign.fhir.identity.NormalizedPatientProfile;
import health.countersign.fhir.identity.PatientBlockingKeyBuilder;
import health.countersign.fhir.identity.PatientSimilarity;
import health.countersign.fhir.identity.PatientSimilarityScorer;
import health.countersign.store.content.StoredBodyCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An index for finding Patients with similar demographics, based on the lookup keys from {@link
 * PatientBlockingKeyBuilder}. This class also keeps the possible duplicates in {@link DuplicateCandidateTable} up to
 * date. There is a fixed limit on the number of Patients that one lookup compares, regardless of how many are stored.
 */
public record PatientSimilarityIndex(SqlSession session) {
    /**
     * The maximum number of Patients that a lookup key can match and still be used in a search. A key that matches more
     * Patients, such as a January 1 birth date, is not selective enough and is skipped.
     */
    static final int MAX_PATIENTS_PER_KEY = 200;

    static final int MAX_CANDIDATES = 400;

    private static final int BATCH_SIZE = 200;
    private static final int DIGEST_LENGTH = 16;
    private static final int CANDIDATES_PER_QUERY = 20;
    private static final int KEYS_PER_QUERY = 10;
    private static final String SELECT_BLOCKS = String.join(
            " UNION ALL ",
            Collections.nCopies(
                    KEYS_PER_QUERY,
                    "SELECT * FROM (SELECT ord, place, digest FROM match_keys WHERE digest = ? LIMIT "
                            + (MAX_PATIENTS_PER_KEY + 1) + ") AS block"));

    private static final String SELECT_CANDIDATES = "SELECT " + CurrentResourceVersion.COLUMNS + ", e.body"
            + " FROM resources r CROSS JOIN entries e WHERE e.ord = r.ord AND e.place = r.place AND ("
            + String.join(" OR ", Collections.nCopies(CANDIDATES_PER_QUERY, "(r.ord = ? AND r.place = ?)")) + ")";

    /** A stored Patient, and its similarity to the demographics in the search. */
    public record Hit(CurrentResourceVersion patient, PatientSimilarity match) {}

    /** Returns the committed Patients that may match the given demographics, best match first. */
    public List<Hit> find(NormalizedPatientProfile wanted) {
        List<Version> candidates = List.copyOf(candidates(wanted));
        return IntStream.iterate(0, from -> from < candidates.size(), from -> from + CANDIDATES_PER_QUERY)
                .mapToObj(from -> candidates.subList(from, Math.min(candidates.size(), from + CANDIDATES_PER_QUERY)))
                .flatMap(batch -> compare(wanted, batch))
                .sorted(Comparator.comparing((Hit hit) -> hit.match().grade())
                        .thenComparingDouble(hit -> -hit.match().score())
                        .thenComparing(hit -> hit.patient().version()))
                .toList();
    }

    /**
     * Returns the stored Patients that have a lookup value, such as a birth date, in common with the given
     * demographics. Patients that match on a rare value come first, because rare values are the most selective.
     */
    Set<Version> candidates(NormalizedPatientProfile wanted) {
        Set<Version> candidates = new LinkedHashSet<>();
        blocks(digests(wanted)).stream()
                .filter(block -> block.size() <= MAX_PATIENTS_PER_KEY)
                .sorted(Comparator.comparingInt(List::size))
                .flatMap(List::stream)
                .distinct()
                .limit(MAX_CANDIDATES)
                .forEach(candidates::add);
        return candidates;
    }

    /** Returns the Patients that have each lookup key, in the order of the keys. */
    private Collection<List<Version>> blocks(List<String> digests) {
        Map<String, List<Version>> blocks = new LinkedHashMap<>();
        digests.forEach(digest -> blocks.put(digest, new ArrayList<>()));
        Iterator<String> unread = blocks.keySet().iterator();
        while (unread.hasNext()) {
            Object[] keys = new Object[KEYS_PER_QUERY];
            Arrays.setAll(keys, index -> unread.hasNext() ? unread.next() : "");
            session.list(SELECT_BLOCKS, row -> Map.entry(row.getString(3), version(row)), keys)
                    .forEach(found -> blocks.get(found.getKey()).add(found.getValue()));
        }
        return blocks.values();
    }

    /** Compares a batch of candidates. The last one fills the unused parameters of the statement. */
    private Stream<Hit> compare(NormalizedPatientProfile wanted, List<Version> batch) {
        Object[] arguments = IntStream.range(0, CANDIDATES_PER_QUERY)
                .mapToObj(index -> batch.get(Math.min(index, batch.size() - 1)))
                .flatMap(version -> Stream.<Object>of(version.ord(), version.place()))
                .toArray();
        return session.list(SELECT_CANDIDATES, row -> hit(wanted, row), arguments).stream()
                .flatMap(Optional::stream);
    }

    private Optional<Hit> hit(NormalizedPatientProfile wanted, ResultSet row) throws SQLException {
        Optional<PatientSimilarity> match = PatientSimilarityScorer.match(
                wanted, FhirIdAndSearchIndex.read(StoredBodyCodec.decode(row.getBytes("body"))));
        return match.isEmpty()
                ? Optional.empty()
                : Optional.of(new Hit(CurrentResourceVersion.rows(session).read(row), match.get()));
    }

    /**
     * Adds the current version of a Patient to the index. Also records which other cards may belong to the same person.
     */
    void add(CurrentResourceVersion patient) {
        Version version = patient.version();
        NormalizedPatientProfile profile =
                profile(new ResourceRepository(session).content(patient).body());
        List<Hit> onOtherCards = find(profile).stream()
                .filter(hit -> !hit.patient().card().equals(patient.card()))
                .toList();
        new DuplicateCandidateTable(session).add(patient, onOtherCards);
        addKeys(version, profile);
        session.queueUpdate(
                "UPDATE resources SET match_indexed = 1 WHERE ord = ? AND place = ?", version.ord(), version.place());
    }

    void addKeys(Version version, NormalizedPatientProfile profile) {
        session.insertAll(
                "INSERT INTO match_keys (digest, ord, place) VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
                digests(profile).stream()
                        .map(digest -> new Object[] {digest, version.ord(), version.place()})
                        .toList());
    }

    /**
     * Removes a Patient version that is no longer current from the index. This deletes its lookup keys and the possible
     * duplicates that were recorded for it.
     */
    void remove(Version patient) {
        session.queueUpdate("DELETE FROM match_keys WHERE ord = ? AND place = ?", patient.ord(), patient.place());
        new DuplicateCandidateTable(session).remove(patient);
    }

    /**
     * Indexes the next batch of Patients that an earlier release stored without indexing them.
     *
     * <p>After the last batch, this method also removes stale index rows. A database has such rows if a release before
     * 0.4.0 has replaced or erased a Patient without updating the index. Such a replacement always adds an unindexed
     * Patient. If all Patients are indexed, the method therefore checks only erased cards, so that a normal startup
     * does not read the whole index.
     *
     * @return whether there may be more Patients to index
     */
    boolean catchUp() {
        List<CurrentResourceVersion> batch = session.list(
                "SELECT " + CurrentResourceVersion.COLUMNS
                        + " FROM resources r WHERE r.type = 'Patient' AND r.match_indexed = 0"
                        + " ORDER BY r.ord, r.place LIMIT ?",
                CurrentResourceVersion.rows(session),
                BATCH_SIZE + 1);
        batch.stream().limit(BATCH_SIZE).forEach(this::add);
        if (batch.size() > BATCH_SIZE) {
            return true;
        }
        String keys = batch.isEmpty()
                ? "erased_sections s CROSS JOIN proposals p CROSS JOIN match_keys k"
                        + " WHERE s.section = 'identity' AND p.card = s.card AND k.ord = p.ord AND"
                : "match_keys k WHERE";
        session.list(
                        "SELECT DISTINCT k.ord, k.place FROM " + keys
                                + " NOT EXISTS (SELECT 1 FROM resources r WHERE r.ord = k.ord AND r.place = k.place)",
                        PatientSimilarityIndex::version)
                .forEach(this::remove);
        return false;
    }

    private static NormalizedPatientProfile profile(Bytes body) {
        return NormalizedPatientProfile.of(FhirIdAndSearchIndex.read(body));
    }

    private static List<String> digests(NormalizedPatientProfile profile) {
        return PatientBlockingKeyBuilder.of(profile).stream()
                .map(key ->
                        Digest.of(key.getBytes(StandardCharsets.UTF_8)).hex().substring(0, DIGEST_LENGTH))
                .toList();
    }

    private static Version version(ResultSet row) throws SQLException {
        return new Version(row.getLong(1), row.getInt(2));
    }
}

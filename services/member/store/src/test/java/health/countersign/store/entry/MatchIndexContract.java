package health.countersign.store.entry;

import static health.countersign.store.entry.PatientFixture.card;
import static health.countersign.store.entry.PatientFixture.patient;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.identity.NormalizedPatientProfile;
import health.countersign.store.entry.DuplicateCandidateTable.Pair;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Contract tests of the index that finds Patients with similar demographics. They run against every supported database.
 */
public abstract class MatchIndexContract extends PatientIndexContract {
    private static final JsonNode INES = patient("Ines", "Okafor", "1968-04-23");
    private static final JsonNode TOMAS = patient("Tomas", "Brandvold", "1991-10-02");

    @Test
    void listsEachPairOfSimilarCardsOnceAndInPages() {
        store(INES, TOMAS, patient("Ines", "Okafro", "1968-04-23"), INES);

        Pair first = new Pair(card(0), card(2), 0.67);
        Pair second = new Pair(card(0), card(3), 0.74);
        assertThat(page(Optional.empty(), 2)).containsExactly(first, second);
        assertThat(page(Optional.of(second), 2)).containsExactly(new Pair(card(2), card(3), 0.67));
        assertThat(pairsOf(3)).containsExactly(new Pair(card(3), card(0), 0.74), new Pair(card(3), card(2), 0.67));
        assertThat(pairsOf(1)).isEmpty();
    }

    @Test
    void aNewVersionOfAPatientReplacesItsPairs() {
        store(INES, TOMAS, INES);

        run(session -> new PatientFixture(session).put(3, card(2), TOMAS));

        assertThat(page(Optional.empty(), 10)).containsExactly(new Pair(card(1), card(2), 0.74));
        assertThat(candidates(INES)).hasSize(1);
    }

    @Test
    void indexesThePatientsOfAnEarlierReleaseAndDropsThoseThatItRemoved() {
        store(INES, TOMAS, INES, TOMAS);
        run(session -> {
            new PatientSimilarityIndex(session).remove(new CurrentResourceVersion.Version(1, 0));
            new PatientSimilarityIndex(session).remove(new CurrentResourceVersion.Version(3, 0));
            session.update("UPDATE resources SET match_indexed = 0 WHERE ord IN (1, 3)");
            session.update("DELETE FROM resources WHERE ord = 4");
        });

        run(session -> new FhirIdAndSearchIndex(session, PatientFixture.SELF).upgradeRows());

        assertThat(page(Optional.empty(), 10)).containsExactly(new Pair(card(0), card(2), 0.74));
        assertThat(candidates(TOMAS)).hasSize(1);
    }

    @Test
    void skipsAKeyThatTooManyPatientsShareButStillFindsThePerson() {
        JsonNode wanted = patient("Ines", "Okafor", "1970-01-01");
        store(IntStream.rangeClosed(0, PatientSimilarityIndex.MAX_PATIENTS_PER_KEY)
                .mapToObj(number -> number == 0 ? wanted : patient("Unknown", "Unknown", "1970-01-01"))
                .toArray(JsonNode[]::new));

        assertThat(candidates(patient("Ines", "Ibsen", "1970-01-01")))
                .containsExactly(new CurrentResourceVersion.Version(1, 0));
    }

    @Test
    void findsADuplicateWhoseNamesAndBirthDateAreEachCommon() {
        JsonNode wanted = patient("Ines", "Okafor", "1970-01-01");
        Stream<JsonNode> others = IntStream.range(0, PatientSimilarityIndex.MAX_PATIENTS_PER_KEY)
                .boxed()
                .flatMap(number -> Stream.of(
                        patient("Ines", "Ibsen", "1970-01-01"),
                        patient("Tomas", "Okafor", "1970-01-01"),
                        patient("Ines", "Okafor", "1991-10-02")));
        List<JsonNode> all = Stream.concat(Stream.of(wanted), others).toList();
        run(session -> IntStream.range(0, all.size())
                .forEach(number -> new PatientSimilarityIndex(session)
                        .addKeys(
                                new CurrentResourceVersion.Version(number + 1, 0),
                                NormalizedPatientProfile.of(all.get(number)))));

        assertThat(candidates(wanted)).containsExactly(new CurrentResourceVersion.Version(1, 0));
    }

    @Test
    void comparesEachCandidateOnceWhenTheyNeedSeveralQueries() {
        store(Stream.generate(() -> INES).limit(46).toArray(JsonNode[]::new));

        List<PatientSimilarityIndex.Hit> hits =
                database.read(session -> new PatientSimilarityIndex(session).find(NormalizedPatientProfile.of(INES)));

        assertThat(hits).hasSize(46).doesNotHaveDuplicates();
        assertThat(pairsOf(45)).hasSize(45);
    }

    @Test
    void dropsAPatientThatAnEarlierReleaseErased() {
        store(INES, INES);
        run(session -> {
            session.update("DELETE FROM resources WHERE ord = 2");
            session.update("INSERT INTO erased_sections VALUES (?, 'identity', 'erasure', 1)", card(1).value());
        });

        run(session -> new FhirIdAndSearchIndex(session, PatientFixture.SELF).upgradeRows());

        assertThat(candidates(INES)).hasSize(1);
        assertThat(pairsOf(0)).isEmpty();
    }

    private void store(JsonNode... patients) {
        run(session -> new PatientFixture(session).putEachOnItsOwnCard(List.of(patients)));
    }

    private Set<CurrentResourceVersion.Version> candidates(JsonNode patient) {
        return database.read(
                session -> new PatientSimilarityIndex(session).candidates(NormalizedPatientProfile.of(patient)));
    }

    private List<Pair> page(Optional<Pair> after, int limit) {
        return database.read(session -> new DuplicateCandidateTable(session).page(after, limit));
    }

    private List<Pair> pairsOf(int card) {
        return database.read(session -> new DuplicateCandidateTable(session).of(card(card)));
    }
}

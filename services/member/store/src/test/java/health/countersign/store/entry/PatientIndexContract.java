package health.countersign.store.entry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import health.countersign.store.AuditLogContract;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ProposalTable;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Contract tests of the patient index, for every database. */
public abstract class PatientIndexContract extends AuditLogContract {
    private static final CardId OTHER = CardId.random();

    @Test
    void findsCardByIdentifiersOfEveryPatientOnIt() throws Exception {
        String known = "{'system':'urn:a','value':'7'},{'value':'7|8'},{'system':'urn:long','value':'"
                + "9".repeat(9_000) + "\\u0000'}";
        run(session -> {
            addPatient(session, 1, CARD, "p1", known);
            addPatient(session, 2, CARD, "b77", "{'system':'urn:b','value':'1'}");
            addPatient(session, 3, OTHER, "p1", "{'system':'urn:b','value':'7'},{'system':'urn:b'},7");
        });

        assertThat(findCards(PatientIdOrIdentifierKey.ofIdentifier("urn:a", "7")))
                .containsExactly(CARD);
        assertThat(findCards(PatientIdOrIdentifierKey.ofIdentifier("urn:b", "1")))
                .containsExactly(CARD);
        assertThat(findCards(PatientIdOrIdentifierKey.ofIdentifier("", "7|8"))).containsExactly(CARD);
        assertThat(findCards(PatientIdOrIdentifierKey.ofIdentifier("9".repeat(9_000) + "\0")))
                .containsExactly(CARD);
        assertThat(findCards(PatientIdOrIdentifierKey.ofIdentifier("7"))).containsExactlyInAnyOrder(CARD, OTHER);
        assertThat(findCards(PatientIdOrIdentifierKey.ofId("p1"))).containsExactlyInAnyOrder(CARD, OTHER);
        assertThat(findCards(PatientIdOrIdentifierKey.ofId("b77"))).containsExactly(CARD);
        assertThat(findCards(PatientIdOrIdentifierKey.ofIdentifier("urn:a", "1")))
                .isEmpty();
        List<CardId> both = findCards(PatientIdOrIdentifierKey.ofId("p1"));
        assertThat(findCards(PatientIdOrIdentifierKey.ofId("p1"), Optional.of(both.get(0))))
                .containsExactly(both.get(1));
    }

    @Test
    void correctedOrRejectedIdentifierFindsNoCard() throws Exception {
        run(session -> {
            addPatient(session, 1, CARD, "p1", "{'value':'wrong'}");
            new EntryTable(session)
                    .commit(
                            CARD,
                            change(1),
                            new EntryTable(session).keys(change(1)).subList(0, 1));
            new ProposalTable(session).committed(change(1));
            addPatient(session, 2, CARD, "p1", "{'value':'right'}");
        });
        assertThat(findCards(PatientIdOrIdentifierKey.ofIdentifier("wrong"))).containsExactly(CARD);
        assertThat(findCards(PatientIdOrIdentifierKey.ofIdentifier("right")))
                .as("proposed")
                .containsExactly(CARD);

        write(session -> {
            new EntryTable(session)
                    .commit(
                            CARD,
                            change(2),
                            new EntryTable(session).keys(change(2)).subList(0, 1));
            new ProposalTable(session).committed(change(2));
            addPatient(session, 3, CARD, "p1", "{'value':'refused'}");
            return session.update("UPDATE proposals SET state = 'rejected' WHERE ord = 3");
        });

        assertThat(findCards(PatientIdOrIdentifierKey.ofIdentifier("wrong"))).isEmpty();
        assertThat(findCards(PatientIdOrIdentifierKey.ofIdentifier("right"))).containsExactly(CARD);
        assertThat(findCards(PatientIdOrIdentifierKey.ofIdentifier("refused"))).isEmpty();
    }

    /**
     * Checks lookups of a Patient whose proposal has expired. A lookup for a read request must still find the Patient.
     * A lookup for a write request must not find it until it is proposed again.
     */
    @Test
    void expiredPatientIsFoundOnlyByReaders() throws Exception {
        write(session -> {
            addPatient(session, 1, CARD, "p1", "{'value':'late'}");
            addPatient(session, 2, OTHER, "p2", "{'value':'late'}");
            return session.update("UPDATE proposals SET state = 'expired', outcome = ?", (Object) new byte[1]);
        });
        assertThat(findCards(PatientIdOrIdentifierKey.ofIdentifier("late"))).isEmpty();
        assertThat(findIncludingExpired("late")).containsExactlyInAnyOrder(CARD, OTHER);

        write(session -> {
            addPatient(session, 3, CARD, "p1", "{'value':'again'}");
            return session.update(
                    "INSERT INTO answers (change_id, organization, event) SELECT change_id, author, ? FROM proposals"
                            + " WHERE ord = 2",
                    (Object) new byte[1]);
        });
        assertThat(findIncludingExpired("late"))
                .as("one is newer, one is withdrawn")
                .isEmpty();
        assertThat(findIncludingExpired("again")).containsExactly(CARD);
    }

    private List<CardId> findIncludingExpired(String identifier) {
        return database.read(session ->
                new PatientIndex(session).all(PatientIdOrIdentifierKey.ofIdentifier(identifier), Optional.empty(), 10));
    }

    @Test
    void patientsThatAnEarlierVersionWroteAreFoundAfterTheNextStart() throws Exception {
        write(session -> {
            for (int n = 1; n <= 1_100; n++) {
                addPatient(session, n, CARD, "p" + n, "{'value':'" + n + "'}");
            }
            session.update("DELETE FROM patient_index WHERE ord <> 3");
            return session.update("UPDATE entries SET listed = 0 WHERE ord <> 3");
        });
        assertThat(findCards(PatientIdOrIdentifierKey.ofIdentifier("1100"))).isEmpty();

        database.close();
        open();

        assertThat(findCards(PatientIdOrIdentifierKey.ofIdentifier("1"))).containsExactly(CARD);
        assertThat(findCards(PatientIdOrIdentifierKey.ofIdentifier("1100"))).containsExactly(CARD);
    }

    private List<CardId> findCards(PatientIdOrIdentifierKey key) {
        return findCards(key, Optional.empty());
    }

    private List<CardId> findCards(PatientIdOrIdentifierKey key, Optional<CardId> after) {
        return database.read(session -> new PatientIndex(session).cards(key, after, 10));
    }

    private static void addPatient(SqlSession session, int change, CardId card, String id, String identifiers) {
        String body = "{'resourceType':'Patient','id':'%s','identifier':[%s]}".formatted(id, identifiers);
        session.update(
                "INSERT INTO proposals (ord, change_id, card, section, author, state, content, appended, made_here)"
                        + " VALUES (?, ?, ?, 'identity', 'clinic', 'pending', 'open', 0, 1)",
                change,
                change(change).hex(),
                card.value());
        byte[] bytes = body.replace('\'', '"').getBytes(UTF_8);
        Content.Entry entry = new Content.Entry("Patient", id, Bytes.of(bytes));
        new EntryTable(session).add(change(change), card, Section.IDENTITY, List.of(entry), List.of(entry.body()));
    }

    public static ChangeId change(int n) {
        return new ChangeId("%064x".formatted(n));
    }
}

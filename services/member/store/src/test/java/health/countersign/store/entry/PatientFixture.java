package health.countersign.store.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import java.util.List;

/**
 * Stores committed Patients directly in a read model. It skips signing them, which makes it fast enough for tests with
 * thousands of Patients.
 */
record PatientFixture(SqlSession session) {
    static final OrganizationId SELF = new OrganizationId("clinic");

    private static final String CARD_PREFIX = "00000000-0000-4000-8000-";

    static CardId card(int number) {
        return new CardId(CARD_PREFIX + "%012d".formatted(number));
    }

    static int number(CardId card) {
        return Integer.parseInt(card.value().substring(CARD_PREFIX.length()));
    }

    static ObjectNode patient(String given, String family, String birthDate) {
        ObjectNode patient = JsonNodeFactory.instance.objectNode();
        patient.put("resourceType", "Patient").put("id", "p");
        patient.putArray("name")
                .addObject()
                .put("family", family)
                .putArray("given")
                .add(given);
        return birthDate.isEmpty() ? patient : patient.put("birthDate", birthDate);
    }

    /** Stores each Patient on a separate card. Each card is numbered with its Patient's index in the list. */
    void putEachOnItsOwnCard(List<JsonNode> patients) {
        for (int number = 0; number < patients.size(); number++) {
            put(number, card(number), patients.get(number));
        }
    }

    /**
     * Stores a Patient as a committed change.
     *
     * @param number identifies the change; a new version of a Patient needs a higher number
     */
    void put(int number, CardId card, JsonNode patient) {
        ChangeId change = new ChangeId("%064x".formatted(number));
        session.update(
                "INSERT INTO proposals (ord, change_id, card, section, author, state, content, appended)"
                        + " VALUES (?, ?, ?, 'identity', ?, 'committed', 'open', 1)",
                number + 1,
                change.hex(),
                card.value(),
                SELF.value());
        session.update(
                "INSERT INTO changes (change_id, card, lane, seq, place, transaction_id, height, evidence)"
                        + " VALUES (?, ?, 0, ?, 0, 't', ?, ?)",
                change.hex(),
                card.value(),
                number,
                number,
                new byte[0]);
        Bytes body = Bytes.of(FhirJsonCodec.bytes(patient));
        Content.Entry entry = new Content.Entry("Patient", patient.get("id").asText(), body);
        EntryTable entries = new EntryTable(session);
        entries.add(change, card, Section.IDENTITY, List.of(entry), List.of(entry.body()));
        EntryTable.EntryVersion entryVersion = entries.of(change).get(0);
        entries.commit(card, entryVersion.change(), List.of(entryVersion.key()));
        new FhirIdAndSearchIndex(session, SELF).put(card, entryVersion);
    }
}

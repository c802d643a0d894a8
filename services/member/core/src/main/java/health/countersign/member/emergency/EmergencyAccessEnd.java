package health.countersign.member.emergency;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.card.ConsentCopyOrigin;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.EmergencyConsent;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The changes that end all emergency access of one organization to a card. The copies of the Consents on linked cards
 * end with their originals.
 *
 * @param consents the ids of the Consents that end, including those whose end is already pending
 * @param submissions a submission for each Consent whose end has not been proposed yet
 */
public record EmergencyAccessEnd(List<String> consents, List<Submission> submissions) {

    /** The error code for access that cannot be ended yet. */
    static final String PENDING = "not-confirmed";

    public EmergencyAccessEnd {
        consents = List.copyOf(consents);
        submissions = List.copyOf(submissions);
    }

    /**
     * Finds the unexpired emergency Consents of an organization.
     *
     * @throws ProblemException with the code {@link #PENDING} if such a Consent is not committed yet. The organization
     *     would not be a reader of the change that ends it, so its service would never lock its copy.
     */
    public static EmergencyAccessEnd of(SqlSession session, CardId card, OrganizationId reader, Instant now) {
        EntryTable entries = new EntryTable(session);
        List<EntryVersion> proposed = entries.proposed(card, PermittingConsent.TYPE, true);
        if (proposed.stream().anyMatch(version -> grants(version, reader, now))) {
            throw pending();
        }
        List<EntryVersion> granted = entries.current(card, PermittingConsent.TYPE).stream()
                .filter(version -> grants(version, reader, now))
                .toList();
        return new EmergencyAccessEnd(
                granted.stream().map(EntryVersion::id).toList(),
                granted.stream()
                        .filter(version ->
                                proposed.stream().noneMatch(next -> next.id().equals(version.id())))
                        .map(version -> ending(card, reader, version))
                        .toList());
    }

    static ProblemException pending() {
        String detail = "The Consent that grants the emergency access is not committed yet. Try again shortly.";
        return new ProblemException(409, PENDING, "Entry not committed", detail).asRetryable();
    }

    /** Returns the response body for the user who ends the access. */
    public static JsonObject response(CardId card, List<String> consents) {
        return JsonObject.of("card", card.value(), "consents", new JsonArray(consents));
    }

    private static boolean grants(EntryVersion version, OrganizationId reader, Instant now) {
        JsonNode consent = FhirJsonCodec.read(version.body());
        return !ConsentCopyOrigin.isCopy(version.id())
                && consent.path("status").asText().equals("active")
                && EmergencyConsent.of(consent)
                        .filter(terms -> terms.reader().equals(reader) && now.isBefore(terms.until()))
                        .isPresent();
    }

    private static Submission ending(CardId card, OrganizationId reader, EntryVersion version) {
        ObjectNode consent = FhirJsonCodec.read(version.body()).deepCopy();
        Content.Entry entry = new Content.Entry(
                version.type(), version.id(), Bytes.of(FhirJsonCodec.bytes(consent.put("status", "inactive"))));
        return Submission.of(
                        card, "emergency ended by " + reader, entry, EmergencyAccessGrant.VALIDITY, Optional.empty())
                .withBases(Map.of(entry.name(), Optional.of(version.change())));
    }
}

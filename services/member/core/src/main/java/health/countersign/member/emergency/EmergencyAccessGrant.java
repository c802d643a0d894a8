package health.countersign.member.emergency;

import health.countersign.domain.Bytes;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.EndorsementPolicy;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.EmergencyConsent;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * An organization's emergency access to a card. It is recorded on the card as a Consent, so that the patient and all
 * parties can see it and end it. Every member may read Consents, so the reason is a separate entry in the medical
 * section.
 */
public record EmergencyAccessGrant(OrganizationId reader, String reason, Instant since) {

    /** The duration of emergency access. */
    public static final Duration VALIDITY = Duration.ofHours(24);

    /** The resource type of the entry that holds the reason. */
    static final String REASON_TYPE = "Communication";

    private static final String CODES = "http://terminology.hl7.org/CodeSystem/";

    public EmergencyAccessGrant {
        since = since.truncatedTo(ChronoUnit.SECONDS);
    }

    public Instant until() {
        return since.plus(VALIDITY);
    }

    /** Returns the response body for the clinician who requested emergency access. */
    public static JsonObject response(CardId card, ChangeId change, Instant until) {
        return JsonObject.of("card", card.value(), "change", change.hex(), "until", until.toString());
    }

    /** Returns the id of the entry that holds the reason for the Consent with the given id. */
    static String reasonId(String consent) {
        return UUID.nameUUIDFromBytes(("reason for " + consent).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /**
     * Returns the submissions that record the access, in groups that are each committed together. The Consent is the
     * last submission of the last group. The reason must not prevent or delay emergency access. It is therefore left
     * out if the medical section cannot be written, and is a separate group if that section needs other approvals than
     * the Consent.
     *
     * @param patient the id of the Patient on the card
     */
    public List<List<Submission>> submissions(LocalMember self, SqlSession session, CardId card, String patient) {
        Submission consent = submission(card, patient);
        Epoch epoch = self.epoch();
        Parties parties = new CardTable(session).parties(card).orElseThrow();
        if (!self.writes(Section.MEDICAL)
                || !epoch.canBeWritten(Section.MEDICAL, parties)
                || CardRestrictions.forAuthor(session, card, since, Set.of()).pause(epoch, parties)) {
            return List.of(List.of(consent));
        }
        String id = reasonId(consent.entries().get(0).id());
        Submission reasonChange = submissionOf(card, REASON_TYPE, id, reasonEntry(id, patient));
        return policy(epoch, Section.MEDICAL).equals(policy(epoch, Section.CONSENT))
                ? List.of(List.of(reasonChange, consent))
                : List.of(List.of(reasonChange), List.of(consent));
    }

    private static Optional<EndorsementPolicy> policy(Epoch epoch, Section section) {
        return epoch.document().terms(section).map(SectionAccessRules::policy);
    }

    /**
     * Returns the submission that records this emergency access on the card as a Consent.
     *
     * @param patient the id of the Patient on the card
     */
    public Submission submission(CardId card, String patient) {
        String id = UUID.randomUUID().toString();
        return submissionOf(card, PermittingConsent.TYPE, id, consent(id, patient));
    }

    private Submission submissionOf(CardId card, String type, String id, Map<String, Object> resource) {
        Content.Entry entry = new Content.Entry(type, id, Bytes.of(CanonicalJson.bytes(resource)));
        return Submission.of(card, "emergency at " + reader, entry, VALIDITY, Optional.empty());
    }

    private Map<String, Object> reasonEntry(String id, String patient) {
        return Map.of(
                "resourceType", REASON_TYPE,
                "id", id,
                "status", "completed",
                "category", List.of(Map.of("text", "Reason for emergency access")),
                "subject", Map.of("reference", "Patient/" + patient),
                "sent", since.toString(),
                "sender", readerReference(),
                "payload", List.of(Map.of("contentString", reason)));
    }

    private Map<String, Object> readerReference() {
        return Map.of("identifier", Map.of("system", MemberReferenceResolver.SYSTEM, "value", reader.value()));
    }

    private Map<String, Object> consent(String id, String patient) {
        Map<String, Object> actor = Map.of(
                "role", concept(CODES + "v3-ParticipationType", "IRCP"),
                "reference", readerReference());
        return Map.of(
                "resourceType", PermittingConsent.TYPE,
                "id", id,
                "status", "active",
                "scope", concept(CODES + "consentscope", "patient-privacy"),
                "category", List.of(concept(CODES + "v3-ActCode", "EMRGONLY")),
                "patient", Map.of("reference", "Patient/" + patient),
                "dateTime", since.toString(),
                "policyRule", Map.of("text", EmergencyConsent.POLICY),
                "provision",
                        Map.of(
                                "type", "permit",
                                "period", Map.of("start", since.toString(), "end", until().toString()),
                                "purpose", List.of(Map.of("system", CODES + "v3-ActReason", "code", "ETREAT")),
                                "actor", List.of(actor)));
    }

    private static Map<String, Object> concept(String system, String code) {
        return Map.of("coding", List.of(Map.of("system", system, "code", code)));
    }
}

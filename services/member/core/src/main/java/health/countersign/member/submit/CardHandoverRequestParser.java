package health.countersign.member.submit;

import health.countersign.domain.Bytes;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Handover;
import health.countersign.domain.MalformedException;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.StrictObjectReader;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.party.PlannedHandover;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Parses a request to change a card's parties. The JSON body has the fields {@code parties} and {@code history}, and
 * optionally {@code reason}. The resulting change also writes a FHIR {@code Organization} resource that identifies the
 * change's author, so that the card records who changed the parties.
 */
public final class CardHandoverRequestParser {
    private static final Duration DEADLINE = Duration.ofDays(1);

    /** After this time, another substitute is tried. */
    private static final Duration RESCUE_DEADLINE = Duration.ofSeconds(90);

    private CardHandoverRequestParser() {}

    /**
     * Returns the submission that makes the organizations in the request body the card's new parties.
     *
     * @throws MalformedException if the body is invalid
     */
    public static Submission read(LocalMember self, CardId card, byte[] body) {
        StrictObjectReader fields = StrictObjectReader.of(SubmissionRequestParser.read(body));
        List<OrganizationId> parties = fields.values("parties", OrganizationId::new);
        if (parties.isEmpty()) {
            throw fields.malformed("parties", "'parties' must list at least one organization");
        }
        Handover handover = new Handover(List.copyOf(new TreeSet<>(parties)), fields.bool("history"));
        String reason = fields.has("reason") ? fields.string("reason") : "";
        fields.end();
        return submission(self, card, reason, handover);
    }

    /** Returns the submission that carries out a handover. */
    public static Submission submission(LocalMember self, CardId card, String reason, Handover handover) {
        return Submission.of(card, reason, author(self, List.of()), DEADLINE, Optional.of(handover));
    }

    /** Returns the submission that carries out an automatic handover. */
    public static Submission submission(LocalMember self, SqlSession session, CardId card, PlannedHandover planned) {
        Content.Entry entry = author(self, planned.cause().extensions());
        Optional<Handover> handover = Optional.of(planned.handover());
        if (planned.handover().substitute().isEmpty()) {
            return Submission.of(card, planned.reason(), entry, DEADLINE, handover);
        }
        // An earlier handover may be among the changes that wait, so a rescue builds on the committed entry.
        Optional<ChangeId> base = new EntryTable(session)
                .current(card, Optional.of(entry.type()), entry.id())
                .map(EntryTable.EntryVersion::change);
        return Submission.of(card, planned.reason(), entry, RESCUE_DEADLINE, handover)
                .withBases(Map.of(entry.name(), base));
    }

    /**
     * Returns a FHIR Organization entry that describes this organization, which is the author of the change. The entry
     * has the same id on every card, and only this organization writes it.
     */
    private static Content.Entry author(LocalMember self, List<Object> extensions) {
        String member = self.document().version().id() + "/" + self.id();
        String id =
                UUID.nameUUIDFromBytes(member.getBytes(StandardCharsets.UTF_8)).toString();
        String name = self.epoch()
                .currentOrFormerMember(self.id())
                .map(Organization::name)
                .orElse(self.id().value());
        Map<String, Object> resource = new HashMap<>(Map.of("resourceType", "Organization", "id", id, "name", name));
        if (!extensions.isEmpty()) {
            resource.put("extension", extensions);
        }
        return new Content.Entry("Organization", id, Bytes.of(CanonicalJson.bytes(resource)));
    }
}

package health.countersign.member.card;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The reason why a service, and not a person, has proposed a handover. It is an extension of the Organization that the
 * handover writes, so all parties can tell which decisions they may reverse.
 *
 * @param card the provider's own card, for an admission
 */
public record HandoverCause(Kind kind, Optional<CardId> card) {
    private static final String KIND_URL = "https://countersign.health/handover-cause";
    private static final String CARD_URL = "https://countersign.health/admitted-for";

    /** The kinds of automatic handover. */
    public enum Kind {
        /** An exclusion or an opt-out has begun or ended. */
        RESTRICTION,

        /** A coverage has been presented, or has ended. */
        COVERAGE,

        /** A provider has registered the patient. */
        ADMISSION,

        /** A party's patient has turned out to be another person. */
        REVOCATION,

        /** The card's other approvers are unavailable. */
        RESCUE;

        private String wire() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static HandoverCause of(Kind kind) {
        return new HandoverCause(kind, Optional.empty());
    }

    /** Returns the FHIR extensions that state this cause. */
    public List<Object> extensions() {
        List<Object> extensions = new ArrayList<>(List.of(Map.of("url", KIND_URL, "valueCode", kind.wire())));
        card.ifPresent(id -> extensions.add(Map.of("url", CARD_URL, "valueUuid", "urn:uuid:" + id.value())));
        return extensions;
    }

    /** Reads the cause from a handover's entries. Returns empty for a person's handover, or without the content. */
    static Optional<HandoverCause> read(SqlSession session, ChangeId handover) {
        List<JsonNode> extensions = new EntryTable(session)
                .of(handover).stream()
                        .flatMap(entry -> FhirJsonCodec.read(entry.body())
                                .path("extension")
                                .valueStream())
                        .toList();
        String stated = value(extensions, KIND_URL, "valueCode");
        return Stream.of(Kind.values())
                .filter(kind -> kind.wire().equals(stated))
                .findFirst()
                .map(kind -> new HandoverCause(kind, card(value(extensions, CARD_URL, "valueUuid"))));
    }

    private static Optional<CardId> card(String urn) {
        try {
            return Optional.of(new CardId(urn.substring(urn.lastIndexOf(':') + 1)));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static String value(List<JsonNode> extensions, String url, String field) {
        return extensions.stream()
                .filter(extension -> extension.path("url").asText().equals(url))
                .map(extension -> extension.path(field).asText())
                .findFirst()
                .orElse("");
    }
}

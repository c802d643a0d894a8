package health.countersign.store.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.store.erased.ErasedPaymentMatcher;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the index keys of checks and their lines. */
public final class CheckKeys {
    private CheckKeys() {}

    /** Returns the key of a check number or a claim number. Case is ignored. */
    public static String number(String number) {
        return "number " + number.toUpperCase(Locale.ROOT).replace('\0', ' ');
    }

    /** Returns the key of a ClaimResponse's id. */
    public static String response(String id) {
        return "response " + id.toLowerCase(Locale.ROOT);
    }

    static String card(CardId patient) {
        return "card " + patient;
    }

    /** Returns the key of a normalized identifier or word, by which an erasure finds a line. */
    static String value(String normalized) {
        return "value " + normalized.substring(0, Math.min(normalized.length(), CheckFields.MAX_TEXT));
    }

    static Set<String> of(StoredLine stored) {
        ObjectNode details = stored.line().details();
        Set<String> keys = new HashSet<>();
        stored.patientCards().forEach(card -> keys.add(card(card)));
        values(details).forEach(value -> keys.add(value(value)));
        Optional.ofNullable(details.get("number")).ifPresent(found -> keys.add(number(found.asText())));
        Optional.ofNullable(details.get("response")).ifPresent(found -> keys.add(response(found.asText())));
        return keys;
    }

    /** Returns the normalized values in a line's details that can identify a patient. */
    static Set<String> values(JsonNode details) {
        String reference = details.path("reference").asText();
        return Stream.of(
                        Stream.of(
                                details.path("number").asText(),
                                details.at("/patient/memberId").asText(),
                                reference),
                        Stream.of(reference.split("[\\s,;/:]+", -1)),
                        ErasedPaymentMatcher.words(reference).stream())
                .flatMap(texts -> texts)
                .map(text -> String.join("", ErasedPaymentMatcher.words(text)))
                .filter(value -> !value.isEmpty())
                .collect(Collectors.toSet());
    }
}

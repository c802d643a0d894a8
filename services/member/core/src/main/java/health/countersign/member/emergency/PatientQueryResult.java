package health.countersign.member.emergency;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a {@link PatientQuery} at one member, or the combined result of several members.
 *
 * @param cards the cards of the matching person, best match first; empty unless exactly one person matches
 * @param ambiguous whether more than one person matches
 * @param unanswered the members whose Patients could not be searched completely
 */
public record PatientQueryResult(List<CardId> cards, boolean ambiguous, List<OrganizationId> unanswered) {
    private static final String OUTCOME = "outcome";
    private static final String MATCH = "match";
    private static final String NO_MATCH = "no-match";
    private static final String AMBIGUOUS = "ambiguous";
    private static final String LINKED_CARDS = "linkedCards";

    static PatientQueryResult match(List<CardId> cards) {
        return new PatientQueryResult(cards, false, List.of());
    }

    /** Returns the result for a member that did not respond, or whose read model may be out of date. */
    public static PatientQueryResult unanswered(OrganizationId member) {
        return new PatientQueryResult(List.of(), false, List.of(member));
    }

    /**
     * Combines the results of several searches. Two matches count as the same patient if they have a card in common.
     * This rule is transitive: two matches also count as the same patient if a third match has a card in common with
     * each.
     */
    public static PatientQueryResult combine(List<PatientQueryResult> results) {
        List<List<CardId>> remaining = results.stream()
                .map(PatientQueryResult::cards)
                .filter(cards -> !cards.isEmpty())
                .collect(Collectors.toCollection(ArrayList::new));
        Set<CardId> person = new LinkedHashSet<>();
        List<List<CardId>> connected = remaining.stream().limit(1).toList();
        while (!connected.isEmpty()) {
            connected.forEach(person::addAll);
            remaining.removeAll(connected);
            connected = remaining.stream()
                    .filter(cards -> !Collections.disjoint(cards, person))
                    .toList();
        }
        boolean ambiguous = !remaining.isEmpty() || results.stream().anyMatch(PatientQueryResult::ambiguous);
        return new PatientQueryResult(
                ambiguous ? List.of() : List.copyOf(person),
                ambiguous,
                results.stream().flatMap(result -> result.unanswered.stream()).toList());
    }

    /**
     * Reads the response of another member's service.
     *
     * @throws RuntimeException if the response is malformed
     */
    static PatientQueryResult parse(OrganizationId member, JsonObject response) {
        boolean complete = response.getJsonArray("unanswered").isEmpty();
        List<OrganizationId> unanswered = complete ? List.of() : List.of(member);
        return switch (response.getString(OUTCOME)) {
            case MATCH -> new PatientQueryResult(cards(response), false, unanswered);
            case AMBIGUOUS -> new PatientQueryResult(List.of(), true, unanswered);
            case NO_MATCH -> new PatientQueryResult(List.of(), false, unanswered);
            default -> unanswered(member);
        };
    }

    private static List<CardId> cards(JsonObject response) {
        return Stream.concat(Stream.of(response.getString("card")), response.getJsonArray(LINKED_CARDS).stream())
                .map(card -> new CardId((String) card))
                .toList();
    }

    /** Returns the JSON response that is sent to a clinician. The response contains at most one card id. */
    public JsonObject toClinician() {
        JsonObject response = JsonObject.of(OUTCOME, outcome());
        cards.stream().findFirst().ifPresent(card -> response.put("card", card.value()));
        List<String> members = unanswered.stream().map(OrganizationId::value).toList();
        String gap = (" These organizations could not be searched completely and may know the patient: %s."
                        + " Try again, or call them.")
                .formatted(String.join(", ", members));
        return response.put("unanswered", new JsonArray(members))
                .put("detail", detail() + (members.isEmpty() ? "" : gap));
    }

    /**
     * Returns the response for another member's service. The response lists all of the patient's linked cards, because
     * that service needs them to {@link #combine} the results from several members.
     */
    public JsonObject toService() {
        return toClinician()
                .put(
                        LINKED_CARDS,
                        new JsonArray(cards.stream().skip(1).map(CardId::value).toList()));
    }

    private String outcome() {
        if (ambiguous) {
            return AMBIGUOUS;
        }
        if (!cards.isEmpty()) {
            return MATCH;
        }
        return unanswered.isEmpty() ? NO_MATCH : "incomplete";
    }

    private String detail() {
        return switch (outcome()) {
            case MATCH -> "One patient matches. Check the patient's identity after you open the record.";
            case AMBIGUOUS -> "More than one patient matches. Add an identifier or an address, and search again.";
            default ->
                "No close match was found. Check the spelling and the birth date, and leave out an address that may"
                        + " have changed.";
        };
    }
}

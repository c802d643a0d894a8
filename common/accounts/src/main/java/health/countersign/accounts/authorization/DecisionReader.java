package health.countersign.accounts.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import health.countersign.fhir.value.FhirJson;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the review actions of a PAS ClaimResponse, at the level of the claim, its items and the added items. */
final class DecisionReader {
    private static final JsonNode MISSING = MissingNode.getInstance();

    private final AuthorizationEntry entry;
    private final JsonNode response;
    private final JsonNode claimAction;
    private final Map<Integer, JsonNode> items = new HashMap<>();
    private final Map<Integer, List<JsonNode>> addedByItem = new HashMap<>();
    private final Map<Integer, String> notes = new HashMap<>();
    private final List<JsonNode> unrequested = new ArrayList<>();
    private final List<String> commonReasons;
    private final int firstSequence;

    /** Indexes a decision on the items with the given sequence numbers, of which there is at least one. */
    DecisionReader(AuthorizationEntry entry, Set<Integer> sequences) {
        this.entry = entry;
        response = entry.resource();
        claimAction = action(response);
        response.path("item")
                .forEach(item -> items.put(item.path("itemSequence").asInt(), item));
        response.path("processNote")
                .forEach(note ->
                        notes.put(note.path("number").asInt(), note.path("text").asText()));
        for (JsonNode added : response.path("addItem")) {
            added.path("itemSequence")
                    .valueStream()
                    .map(JsonNode::asInt)
                    .filter(sequences::contains)
                    .findFirst()
                    .map(sequence -> addedByItem.computeIfAbsent(sequence, key -> new ArrayList<>()))
                    .orElse(unrequested)
                    .add(added);
        }
        firstSequence =
                sequences.stream().filter(items::containsKey).findFirst().orElse(Collections.min(sequences));
        commonReasons = readCommonReasons();
    }

    /** Returns the decision on an item, or empty if the response decides only other items. */
    Optional<ItemDecision> read(int sequence, ServiceScope requested) {
        if (response.path("outcome").asText().equals("error")) {
            return Optional.of(
                    new ItemDecision(entry, AuthorizationState.REJECTED, List.of(), List.of(), commonReasons));
        }
        JsonNode item = items.getOrDefault(sequence, MISSING);
        List<JsonNode> added = addedByItem.getOrDefault(sequence, List.of());
        // A service that the payer adds without naming a requested item is reported with the first item.
        List<JsonNode> extra = sequence == firstSequence ? unrequested : List.of();
        List<JsonNode> elements =
                Stream.of(List.of(item), added, extra).flatMap(List::stream).toList();
        return statedState(item, added).map(stated -> {
            List<ServiceScope> substitutes = approvedAdditions(added, item, stated, requested);
            List<ServiceScope> approved = new ArrayList<>(approvedOwn(item, stated, requested, added.isEmpty()));
            approved.addAll(substitutes);
            approved.addAll(approvedAdditions(
                    extra, MISSING, stated, ServiceScope.ofItem(MISSING).during(requested.days())));
            boolean isSubstituted = stated == AuthorizationState.DENIED && !substitutes.isEmpty();
            List<String> reasons = nonBlank(elements.stream().flatMap(this::reasons));
            return new ItemDecision(
                    entry,
                    isSubstituted ? AuthorizationState.MODIFIED : stated,
                    numbers(elements),
                    approved,
                    reasons.isEmpty() ? commonReasons : reasons);
        });
    }

    private Optional<AuthorizationState> statedState(JsonNode item, List<JsonNode> added) {
        boolean isAddressed = !item.isMissingNode() || (items.isEmpty() && addedByItem.isEmpty());
        boolean isComplete = response.path("outcome").asText().equals("complete");
        return state(action(item))
                .or(() -> added.stream()
                        .flatMap(each -> state(action(each)).stream())
                        .map(state -> state.isApproval() ? AuthorizationState.MODIFIED : state)
                        .findFirst())
                .or(() -> state(claimAction))
                .or(() -> Optional.of(isComplete ? AuthorizationState.ANSWERED : AuthorizationState.PENDED)
                        .filter(state -> isAddressed));
    }

    /** PAS states the approved form of a modified item in {@code addItem}, which then replaces the requested form. */
    private List<ServiceScope> approvedOwn(
            JsonNode item, AuthorizationState state, ServiceScope requested, boolean hasNoAdditions) {
        if (!state.isApproval() || (state == AuthorizationState.MODIFIED && !hasNoAdditions)) {
            return List.of();
        }
        ServiceScope scope = requested.during(ServiceDays.firstOf(period(item), response.path("preAuthPeriod")));
        List<ServiceScope> details = PasExtension.AUTHORIZED_DETAIL
                .in(item)
                .map(detail -> ServiceScope.ofDetail(detail).withDefaults(scope))
                .toList();
        return details.isEmpty() ? List.of(scope) : details;
    }

    private List<ServiceScope> approvedAdditions(
            List<JsonNode> added, JsonNode item, AuthorizationState itemState, ServiceScope requested) {
        ServiceScope defaults = requested.during(ServiceDays.firstOf(period(item), response.path("preAuthPeriod")));
        return added.stream()
                .filter(each -> state(action(each)).orElse(itemState).isApproval())
                .map(each -> ServiceScope.ofItem(each).withDefaults(defaults).during(ServiceDays.firstOf(period(each))))
                .toList();
    }

    private List<String> numbers(List<JsonNode> elements) {
        Stream<JsonNode> own = elements.stream()
                .flatMap(each -> Stream.of(
                        FhirJson.extension(action(each), "number"), PasExtension.AUTHORIZATION_NUMBER.first(each)))
                .map(extension -> extension.path("valueString"));
        Stream<JsonNode> common =
                Stream.of(FhirJson.extension(claimAction, "number").path("valueString"), response.path("preAuthRef"));
        return nonBlank(Stream.concat(own, common).map(JsonNode::asText));
    }

    private List<String> readCommonReasons() {
        Set<JsonNode> itemNotes = response.findValues("noteNumber").stream()
                .flatMap(JsonNode::valueStream)
                .collect(Collectors.toSet());
        return nonBlank(Stream.of(
                        reasons(response),
                        response.path("error").valueStream().map(error -> text(error.path("code"))),
                        response.path("processNote")
                                .valueStream()
                                .filter(note -> !itemNotes.contains(note.path("number")))
                                .map(note -> note.path("text").asText()),
                        Stream.of(response.path("disposition").asText()))
                .flatMap(Function.identity()));
    }

    private Stream<String> reasons(JsonNode element) {
        Stream<JsonNode> concepts = Stream.concat(
                PasExtension.withUrl(action(element), "reasonCode").map(each -> each.path("valueCodeableConcept")),
                element.path("adjudication").valueStream().map(each -> each.path("reason")));
        return Stream.concat(
                concepts.map(DecisionReader::text),
                element.path("noteNumber").valueStream().map(number -> notes.getOrDefault(number.asInt(), "")));
    }

    private static String text(JsonNode concept) {
        JsonNode coding = concept.at("/coding/0");
        return concept.path("text")
                .asText(coding.path("display").asText(coding.path("code").asText()));
    }

    private static List<String> nonBlank(Stream<String> texts) {
        return List.copyOf(texts.filter(text -> !text.isBlank()).distinct().toList());
    }

    private static JsonNode period(JsonNode element) {
        return PasExtension.AUTHORIZED_PERIOD.first(element).path("valuePeriod");
    }

    private static JsonNode action(JsonNode element) {
        return element.path("adjudication")
                .valueStream()
                .flatMap(PasExtension.REVIEW_ACTION::in)
                .findFirst()
                .orElse(MISSING);
    }

    private static Optional<AuthorizationState> state(JsonNode action) {
        return PasExtension.REVIEW_ACTION_CODE.codes(action).stream()
                .findFirst()
                .map(AuthorizationState::ofAction);
    }
}

package health.countersign.member.link;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.submit.ProposalEligibilityCheck;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CardLink;
import health.countersign.store.entry.CardPatientReader;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.SamePatientDecision;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Builds the changes that record a user's decision on whether two cards belong to the same patient. Each card gets one
 * change. The change stores the new decision, and removes any links or earlier decisions that contradict the new one.
 *
 * <p>A decision is stored as an extra Patient resource without demographics, so it needs no protocol feature.
 */
public record SamePatientDecisionPlanner(LocalMember self, SqlSession session) {
    private static final String PATIENT = "Patient";
    private static final String LINK = "link";
    private static final String EXTENSION = "extension";
    private static final String REFERENCE = "reference";

    /**
     * Returns the changes that record a user's decision on whether two cards belong to the same patient. No change is
     * created for a card that already records this decision.
     *
     * @throws ProblemException with status 404 if this organization does not have one of the cards, 403 if it may not
     *     write both cards, or 409 if another organization must confirm the link
     */
    public List<Submission> decide(CardId one, CardId other, SamePatientDecision decision) {
        CurrentResourceVersion first = writablePatient(one);
        CurrentResourceVersion second = writablePatient(other);
        List<Submission> changes = Stream.of(change(first, second, decision), change(second, first, decision))
                .flatMap(Optional::stream)
                .toList();
        if (decision == SamePatientDecision.SAME && isOwnUnconfirmedLink(one, other)) {
            throw new ProblemException(
                    409,
                    "link-needs-another-party",
                    "Another party must confirm the link",
                    "These cards have conflicting patient details. Your organization linked them, so a second"
                            + " organization must confirm the link. Ask another party of both cards to do so, or"
                            + " correct the Patient that is wrong.");
        }
        return changes;
    }

    private CurrentResourceVersion writablePatient(CardId card) {
        Parties parties = self.visibleParties(session, card).orElseThrow(Problems::notFound);
        ProposalEligibilityCheck.requireNotErased(session, card);
        ProposalEligibilityCheck.requireWriter(self, self.epoch(), Section.IDENTITY, parties);
        return new LinkedCardFinder(session)
                .patient(card)
                .orElseThrow(() ->
                        Problems.unavailable("This service has not received the Patient of card " + card + " yet."));
    }

    private boolean isOwnUnconfirmedLink(CardId one, CardId other) {
        return new LinkedCardFinder(session)
                .person(one).links().stream()
                        .anyMatch(link -> link.connects(one, other)
                                && link.state() != CardLink.State.EFFECTIVE
                                && !link.conflicts().isEmpty()
                                && link.authors().equals(Set.of(self.id())));
    }

    private Optional<Submission> change(
            CurrentResourceVersion source, CurrentResourceVersion target, SamePatientDecision decision) {
        ResourceRepository resources = new ResourceRepository(session);
        CardPatientReader identity = new CardPatientReader(resources, source.card());
        Predicate<JsonNode> namesOther =
                reference -> identity.target(reference.path(REFERENCE).asText()).equals(Optional.of(target.card()));
        ObjectNode statement = statement(source, target, decision);
        Map<String, ObjectNode> next =
                new LinkedHashMap<>(Map.of(statement.path("id").asText(), statement));
        Map<String, ChangeId> bases = new HashMap<>();
        for (CurrentResourceVersion patient : resources.ofCard(source.card(), PATIENT)) {
            ObjectNode current = (ObjectNode) resources.tree(patient);
            if (next.computeIfAbsent(patient.id(), id -> withoutOpposite(current, decision, namesOther))
                    .equals(current)) {
                next.remove(patient.id());
            } else {
                bases.put(PATIENT + "/" + patient.id(), resources.change(patient));
            }
        }
        String reason = decision == SamePatientDecision.SAME ? "same person" : "different people";
        return next.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        LinkAndConsentSubmissionFactory.of(source.card(), reason, List.copyOf(next.values()), bases));
    }

    /**
     * Builds a Patient entry that records whether {@code source} and {@code target} are the same person. The entry goes
     * on the card of {@code source}. It includes a link to {@code source}, because reviewers would otherwise mistake it
     * for a second patient on that card.
     */
    private ObjectNode statement(
            CurrentResourceVersion source, CurrentResourceVersion target, SamePatientDecision decision) {
        String name = "%s decides on %s about %s".formatted(self.id(), source.card(), target.card());
        String other = PATIENT + "/" + FhirIdAndSearchIndex.globalId(target.card(), PATIENT, target.id());
        ObjectNode patient = JsonNodeFactory.instance.objectNode().put("resourceType", PATIENT);
        patient.put(
                "id",
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString());
        patient.putArray(EXTENSION)
                .addObject()
                .put("url", decision.url())
                .putObject("valueReference")
                .put(REFERENCE, other);
        ArrayNode links = patient.putArray(LINK);
        addLink(links, PATIENT + "/" + source.id());
        if (decision == SamePatientDecision.SAME) {
            addLink(links, other);
        }
        return patient;
    }

    private static void addLink(ArrayNode links, String reference) {
        links.addObject().put("type", "seealso").putObject("other").put(REFERENCE, reference);
    }

    private static ObjectNode withoutOpposite(
            ObjectNode patient, SamePatientDecision decision, Predicate<JsonNode> namesOther) {
        SamePatientDecision opposite =
                decision == SamePatientDecision.SAME ? SamePatientDecision.DIFFERENT : SamePatientDecision.SAME;
        ObjectNode next = patient.deepCopy();
        remove(
                next,
                EXTENSION,
                extension -> extension.path("url").asText().equals(opposite.url())
                        && namesOther.test(extension.path("valueReference")));
        if (decision == SamePatientDecision.DIFFERENT) {
            remove(next, LINK, link -> namesOther.test(link.path("other")));
        }
        if (isReplaced(patient) && !isReplaced(next)) {
            next.put("active", true);
        }
        return next;
    }

    /**
     * Returns whether this Patient was merged into another one, as shown by a {@code replaced-by} link. A merge also
     * deactivates the Patient, so undoing a wrong merge must reactivate it.
     */
    private static boolean isReplaced(JsonNode patient) {
        return patient.path(LINK)
                .valueStream()
                .anyMatch(link -> link.path("type").asText().equals("replaced-by"));
    }

    /**
     * Removes matching items from an array field, and the field itself if it becomes empty. FHIR does not allow empty
     * arrays.
     */
    private static void remove(ObjectNode patient, String field, Predicate<JsonNode> unwanted) {
        if (patient.get(field) instanceof ArrayNode items
                && items.removeIf(unwanted).isEmpty()) {
            patient.remove(field);
        }
    }
}

package health.countersign.gateway.cda;

import static health.countersign.gateway.write.FhirJsonBuilder.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A C-CDA entry of a mapped kind, read together with the elements that enclose it. An enclosing element can negate or
 * nullify the entry, or make it a statement about another person.
 */
record ClinicalStatement(EntryKind kind, CdaElement element) {
    private static final int RISK_CONCERN = 136;
    private static final int COMMENT = 64;
    private static final int INDICATION = 19;
    private static final String FAMILY_HISTORY = "10157-6";
    private static final Map<String, String> NULLIFYING_STATUSES =
            Map.of("nullified", "entered-in-error", "obsolete", "entered-in-error");
    private static final Set<String> INTENDED_MOODS = Set.of("INT", "RQO", "PRMS", "PRP", "ARQ", "APT");

    /** Returns the concern act or organizer that directly wraps the entry, if there is one. */
    CdaElement wrapper() {
        CdaElement outer = element.parent().parent();
        return Set.of("act", "organizer").contains(outer.name()) ? outer : CdaElement.MISSING;
    }

    /** Returns the coded element that names the entry, such as its drug or its first allergen. */
    CdaElement namingCode() {
        return element.first(
                switch (kind) {
                    case ALLERGY -> "participant/participantRole/playingEntity/code";
                    case PROBLEM -> "value";
                    case MEDICATION, IMMUNIZATION -> "consumable/manufacturedProduct/manufacturedMaterial/code";
                    case DEVICE -> "playingDevice/code";
                    default -> "code";
                });
    }

    /** Returns the element that can name the entry in free text, beside its code. */
    CdaElement namingText() {
        return element.first(
                kind == EntryKind.ALLERGY
                        ? "participant/participantRole/playingEntity/name"
                        : "consumable/manufacturedProduct/manufacturedMaterial/name");
    }

    boolean isNegated() {
        return element.isNegated() || wrapper().isNegated();
    }

    static boolean isNullified(CdaElement element) {
        return Stream.concat(Stream.of(element), element.ancestors())
                .anyMatch(act ->
                        !act.first("statusCode").lookUp(NULLIFYING_STATUSES, "").isEmpty());
    }

    boolean isIntended() {
        return INTENDED_MOODS.contains(mood(element));
    }

    String status() {
        return status(element);
    }

    static String status(CdaElement act) {
        return act.code("statusCode").toLowerCase(Locale.ROOT);
    }

    /** Returns the reason why the entry does not state a fact about the patient, if it does not. */
    Optional<String> obstacle() {
        if (isAboutAnotherPerson(element)) {
            return Optional.of("The entry is about another person, such as a relative.");
        }
        if (element.ancestors().anyMatch(outer -> outer.isNegated() && !outer.equals(wrapper()))) {
            return Optional.of("The entry is part of a negated statement.");
        }
        if (element.ancestors()
                .anyMatch(
                        outer -> !isEvent(outer) || (outer.name().equals("act") && outer.hasTemplate(RISK_CONCERN)))) {
            return Optional.of("The entry is part of a plan, a goal or a risk.");
        }
        boolean mayBeIntended = kind == EntryKind.MEDICATION
                || kind == EntryKind.ENCOUNTER
                || (kind == EntryKind.IMMUNIZATION && isNegated());
        return isEvent(element) || (isIntended() && mayBeIntended)
                ? Optional.empty()
                : Optional.of("The entry's moodCode is not EVN, so it does not describe something that took place.");
    }

    /** Returns the observations with a template that are attached to the entry and are not negated. */
    Stream<CdaElement> related(int template) {
        return related(element, template);
    }

    static Stream<CdaElement> related(CdaElement act, int template) {
        return act.all("entryRelationship")
                .filter(relationship -> !relationship.isNegated())
                .flatMap(relationship -> relationship.children().stream())
                .filter(target -> target.hasTemplate(template)
                        && !target.isNegated()
                        && !status(target).equals("nullified"));
    }

    /** Looks up the value of the first related observation with a template. Returns an empty string without a match. */
    static String lookUpRelated(CdaElement act, int template, Map<String, String> table) {
        return related(act, template)
                .findFirst()
                .map(observation -> observation.first("value").lookUp(table, ""))
                .orElse("");
    }

    /** Looks up the value of the entry's status observation, which has the same code in all templates. */
    String lookUpStatusObservation(Map<String, String> table) {
        return element.all("entryRelationship/observation")
                .filter(observation -> observation.code("code").equals("33999-4")
                        && !observation.isNegated()
                        && !observation.parent().isNegated())
                .findFirst()
                .map(observation -> observation.first("value").lookUp(table, ""))
                .orElse("");
    }

    /** Returns the entry's comments as FHIR Annotations. */
    List<ObjectNode> notes(CdaTypeMapper types) {
        return related(COMMENT)
                .map(comment -> object("text", types.text(comment.first("text"))))
                .toList();
    }

    /** Returns the entry's indications as CodeableConcepts. */
    List<ObjectNode> reasons(CdaTypeMapper types) {
        return types.codeables(related(INDICATION).map(indication -> indication.first("value")));
    }

    /** Returns the author of the entry, or else of its wrapper. */
    CdaElement author() {
        return element.first("author").exists()
                ? element.first("author")
                : wrapper().first("author");
    }

    static boolean isAboutAnotherPerson(CdaElement element) {
        return Stream.concat(Stream.of(element), element.ancestors()).anyMatch(ClinicalStatement::hasOtherSubject);
    }

    private static boolean hasOtherSubject(CdaElement act) {
        if (act.name().equals("section") && act.code("code").equals(FAMILY_HISTORY)) {
            return true;
        }
        return act.first("subject").exists()
                && !act.code("subject/relatedSubject/code").equals("ONESELF");
    }

    private static boolean isEvent(CdaElement act) {
        return mood(act).isEmpty() || mood(act).equals("EVN");
    }

    private static String mood(CdaElement act) {
        return act.attribute("moodCode").toUpperCase(Locale.ROOT);
    }
}

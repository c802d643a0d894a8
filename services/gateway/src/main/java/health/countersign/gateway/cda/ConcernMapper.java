package health.countersign.gateway.cda;

import static health.countersign.gateway.write.FhirJsonBuilder.concept;
import static health.countersign.gateway.write.FhirJsonBuilder.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.write.ListedEntryStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Maps allergies to AllergyIntolerance and problems to Condition, following HL7's C-CDA on FHIR. */
record ConcernMapper(CdaTypeMapper types) {
    private static final int SEVERITY = 8;
    private static final int REACTION = 9;
    private static final int ENCOUNTER_DIAGNOSIS = 80;
    private static final int CRITICALITY = 145;
    private static final String ACTIVE = "active";

    /** Each allergen repeats the reactions of its entry. Further allergens are reported as lost. */
    private static final int MAX_ALLERGENS = 20;

    private static final String UNSPECIFIED_REACTION = "Unspecified reaction";
    private static final String NEGATED_BUT_ACTIVE = "The document marks it as ruled out, but also calls it active.";
    private static final EntryStatus CURRENT = EntryStatus.certain(ACTIVE, "");
    private static final EntryStatus INACTIVE = EntryStatus.certain("inactive", "");

    private static final Map<String, String> VERIFICATIONS = Map.of("415684004", "provisional", "410516002", "refuted");
    private static final Map<String, String> SEVERITIES =
            Map.of("255604002", "mild", "6736007", "moderate", "24484000", "severe", "399166001", "severe");
    private static final Map<String, String> CRITICALITIES =
            Map.of("CRITL", "low", "CRITH", "high", "CRITU", "unable-to-assess");
    private static final Map<String, String> CATEGORIES = Map.of(
            "416098002",
            "medication",
            "59037007",
            "medication",
            "419511003",
            "medication",
            "414285001",
            "food",
            "235719002",
            "food",
            "418471000",
            "food",
            "426232007",
            "environment");
    private static final Map<String, String> TYPES = Map.of(
            "419199007",
            "allergy",
            "416098002",
            "allergy",
            "414285001",
            "allergy",
            "59037007",
            "intolerance",
            "235719002",
            "intolerance");

    /** The SNOMED CT codes that stand for any substance or any drug, or that state the absence of allergies. */
    private static final Set<String> UNSPECIFIC_SUBSTANCES =
            Set.of("105590001", "410942007", "373873005", "716186003", "160244002", "409137002");

    private static final Set<String> ANY_DRUG = Set.of("410942007", "373873005", "409137002");
    private static final Pattern ABSENCE =
            Pattern.compile("(?i)^(no|none|nk[dmf]?a|denies)\\b(?!-)|^n/?a$|\\bno (known|active|current)\\b");
    private static final Pattern NO_PROBLEMS = Pattern.compile(
            "(?i)none|no ((known|active|current|medical) ){0,3}(problems?|diagnos[ie]s)( or disability)?\\.?");
    private static final Pattern NO_ALLERGIES =
            Pattern.compile("(?i)\\b(none|nk[dmf]?a|no known$|(no|denies) ([\\w/]+ ){0,4}allerg(y|ies)(?! to))\\b");
    private static final Pattern FILLER = Pattern.compile("(?i)^none$|\\bnot available$|^#\\S+$"
            + "|^no (\\w+ ){0,3}(medications?|drugs?|procedures?|immunizations?|information|data)\\b");
    private static final Pattern NO_INFORMATION = Pattern.compile(
            "(?i)\\b(no (\\w+ )?(information|data)|unknown|not (available|assessed|recorded|documented|on file))\\b");

    /** Maps an allergy to one resource for each of its allergens. */
    MappingOutcome allergy(ClinicalStatement allergy) {
        List<MappingOutcome> outcomes = allergy.element()
                .all("participant/participantRole/playingEntity")
                .limit(MAX_ALLERGENS)
                .map(agent -> types.codeable(agent.first("code"), agent.first("name")))
                .filter(substance -> !substance.isEmpty())
                .distinct()
                .map(substance -> allergy(allergy, substance))
                .toList();
        List<ObjectNode> resources = outcomes.stream()
                .flatMap(outcome ->
                        outcome instanceof MappingOutcome.Mapped mapped ? mapped.resources().stream() : Stream.empty())
                .toList();
        if (!resources.isEmpty()) {
            return new MappingOutcome.Mapped(resources);
        }
        return outcomes.isEmpty() ? allergy(allergy, object()) : outcomes.get(0);
    }

    private MappingOutcome allergy(ClinicalStatement allergy, ObjectNode substance) {
        ObjectNode resource = object(
                "resourceType", "AllergyIntolerance",
                "recordedDate", types.time(allergy.author().first("time")),
                "recorder", CdaTypeMapper.actor(allergy.author().first("assignedAuthor")),
                "note", allergy.notes(types));
        if (!allergy.isNegated()
                && !allergy.lookUpStatusObservation(Map.of("410516002", "refuted"))
                        .equals("refuted")) {
            return assertedAllergy(allergy, substance, resource, new ConcernStatusReader(types, allergy).read(), "");
        }
        String doubt = doubtAboutNegation(allergy, substance);
        return doubt.isEmpty()
                ? negatedAllergy(allergy, substance, resource)
                : assertedAllergy(
                        allergy,
                        isUnspecific(substance) ? object("text", "Allergen not named") : substance,
                        resource,
                        EntryStatus.doubtful(ACTIVE, doubt),
                        "unconfirmed");
    }

    /** Returns how the document contradicts the negation of an allergy, or an empty string if it does not. */
    private String doubtAboutNegation(ClinicalStatement allergy, ObjectNode substance) {
        boolean named = !isUnspecific(substance);
        // "No known allergies" often comes with a placeholder for a reaction, whose text is arbitrary.
        boolean reacts = reactions(allergy).stream()
                .map(reaction -> reaction.at("/manifestation/0"))
                .filter(symptom -> symptom.has("coding") || named)
                .map(CdaTypeMapper::name)
                .anyMatch(name -> !name.equals(UNSPECIFIED_REACTION)
                        && !ABSENCE.matcher(name).find()
                        && !AbsenceWording.matches(name));
        if (reacts) {
            return "The document marks it as ruled out, but also records a reaction.";
        }
        return named && types.narrative().rowOf(allergy).affirms() ? NEGATED_BUT_ACTIVE : "";
    }

    private static boolean isUnspecific(ObjectNode substance) {
        return substance.isEmpty()
                || UNSPECIFIC_SUBSTANCES.contains(substance.at("/coding/0/code").asText())
                || ABSENCE.matcher(CdaTypeMapper.name(substance)).find();
    }

    private MappingOutcome assertedAllergy(
            ClinicalStatement allergy, ObjectNode agent, ObjectNode resource, EntryStatus status, String verification) {
        CdaElement element = allergy.element();
        ObjectNode substance = agent;
        String type = element.code("value");
        List<ObjectNode> reactions = reactions(allergy);
        if (substance.isEmpty()) {
            substance = object("text", types.text(element.first("text")));
        }
        if (substance.isEmpty() && (!reactions.isEmpty() || !isGeneralAllergy(type))) {
            substance = types.codeable(element.first("value"));
        }
        if (substance.isEmpty() && reactions.isEmpty()) {
            return MappingOutcome.unreadable("The allergy names neither a substance nor a reaction.");
        }
        // Some systems send "No known allergies" as the name of a substance, without negationInd.
        Optional<String> denied = ListedEntryStatus.deniedCategory(object("code", substance));
        if (denied.isPresent() && reactions.isEmpty()) {
            resource.set("code", noKnownAllergy(denied.get()));
            return withStatus(allergy, resource, EntryStatus.certain(status.code(), ""), "");
        }
        resource.setAll(object(
                "code", substance,
                "type", element.first("value").lookUp(TYPES, ""),
                "category", List.of(element.first("value").lookUp(CATEGORIES, "")),
                "criticality", ClinicalStatement.lookUpRelated(element, CRITICALITY, CRITICALITIES),
                "onsetDateTime", types.start(element.first("effectiveTime")),
                "reaction", reactions));
        return withStatus(allergy, resource, status, verification);
    }

    /** Returns whether the value of an allergy observation only classifies the allergy, without naming its cause. */
    private static boolean isGeneralAllergy(String type) {
        return CATEGORIES.containsKey(type)
                || Set.of("", "419199007", "420134006", "418038007").contains(type);
    }

    /** Maps "not allergic to peanuts" to a refuted allergy, and "no known allergies" to the code for that statement. */
    private MappingOutcome negatedAllergy(ClinicalStatement allergy, ObjectNode substance, ObjectNode resource) {
        String code = substance.at("/coding/0/code").asText();
        String name = CdaTypeMapper.name(substance);
        String wording = name + " " + types.text(allergy.element().first("text"));
        if (code.isEmpty() && NO_INFORMATION.matcher(wording).find()) {
            return MappingOutcome.unreadable("The negated allergy states only that there is no information.");
        }
        String type = allergy.element().code("value");
        if (!isUnspecific(substance)) {
            return withStatus(allergy, resource.set("code", withoutAbsence(substance)), INACTIVE, "refuted");
        }
        if (substance.isEmpty() && !isGeneralAllergy(type) && !UNSPECIFIC_SUBSTANCES.contains(type)) {
            ObjectNode named = types.codeable(allergy.element().first("value"));
            return ABSENCE.matcher(CdaTypeMapper.name(named)).find()
                    ? withStatus(allergy, resource.set("code", named), CURRENT, "")
                    : withStatus(allergy, resource.set("code", named), INACTIVE, "refuted");
        }
        if (substance.isEmpty()
                && !wording.isBlank()
                && !NO_ALLERGIES.matcher(wording.strip()).find()) {
            return MappingOutcome.unreadable("Only the narrative of the negated allergy shows what it denies.");
        }
        boolean drugs = ANY_DRUG.contains(code) || wording.matches("(?i).*\\b(drugs?|medications?|nkda)\\b.*");
        if (!code.isEmpty()
                && !UNSPECIFIC_SUBSTANCES.contains(code)
                && !withoutAbsence(substance).findValues("display").isEmpty()) {
            return withStatus(allergy, resource.set("code", withoutAbsence(substance)), INACTIVE, "refuted");
        }
        resource.set("code", noKnownAllergy(CATEGORIES.getOrDefault(type, drugs ? "medication" : "")));
        return withStatus(allergy, resource, CURRENT, "");
    }

    static ObjectNode noKnownAllergy(String category) {
        return switch (category) {
            case "medication" -> CodeSystems.snomed("409137002", "No known drug allergy");
            case "food" -> CodeSystems.snomed("429625007", "No known food allergy");
            case "environment" -> CodeSystems.snomed("428607008", "No known environmental allergy");
            default -> CodeSystems.snomed("716186003", "No known allergy");
        };
    }

    /** Returns whether a drug, vaccine or procedure is only a filler for an empty section, such as "No medications". */
    static boolean isFiller(ObjectNode codeable) {
        return FILLER.matcher(CdaTypeMapper.name(codeable)).find();
    }

    /** Removes wording such as "No known problems", which would be a double negative beside a negating status. */
    static ObjectNode withoutAbsence(ObjectNode codeable) {
        return object(
                "coding",
                codeable.path("coding")
                        .valueStream()
                        .filter(coding -> !ABSENCE.matcher(
                                        coding.path("display").asText())
                                .find())
                        .toList(),
                "text",
                ABSENCE.matcher(codeable.path("text").asText()).find() ? "" : codeable.path("text"));
    }

    private List<ObjectNode> reactions(ClinicalStatement allergy) {
        String overall = ClinicalStatement.lookUpRelated(allergy.element(), SEVERITY, SEVERITIES);
        List<ObjectNode> reactions = allergy.related(REACTION)
                .map(reaction -> object(
                        "manifestation", List.of(types.codeable(reaction.first("value"), reaction.first("text"))),
                        "severity",
                                CdaTypeMapper.firstText(
                                        ClinicalStatement.lookUpRelated(reaction, SEVERITY, SEVERITIES), overall)))
                .filter(reaction -> !reaction.isEmpty())
                .toList();
        List<ObjectNode> all =
                reactions.isEmpty() && !overall.isEmpty() ? List.of(object("severity", overall)) : reactions;
        // FHIR stores a severity only in a reaction, and requires a manifestation there.
        all.stream()
                .filter(reaction -> !reaction.has("manifestation"))
                .forEach(reaction -> reaction.putArray("manifestation").add(object("text", UNSPECIFIED_REACTION)));
        return all;
    }

    MappingOutcome problem(ClinicalStatement problem) {
        CdaElement element = problem.element();
        ObjectNode code = types.codeable(element.first("value"), element.first("text"));
        String verification = verification(problem, code);
        EntryStatus status = new ConcernStatusReader(types, problem).read();
        if (verification.equals("refuted")) {
            code = withoutAbsence(code);
            boolean general = code.isEmpty()
                    || Set.of("55607006", "160245001")
                            .contains(code.at("/coding/0/code").asText());
            boolean contradicted = !general && types.narrative().rowOf(problem).affirms();
            code = general ? CodeSystems.snomed("55607006", "Problem") : code;
            verification = contradicted ? "unconfirmed" : verification;
            status = contradicted
                    ? EntryStatus.doubtful(ACTIVE, NEGATED_BUT_ACTIVE)
                    : EntryStatus.certain("inactive", status.end());
        } else if (code.isEmpty()) {
            return MappingOutcome.unreadable("The problem has neither a code nor a text.");
        }
        boolean diagnosis = problem.wrapper().hasTemplate(ENCOUNTER_DIAGNOSIS)
                || element.enclosing("encounter").exists();
        ObjectNode resource = object(
                "resourceType", "Condition",
                "category",
                        List.of(concept(
                                CodeSystems.HL7 + "condition-category",
                                diagnosis ? "encounter-diagnosis" : "problem-list-item")),
                "code", code,
                "onsetDateTime", types.start(element.first("effectiveTime")),
                "abatementDateTime", status.end(),
                "recordedDate", types.time(problem.author().first("time")),
                "recorder", CdaTypeMapper.actor(problem.author().first("assignedAuthor")),
                "note", problem.notes(types));
        return withStatus(problem, resource, status, verification);
    }

    /** Returns a problem's verification status. Its code, a qualifier or its status observation can negate it too. */
    private String verification(ClinicalStatement problem, ObjectNode code) {
        String coded = code.at("/coding/0/code").asText();
        if (problem.isNegated()
                || coded.equals("160245001")
                || (coded.equals("55607006")
                        && AbsenceWording.matches(
                                types.narrative().rowOf(problem).text()))
                || (Set.of("", "55607006").contains(coded)
                        && NO_PROBLEMS.matcher(CdaTypeMapper.name(code)).matches())) {
            return "refuted";
        }
        return problem.element()
                .all("value/qualifier/value")
                .map(qualifier -> qualifier.lookUp(VERIFICATIONS, ""))
                .filter(status -> !status.isEmpty())
                .findFirst()
                .orElseGet(() -> problem.lookUpStatusObservation(VERIFICATIONS));
    }

    private static MappingOutcome withStatus(
            ClinicalStatement statement, ObjectNode resource, EntryStatus status, String verification) {
        String clinical = status.code();
        boolean allergy = statement.kind() == EntryKind.ALLERGY;
        if (ClinicalStatement.status(statement.wrapper()).equals(clinical)) {
            statement.wrapper().first("statusCode").markMapped();
        }
        resource.set(
                "clinicalStatus",
                concept(CodeSystems.HL7 + (allergy ? "allergyintolerance" : "condition") + "-clinical", clinical));
        if (!verification.isEmpty()) {
            resource.set("verificationStatus", EntryUpdates.verificationStatus(resource, verification));
        }
        return new MappingOutcome.Mapped(EntryStatus.withDoubt(resource, status.doubt()));
    }
}

package health.countersign.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.rules.resource.FhirJsonCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * A random sequence of clinical entries from three organizations, and the rule that every reader of a chart must obey:
 * an entry removes an allergy, a current medication or a critical latest result from view only if it explicitly ends,
 * replaces, corrects or clearly postdates it.
 */
public final class ChartScenario {
    private static final int STEPS = 30;
    private static final String CLINICAL_STATUSES = "http://terminology.hl7.org/CodeSystem/allergyintolerance-clinical";
    private static final List<String> AUTHORS = List.of("hospital-a", "hospital-b", "clinic");
    private static final List<String> ALLERGENS = List.of("Penicillin", "Latex");
    private static final List<String> DRUGS = List.of("Warfarin", "Digoxin");
    private static final List<String> TIMES = List.of(
            "", "2024-03-01", "2024-03-02", "2024-03-02T08:00:00Z", "2024-03-02T15:00:00Z", "2024-03-03T08:00:00Z");

    private final long seed;
    private final Random random;
    private final List<Step> steps = new ArrayList<>();

    /** One entry. Its resource has no subject. */
    public record Step(String author, ObjectNode resource) {
        String text(String pointer) {
            return resource.at(pointer).asText();
        }

        /** Returns the text by which the fact is recognized on a chart. */
        String fact() {
            return resource.has("valueQuantity")
                    ? text("/valueQuantity/value") + " U/L"
                    : text("/code/text") + text("/medicationCodeableConcept/text");
        }

        boolean isProtected() {
            return !resource.has("valueQuantity")
                    || (text("/interpretation/0/text").equals("Panic")
                            && !text("/status").equals("cancelled"));
        }
    }

    public ChartScenario(long seed) {
        this.seed = seed;
        this.random = new Random(seed);
        for (int index = 0; index < STEPS; index++) {
            String json = switch (random.nextInt(4)) {
                case 0 -> allergy();
                case 1 -> medication();
                default -> result(index);
            };
            String resource = "{'id':'e" + index + "'," + json + "}";
            steps.add(new Step(pick(AUTHORS), (ObjectNode)
                    FhirJsonCodec.read(resource.replace('\'', '"').getBytes(StandardCharsets.UTF_8))));
        }
    }

    public List<Step> steps() {
        return steps;
    }

    /**
     * Asserts the rule.
     *
     * @param visible for each step, the text of everything that the reader then shows as current, uncertain or latest
     */
    public void verify(List<String> visible) {
        assertThat(visible).hasSameSizeAs(steps);
        assertThat(steps)
                .as("seed %d shows a fact", seed)
                .anyMatch(step -> visible.get(STEPS - 1).contains(step.fact()));
        for (int index = 1; index < STEPS; index++) {
            Step added = steps.get(index);
            String before = visible.get(index - 1);
            String after = visible.get(index);
            Map<String, List<Step>> removed = steps.subList(0, index).stream()
                    .filter(step -> step.isProtected() && before.contains(step.fact()) && !after.contains(step.fact()))
                    .collect(Collectors.groupingBy(Step::fact));
            removed.forEach((fact, entries) -> assertThat(entries)
                    .as("seed %d: %s removed %s", seed, added, fact)
                    .anyMatch(entry -> isEvidenceAgainst(added, entry)));
        }
    }

    private static boolean isEvidenceAgainst(Step added, Step entry) {
        if (entry.resource.has("valueQuantity")) {
            return displaces(added, entry);
        }
        boolean isEnd = (added.text("/status") + added.text("/clinicalStatus/coding/0/code"))
                .matches("stopped|completed|resolved");
        return added.text("/priorPrescription/reference").equals("MedicationRequest/" + entry.text("/id"))
                || (isEnd && added.fact().equals(entry.fact()) && added.author.equals(entry.author));
    }

    private static boolean displaces(Step added, Step result) {
        String time = added.text("/effectiveDateTime");
        String other = result.text("/effectiveDateTime");
        boolean isLater = !other.isEmpty() && !time.startsWith(other) && time.compareTo(other) > 0;
        boolean isCorrection = time.equals(other)
                && !time.isEmpty()
                && (added.text("/status").equals("corrected")
                        || result.text("/status").equals("preliminary"));
        return added.text("/code/text").equals(result.text("/code/text"))
                && added.text("/specimen/display").equals(result.text("/specimen/display"))
                && !added.text("/status").equals("cancelled")
                && (isLater || isCorrection);
    }

    private String allergy() {
        return "'resourceType':'AllergyIntolerance','code':{'text':'%s'},".formatted(pick(ALLERGENS))
                + "'clinicalStatus':{'coding':[{'system':'%s','code':'%s'}]}"
                        .formatted(CLINICAL_STATUSES, pick(List.of("active", "resolved")))
                + time("recordedDate");
    }

    private String medication() {
        String drug = "'medicationCodeableConcept':{'text':'%s'},'status':'%s',"
                .formatted(pick(DRUGS), pick(List.of("active", "active", "stopped", "completed", "on-hold")));
        String dosage = "[{'text':'%d mg daily'}]".formatted(1 + random.nextInt(2));
        if (random.nextBoolean()) {
            return drug + "'resourceType':'MedicationStatement','dosage':" + dosage + time("dateAsserted");
        }
        List<Step> orders =
                steps.stream().filter(step -> step.resource.has("intent")).toList();
        String prior = orders.isEmpty() || random.nextBoolean()
                ? ""
                : ",'priorPrescription':{'reference':'MedicationRequest/%s'}"
                        .formatted(pick(orders).text("/id"));
        return drug + "'resourceType':'MedicationRequest','intent':'order','dosageInstruction':" + dosage
                + time("authoredOn") + prior;
    }

    private String result(int index) {
        return "'resourceType':'Observation','code':{'text':'%s'},".formatted(pick(List.of("Lipase", "Amylase")))
                + "'status':'%s',".formatted(pick(List.of("final", "final", "preliminary", "corrected", "cancelled")))
                + "'specimen':{'display':'%s'},".formatted(pick(List.of("Serum", "Urine")))
                + "'interpretation':[{'text':'%s'}],".formatted(pick(List.of("Panic", "Normal")))
                + "'valueQuantity':{'value':%d,'unit':'U/L'}".formatted(100 + index)
                + time("effectiveDateTime");
    }

    private String time(String element) {
        String time = pick(TIMES);
        return time.isEmpty() ? "" : ",'%s':'%s'".formatted(element, time);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

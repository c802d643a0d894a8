package health.countersign.chart.reading;

import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A code with its display text. Both come from one Coding, because the Codings and the text of a CodeableConcept can
 * differ in meaning.
 *
 * @param system the R4 name of the code system
 */
public record CodedTerm(String system, String code, String display) {
    private static final int MAX_CODINGS = 10;
    private static final Pattern CODE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,19}");
    private static final Pattern DISPLAY = Pattern.compile("\\P{C}{1,200}");

    /** Returns the terms of a CodeableConcept's first ten Codings, if they have a plain code and a short display. */
    public static List<CodedTerm> of(JsonNode concept) {
        return Codings.realCodings(concept).stream()
                .limit(MAX_CODINGS)
                .map(coding -> new CodedTerm(
                        Codings.systemOf(coding),
                        text(coding, "code"),
                        text(coding, "display").strip()))
                .filter(term -> CODE.matcher(term.code).matches()
                        && DISPLAY.matcher(term.display).matches()
                        && !term.display.equals(term.code))
                .distinct()
                .toList();
    }
}

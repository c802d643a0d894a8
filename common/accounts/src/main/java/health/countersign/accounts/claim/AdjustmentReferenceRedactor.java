package health.countersign.accounts.claim;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds other patients' data in a ClaimResponse that came from an X12 835. The reference of a provider-level adjustment
 * (PLB03-2) often has the account number and the name of a patient whose earlier claim was overpaid. A reference is
 * therefore acceptable only if it concerns the patient of the response, or no patient.
 */
public final class AdjustmentReferenceRedactor {
    /** The text that replaces a reference that may name another patient. */
    public static final String WITHHELD = "ASK PAYER";

    /** A shorter reference can hold neither a name nor an account number that identifies somebody. */
    private static final int MIN_IDENTIFYING_LENGTH = 3;

    private static final String FORWARD_BALANCE = "FB";
    private static final Pattern ADJUSTMENT = Pattern.compile("PLB(?:\\*[^*]*+){2}\\*([^*:]*+):([^*]*+)");

    private final JsonNode response;

    public AdjustmentReferenceRedactor(JsonNode response) {
        this.response = response;
    }

    /** Returns the redacted text of each segment that may name another patient, by its JSON pointer. */
    public Map<String, String> redactions() {
        Map<String, String> redactions = new HashMap<>();
        String check = elements("TRN*", 2).findFirst().orElse("");
        Set<String> own = Stream.of(Stream.of(check, WITHHELD), elements("CLP*", 1, 7), elements("NM1*QC*", 3, 4, 9))
                .flatMap(values -> values)
                .collect(Collectors.toSet());
        JsonNode extensions = response.path("extension");
        for (int index = 0; index < extensions.size(); index++) {
            String segment = extensions.path(index).path("valueString").asText();
            Matcher plb = ADJUSTMENT.matcher(segment);
            if (plb.lookingAt() && !isAcceptable(plb.group(1), upperCase(plb.group(2)), check, own)) {
                redactions.put(
                        "/extension/" + index + "/valueString",
                        segment.substring(0, plb.start(2)) + WITHHELD + segment.substring(plb.end(2)));
            }
        }
        return redactions;
    }

    private static boolean isAcceptable(String reason, String reference, String check, Set<String> own) {
        // A forward balance refers to an earlier check, whose number differs from this check's only in its digits.
        return reference.length() < MIN_IDENTIFYING_LENGTH
                || own.contains(reference)
                || own.containsAll(List.of(reference.split("[\\s,/]+", -1)))
                || (reason.equals(FORWARD_BALANCE)
                        && reference.replaceAll("\\d", "0").equals(check.replaceAll("\\d", "0")));
    }

    /** Returns some elements, in uppercase, of the first segment that starts with a prefix. */
    private Stream<String> elements(String prefix, int... positions) {
        List<String> elements = X12Extension.SEGMENT
                .in(response)
                .map(extension -> extension.path("valueString").asText())
                .filter(segment -> segment.startsWith(prefix))
                .findFirst()
                .map(segment -> List.of(upperCase(segment).split("\\*", -1)))
                .orElse(List.of());
        return IntStream.of(positions)
                .filter(position -> position < elements.size())
                .mapToObj(elements::get);
    }

    private static String upperCase(String text) {
        return text.toUpperCase(Locale.ROOT);
    }
}

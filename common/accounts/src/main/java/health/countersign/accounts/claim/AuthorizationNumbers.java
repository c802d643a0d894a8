package health.countersign.accounts.claim;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The prior authorization numbers that a bill states. A Claim has an element only for those of the whole claim. The
 * number of one item is in a PAS extension, or in the copy of its line's REF*G1 segment.
 */
public final class AuthorizationNumbers {
    private static final String EXTENSION =
            "http://hl7.org/fhir/us/davinci-pas/StructureDefinition/extension-authorizationNumber";

    /** A segment with REF04 does not match, because it has the number of another payer. */
    private static final Pattern SEGMENT = Pattern.compile("REF\\*G1\\*([^*]++)\\*{0,2}");

    private final JsonNode claim;
    private final List<String> ofClaim;
    private final Map<String, List<String>> bySegmentPath = new HashMap<>();

    public AuthorizationNumbers(JsonNode claim) {
        this.claim = claim;
        this.ofClaim = distinct(
                Payer.focalInsurance(claim).path("preAuthRef").valueStream().map(JsonNode::asText));
        for (JsonNode info : claim.path("supportingInfo")) {
            JsonNode category = info.at("/category/coding/0");
            Matcher segment = SEGMENT.matcher(info.path("valueString").asText());
            if (category.path("system").asText().equals(X12Extension.BASE + "segment") && segment.matches()) {
                bySegmentPath
                        .computeIfAbsent(category.path("code").asText(), path -> new ArrayList<>())
                        .add(segment.group(1));
            }
        }
    }

    /** Returns the numbers that apply to an item: its own, or else those of the whole claim. */
    public List<String> of(JsonNode item) {
        List<String> own = statedBy(item);
        return own.isEmpty() ? ofClaim : own;
    }

    /** Returns the numbers that are stated for this item alone. */
    public List<String> statedBy(JsonNode item) {
        String path = "line-" + item.path("sequence").asText() + "/REF-G1";
        return distinct(Stream.concat(
                item.path("extension")
                        .valueStream()
                        .filter(extension -> extension.path("url").asText().equals(EXTENSION))
                        .map(extension -> extension.path("valueString").asText()),
                bySegmentPath.getOrDefault(path, List.of()).stream()));
    }

    /** Returns the numbers of the claim and of all its items. */
    public List<String> all() {
        return distinct(Stream.concat(
                ofClaim.stream(), claim.path("item").valueStream().flatMap(item -> statedBy(item).stream())));
    }

    private static List<String> distinct(Stream<String> numbers) {
        return numbers.map(String::strip)
                .filter(number -> !number.isEmpty())
                .distinct()
                .toList();
    }
}

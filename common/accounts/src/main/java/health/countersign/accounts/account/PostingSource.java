package health.countersign.accounts.account;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;

/**
 * The resource from which a posting is derived.
 *
 * @param reference the resource, as {@code Type/id}
 * @param date the day that the resource states, in ISO 8601; empty if it states none
 * @param check the number of the check or funds transfer; empty if the resource states no number
 */
public record PostingSource(String reference, String date, String check) {
    /** Returns the source for a claim, a claim response or a payment. */
    static PostingSource of(JsonNode resource) {
        return new PostingSource(
                reference(resource),
                firstText(resource, "/payment/date", "/paymentDate", "/created", "/meta/lastUpdated")
                        .split("T", -1)[0],
                firstText(resource, "/payment/identifier/value", "/paymentIdentifier/value"));
    }

    /** Returns the source for a version that cancels or changes a resource. Its day is the day of its arrival. */
    static PostingSource ofWithdrawal(JsonNode version) {
        return new PostingSource(
                reference(version),
                firstText(version, "/meta/lastUpdated", "/created").split("T", -1)[0],
                "");
    }

    /** Returns this source, with the date of the other one if that is later. */
    PostingSource notBefore(PostingSource other) {
        return date.compareTo(other.date) < 0 ? new PostingSource(reference, other.date, check) : this;
    }

    private static String reference(JsonNode resource) {
        return resource.path("resourceType").asText() + "/"
                + resource.path("id").asText();
    }

    private static String firstText(JsonNode resource, String... pointers) {
        return Stream.of(pointers)
                .map(pointer -> resource.at(pointer).asText())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }
}

package health.countersign.fhir.search;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * All searchable values of one resource, encoded as one string. Each value has its own {@code parameter=value} line.
 * The format of the value depends on the parameter type:
 *
 * <ul>
 *   <li>token: the code, a tab and the system
 *   <li>reference: {@code Type/id}
 *   <li>date: the start and end in milliseconds
 *   <li>quantity: the bounds and the unit
 *   <li>string: the unchanged string
 * </ul>
 */
public record IndexedSearchValues(String text) {
    private static final int MAX_LENGTH = 300;
    static final char TAB = '\t';
    static final String ID = "_id";
    static final String LAST_UPDATED = "_lastUpdated";
    private static final Pattern UNSAFE_CHARACTERS = Pattern.compile("[\\p{Cc}\\p{Cs}]");
    private static final Set<String> NOT_TEXT = Set.of("use", "type", "period", "id", "extension");

    /**
     * Extracts the values of a resource's search parameters. The result is empty if the resource's type is not
     * searchable.
     */
    public static IndexedSearchValues of(JsonNode resource) {
        Set<String> lines = new LinkedHashSet<>();
        for (SearchParameter parameter : SearchParameterRegistry.r4()
                .of(resource.path("resourceType").asText(""))
                .values()) {
            parameter.find(
                    resource,
                    node -> values(parameter.kind(), node)
                            .forEach(value -> lines.add("\n" + parameter.name() + "=" + value)));
        }
        return new IndexedSearchValues(String.join("", lines));
    }

    /**
     * Returns the search values for a resource's {@code _id} and {@code _lastUpdated}.
     *
     * @param changed the last update time in milliseconds since 1970
     */
    public static IndexedSearchValues ofMetadata(String id, long changed) {
        return new IndexedSearchValues("\n%s=%s\n%s=%s"
                .formatted(ID, toStored(id), LAST_UPDATED, new DateInterval(changed, changed + 1).encode()));
    }

    /** Returns a sort key for the smallest value of a parameter, or an empty string if it has no value. */
    public String minSortKey(SearchParameter parameter) {
        return of(parameter.name()).stream()
                .map(value -> switch (parameter.kind()) {
                    case DATE ->
                        HexFormat.of().toHexDigits(DateInterval.decode(value).low() ^ Long.MIN_VALUE);
                    case QUANTITY -> QuantityInterval.decode(value).sortKey();
                    default -> SearchValueSyntax.fold(value);
                })
                .min(Comparator.naturalOrder())
                .orElse("");
    }

    boolean has(String parameter) {
        return text.contains("\n" + parameter + "=");
    }

    /** Returns whether any value of this parameter matches the predicate. */
    boolean anyMatch(String parameter, Predicate<String> predicate) {
        String prefix = "\n" + parameter + "=";
        int at = text.indexOf(prefix);
        while (at >= 0) {
            int end = text.indexOf('\n', at + 1);
            if (predicate.test(text.substring(at + prefix.length(), end < 0 ? text.length() : end))) {
                return true;
            }
            at = end < 0 ? -1 : text.indexOf(prefix, end);
        }
        return false;
    }

    /** Returns the values of a parameter. */
    public List<String> of(String parameter) {
        List<String> values = new ArrayList<>();
        anyMatch(parameter, value -> !values.add(value));
        return values;
    }

    private static Stream<String> values(SearchParamType kind, JsonNode node) {
        return switch (kind) {
            case TOKEN -> tokens(node);
            case REFERENCE -> references(node);
            case URI -> Stream.of(node.asText("")).filter(uri -> !uri.isEmpty()).map(IndexedSearchValues::toStored);
            case STRING -> strings(node);
            case QUANTITY -> QuantityInterval.fromElement(node).stream().map(QuantityInterval::encode);
            case DATE -> DateInterval.fromElement(node).map(DateInterval::encode);
        };
    }

    private static Stream<String> tokens(JsonNode node) {
        if (node.isValueNode()) {
            return Stream.of(toStored(node.asText()));
        }
        JsonNode codings = node.path("coding");
        if (codings.isArray()) {
            return codings.valueStream().flatMap(IndexedSearchValues::tokens);
        }
        String code = node.path("code").asText(node.path("value").asText(""));
        return code.isEmpty()
                ? Stream.empty()
                : Stream.of(token(node.path("system").asText(""), code));
    }

    static String token(String system, String code) {
        return toStored(code) + TAB + toStored(system);
    }

    private static Stream<String> references(JsonNode node) {
        String reference =
                node.isTextual() ? node.textValue() : node.path("reference").asText("");
        return reference.isEmpty() || reference.startsWith("#") ? Stream.empty() : Stream.of(reference(reference));
    }

    /** Returns a FHIR reference without its {@code /_history/} version suffix. */
    static String reference(String text) {
        int version = text.indexOf("/_history/");
        return toStored(version < 0 ? text : text.substring(0, version));
    }

    private static Stream<String> strings(JsonNode node) {
        if (node.isTextual()) {
            String text = node.textValue();
            return Stream.of(sanitize(text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) : text));
        }
        return node.isObject()
                ? node.properties().stream()
                        .filter(field -> !NOT_TEXT.contains(field.getKey()))
                        .flatMap(field -> strings(field.getValue()))
                : node.valueStream().flatMap(IndexedSearchValues::strings);
    }

    /** Sanitizes a value, and replaces it with its SHA-256 digest if it is too long to store. */
    static String toStored(String value) {
        String line = sanitize(value);
        if (line.length() <= MAX_LENGTH) {
            return line;
        }
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(line.getBytes(StandardCharsets.UTF_8));
            return "sha256:" + HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JVM", e);
        }
    }

    /**
     * Replaces each control character and unpaired surrogate with a space, because some databases reject these
     * characters.
     */
    static String sanitize(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) >= 127) {
                return UNSAFE_CHARACTERS.matcher(text).replaceAll(" ");
            }
        }
        return text;
    }
}

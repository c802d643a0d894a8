package health.countersign.platform.http;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.function.Uncheck;

/** JSON support for tests: builds JSON from JavaScript-style literals and reads it with JSON pointers. */
public final class JsonTemplates {
    private static final Pattern STRING_OR_PLACEHOLDER = Pattern.compile("'[^']*'|\\?");
    private static final JsonMapper LENIENT = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .build();

    private JsonTemplates() {}

    /**
     * Parses a template such as <code>{status: 'final', code: {text: ?}}</code>, replacing each ? with the next value.
     */
    public static JsonObject json(String template, Object... values) {
        Iterator<Object> next = Arrays.asList(values).iterator();
        String text = STRING_OR_PLACEHOLDER
                .matcher(template)
                .replaceAll(found ->
                        Matcher.quoteReplacement(found.group().equals("?") ? Json.encode(next.next()) : found.group()));
        if (next.hasNext()) {
            throw new IllegalArgumentException("more values than gaps: " + template);
        }
        return new JsonObject(Uncheck.get(() -> LENIENT.readTree(text)).toString());
    }

    /** Returns the value at a pointer such as {@code /entry/0/resource}, or null if there is none. */
    public static Object at(Object json, String pointer) {
        return JsonPointer.from(pointer).queryJson(json);
    }

    public static String textAt(Object json, String pointer) {
        return (String) at(json, pointer);
    }

    public static JsonObject objectAt(Object json, String pointer) {
        return (JsonObject) require(json, pointer);
    }

    public static JsonArray arrayAt(Object json, String pointer) {
        return (JsonArray) require(json, pointer);
    }

    /** Returns the objects of the array at a pointer. */
    public static List<JsonObject> objects(Object json, String pointer) {
        return objects(arrayAt(json, pointer));
    }

    public static List<JsonObject> objects(JsonArray array) {
        return array.stream().map(JsonObject.class::cast).toList();
    }

    /** Returns the given string field of each object. */
    public static List<String> texts(JsonArray array, String field) {
        return objects(array).stream().map(each -> each.getString(field)).toList();
    }

    private static Object require(Object json, String pointer) {
        Object found = at(json, pointer);
        if (found == null) {
            throw new AssertionError("nothing at " + pointer + " in " + json);
        }
        return found;
    }
}

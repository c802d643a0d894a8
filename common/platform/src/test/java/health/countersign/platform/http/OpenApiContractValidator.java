package health.countersign.platform.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import io.vertx.json.schema.Draft;
import io.vertx.json.schema.JsonSchema;
import io.vertx.json.schema.JsonSchemaOptions;
import io.vertx.json.schema.OutputFormat;
import io.vertx.json.schema.OutputUnit;
import io.vertx.json.schema.Validator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Validates requests and responses against an OpenAPI document. Undocumented fields also count as violations. */
public final class OpenApiContractValidator {
    private static final JsonSchemaOptions OPTIONS = new JsonSchemaOptions()
            .setBaseUri("https://countersign.health/")
            .setDraft(Draft.DRAFT202012)
            .setOutputFormat(OutputFormat.Basic);

    private final JsonObject document;
    private final Map<JsonObject, Validator> validators = new ConcurrentHashMap<>();

    public OpenApiContractValidator(ObjectNode document) {
        this.document = new JsonObject(document.toString());
        makeStrict(this.document);
    }

    /**
     * Validates a value against one of the document's schemas. Returns the violation, or empty if the value is valid.
     */
    public Optional<String> findViolation(String schema, Object value) {
        return validate(new JsonObject().put("$ref", "#/components/schemas/" + schema), value);
    }

    /** Validates a response. Returns the violation, or empty if the document fully describes the response. */
    public Optional<String> findViolation(String method, String path, int status, String contentType, Buffer body) {
        Optional<JsonObject> operation = operation(method, path);
        if (operation.isEmpty()) {
            return Optional.of("no such operation").filter(violation -> status != 404 && status != 405);
        }
        JsonObject responses = operation.get().getJsonObject("responses");
        JsonObject response =
                resolve(responses.getJsonObject(String.valueOf(status), responses.getJsonObject("default")));
        if (!response.containsKey("content")) {
            return Optional.of("no content").filter(violation -> body != null);
        }
        String type = String.valueOf(contentType).split(";", -1)[0];
        JsonObject mediaType = response.getJsonObject("content").getJsonObject(type);
        if (mediaType == null) {
            return Optional.of("no " + contentType);
        }
        Object value = type.equals("text/csv") ? body.toString() : Json.decodeValue(body);
        if (status >= 400 && !response.getString("description").contains("`" + code(value) + "`")) {
            return Optional.of("no code " + code(value));
        }
        return validate(mediaType.getJsonObject("schema"), value);
    }

    /** Returns the query parameters of each path's GET operation. */
    public Map<String, List<JsonObject>> queries() {
        JsonObject paths = document.getJsonObject("paths");
        Map<String, List<JsonObject>> queries = new TreeMap<>();
        for (String path : paths.fieldNames()) {
            JsonObject read = paths.getJsonObject(path).getJsonObject("get", new JsonObject());
            queries.put(
                    path,
                    read.getJsonArray("parameters", new JsonArray()).stream()
                            .map(parameter -> resolve((JsonObject) parameter))
                            .filter(parameter -> parameter.getString("in").equals("query"))
                            .toList());
        }
        return queries;
    }

    /** Returns whether this text is a valid value for the parameter. List values are comma-separated. */
    public boolean accepts(JsonObject parameter, String text) {
        JsonObject schema = parameter.getJsonObject("schema");
        if ("array".equals(schema.getValue("type"))) {
            return validate(schema, new JsonArray(List.of(text.split(",", -1)))).isEmpty();
        }
        boolean isNumber = "integer".equals(schema.getValue("type")) && text.matches("-?\\d+");
        return validate(schema, isNumber ? (Object) Long.valueOf(text) : text).isEmpty();
    }

    private static String code(Object problem) {
        return ((JsonObject) problem).getString("code");
    }

    private Optional<JsonObject> operation(String method, String path) {
        JsonObject paths = document.getJsonObject("paths");
        return paths.fieldNames().stream()
                .filter(template -> path.matches(template.replaceAll("\\{\\w+}", "[^/]+")))
                .map(template -> paths.getJsonObject(template).getJsonObject(method.toLowerCase(Locale.ROOT)))
                .findFirst();
    }

    private JsonObject resolve(JsonObject part) {
        String reference = part.getString("$ref");
        return reference == null
                ? part
                : (JsonObject) JsonPointer.from(reference.substring(1)).queryJson(document);
    }

    private Optional<String> validate(JsonObject schema, Object value) {
        OutputUnit result = validators.computeIfAbsent(schema, this::validator).validate(value);
        return result.getValid() ? Optional.empty() : Optional.of(String.valueOf(result.toJson()));
    }

    private Validator validator(JsonObject schema) {
        JsonObject whole = schema.copy().put("components", document.getJsonObject("components"));
        return Validator.create(JsonSchema.of(whole), OPTIONS);
    }

    /**
     * Makes the schemas reject undocumented fields. Real clients must tolerate new fields, but the tests should detect
     * any field that the OpenAPI document omits.
     */
    private static void makeStrict(Object node) {
        if (node instanceof JsonArray list) {
            list.forEach(OpenApiContractValidator::makeStrict);
        } else if (node instanceof JsonObject object) {
            object.forEach(member -> {
                makeStrict(member.getValue());
                if (member.getKey().equals("schema") || member.getKey().equals("items")) {
                    forbidUnknownFields(member.getValue());
                } else if (member.getKey().equals("properties")) {
                    ((JsonObject) member.getValue()).forEach(property -> forbidUnknownFields(property.getValue()));
                }
            });
        }
    }

    private static void forbidUnknownFields(Object schema) {
        ((JsonObject) schema).put("unevaluatedProperties", false);
    }
}

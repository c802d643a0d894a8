package health.countersign.fhir;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Base64;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Applies a JSON Patch or a FHIRPath Patch to a resource. Untouched values are preserved, including the digits of
 * numbers.
 */
public final class ResourcePatcher {
    private static final int MAX_OPERATIONS = 1_000;

    private ResourcePatcher() {}

    /**
     * Returns the patched resource. The caller must check that the result is valid FHIR.
     *
     * @param patch a JSON Patch, the Parameters resource of a FHIRPath Patch, or a Binary that contains a JSON Patch as
     *     used in Bundles
     * @throws PatchException if an operation cannot be applied, or changes the resource's type or id
     */
    public static byte[] apply(byte[] patch, byte[] resource) {
        JsonNode operations = unwrapBinary(read(patch));
        try {
            JsonNode before = LosslessJson.read(resource);
            JsonNode after = applyOperations(operations, before.deepCopy());
            if (!Stream.of("resourceType", "id")
                    .allMatch(name -> before.path(name).equals(after.path(name)))) {
                throw PatchException.notApplicable("A patch cannot change the type or the id of a resource.");
            }
            return LosslessJson.write(after);
        } catch (IOException tooDeep) {
            throw tooDeep();
        }
    }

    static PatchException tooDeep() {
        return PatchException.notApplicable(
                "The resource is not valid JSON, or exceeds the limit of 64 nesting levels.");
    }

    private static JsonNode applyOperations(JsonNode patch, JsonNode resource) {
        if (patch.isArray()) {
            JsonPatch document = new JsonPatch(resource);
            forEachOperation(patch, document::apply);
            return document.result();
        }
        JsonNode operations = patch.path("parameter");
        if (!patch.path("resourceType").asText().equals("Parameters")
                || !(operations.isArray() || operations.isMissingNode())) {
            throw PatchException.malformed(
                    "The patch must be a JSON Patch (an array) or a FHIRPath Patch (a Parameters resource).");
        }
        forEachOperation(operations, new FhirPathPatch(FhirPathElement.of((ObjectNode) resource))::apply);
        return resource;
    }

    private static void forEachOperation(JsonNode operations, Consumer<JsonNode> action) {
        if (operations.size() > MAX_OPERATIONS) {
            throw PatchException.malformed("The patch exceeds the limit of " + MAX_OPERATIONS + " operations.");
        }
        for (int index = 0; index < operations.size(); index++) {
            try {
                action.accept(operations.get(index));
            } catch (PatchException failed) {
                throw failed.atOperation(index);
            }
        }
    }

    private static JsonNode unwrapBinary(JsonNode patch) {
        if (!patch.path("resourceType").asText().equals("Binary")) {
            return patch;
        }
        try {
            return read(Base64.getMimeDecoder().decode(patch.path("data").asText()));
        } catch (IllegalArgumentException invalid) {
            throw PatchException.malformed("Binary.data must contain a base64-encoded JSON Patch.");
        }
    }

    private static JsonNode read(byte[] patch) {
        try {
            return LosslessJson.read(patch);
        } catch (IOException invalid) {
            throw PatchException.malformed(
                    "The patch must be valid JSON with no duplicate fields and at most 64 nesting levels.");
        }
    }
}

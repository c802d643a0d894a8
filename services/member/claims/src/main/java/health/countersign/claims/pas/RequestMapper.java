package health.countersign.claims.pas;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.authorization.PasExtension;
import health.countersign.fhir.value.FhirJson;
import health.countersign.fhir.value.FieldPath;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.FhirJsonCodec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Extracts the codes, dates and providers of a request Bundle into the Claim that is stored. The billing office reads
 * that Claim, so only listed elements are copied. Notes, documents and unknown extensions stay in the evidence.
 */
final class RequestMapper {
    private static final int MAX_BYTES = 256 * 1024;
    private static final String CANCELLED = PasExtension.INFO_CANCELED.url();
    private static final Set<String> CANCELLED_SPELLINGS =
            Set.of(CANCELLED, Extensions.pas("infoCancelled"), Extensions.pas("itemCancelled"));
    private static final List<String> FIELDS = List.of(
            "resourceType",
            "extension",
            "modifierExtension",
            "identifier",
            "type",
            "subType",
            "use",
            "billablePeriod",
            "provider",
            "priority",
            "facility",
            "careTeam",
            "diagnosis",
            "procedure",
            "item",
            "total");
    private static final Set<String> OMITTED_FIELDS = Set.of("informationSequence", "encounter", "udi", "assigner");
    private static final Set<String> EXTENSIONS = Stream.of(
                    "levelOfServiceCode",
                    "TransmissionIdentifiers",
                    "certificationType",
                    "serviceItemRequestType",
                    "itemTraceNumber",
                    "authorizationNumber",
                    "administrationReferenceNumber",
                    "productOrServiceCodeEnd",
                    "infoChanged",
                    "careTeamClaimScope",
                    "epsdtIndicator",
                    "revenueUnitRateLimit",
                    "nursingHomeLevelOfCare",
                    "nursingHomeResidentialStatus",
                    "identifierSubDepartment",
                    "identifierJurisdiction")
            .map(Extensions::pas)
            .collect(Collectors.toUnmodifiableSet());
    private static final Set<String> DATE_CATEGORIES = Set.of("patientEvent", "admissionDates", "dischargeDates");
    private static final FieldPath CODE = FieldPath.of("code|codeCodeableConcept|medicationCodeableConcept");
    private static final FieldPath QUANTITY = FieldPath.of("quantityQuantity|dispenseRequest.quantity");
    private static final FieldPath PERIOD = FieldPath.of("occurrencePeriod|occurrenceTiming.repeat.boundsPeriod");

    private final PasBundle bundle;
    /** The size so far. It is checked while copying, because many items can refer to one large resource. */
    private long size;

    private RequestMapper(PasBundle bundle) {
        this.bundle = bundle;
    }

    /** Returns the Claim without the elements that depend on the card, such as the patient and the insurer. */
    static ObjectNode map(PasBundle bundle, RequestSource source) {
        ObjectNode request = new RequestMapper(bundle).copyClaim();
        request.put("status", bundle.claim().path("status").asText().equals("cancelled") ? "cancelled" : "active");
        request.path("item").forEach(PasClaimValidator::requireBillable);
        source.addTo(request);
        requireSize(FhirJsonCodec.bytes(request).length);
        return request;
    }

    private ObjectNode copyClaim() {
        JsonNode sent = bundle.claim();
        ObjectNode claim = sent.<ObjectNode>deepCopy().retain(FIELDS);
        if (!claim.has("item")) {
            codeOf(sent.path("prescription"))
                    .ifPresent(code -> claim.putArray("item")
                            .addObject()
                            .put("sequence", 1)
                            .set("productOrService", code));
        }
        claim.path("item").forEach(item -> completeItem((ObjectNode) item));
        for (String field : List.of("diagnosis", "procedure")) {
            claim.path(field).forEach(element -> replaceWithCode((ObjectNode) element, field));
        }
        sent.path("supportingInfo")
                .valueStream()
                .filter(info -> DATE_CATEGORIES.contains(
                        info.at("/category/coding/0/code").asText()))
                .forEach(info -> claim.withArrayProperty("supportingInfo")
                        .add(info.<ObjectNode>deepCopy()
                                .retain("modifierExtension", "sequence", "category", "timingDate", "timingPeriod")));
        return (ObjectNode) copy(claim);
    }

    /** Takes the code, quantity and period that an item lacks from the order that it refers to. */
    private void completeItem(ObjectNode item) {
        JsonNode reference =
                FhirJson.extension(item, Extensions.pas("requestedService")).path("valueReference");
        JsonNode order = bundle.resolve(reference).resource();
        if (item.at("/productOrService/coding/0/code").asText("not-applicable").equals("not-applicable")) {
            codeOf(reference).ifPresent(code -> item.set("productOrService", code));
        }
        QUANTITY.first(order).ifPresent(quantity -> item.putIfAbsent("quantity", quantity));
        if (!item.has("servicedDate")) {
            PERIOD.first(order).ifPresent(period -> item.putIfAbsent("servicedPeriod", period));
        }
    }

    private Optional<JsonNode> codeOf(JsonNode reference) {
        JsonNode resource = bundle.resolve(reference).resource();
        return CODE.first(resource)
                .or(() -> CODE.first(
                        bundle.resolve(resource.path("medicationReference")).resource()));
    }

    /** Reduces a diagnosis or a procedure to its codes, because its text can be a clinical note. */
    private void replaceWithCode(ObjectNode element, String field) {
        JsonNode concept = codeOf(element.path(field + "Reference")).orElse(element.path(field + "CodeableConcept"));
        element.remove(field + "Reference");
        ObjectNode coded = element.putObject(field + "CodeableConcept");
        if (concept.has("coding")) {
            coded.set("coding", concept.get("coding"));
        } else {
            coded.put("text", "Not coded in the request");
        }
    }

    /** Copies an element, makes its references logical, and omits the parts that are or become empty. */
    private JsonNode copy(JsonNode node) {
        size += 1 + node.asText().length();
        requireSize(size);
        if (node.path("reference").isTextual()) {
            return copy(SourceResource.of(bundle, node).toLogicalReference());
        }
        if (node.isArray()) {
            return JsonNodeFactory.instance
                    .arrayNode()
                    .addAll(node.valueStream()
                            .map(this::copy)
                            .filter(RequestMapper::hasContent)
                            .toList());
        }
        if (!node.isObject()) {
            return node;
        }
        ObjectNode result = JsonNodeFactory.instance.objectNode();
        node.forEachEntry((name, value) -> {
            size += name.length() + value.size();
            JsonNode copied = copy(select(node, name, value));
            if (hasContent(copied)) {
                result.set(name, copied);
            }
        });
        return result;
    }

    private static boolean hasContent(JsonNode node) {
        return node.isValueNode() || !node.isEmpty();
    }

    /** Returns the part of a field's value that is stored. */
    private static JsonNode select(JsonNode parent, String name, JsonNode value) {
        ArrayNode selected = JsonNodeFactory.instance.arrayNode();
        if (name.equals("extension") && !parent.has("url")) {
            return selected.addAll(value.valueStream()
                    .filter(each -> EXTENSIONS.contains(each.path("url").asText()))
                    .toList());
        }
        if (name.equals("modifierExtension")) {
            return selected.addAll(
                    value.valueStream().map(RequestMapper::mapModifier).toList());
        }
        return OMITTED_FIELDS.contains(name) ? selected : value;
    }

    private static JsonNode mapModifier(JsonNode extension) {
        String url = extension.path("url").asText();
        if (!CANCELLED_SPELLINGS.contains(url)) {
            throw Problems.malformed(
                    "The Claim has the modifier extension '%.200s', which this server does not support."
                            .formatted(url));
        }
        return extension.<ObjectNode>deepCopy().put("url", CANCELLED);
    }

    private static void requireSize(long bytes) {
        if (bytes > MAX_BYTES) {
            throw Problems.tooLarge(
                    "The items, codes and providers of the Claim exceed the limit of 256 KiB. Split the request.");
        }
    }
}

package health.countersign.clinical.cds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.clinical.warning.rules.WarningEvaluator;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses the body of a hook call, and checks that all of its parts are about one patient. */
final class HookRequestParser {
    private static final int MAX_ORDERS = 250;
    private static final String TYPE = "resourceType";
    private static final String PATIENT = "Patient";
    private static final Pattern USER =
            Pattern.compile("(Practitioner|PractitionerRole|Patient|RelatedPerson)/[\\w.-]{1,128}");

    private final Hook hook;
    private final JsonNode body;
    private final JsonNode context;
    private final Map<String, JsonNode> resources = new HashMap<>();

    private HookRequestParser(Hook hook, JsonNode body) {
        this.hook = hook;
        this.body = body;
        this.context = body.path("context");
    }

    /**
     * Parses a call.
     *
     * @throws ProblemException 400 if the call is invalid, 403 if its user is not a clinician, 412 if its prefetch has
     *     no Patient
     */
    static HookRequest parse(Hook hook, JsonNode body) {
        return new HookRequestParser(hook, body).parse();
    }

    private HookRequest parse() {
        if (!body.path("hook").asText().equals(hook.id())) {
            throw Problems.malformed("'hook' must be '%s' for this service.".formatted(hook.id()));
        }
        requireText(body.path("hookInstance"), "hookInstance");
        String patientId = requireText(context.path("patientId"), "context.patientId");
        String user = user();
        body.path("prefetch").forEach(this::register);
        JsonNode patient = patient(patientId);
        if (hook == Hook.PATIENT_VIEW) {
            return new HookRequest(hook, user, patient, List.of(), 0, resources);
        }
        List<JsonNode> entries = draftEntries(patientId);
        Map<Boolean, List<JsonNode>> bySelection =
                entries.stream().collect(Collectors.partitioningBy(selector(entries)));
        List<ObjectNode> others = orders(bySelection.get(false));
        List<ObjectNode> orders = Stream.concat(others.stream(), orders(bySelection.get(true)).stream())
                .toList();
        if (orders.size() > MAX_ORDERS) {
            throw Problems.malformed("'context.draftOrders' has more than %d orders to check. Send fewer in one call."
                    .formatted(MAX_ORDERS));
        }
        return new HookRequest(hook, user, patient, orders, others.size(), resources);
    }

    private static String requireText(JsonNode value, String name) {
        if (!value.isTextual() || value.asText().isBlank()) {
            throw Problems.malformed("'%s' is required and must be a string.".formatted(name));
        }
        return value.asText();
    }

    /** A client has the access of staff. Its portal users, such as a teenager's parent, must not inherit it. */
    private String user() {
        String user = HookRequest.relative(requireText(context.path("userId"), "context.userId"));
        if (!USER.matcher(user).matches()) {
            throw Problems.malformed("'context.userId' must be a reference, such as Practitioner/123.");
        }
        if (!user.startsWith("Practitioner")) {
            throw Problems.forbidden("This service is for clinicians."
                    + " 'context.userId' must name a Practitioner or a PractitionerRole.");
        }
        return user;
    }

    /** Makes a resource, or the entries of a Bundle, available as the targets of references. */
    private void register(JsonNode resource) {
        resources.put(HookRequest.nameOf(resource), resource);
        for (JsonNode entry : resource.path("entry")) {
            namesOf(entry).forEach(name -> resources.put(name, entry.path("resource")));
        }
    }

    private static Stream<String> namesOf(JsonNode entry) {
        return Stream.of(
                        HookRequest.nameOf(entry.path("resource")),
                        entry.path("fullUrl").asText())
                .filter(name -> !name.isEmpty());
    }

    /** Accepts the Patient under any key, because an operator can register the prefetch template under another one. */
    private JsonNode patient(String id) {
        JsonNode requested = body.path("prefetch").path(Hook.PATIENT_KEY);
        JsonNode patient = isPatient(requested) ? requested : resources.getOrDefault(PATIENT + "/" + id, requested);
        if (!isPatient(patient)) {
            throw new ProblemException(
                    412,
                    "prefetch-missing",
                    "Patient not prefetched",
                    "The prefetch must contain the Patient of 'context.patientId' under the key 'patient'."
                            + " This service never calls the client's FHIR server.");
        }
        if (patient.has("id") && !patient.path("id").asText().equals(id)) {
            throw Problems.malformed("The id of the prefetched Patient differs from 'context.patientId'.");
        }
        return R4Converter.patient((ObjectNode) patient).without(List.of("id", "link"));
    }

    private static boolean isPatient(JsonNode resource) {
        return resource.path(TYPE).asText().equals(PATIENT);
    }

    private List<JsonNode> draftEntries(String patientId) {
        JsonNode bundle = context.path("draftOrders");
        JsonNode entries = bundle.path("entry");
        boolean isValid = bundle.path(TYPE).asText().equals("Bundle")
                && (entries.isArray() || entries.isMissingNode())
                && entries.valueStream()
                        .allMatch(entry -> entry.path("resource").path(TYPE).isTextual());
        if (!isValid) {
            throw Problems.malformed("'context.draftOrders' must be a Bundle with a resource in each entry.");
        }
        register(bundle);
        for (int index = 0; index < entries.size(); index++) {
            if (!isFor(patientId, entries.get(index).path("resource"))) {
                throw Problems.malformed(
                        "'context.draftOrders.entry[%d]' is not for the patient in 'context.patientId'."
                                .formatted(index));
            }
        }
        return entries.valueStream().toList();
    }

    private boolean isFor(String patientId, JsonNode order) {
        return Stream.of("subject", "patient")
                .map(field -> order.path(field).path("reference").asText())
                .filter(reference -> !reference.isEmpty())
                .map(reference -> resources.containsKey(reference)
                        ? HookRequest.nameOf(resources.get(reference))
                        : HookRequest.relative(reference))
                .allMatch((PATIENT + "/" + patientId)::equals);
    }

    /** Returns the test for the entries whose warnings the client wants. */
    private Predicate<JsonNode> selector(List<JsonNode> entries) {
        if (hook != Hook.ORDER_SELECT) {
            return entry -> true;
        }
        JsonNode selections = context.path("selections");
        Set<String> known = entries.stream().flatMap(HookRequestParser::namesOf).collect(Collectors.toSet());
        Set<String> selected = selections
                .valueStream()
                .map(JsonNode::asText)
                .map(reference -> known.contains(reference) ? reference : HookRequest.relative(reference))
                .collect(Collectors.toSet());
        if (!selections.isArray() || !known.containsAll(selected)) {
            throw Problems.malformed("'context.selections' must be an array of references to entries of"
                    + " 'context.draftOrders', such as MedicationRequest/103.");
        }
        return entry -> namesOf(entry).anyMatch(selected::contains);
    }

    /** Returns the orders that can get a warning. It stops just above the limit, which the caller then reports. */
    private static List<ObjectNode> orders(List<JsonNode> entries) {
        return entries.stream()
                .flatMap(entry -> R4Converter.orders((ObjectNode) entry.path("resource")))
                .filter(WarningEvaluator::isChecked)
                .limit(MAX_ORDERS + 1L)
                .toList();
    }
}

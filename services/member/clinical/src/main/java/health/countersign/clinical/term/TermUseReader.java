package health.countersign.clinical.term;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import health.countersign.chart.reading.CodedTerm;
import health.countersign.chart.reading.ResourceReader;
import health.countersign.domain.CardId;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhir.value.FhirJson;
import health.countersign.fhirapi.response.FhirResourceRenderer;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the terms that stored entries contribute to suggestions. The result is the same for all callers who may search
 * every entry of the kind's types. An instance caches its lookups, so it serves only one snapshot of the store.
 */
final class TermUseReader {
    private static final String UCUM = "http://unitsofmeasure.org";
    private static final String QUANTITY = "valueQuantity";
    private static final Pattern UCUM_CODE = Pattern.compile("[!-~]{1,40}");

    private final ResourceRepository resources;
    private final Caller caller;
    private final TermKind kind;
    private final FhirResourceRenderer renderer;
    private final Map<CardId, Boolean> openCards = new HashMap<>();

    /**
     * The terms of one entry.
     *
     * @param unit the UCUM code of a test's result, or an empty string if the result has none
     */
    record Use(List<CodedTerm> terms, String unit) {
        private static final Use NONE = new Use(List.of(), "");
    }

    TermUseReader(ResourceRepository resources, Caller caller, TermKind kind) {
        this.resources = resources;
        this.caller = caller;
        this.kind = kind;
        this.renderer = new FhirResourceRenderer(resources, caller.requestTime());
    }

    /** Returns no terms for an entry that is restricted, entered in error, or on a locked or read-only card. */
    Use read(CurrentResourceVersion entry) {
        return load(entry)
                .map(resource -> new Use(
                        CodedTerm.of(concept(entry.card(), resource)).stream()
                                .filter(term -> kind.accepts(term.system()))
                                .toList(),
                        unit(resource.path(QUANTITY))))
                .orElse(Use.NONE);
    }

    private Optional<JsonNode> load(CurrentResourceVersion entry) {
        if (!openCards.computeIfAbsent(entry.card(), this::isOpen)) {
            return Optional.empty();
        }
        ResourceRepository.Content content = resources.content(entry);
        if (new RestrictedChangeTable(resources.session()).key(content.change()).isPresent()) {
            return Optional.empty();
        }
        return FhirJsonCodec.tryRead(content.body().array()).filter(TermUseReader::isUsable);
    }

    /** A label can exist without a restricted change, if it was written before the consortium enforced labels. */
    private static boolean isUsable(JsonNode resource) {
        return ConfidentialityCodes.ofResource(resource).isEmpty() && !ResourceReader.isEnteredInError(resource);
    }

    /** Each card gets its own policy, because a policy that is asked about many cards loads all locks. */
    private boolean isOpen(CardId card) {
        ResourceAccessPolicy access = ResourceAccessPolicy.of(resources, caller, SmartScopeOperation.SEARCH);
        return !resources.isReadOnly(card)
                && access.lock(card).isEmpty()
                && kind.readTypes().stream().allMatch(type -> access.allowsAll(type, card));
    }

    /** A panel has no value of its own, so a result cannot be entered for it. */
    private JsonNode concept(CardId card, JsonNode resource) {
        return switch (kind) {
            case ALLERGEN, PROBLEM -> resource.path("code");
            case MEDICATION ->
                referredMedication(card, resource)
                        .map(medication -> medication.path("code"))
                        .orElse(resource.path("medicationCodeableConcept"));
            case TEST ->
                resource.propertyStream().anyMatch(field -> field.getKey().startsWith("value"))
                        ? resource.path("code")
                        : MissingNode.getInstance();
        };
    }

    private Optional<JsonNode> referredMedication(CardId card, JsonNode resource) {
        String reference = FhirJson.text(resource, "medicationReference", "reference");
        if (reference.isEmpty() || reference.startsWith("#")) {
            return FhirJson.many(resource, "contained").stream()
                    .filter(contained -> reference.equals("#" + FhirJson.text(contained, "id")))
                    .filter(TermUseReader::isUsable)
                    .findFirst();
        }
        return renderer.links(card)
                .find(reference)
                .filter(target -> target.type().equals(TermKind.MEDICATION_TYPE))
                .flatMap(this::load);
    }

    private static String unit(JsonNode quantity) {
        String code = FhirJson.text(quantity, "code");
        return FhirJson.text(quantity, "system").equals(UCUM)
                        && UCUM_CODE.matcher(code).matches()
                ? code
                : "";
    }
}

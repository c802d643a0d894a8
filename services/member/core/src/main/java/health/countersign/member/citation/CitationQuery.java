package health.countersign.member.citation;

import health.countersign.domain.StrictObjectReader;
import health.countersign.fhir.value.FhirReference;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A request for the citation of one entry.
 *
 * @param reference the entry, as other entries of the card refer to it
 * @param visit the Encounter for which the entry is billed
 */
public record CitationQuery(FhirReference reference, Optional<FhirReference> visit) {
    public CitationQuery {
        if (!reference.isLocal() || !visit.map(CitationQuery::isVisit).orElse(true)) {
            throw new IllegalArgumentException("a citation query must refer to entries within the card");
        }
    }

    /** Returns whether a reference can refer to an Encounter of the same card. */
    public static boolean isVisit(FhirReference reference) {
        return reference.isLocal() && reference.type().orElse("Encounter").equals("Encounter");
    }

    Object tree() {
        Map<String, Object> tree = new HashMap<>(Map.of("reference", reference.text()));
        visit.ifPresent(named -> tree.put("encounter", named.text()));
        return tree;
    }

    static CitationQuery of(Object tree) {
        return StrictObjectReader.read(
                tree,
                fields -> new CitationQuery(
                        fields.value("reference", FhirReference::of),
                        fields.has("encounter") ? fields.optional("encounter", FhirReference::of) : Optional.empty()));
    }
}

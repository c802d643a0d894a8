package health.countersign.fhir.reconcile;

import static health.countersign.fhir.reading.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.reading.Reading;
import health.countersign.fhir.reading.ReadingContext;
import health.countersign.fhir.reading.RecordedTime;
import health.countersign.fhir.reading.ResourceReader;
import health.countersign.fhir.value.ConfidentialityCodes;

/**
 * One committed entry of a patient's record, as input for a {@link Reconciler}.
 *
 * @param <T> the caller's type of entry
 * @param version the id of the change that wrote this version
 * @param author the id of the member that signed this version
 * @param context resolves the references of the entry on its card
 */
public record RecordEntry<T>(
        T item, String card, String version, String author, JsonNode resource, ReadingContext context) {
    String type() {
        return text(resource, "resourceType");
    }

    /** Returns a name that is equal for all versions of an entry, and unique across cards. */
    String name() {
        return nameOf(resource);
    }

    String versionName() {
        return name() + "/" + version;
    }

    /** Returns the name of the entry that a reference of this entry points to, or an empty string. */
    String targetName(JsonNode reference) {
        return reference.has("reference")
                ? context.resolver().apply(reference).map(this::nameOf).orElse("")
                : "";
    }

    Reading read() {
        return ResourceReader.read(resource, context);
    }

    RecordedTime time(String date) {
        return RecordedTime.of(date, context.zone());
    }

    boolean isRestricted() {
        return ConfidentialityCodes.ofResource(resource).isPresent();
    }

    private String nameOf(JsonNode onCard) {
        return card + "/" + text(onCard, "resourceType") + "/" + text(onCard, "id");
    }
}

package health.countersign.chart.reconcile;

import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.Reading;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.RecordedTime;
import health.countersign.chart.reading.ResourceReader;
import health.countersign.fhir.value.ConfidentialityCodes;
import java.util.List;
import java.util.function.Supplier;

/**
 * One committed entry of a patient's record, as input for a {@link Reconciler}.
 *
 * @param <T> the caller's type of entry
 * @param version the id of the change that wrote this version
 * @param author the id of the member that signed this version
 * @param context resolves the references of the entry on its card
 * @param authors returns the ids of the members that signed any version, starting with the one that first recorded the
 *     entry. It is lazy, because few entries are ever attributed.
 */
public record RecordEntry<T>(
        T item,
        String card,
        String version,
        String author,
        JsonNode resource,
        ReadingContext context,
        Supplier<List<String>> authors) {
    /** Creates an entry whose versions are all from one member. */
    public RecordEntry(T item, String card, String version, String author, JsonNode resource, ReadingContext context) {
        this(item, card, version, author, resource, context, () -> List.of(author));
    }

    /** Returns the id of the member that first recorded the entry. */
    public String firstAuthor() {
        return authors.get().get(0);
    }

    /** Returns whether one member signed every version of the entry. */
    public boolean isOnlyBy(String member) {
        return author.equals(member) && authors.get().stream().allMatch(member::equals);
    }

    String type() {
        return text(resource, "resourceType");
    }

    /** Returns a name that is equal for all versions of an entry, and unique across cards. */
    public String name() {
        return nameOf(resource);
    }

    String versionName() {
        return name() + "/" + version;
    }

    /** Returns the name of the entry that a reference of this entry points to, or an empty string. */
    public String targetName(JsonNode reference) {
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

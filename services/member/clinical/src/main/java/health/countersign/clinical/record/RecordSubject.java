package health.countersign.clinical.record;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.fhirapi.search.MedicalRecordReader;
import health.countersign.fhirapi.search.SearchWarning;
import health.countersign.member.link.IdentityWarning;
import health.countersign.store.entry.CurrentResourceVersion;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The person whom a record describes.
 *
 * @param patients the Patients that the caller may read. Linked cards that contradict each other may belong to
 *     different people, so only the Patient of the requested card applies then.
 * @param isOnePerson false if the linked cards contradict each other
 */
public record RecordSubject(MedicalRecordReader record, List<CurrentResourceVersion> patients, boolean isOnePerson) {
    /** Returns the subject of a record, given the warnings of any search in that record. */
    public static RecordSubject of(MedicalRecordReader record, List<SearchWarning> warnings) {
        boolean isOnePerson = warnings.stream()
                .noneMatch(warning -> warning.code().equals(IdentityWarning.LINK_CONTRADICTORY.code()));
        List<CurrentResourceVersion> patients = record.find("Patient").stream()
                .filter(each -> isOnePerson || each.card().equals(record.requestedCard()))
                .toList();
        return new RecordSubject(record, patients, isOnePerson);
    }

    /** Returns the Patient that best describes the person. A linked card can have a Patient with only a link. */
    public Optional<CurrentResourceVersion> mostComplete() {
        return patients.stream()
                .min(Comparator.comparing((CurrentResourceVersion each) ->
                                !record.resources().tree(each).has("name"))
                        .thenComparing(each -> !each.card().equals(record.requestedCard()))
                        .thenComparing(each -> !record.resources().tree(each).has("birthDate"))
                        .thenComparing(CurrentResourceVersion::version));
    }

    /** Returns the context in which the entries are read. It has no patient if the caller may read none. */
    public ReadingContext context(Instant now) {
        ReadingContext context = ReadingContext.ofUnknownZone(now);
        return mostComplete().map(this::withDeath).map(context::withPatient).orElse(context);
    }

    /** Returns a Patient with the death that any of the person's cards records. */
    private JsonNode withDeath(CurrentResourceVersion patient) {
        ObjectNode subject = record.resources().tree(patient).deepCopy();
        for (CurrentResourceVersion each : patients) {
            JsonNode other = record.resources().tree(each);
            if (other.path("deceasedBoolean").booleanValue()) {
                subject.put("deceasedBoolean", true);
            }
            if (other.hasNonNull("deceasedDateTime")) {
                subject.set("deceasedDateTime", other.get("deceasedDateTime"));
            }
        }
        return subject;
    }
}

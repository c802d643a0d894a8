package health.countersign.chart.warning;

import health.countersign.chart.reconcile.RecordEntry;

/**
 * A stored entry on which a {@link ClinicalWarning} rests. The texts come from the record and are not escaped.
 *
 * @param <T> the caller's type of entry
 * @param details the labels and details of the entry, such as a reaction, a dosage or a result
 * @param firstAuthor the id of the member that first recorded the entry. It is stored here, because the entry's own
 *     lookup needs a database session, which can end before a warning is rendered.
 * @param source the organization that first recorded the entry, such as "North Clinic via Hospital A"
 * @param changedBy another organization that wrote the current version, or an empty string
 * @param date a FHIR date, or an empty string if the entry has none
 */
public record Evidence<T>(
        RecordEntry<T> entry,
        String title,
        String details,
        String firstAuthor,
        String source,
        String changedBy,
        String date) {}

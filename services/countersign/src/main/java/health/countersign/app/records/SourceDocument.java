package health.countersign.app.records;

import health.countersign.domain.Bytes;
import health.countersign.rules.resource.FhirDocument;
import java.util.List;

/**
 * A FHIR document in an input file.
 *
 * @param entries the document's resources
 * @param complete whether every resource of the document could be read
 */
public record SourceDocument(String file, FhirDocument document, List<SourceEntry> entries, boolean complete) {
    public SourceDocument {
        entries = List.copyOf(entries);
    }

    /** Returns a copy whose original is the given bytes. */
    SourceDocument withContent(byte[] content, String contentType) {
        return new SourceDocument(
                file, new FhirDocument(document.bundle(), Bytes.of(content), contentType), entries, complete);
    }
}

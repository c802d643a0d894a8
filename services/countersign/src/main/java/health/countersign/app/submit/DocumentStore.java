package health.countersign.app.submit;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.ObjectMapper;
import health.countersign.app.records.SourceDocument;
import health.countersign.app.spill.RecordFile;
import health.countersign.app.spill.ScratchSpace;
import health.countersign.domain.Bytes;
import health.countersign.rules.resource.FhirDocument;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Stores the FHIR documents of the input files on disk. Documents are numbered from 1. */
final class DocumentStore {
    private static final int FIXED_FIELDS = 3;
    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build());

    private final RecordFile headers;
    private final RecordFile bundles;
    private final RecordFile originals;

    /**
     * A document that was read from the store.
     *
     * @param entries the numbers of its resources in the {@link EntryStore}
     * @param complete whether every resource of the document could be read
     */
    record StoredDocument(String file, FhirDocument document, List<Long> entries, boolean complete) {}

    DocumentStore(ScratchSpace space) {
        this.headers = space.newRecords();
        this.bundles = space.newRecords();
        this.originals = space.newRecords();
    }

    void add(SourceDocument source, List<Long> entries) {
        FhirDocument document = source.document();
        List<String> fields =
                new ArrayList<>(List.of(source.file(), document.contentType(), Boolean.toString(source.complete())));
        entries.forEach(entry -> fields.add(entry.toString()));
        headers.append(fields);
        originals.appendBytes(document.content().array());
        try {
            bundles.appendBytes(JSON.writeValueAsBytes(document.bundle()));
        } catch (IOException unexpected) {
            throw new UncheckedIOException(unexpected);
        }
    }

    long count() {
        return headers.count();
    }

    StoredDocument read(long number) {
        List<String> fields = headers.read(number);
        try {
            return new StoredDocument(
                    fields.get(0),
                    new FhirDocument(
                            JSON.readTree(bundles.readBytes(number)),
                            Bytes.of(originals.readBytes(number)),
                            fields.get(1)),
                    fields.stream().skip(FIXED_FIELDS).map(Long::valueOf).toList(),
                    Boolean.parseBoolean(fields.get(2)));
        } catch (IOException unexpected) {
            throw new UncheckedIOException(unexpected);
        }
    }
}

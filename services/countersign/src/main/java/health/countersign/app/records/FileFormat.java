package health.countersign.app.records;

/**
 * The format of a file, as {@link FileFormatDetector} determines it from the file's content.
 *
 * @param mediaType the media type, such as {@code application/pdf}
 * @param description the name of the format for users, such as {@code PDF document}
 */
public record FileFormat(String mediaType, String description) {
    public static final FileFormat FHIR_JSON = new FileFormat("application/fhir+json", "FHIR JSON");
    public static final FileFormat FHIR_XML = new FileFormat("application/fhir+xml", "FHIR XML");
    public static final FileFormat X12_CLAIMS = new FileFormat("application/edi-x12", "X12 837 claims");
    public static final FileFormat CDA = new FileFormat("application/cda+xml", "a CDA document");
    public static final FileFormat UNKNOWN = new FileFormat("application/octet-stream", "binary data");

    static final FileFormat JSON = new FileFormat("application/json", "JSON data");
    static final FileFormat XML = new FileFormat("application/xml", "XML data");
    static final FileFormat GZIP = new FileFormat("application/gzip", "gzip archive");

    /** Returns whether files of this format name their own patients, and are imported entry by entry. */
    public boolean isImportable() {
        return isFhir() || equals(X12_CLAIMS) || equals(CDA);
    }

    boolean isFhir() {
        return equals(FHIR_JSON) || equals(FHIR_XML);
    }

    /** Returns whether a damaged FHIR file can be detected as this format. */
    boolean mayBeDamagedFhir() {
        return equals(JSON) || equals(XML) || equals(GZIP);
    }

    /** Returns the description and the media type, such as {@code PDF document (application/pdf)}. */
    public String label() {
        return "%s (%s)".formatted(description, mediaType);
    }
}

package health.countersign.fhir.search;

/** A search that we do not understand, and why; the message says what to do. */
public final class SearchException extends RuntimeException {
    public SearchException(String message) {
        super(message);
    }
}

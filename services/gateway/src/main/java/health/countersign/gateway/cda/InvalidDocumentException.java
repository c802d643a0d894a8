package health.countersign.gateway.cda;

/**
 * Signals a document that cannot be read. The message is for the sender and may quote the document, so never log it.
 */
final class InvalidDocumentException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidDocumentException(String reason) {
        super(reason);
    }
}

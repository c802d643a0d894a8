package health.countersign.lab.simulation;

/** The HTTP interfaces of a running consortium. A service is named by its member, or is a member's gateway. */
public interface ServiceConnection {

    /** Returns the name of the X12 gateway of a billing office or an insurer. */
    static String gatewayOf(String member) {
        return member + "-gateway";
    }

    /** Returns the body of a successful GET request. */
    String read(String service, String path);

    /** Returns the body of a successful POST request, which waits for the result. */
    String send(String service, String path, String body);

    /** Submits a PAS request Bundle, and waits only for the payer's receipt. */
    void submit(String hospital, String bundle);

    /** Discards a message that a gateway holds. */
    void discard(String gateway, String message);

    /**
     * Creates or updates a FHIR resource in a batch, and returns the batch response once it is committed or refused.
     *
     * @param fields the JSON members besides {@code resourceType} and {@code id}
     */
    String put(String author, String type, String id, String fields);

    /** Returns whether a member has received the commit of a change. */
    boolean hasCommitted(String member, String change);
}

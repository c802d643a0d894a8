package health.countersign.json;

/**
 * Size and depth limits for {@link StrictJson}.
 *
 * @param bytes the maximum document size, in UTF-8 bytes
 * @param depth the maximum nesting depth of arrays and objects
 */
public record JsonLimits(int bytes, int depth) {
    /** The maximum nesting depth that any endpoint accepts. */
    public static final int DEPTH = 64;

    /** The limits for an HTTP request body: 10 MB. */
    public static final JsonLimits BODY = new JsonLimits(10_000_000, DEPTH);

    public JsonLimits {
        if (bytes < 1 || depth < 1 || depth > DEPTH) {
            throw new IllegalArgumentException("invalid JSON limits: size %d bytes, depth %d".formatted(bytes, depth));
        }
    }

    /** Returns limits with the given maximum size and the default depth. */
    public static JsonLimits ofBytes(int bytes) {
        return new JsonLimits(bytes, DEPTH);
    }
}

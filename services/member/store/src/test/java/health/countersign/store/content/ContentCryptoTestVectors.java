package health.countersign.store.content;

/**
 * Fixed test vectors. They were computed independently of this code, by the scripts {@code make_*_vectors.py} in the
 * test resources.
 */
final class ContentCryptoTestVectors {
    /**
     * The expected ciphertext and authentication tag for the bytes 01 02 03, when both the key and the salt are all
     * zeros.
     */
    static final String CIPHER_TEXT_OF_010203 = "48a70263bfb7bdfc4459839553f78770f576ab";

    static final String COMMITMENT_OF_ONE = "64d8569218fa017242446e6b1c17e3b19103c55989bfc6b8576406527d253bdb";

    /** The SHA-256 of the table that defines which FHIR elements become Merkle leaves in content format version 1. */
    static final String TABLE_OF_VERSION_1 = "1beb1907728f2e3900b91a60a5d050fa215808c9da9259d50a88f5a1e103c2ab";

    static final String COMMITMENT_OF_ALL_TYPES = "317ae1518afc05498095ee0c619a014c317ccea90e6f40f57a7a65c93e82112d";

    private ContentCryptoTestVectors() {}
}

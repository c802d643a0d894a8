package health.countersign.domain;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A key of a card's section, encrypted for one reader and signed by the organization that encrypted it.
 *
 * @param sealed the encrypted key, in the output format of HPKE (RFC 9180, with X25519, HKDF-SHA256 and AES-256-GCM):
 *     the encapsulated key followed by the ciphertext
 */
public record Wrap(
        ConsortiumVersion consortium,
        CardId card,
        Section section,
        Purpose purpose,
        KeyId key,
        OrganizationId reader,
        Bytes sealed,
        OrganizationId wrapper,
        Signature signature) {

    /** The purpose of the wrapped key. */
    public enum Purpose {
        /**
         * The index key: a secret that is used to hash the names of a section's entries. A change's header lists the
         * modified entries by these hashes instead of by name. The index key is never rotated.
         */
        INDEX,
        /** The key from which the content encryption keys are derived. */
        SECTION,
        /** The additional key of one restricted change. See {@link RestrictedAudience}. */
        RESTRICTED;

        /** Returns the purposes of the keys that every reader of a section gets. */
        public static List<Purpose> ofSection() {
            return List.of(INDEX, SECTION);
        }

        public String wire() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Purpose of(String wire) {
            return JsonTrees.byWireName(values(), Purpose::wire, wire, "purpose");
        }
    }

    /**
     * Returns the metadata that describes a wrapped key. It is passed to HPKE as the info parameter, so decryption
     * fails if the metadata is altered.
     */
    public static Map<String, Object> context(
            ConsortiumVersion consortium,
            CardId card,
            Section section,
            Purpose purpose,
            KeyId key,
            OrganizationId reader) {
        return JsonTrees.object(
                "consortium", consortium.id(),
                "card", card.value(),
                "section", section.wire(),
                "purpose", purpose.wire(),
                "key", key.hex(),
                "reader", reader.value());
    }

    /** Returns the bytes that the wrapping organization signs. */
    public byte[] signedBytes() {
        Map<String, Object> tree = tree();
        tree.remove("signature");
        return SigningDomain.WRAP.bytes(tree);
    }

    public Map<String, Object> tree() {
        return JsonTrees.object(
                "v", 1L,
                "consortium", consortium.tree(),
                "card", card.value(),
                "section", section.wire(),
                "purpose", purpose.wire(),
                "key", key.hex(),
                "reader", reader.value(),
                "sealed", sealed.base64(),
                "wrapper", wrapper.value(),
                "signature", signature.base64());
    }

    /** Parses a wrap strictly. */
    public static Wrap of(Object tree) {
        return StrictObjectReader.read(tree, fields -> {
            fields.constant("v", 1L);
            return new Wrap(
                    fields.object("consortium", ConsortiumVersion::of),
                    fields.value("card", CardId::new),
                    fields.value("section", Section::of),
                    fields.value("purpose", Purpose::of),
                    fields.value("key", KeyId::new),
                    fields.value("reader", OrganizationId::new),
                    fields.value("sealed", Bytes::ofBase64),
                    fields.value("wrapper", OrganizationId::new),
                    fields.value("signature", Signature::new));
        });
    }
}

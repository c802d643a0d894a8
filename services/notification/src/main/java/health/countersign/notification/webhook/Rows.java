package health.countersign.notification.webhook;

import health.countersign.domain.Fields;
import health.countersign.platform.table.SharedTable;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The rows of one subscription in the table: keys {@code <organization>/<id>/<part>}, values JSON under AES-GCM with a
 * key of this subscription's own. The row's key is authenticated with it, so no value counts in another place.
 *
 * <p>Replicas do not overwrite each other's work. The definition is written once and holds the first endpoint, secrets
 * and checkpoint. Any replica writes later endpoints and secrets, and orders. Only the leader writes the rest.
 */
final class Rows {
    static final String DEFINITION = "definition";
    static final String ENDPOINT = "endpoint";
    static final String SECRETS = "secrets";
    static final String CHECKPOINT = "checkpoint";
    static final String ORDERS = "orders/";
    static final String PENDING = "pending/";
    static final String ENDED = "ended/";

    private static final byte VERSION = 1;
    private static final int HEAD_BYTES = 13;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final SharedTable table;
    private final String prefix;
    private final SecretKeySpec cipherKey;

    /** @param prefix of all its keys, as {@link #prefix(String)} gives it */
    Rows(SharedTable table, byte[] secret, String prefix) {
        this.table = table;
        this.prefix = prefix;
        this.cipherKey = new SecretKeySpec(Hmac.of(secret, prefix.getBytes(StandardCharsets.UTF_8)), "AES");
    }

    /** {@code <organization>/<id>/} of a key; empty if it has another form. */
    static String prefix(String key) {
        return key.substring(0, key.indexOf('/', key.indexOf('/') + 1) + 1);
    }

    /** The prefixes of all subscriptions whose keys begin so. */
    static List<String> prefixes(SharedTable table, String beginning) {
        List<String> found = new ArrayList<>();
        String key = table.rows().ceilingKey(beginning);
        while (key != null && key.startsWith(beginning)) {
            String prefix = prefix(key);
            if (!prefix.isEmpty()) {
                found.add(prefix);
            }
            key = table.rows().higherKey(prefix.isEmpty() || key.compareTo(last(prefix)) > 0 ? key : last(prefix));
        }
        return found;
    }

    private static String last(String beginning) {
        return beginning + Character.MAX_VALUE;
    }

    /** The part of a delivery, which sorts by its number. */
    static String part(String kind, long number) {
        return kind + String.format(Locale.ROOT, "%019d", number);
    }

    String id() {
        return prefix.substring(prefix.indexOf('/') + 1, prefix.length() - 1);
    }

    String key(String part) {
        return prefix + part;
    }

    /** The parts that begin so, ascending. */
    List<String> parts(String beginning) {
        return table.rows().subMap(key(beginning), last(key(beginning))).keySet().stream()
                .map(key -> key.substring(prefix.length()))
                .toList();
    }

    boolean exists() {
        return table.rows().containsKey(key(DEFINITION));
    }

    /** Empty also if it was written with another key, or by somebody without one. */
    Optional<JsonObject> read(String part) {
        byte[] value = table.rows().get(key(part));
        if (value == null || value.length < HEAD_BYTES + TAG_BITS / Byte.SIZE || value[0] != VERSION) {
            return Optional.empty();
        }
        try {
            byte[] plain =
                    cipher(Cipher.DECRYPT_MODE, value, part).doFinal(value, HEAD_BYTES, value.length - HEAD_BYTES);
            return Optional.of(new JsonObject(Buffer.buffer(plain)));
        } catch (GeneralSecurityException notOurs) {
            return Optional.empty();
        }
    }

    byte[] encrypt(String part, JsonObject value) {
        byte[] head = new byte[HEAD_BYTES];
        RANDOM.nextBytes(head);
        head[0] = VERSION;
        try {
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, head, part)
                    .doFinal(value.toBuffer().getBytes());
            return Buffer.buffer(head).appendBytes(sealed).getBytes();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    private Cipher cipher(int mode, byte[] head, String part) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, cipherKey, new GCMParameterSpec(TAG_BITS, head, 1, HEAD_BYTES - 1));
        cipher.updateAAD(part.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }

    Future<Void> write(String part, JsonObject value) {
        return table.put(key(part), Optional.of(encrypt(part, value)));
    }

    /** The leader removes the rest. */
    Future<Void> delete() {
        return table.put(key(DEFINITION), Optional.empty());
    }

    /** This and the following are for a subscription whose definition can be read. */
    Subscriber subscriber() {
        return Subscriber.of(read(DEFINITION).orElseThrow().getJsonObject("subscriber"));
    }

    Endpoint endpoint() {
        return Endpoint.of(Fields.of(latest(ENDPOINT).getMap()));
    }

    Secrets secrets() {
        return Secrets.of(latest(SECRETS));
    }

    Checkpoint checkpoint() {
        return Checkpoint.of(latest(CHECKPOINT));
    }

    private JsonObject latest(String part) {
        return read(part).orElseGet(() -> read(DEFINITION).orElseThrow().getJsonObject(part));
    }
}

package health.countersign.restapi;

import health.countersign.domain.Base64Url;
import health.countersign.domain.CardId;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.AesGcm;
import health.countersign.store.audit.CursorKeyTable;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;

/** Encrypts and authenticates the position in a list of cards, so that a paging cursor does not reveal a card's id. */
public final class CardCursorCodec {
    private final AesGcm key;
    private final String list;

    /**
     * Creates a codec.
     *
     * @param list the name of the list; a cursor is valid only for its own list
     */
    CardCursorCodec(byte[] key, String list) {
        this.key = new AesGcm(key);
        this.list = list;
    }

    /** Returns a codec with the key that all replicas of this service share. */
    public static Future<CardCursorCodec> open(StoreExecutor store, String list) {
        return store.read(session -> new CursorKeyTable(session).find())
                .compose(stored -> stored.map(Future::succeededFuture)
                        .orElseGet(() -> store.write(session -> new CursorKeyTable(session).findOrCreate())))
                .map(key -> new CardCursorCodec(key, list));
    }

    public String encode(CardId card) {
        return encrypt(card.value());
    }

    /** Returns the cursor for a position that consists of more than a card. */
    public String encrypt(String position) {
        return Base64Url.encode(key.encrypt(position.getBytes(StandardCharsets.UTF_8), list));
    }

    /**
     * Returns the card of a cursor.
     *
     * @throws IllegalArgumentException if this service did not issue the cursor for this list
     */
    public CardId decode(String cursor) {
        return new CardId(decrypt(cursor));
    }

    /** Reverses {@link #encrypt}, or throws {@link IllegalArgumentException}. */
    public String decrypt(String cursor) {
        return key.decrypt(Base64Url.decode(cursor), list)
                .map(plain -> new String(plain, StandardCharsets.UTF_8))
                .orElseThrow(() -> new IllegalArgumentException("the cursor was not issued for this list"));
    }
}

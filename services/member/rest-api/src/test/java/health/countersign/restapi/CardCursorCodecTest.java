package health.countersign.restapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Base64Url;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class CardCursorCodecTest {
    private final byte[] key = Bytes.random(32).array();
    private final CardCursorCodec codec = new CardCursorCodec(key, "receivables");
    private final CardId card = CardId.random();

    @Test
    void cursorHidesItsCardAndWorksAtAnotherReplica() {
        String cursor = codec.encode(card);

        assertThat(new String(Base64Url.decode(cursor), StandardCharsets.ISO_8859_1))
                .doesNotContain(card.value());
        assertThat(cursor).isNotEqualTo(codec.encode(card));
        assertThat(new CardCursorCodec(key, "receivables").decode(cursor)).isEqualTo(card);
    }

    @Test
    void rejectsAlteredAndForeignCursors() {
        String otherList = new CardCursorCodec(key, "visits").encode(card);
        String otherService = new CardCursorCodec(Bytes.random(32).array(), "receivables").encode(card);

        for (String cursor :
                List.of("", "not a cursor", card.value(), "AAAA" + codec.encode(card), otherList, otherService)) {
            assertThatThrownBy(() -> codec.decode(cursor)).isInstanceOf(IllegalArgumentException.class);
        }
    }
}

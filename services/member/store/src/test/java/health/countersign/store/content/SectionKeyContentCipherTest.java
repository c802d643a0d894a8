package health.countersign.store.content;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class SectionKeyContentCipherTest {
    private static final byte[] KEY = new byte[32];
    private static final String NONCE = "0".repeat(32);

    @Test
    void ciphertextMatchesTestVector() {
        Bytes blob = SectionKeyContentCipher.encrypt(
                KEY, ChangeContentFixtures.header(NONCE), new byte[] {1, 2, 3}, new byte[32]);

        assertThat(HexFormat.of().formatHex(blob.array()))
                .isEqualTo("0".repeat(64) + ContentCryptoTestVectors.CIPHER_TEXT_OF_010203);
    }

    @Test
    void decryptsEncryptedContent() {
        byte[] plain = ChangeContentFixtures.one().bytes();
        Bytes blob = SectionKeyContentCipher.encrypt(KEY, ChangeContentFixtures.header(NONCE), plain);

        assertThat(SectionKeyContentCipher.decrypt(KEY, ChangeContentFixtures.header(NONCE), blob))
                .contains(plain);
    }

    @Test
    void encryptingTwiceYieldsDifferentCiphertexts() {
        byte[] plain = ChangeContentFixtures.one().bytes();

        assertThat(SectionKeyContentCipher.encrypt(KEY, ChangeContentFixtures.header(NONCE), plain))
                .isNotEqualTo(SectionKeyContentCipher.encrypt(KEY, ChangeContentFixtures.header(NONCE), plain));
    }

    @Test
    void aCiphertextIsBoundToItsHeader() {
        Bytes blob = SectionKeyContentCipher.encrypt(KEY, ChangeContentFixtures.header(NONCE), new byte[] {1});

        assertThat(SectionKeyContentCipher.decrypt(KEY, ChangeContentFixtures.header("1".repeat(32)), blob))
                .isEmpty();
    }

    @RepeatedTest(30)
    void detectsFlippedBit(RepetitionInfo repetition) {
        Random random = new Random(repetition.getCurrentRepetition());
        byte[] blob = SectionKeyContentCipher.encrypt(KEY, ChangeContentFixtures.header(NONCE), new byte[] {1, 2, 3})
                .array();
        blob[random.nextInt(blob.length)] ^= (byte) (1 << random.nextInt(8));

        assertThat(SectionKeyContentCipher.decrypt(KEY, ChangeContentFixtures.header(NONCE), Bytes.of(blob)))
                .isEmpty();
    }

    @Test
    void rejectsTooShortCiphertext() {
        assertThat(SectionKeyContentCipher.decrypt(KEY, ChangeContentFixtures.header(NONCE), Bytes.of(new byte[40])))
                .isEmpty();
    }
}

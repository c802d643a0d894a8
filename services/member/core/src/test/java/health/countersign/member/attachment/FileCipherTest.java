package health.countersign.member.attachment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class FileCipherTest {
    private static final Bytes KEY = Bytes.of(new byte[FileCipher.KEY_BYTES]);

    /** Uses test case 14 of the GCM specification. Its IV is 0, which is also the IV of a file's first chunk. */
    @Test
    void firstChunkIsPlainAesGcm() {
        assertThat(HexFormat.of().formatHex(new FileCipher(KEY).encrypt(new byte[16])))
                .isEqualTo("cea7403d4d606b6e074ec5d3baf39d18d0d1c8a799996bf0265b98b5d48ab919");
    }

    @Test
    void chunkDecryptsOnlyIfCompleteAndInPosition() throws IOException {
        FileCipher cipher = new FileCipher(KEY);
        byte[] first = cipher.encrypt(new byte[FileCipher.CHUNK_BYTES]);
        byte[] second = cipher.encrypt(new byte[FileCipher.CHUNK_BYTES]);

        assertThat(first.length + second.length).isEqualTo(FileCipher.encryptedLength(2L * FileCipher.CHUNK_BYTES));
        assertThat(decrypt(first)).isEqualTo(new byte[FileCipher.CHUNK_BYTES]);
        assertThatThrownBy(() -> decrypt(second)).isInstanceOf(DamagedFileException.class);
        assertThatThrownBy(() -> decrypt(Arrays.copyOf(first, 100))).isInstanceOf(DamagedFileException.class);
    }

    private static byte[] decrypt(byte[] chunk) throws IOException {
        return new FileCipher(KEY).decrypt(new ByteArrayInputStream(chunk), 2L * FileCipher.CHUNK_BYTES);
    }
}

package health.countersign.member.attachment;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Digest;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.junit5.VertxExtension;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
@Tag("campaign")
class AttachmentCopierTest {

    @Test
    void repeatsTruncatedDownloadsAndCopiesOnlyTheIntactOne(Vertx vertx) throws IOException {
        byte[] bytes = new byte[1_000];
        new Random(1).nextBytes(bytes);
        Digest name = Digest.of(bytes);
        MockS3Server server = new MockS3Server(vertx);
        server.versions.add(new MockS3Server.Version(name.hex(), "1", Optional.of(Buffer.buffer(bytes))));
        server.truncatedDownloads = download -> download <= 2;
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        try (AttachmentCopier copier = new AttachmentCopier(server.settings())) {
            assertThat(copier.copyTo(name, () -> out)).isTrue();
        }

        assertThat(out.toByteArray()).isEqualTo(bytes);
    }

    @Test
    void copiesOnlyIntactFilesToAndFromS3(Vertx vertx) throws IOException {
        byte[] bytes = new byte[FileCipher.CHUNK_BYTES + 1];
        new Random(1).nextBytes(bytes);
        Digest name = Digest.of(bytes);
        MockS3Server server = new MockS3Server(vertx);
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        try (AttachmentCopier copier = new AttachmentCopier(server.settings())) {
            assertThat(copier.copyTo(name, () -> out)).isFalse();
            assertThat(copier.copyFrom(name, new ByteArrayInputStream(bytes, 0, 10)))
                    .isFalse();
            assertThat(copier.copyFrom(name, InputStream.nullInputStream())).isFalse();
            assertThat(server.versions).isEmpty();

            assertThat(copier.copyFrom(name, new ByteArrayInputStream(bytes))).isTrue();
            assertThat(copier.copyTo(name, () -> out)).isTrue();
            assertThat(out.toByteArray()).isEqualTo(bytes);

            server.versions.set(0, new MockS3Server.Version(name.hex(), "1", Optional.of(Buffer.buffer("rotten"))));
            assertThat(copier.copyTo(name, () -> out)).isFalse();
        }
    }
}

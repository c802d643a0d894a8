package health.countersign.consortium.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.MalformedException;
import health.countersign.domain.Organization;
import health.countersign.ledger.Ed25519;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyDirectoryTest {
    @TempDir
    Path directory;

    private final Ed25519 ed25519 = Ed25519.preferred();

    @Test
    void keysThatWereGeneratedAreReadBack() throws Exception {
        Organization.Keys generated = keys().generate(offline());

        OnlinePrivateKeys read = keys().read();

        assertThat(read.approval().publicKey()).isEqualTo(generated.approval());
        assertThat(read.seal().publicKey()).isEqualTo(generated.seal());
        assertThat(read.wrapping().publicKey()).isEqualTo(generated.wrapping());
    }

    @Test
    void keyFilesAreAccessibleOnlyToOwner() throws Exception {
        keys().generate(offline());

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(keyPath())))
                .isEqualTo("rwx------");
        try (var files = Files.list(keyPath())) {
            assertThat(files)
                    .hasSize(3)
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .isEqualTo("rw-------"));
        }
    }

    @Test
    void storesRecoveryKeySeparately() throws Exception {
        keys().generate(offline());

        assertThat(keyPath().resolve("recovery.key")).doesNotExist();
        assertThat(offline().resolve("recovery.key")).exists();
    }

    @Test
    void keysAreNeverOverwritten() throws Exception {
        keys().generate(offline());

        assertThatThrownBy(() -> keys().generate(offline())).isInstanceOf(FileAlreadyExistsException.class);
    }

    @Test
    void generatesNoKeyIfAnyKeyExists() throws Exception {
        keys().generate(offline());
        Files.delete(keyPath().resolve("approval.key"));

        assertThatThrownBy(() -> keys().generate(offline())).isInstanceOf(FileAlreadyExistsException.class);

        assertThat(keyPath().resolve("approval.key")).doesNotExist();
    }

    @Test
    void rejectsKeyFileReadableByOthers() throws Exception {
        keys().generate(offline());
        Files.setPosixFilePermissions(keyPath().resolve("seal.key"), PosixFilePermissions.fromString("rw-r-----"));

        assertThatThrownBy(() -> keys().read())
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("seal.key");
    }

    @Test
    void rejectsKeyFileWithWrongPurpose() throws Exception {
        keys().generate(offline());
        Files.move(
                keyPath().resolve("approval.key"),
                keyPath().resolve("seal.key"),
                java.nio.file.StandardCopyOption.REPLACE_EXISTING);

        assertThatThrownBy(() -> keys().original(KeyDirectory.KeyPurpose.SEAL)).isInstanceOf(MalformedException.class);
    }

    @Test
    void overwritesDestroyedKeysAndPreservesOthers() throws Exception {
        Organization.Keys first = keys().generate(offline());
        Organization.Keys second = keys().rotate(offline());
        Organization.Keys third = keys().rotate(offline());
        Path firstBytes = Files.createLink(directory.resolve("first"), keyPath().resolve("wrapping.key"));
        Path laterBytes =
                Files.createLink(directory.resolve("later"), keyPath().resolve(KeyDirectory.ROTATED_KEYS_FILE));
        Path leftOver = Files.copy(laterBytes, keyPath().resolve("later.key.new"));

        keys().destroyWrappingKeys(List.of(first.wrapping(), second.wrapping()));

        assertThat(Files.readAllBytes(firstBytes)).containsOnly(0);
        assertThat(Files.readAllBytes(laterBytes)).containsOnly(0);
        assertThat(leftOver).doesNotExist();
        assertThat(keyPath().resolve("wrapping.key")).content().doesNotContain("private");
        assertThat(keyPath().resolve(KeyDirectory.ROTATED_KEYS_FILE)).content().containsOnlyOnce("X25519");
        assertThat(keys().ring().hasRotatedKeys()).isTrue();
        assertThat(keys().ring().of(third)).isPresent();
        assertThat(keys().read().wrapping().publicKey()).isEqualTo(third.wrapping());
        Organization.Keys fourth = keys().rotate(offline());
        assertThat(keys().wrappingKeys()).containsExactly(fourth.wrapping(), third.wrapping());
    }

    @Test
    void theLastWrappingKeyIsNotDestroyed() throws Exception {
        Organization.Keys only = keys().generate(offline());

        assertThatThrownBy(() -> keys().destroyWrappingKeys(List.of(only.wrapping())))
                .isInstanceOf(IllegalArgumentException.class);

        assertThat(keys().ring().of(only)).isPresent();
        assertThat(keys().ring().hasRotatedKeys()).isFalse();
    }

    @Test
    void reportsDestroyedKeyWithoutSuccessor() throws Exception {
        Organization.Keys first = keys().generate(offline());
        keys().rotate(offline());
        keys().destroyWrappingKeys(List.of(first.wrapping()));
        Files.delete(keyPath().resolve(KeyDirectory.ROTATED_KEYS_FILE));

        assertThatThrownBy(() -> keys().ring())
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("was destroyed, and later.key contains no newer key");
    }

    private KeyDirectory keys() {
        return new KeyDirectory(keyPath(), ed25519);
    }

    private Path keyPath() {
        return directory.resolve("own");
    }

    private Path offline() {
        return directory.resolve("offline");
    }
}

package health.countersign.consortium.keys;

import health.countersign.consortium.vault.KeyServiceException;
import health.countersign.consortium.vault.TransitClient;
import health.countersign.consortium.vault.TransitKey;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.MalformedException;
import health.countersign.domain.Organization;
import health.countersign.domain.PublicKey;
import health.countersign.domain.StrictObjectReader;
import health.countersign.json.JsonLimits;
import health.countersign.json.MalformedJsonException;
import health.countersign.json.StrictJson;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.SigningKey;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOConsumer;

/**
 * The directory that holds an organization's private keys. Only the owning user can access the directory and its files.
 *
 * <p>Each original key has its own file. Key rotation appends the new keys to one additional file, and does not delete
 * the old keys. Only wrapping keys can be destroyed. The organization uses wrapping keys to decrypt the section keys
 * that it receives.
 *
 * @param transit the key service, if any. It holds all new keys except recovery keys, and the files only refer to them.
 */
public record KeyDirectory(Path directory, Ed25519 ed25519, Optional<TransitClient> transit) {
    /** The purpose of a key. Each purpose has its own key and file. */
    public enum KeyPurpose {
        APPROVAL,
        SEAL,
        RECOVERY,
        WRAPPING;

        String wire() {
            return name().toLowerCase(Locale.ROOT);
        }

        String algorithm() {
            return this == WRAPPING ? "X25519" : "Ed25519";
        }
    }

    /** The file that holds all keys created by rotation, oldest first. */
    public static final String ROTATED_KEYS_FILE = "later.key";

    private static final JsonLimits LIMITS = JsonLimits.ofBytes(1_000_000);
    private static final List<KeyPurpose> WORKING = List.of(KeyPurpose.APPROVAL, KeyPurpose.SEAL, KeyPurpose.WRAPPING);

    /**
     * The marker that is written to the key file when the organization's original wrapping (decryption) key is
     * destroyed. The file cannot simply be deleted, because deployments mount it by name.
     */
    private static final Map<String, Object> DESTROYED = Map.of("v", 1L, "use", "wrapping", "destroyed", true);

    /** Opens a directory without a key service. */
    public KeyDirectory(Path directory, Ed25519 ed25519) {
        this(directory, ed25519, Optional.empty());
    }

    /**
     * Generates the approval, seal, recovery and wrapping keys. The recovery key is written to a separate directory,
     * which should then be taken offline.
     *
     * @throws java.nio.file.FileAlreadyExistsException if a key already exists; keys are never overwritten
     */
    public Organization.Keys generate(Path offline) throws IOException {
        KeyDirectory recovery = new KeyDirectory(offline, ed25519);
        DatabaseKeyFile database = new DatabaseKeyFile(this);
        requireAbsent(
                file(KeyPurpose.APPROVAL),
                file(KeyPurpose.SEAL),
                recovery.file(KeyPurpose.RECOVERY),
                file(KeyPurpose.WRAPPING),
                database.path());
        // Finish all requests to the key service first, so that a failure leaves no incomplete set of files.
        Map<KeyPurpose, StoredKey> keys = create(WORKING);
        Optional<byte[]> dataKey = transit.map(client -> database.generate());
        StoredKey recoveryKey = recovery.create(KeyPurpose.RECOVERY);
        OwnerOnlyFileWriter.createDirectory(directory);
        OwnerOnlyFileWriter.createDirectory(offline);
        for (KeyPurpose purpose : WORKING) {
            write(purpose, keys.get(purpose));
        }
        recovery.write(KeyPurpose.RECOVERY, recoveryKey);
        IOConsumer.forEach(dataKey.stream(), database::write);
        return publicKeys(keys, recoveryKey);
    }

    private static Organization.Keys publicKeys(Map<KeyPurpose, StoredKey> working, StoredKey recovery) {
        return new Organization.Keys(
                working.get(KeyPurpose.APPROVAL).publicKey(),
                working.get(KeyPurpose.SEAL).publicKey(),
                recovery.publicKey(),
                working.get(KeyPurpose.WRAPPING).publicKey());
    }

    /**
     * Returns the organization's oldest usable set of private keys. A set consists of an approval key, a seal key and a
     * wrapping (decryption) key, and each key rotation adds a set. A set is usable until its wrapping key is destroyed.
     *
     * @throws MalformedException if a key file is malformed or accessible to other users
     */
    public OnlinePrivateKeys read() throws IOException {
        List<OnlinePrivateKeys> all = new KeyLoader(this).load();
        return all.get(all.size() - 1);
    }

    /**
     * Generates new approval, seal, recovery and wrapping keys, to be published in the next version of the consortium
     * document. The recovery key is written to the separate directory {@code offline}. Neither directory has to contain
     * earlier keys, so this method also works for an organization that has lost its keys.
     */
    public Organization.Keys rotate(Path offline) throws IOException {
        OwnerOnlyFileWriter.createDirectory(directory);
        OwnerOnlyFileWriter.createDirectory(offline);
        for (KeyPurpose purpose : WORKING) {
            if (Files.notExists(file(purpose))) {
                write(purpose, create(purpose));
            }
        }
        KeyDirectory recovery = new KeyDirectory(offline, ed25519);
        Map<KeyPurpose, StoredKey> keys = create(WORKING);
        StoredKey recoveryKey = recovery.create(KeyPurpose.RECOVERY);
        recovery.addGeneration(Map.of(KeyPurpose.RECOVERY, recoveryKey));
        addGeneration(keys);
        return publicKeys(keys, recoveryKey);
    }

    /**
     * Returns a key ring with all current and earlier approval, seal and wrapping keys. The ring rereads this directory
     * when it cannot find a key.
     */
    public KeyRing ring() throws IOException {
        return new KeyRing(
                new KeyLoader(this)::load,
                readRotated().stream().anyMatch(rotated -> rotated.containsKey(KeyPurpose.APPROVAL)));
    }

    /**
     * Returns the organization's usable sets of private keys, newest first. A set consists of an approval key, a seal
     * key and a wrapping (decryption) key, and each key rotation adds a set. A set whose wrapping key is missing is
     * left out.
     */
    List<Map<KeyPurpose, StoredKey>> workingGenerations() throws IOException {
        List<Map<KeyPurpose, StoredKey>> all = new ArrayList<>(generations());
        all.removeIf(generation -> !generation.keySet().containsAll(WORKING));
        Collections.reverse(all);
        if (all.isEmpty()) {
            throw new MalformedException(
                    "",
                    "no usable private key for decryption: the key in %s was destroyed, and %s contains no newer key"
                            .formatted(file(KeyPurpose.WRAPPING), ROTATED_KEYS_FILE));
        }
        return List.copyOf(all);
    }

    private List<Map<KeyPurpose, StoredKey>> generations() throws IOException {
        Map<KeyPurpose, StoredKey> first = new EnumMap<>(KeyPurpose.class);
        first.put(KeyPurpose.APPROVAL, original(KeyPurpose.APPROVAL));
        first.put(KeyPurpose.SEAL, original(KeyPurpose.SEAL));
        firstWrapping().ifPresent(key -> first.put(KeyPurpose.WRAPPING, key));
        return Stream.concat(Stream.of(first), readRotated().stream()).toList();
    }

    private Optional<StoredKey> firstWrapping() throws IOException {
        return parse(
                file(KeyPurpose.WRAPPING),
                tree -> DESTROYED.equals(tree)
                        ? Optional.empty()
                        : Optional.of(StoredKey.parse(KeyPurpose.WRAPPING, tree, ed25519)));
    }

    /** Returns the public half of each wrapping key (the key pair that decrypts wraps) in this directory. */
    public List<PublicKey> wrappingKeys() throws IOException {
        return storedWrappingKeys().map(StoredKey::publicKey).toList();
    }

    private Stream<StoredKey> storedWrappingKeys() throws IOException {
        return workingGenerations().stream().map(generation -> generation.get(KeyPurpose.WRAPPING));
    }

    /** Returns whether a file contains a wrapping key that the key service does not protect. */
    public boolean hasPlainWrappingKeys() throws IOException {
        return storedWrappingKeys().anyMatch(StoredKey.Plain.class::isInstance);
    }

    /** Returns whether the files show that both the approval key and the seal key are in a key service. */
    public boolean signsInKeyService(Organization.Keys keys) throws IOException {
        return generations().stream()
                .flatMap(generation -> generation.values().stream())
                .filter(StoredKey.Remote.class::isInstance)
                .map(StoredKey::publicKey)
                .toList()
                .containsAll(List.of(keys.approval(), keys.seal()));
    }

    /**
     * Creates the database's data key if there is none, encrypts all plain wrapping keys with the key service, and
     * overwrites their old files. After an interruption, another call completes the work.
     */
    public void protect() throws IOException {
        requireSameKeyService(List.of());
        DatabaseKeyFile database = new DatabaseKeyFile(this);
        if (database.read().isEmpty()) {
            database.write(database.generate());
        }
        replaceWrappingKeys(
                key -> Optional.of(key instanceof StoredKey.Plain plain ? plain.encrypt(requireTransit()) : key));
    }

    /** Detects a wrong server or mount, where a key would seem to be deleted already, or would be created in vain. */
    private void requireSameKeyService(Collection<PublicKey> ignored) throws IOException {
        List<TransitKey> keys = transitKeys(key -> !ignored.contains(key));
        if (!keys.isEmpty() && keys.stream().noneMatch(requireTransit()::exists)) {
            throw new KeyServiceException("the key service lacks the keys that " + directory
                    + " refers to; check 'vault.url' and 'vault.mount'");
        }
    }

    private List<TransitKey> transitKeys(Predicate<PublicKey> wrappingKeys) throws IOException {
        return storedWrappingKeys()
                .filter(key -> key instanceof StoredKey.Encrypted && wrappingKeys.test(key.publicKey()))
                .map(key -> ((StoredKey.Encrypted) key).key())
                .toList();
    }

    TransitClient requireTransit() {
        return transit.orElseThrow(() -> new KeyServiceException("the keys in " + directory + " need a key service:"
                + " add the section 'vault' to the service's settings, or pass --vault to the command"));
    }

    /**
     * Destroys the given private wrapping (decryption) keys by overwriting and removing them, and deletes their
     * transit keys. All other keys are preserved, even if the operation is interrupted.
     *
     * @param replaced the public halves of the wrapping keys to destroy
     * @throws IllegalArgumentException if no wrapping key would be left
     */
    public void destroyWrappingKeys(Collection<PublicKey> replaced) throws IOException {
        if (replaced.containsAll(wrappingKeys())) {
            throw new IllegalArgumentException(
                    "cannot destroy the organization's last remaining decryption (wrapping) key in " + directory);
        }
        // Delete the transit keys first. After an interruption, the files then still name the remaining ones.
        for (TransitKey key : transitKeys(replaced::contains)) {
            requireSameKeyService(replaced);
            requireTransit().delete(key);
        }
        replaceWrappingKeys(key -> replaced.contains(key.publicKey()) ? Optional.empty() : Optional.of(key));
    }

    /** Replaces each wrapping key, or removes it if it has no replacement, and overwrites the old files. */
    private void replaceWrappingKeys(Function<StoredKey, Optional<StoredKey>> replacement) throws IOException {
        List<Map<KeyPurpose, StoredKey>> rotated = readRotated();
        byte[] before = bytes(rotated);
        rotated.forEach(generation -> generation.computeIfPresent(
                KeyPurpose.WRAPPING, (purpose, key) -> replacement.apply(key).orElse(null)));
        if (!Arrays.equals(before, bytes(rotated))) {
            SecureFileEraser.replace(directory.resolve(ROTATED_KEYS_FILE), bytes(rotated));
        }
        Optional<StoredKey> first = firstWrapping();
        Optional<StoredKey> next = first.flatMap(replacement);
        if (!next.equals(first)) {
            Map<String, Object> tree =
                    next.map(key -> key.tree(KeyPurpose.WRAPPING)).orElse(DESTROYED);
            SecureFileEraser.replace(file(KeyPurpose.WRAPPING), CanonicalJson.bytes(tree));
        }
        SecureFileEraser.remove(directory.resolve(ROTATED_KEYS_FILE + SecureFileEraser.TEMP_SUFFIX));
    }

    /**
     * Returns all current and earlier recovery keys, which sign new versions of the consortium document. Only the
     * directory that is stored offline contains them.
     */
    public List<SigningKey> recoveryKeys() throws IOException {
        KeyLoader loader = new KeyLoader(this);
        List<SigningKey> keys = new ArrayList<>();
        if (Files.exists(file(KeyPurpose.RECOVERY))) {
            keys.add(loader.signingKey(original(KeyPurpose.RECOVERY)));
        }
        readRotated().stream()
                .filter(rotated -> rotated.containsKey(KeyPurpose.RECOVERY))
                .forEach(rotated -> keys.add(loader.signingKey(rotated.get(KeyPurpose.RECOVERY))));
        return keys;
    }

    /** Returns the organization's original key for the given purpose. Keys created by rotation are not considered. */
    StoredKey original(KeyPurpose purpose) throws IOException {
        return parse(file(purpose), tree -> StoredKey.parse(purpose, tree, ed25519));
    }

    static <T> T parse(Path file, Function<Object, T> reader) throws IOException {
        OwnerOnlyFileWriter.requirePrivate(file);
        try {
            return reader.apply(StrictJson.read(Files.readAllBytes(file), LIMITS));
        } catch (MalformedException | MalformedJsonException e) {
            throw new MalformedException("", "the key file " + file + " is malformed: " + e.getMessage());
        }
    }

    private List<Map<KeyPurpose, StoredKey>> readRotated() throws IOException {
        Path file = directory.resolve(ROTATED_KEYS_FILE);
        return Files.notExists(file)
                ? List.of()
                : parse(file, tree -> StrictObjectReader.of(tree).list("generations", this::generation));
    }

    private Map<KeyPurpose, StoredKey> generation(Object tree) {
        StrictObjectReader fields = StrictObjectReader.of(tree);
        Map<KeyPurpose, StoredKey> keys = new EnumMap<>(KeyPurpose.class);
        Stream.of(KeyPurpose.values())
                .filter(purpose -> fields.has(purpose.wire()))
                .forEach(purpose -> keys.put(purpose, StoredKey.parse(purpose, fields.raw(purpose.wire()), ed25519)));
        fields.end();
        return keys;
    }

    /** Adds keys to the file that holds the rotated keys. The file is replaced atomically. */
    private void addGeneration(Map<KeyPurpose, StoredKey> fresh) throws IOException {
        Path temporary = directory.resolve(ROTATED_KEYS_FILE + SecureFileEraser.TEMP_SUFFIX);
        SecureFileEraser.remove(temporary);
        OwnerOnlyFileWriter.write(
                temporary,
                bytes(Stream.concat(readRotated().stream(), Stream.of(fresh)).toList()));
        Files.move(
                temporary,
                directory.resolve(ROTATED_KEYS_FILE),
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
    }

    private static byte[] bytes(List<Map<KeyPurpose, StoredKey>> rotated) {
        List<Object> generations = rotated.stream()
                .<Object>map(keys -> keys.entrySet().stream()
                        .collect(Collectors.toMap(
                                each -> each.getKey().wire(),
                                each -> each.getValue().tree(each.getKey()))))
                .toList();
        return CanonicalJson.bytes(Map.of("generations", generations));
    }

    /**
     * Fails if any of the given key files already exists. Generating only the missing files would leave an unusable mix
     * of old and new keys, with no way to tell which are which.
     */
    private static void requireAbsent(Path... files) throws FileAlreadyExistsException {
        for (Path file : files) {
            if (Files.exists(file)) {
                throw new FileAlreadyExistsException(file.toString());
            }
        }
    }

    private Map<KeyPurpose, StoredKey> create(List<KeyPurpose> purposes) {
        return purposes.stream().collect(Collectors.toMap(purpose -> purpose, this::create));
    }

    private StoredKey create(KeyPurpose purpose) {
        if (transit.isPresent() && purpose != KeyPurpose.WRAPPING) {
            TransitKey key = transit.get().createSigningKey(purpose.wire());
            return new StoredKey.Remote(transit.get().signingKey(key, ed25519).publicKey(), key);
        }
        StoredKey.Plain plain = StoredKey.Plain.of(purpose, Ed25519.newSeed(), ed25519);
        return transit.<StoredKey>map(plain::encrypt).orElse(plain);
    }

    private void write(KeyPurpose purpose, StoredKey key) throws IOException {
        OwnerOnlyFileWriter.write(file(purpose), CanonicalJson.bytes(key.tree(purpose)));
    }

    private Path file(KeyPurpose purpose) {
        return directory.resolve(purpose.wire() + ".key");
    }
}

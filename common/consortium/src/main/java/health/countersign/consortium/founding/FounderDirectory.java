package health.countersign.consortium.founding;

import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.consortium.keys.LocalConsortiumCreator;
import health.countersign.consortium.keys.LocalConsortiumCreator.FoundingResult;
import health.countersign.consortium.keys.OwnerOnlyFileWriter;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.consortium.vault.TransitClient;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOSupplier;

/**
 * The directory in which one founding organization stores its keys and the consortium files. It contains no other
 * organization's private keys.
 *
 * @param transit the key service that holds the founder's keys, if any
 */
public record FounderDirectory(Path directory, Ed25519 ed25519, Optional<TransitClient> transit) {
    private static final String MEMBER_SUFFIX = ".member.json";

    /** Opens a directory without a key service. */
    public FounderDirectory(Path directory, Ed25519 ed25519) {
        this(directory, ed25519, Optional.empty());
    }

    /** Prepares an organization that runs no ledger node. */
    public Path prepare(PlannedFoundingMember founder, URI service, Path offline, IOSupplier<Object> tokenKeys)
            throws IOException {
        return prepare(founder, service, offline, tokenKeys, Optional.empty());
    }

    /**
     * Generates the founder's keys and writes its member file, which contains its public keys and details. A repeated
     * call reuses the keys, so that the name, roles and address can be corrected.
     *
     * @param offline the directory for the recovery key, which is stored offline
     * @param tokenKeys supplies the public keys that verify the service's access tokens; it is called after the
     *     service's directory has been created
     * @param nodeAddress the {@code host:port} of the founder's ledger node; if present, the node's keys are generated
     *     too
     * @return the path of the member file
     */
    public Path prepare(
            PlannedFoundingMember founder,
            URI service,
            Path offline,
            IOSupplier<Object> tokenKeys,
            Optional<String> nodeAddress)
            throws IOException {
        Optional<Organization> before = findOwnMember().map(MemberFile::organization);
        if (Files.exists(layout().file())) {
            throw new FoundingException(directory + " already contains a consortium; choose another directory");
        }
        if (founder.name().isBlank()) {
            throw new FoundingException("the organization name must not be empty");
        }
        requireMemberFile();
        if (before.filter(other -> !other.id().equals(founder.id())).isPresent()) {
            throw new FoundingException(directory + " already contains another organization's keys;"
                    + " use a separate directory for each organization");
        }
        Optional<LedgerNode> node = nodeAddress.isPresent()
                ? Optional.of(ledgerNode().prepare(founder.id().value(), nodeAddress.get()))
                : Optional.empty();
        KeyDirectory keys = keys(founder.id());
        Organization.Keys publicKeys = before.isPresent() ? reuse(keys, before.get()) : generate(keys, offline);
        Path file = directory.resolve(founder.id() + MEMBER_SUFFIX);
        MemberFile.signed(
                        new Organization(founder.id(), founder.name(), founder.roles(), publicKeys),
                        service,
                        tokenKeys.get(),
                        node,
                        keys.read().approval())
                .write(file);
        return file;
    }

    /** Returns the directory with the keys and the configuration of this founder's ledger node. */
    public LedgerNodeDirectory ledgerNode() {
        return new LedgerNodeDirectory(directory.resolve("ledger-node"), ed25519);
    }

    private boolean hasKeys() {
        return Files.exists(directory.resolve("organizations"));
    }

    /**
     * Fails if this directory has private keys but lacks the member file, which lists the matching public keys. This
     * can happen if the user moved the file instead of copying it when sending it to another founder.
     */
    private void requireMemberFile() throws IOException {
        if (hasKeys() && findOwnMember().isEmpty()) {
            throw new FoundingException(
                    ("%s contains keys but no member file; restore the file named <organization id>%s to"
                                    + " that directory")
                            .formatted(directory, MEMBER_SUFFIX));
        }
    }

    private Organization.Keys reuse(KeyDirectory keys, Organization prepared) throws IOException {
        if (transit.isPresent() && !keys.signsInKeyService(prepared.keys())) {
            throw new FoundingException(directory + " already contains key files, which cannot move into a key service;"
                    + " choose another directory, or omit --vault");
        }
        return prepared.keys();
    }

    private Organization.Keys generate(KeyDirectory keys, Path offline) throws IOException {
        if (Files.notExists(directory)) {
            OwnerOnlyFileWriter.createDirectory(directory);
        }
        try {
            return keys.generate(offline);
        } catch (FileAlreadyExistsException exists) {
            throw new FoundingException(
                    "cannot generate keys: the key file " + exists.getFile() + " already exists", exists);
        }
    }

    /**
     * Finds the member file (public keys and details) of the organization whose private keys are in this directory.
     * Other founders' member files in the directory are ignored.
     */
    public Optional<MemberFile> findOwnMember() throws IOException {
        if (!hasKeys()) {
            return Optional.empty();
        }
        try (Stream<Path> folders = Files.list(directory.resolve("organizations"))) {
            return folders.map(folder -> directory.resolve(folder.getFileName() + MEMBER_SUFFIX))
                    .filter(Files::exists)
                    .findFirst()
                    .map(file -> MemberFile.read(file, ed25519));
        }
    }

    /**
     * Returns the path of the founding file that holds this founder's signatures. The founder passes that file on to
     * the other founders.
     */
    public Path foundingFile() {
        return directory.resolve("founding.json");
    }

    /**
     * Checks that the draft of the new consortium (the founding file) describes this founder correctly. The name,
     * roles, keys and address must equal those in the founder's own member file.
     */
    public void requireNamedIn(FoundingDraftFile file) throws IOException {
        MemberFile self = ownMember();
        if (!file.members().contains(self)) {
            throw new FoundingException(
                    ("the draft of the consortium does not include your organization's current details;"
                                    + " send your member file %s to the draft's author and ask for a new draft")
                            .formatted(directory.resolve(self.organization().id() + MEMBER_SUFFIX)));
        }
    }

    /**
     * Adds this founder's signatures to the draft of the new consortium, and stores the result in {@link
     * #foundingFile}. Each founder signs in two rounds. The second round begins only when all founders have signed in
     * the first.
     */
    public FoundingDraftFile sign(FoundingDraftFile file) throws IOException {
        requireNamedIn(file);
        if (Files.exists(layout().file())) {
            throw new FoundingException(
                    directory + " already contains a founded consortium; there is nothing left to sign");
        }
        file.requireAllFeatures();
        OrganizationId self = ownMember().organization().id();
        FoundingDraftFile all = Optional.of(foundingFile())
                .filter(Files::exists)
                .map(stored -> FoundingDraftFile.read(List.of(stored), ed25519))
                .filter(file::isCopyOf)
                .map(file::merge)
                .orElse(file);
        FoundingDraftFile signed = new FoundingDraftFile(
                all.members(), all.draft().signedBy(self, keys(self).read()), all.genesisTime());
        signed.write(foundingFile(), ed25519);
        return signed;
    }

    /**
     * Completes the founding: merges the given copies of the founding file with the local copy, and stores the
     * resulting consortium in this directory. All founders must have signed. No private key is needed. If this
     * founder runs a ledger node, the node's configuration is completed too.
     */
    public FoundingDraftFile finish(List<Path> copies) throws IOException {
        List<Path> all = new ArrayList<>(copies);
        if (copies.isEmpty() || Files.exists(foundingFile())) {
            all.add(foundingFile());
        }
        FoundingDraftFile file = FoundingDraftFile.read(all, ed25519);
        if (findOwnMember().isPresent()) {
            requireNamedIn(file);
        }
        file.describePending().ifPresent(pending -> {
            throw new FoundingException("not all founders have signed: " + pending);
        });
        FoundingResult result = file.draft().result();
        if (Files.exists(layout().file())
                && !ConsortiumFile.read(layout().file(), ed25519).equals(result.consortium())) {
            throw new FoundingException(
                    directory + " already contains a different consortium; choose another directory");
        }
        requireMemberFile();
        Files.createDirectories(directory);
        if (findOwnMember().flatMap(MemberFile::ledgerNode).isPresent()) {
            ledgerNode().configure(file.network().orElseThrow());
        }
        file.write(foundingFile(), ed25519);
        layout().writeGenesis(result.genesis());
        ConsortiumFile.write(layout().file(), result.consortium());
        return file;
    }

    /**
     * Returns this organization's member file, which contains its public keys and details. Fails if the directory has
     * no keys.
     */
    public MemberFile ownMember() throws IOException {
        requireMemberFile();
        return findOwnMember()
                .orElseThrow(() ->
                        new FoundingException("%s contains no organization keys; create them with 'consortium prepare'"
                                .formatted(directory)));
    }

    private KeyDirectory keys(OrganizationId organization) {
        return new KeyDirectory(layout().keys(organization).directory(), ed25519, transit);
    }

    private LocalConsortiumCreator layout() {
        return new LocalConsortiumCreator(directory, ed25519);
    }
}

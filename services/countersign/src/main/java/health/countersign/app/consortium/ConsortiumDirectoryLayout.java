package health.countersign.app.consortium;

import health.countersign.chart.substance.RxNormInstaller;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The layout of the directory that holds a consortium on one machine. */
public record ConsortiumDirectoryLayout(Path directory) {
    public ConsortiumDirectoryLayout {
        directory = directory.toAbsolutePath().normalize();
    }

    /** Returns the directory around an organization's folder, if that folder is {@code DIR/organizations/ID}. */
    public static Optional<ConsortiumDirectoryLayout> around(Path organizationFolder) {
        return Optional.ofNullable(
                        organizationFolder.toAbsolutePath().normalize().getParent())
                .filter(parent -> parent.endsWith("organizations"))
                .map(parent -> new ConsortiumDirectoryLayout(parent.getParent()));
    }

    /**
     * Returns the files outside an organization's folder that belong in its backup, whether or not they exist. The
     * files are listed by name, because the directory can also hold other organizations' keys and exported records.
     */
    public List<Path> filesToBackUp(Path organizationFolder) {
        Stream<String> names = Stream.of(
                organizationFolder.getFileName() + ".member.json",
                "founding.json",
                "broker.yaml",
                "ledger.yaml",
                "reads-of-streams.jsonl");
        Stream<Path> paths = Stream.of(
                consortium(),
                genesis(),
                amendment(),
                addresses(),
                postgresMarker(),
                issuerKey(),
                issuerKeys(),
                signInKey(),
                cursorKey());
        return Stream.concat(paths, names.map(directory::resolve)).toList();
    }

    /**
     * Returns the path of {@code consortium.json}, which contains the signed consortium agreement and the lane ids. An
     * auditor needs only this file and the ledger to verify all lanes.
     */
    public Path consortium() {
        return directory.resolve("consortium.json");
    }

    /** Returns the path of the file with each lane's first (genesis) transaction. */
    public Path genesis() {
        return directory.resolve("genesis.json");
    }

    /**
     * Returns the path of the amendment file. The file holds the amendment to the consortium document that was most
     * recently drafted or signed in this directory.
     */
    public Path amendment() {
        return directory.resolve("amendment.json");
    }

    /** Returns the folder with an organization's own files. */
    public Path organization(OrganizationId organization) {
        return organizations().resolve(organization.value());
    }

    /** Returns the folder of a member or a site. A site's is outside its host's, because it has its own backup. */
    public Path folderOf(Participant participant) {
        return participant
                .site()
                .map(site -> sites().resolve(site.host() + "." + site.name()))
                .orElseGet(() -> organization(participant.member()));
    }

    /** Returns the directory that contains one folder for each site that has a gateway. */
    public Path sites() {
        return directory.resolve("sites");
    }

    /** Returns the directory that contains one folder per organization. */
    public Path organizations() {
        return directory.resolve("organizations");
    }

    /**
     * Returns the directory that holds the organizations' recovery keys until the keys are moved to offline storage.
     */
    public Path offline() {
        return directory.resolve("offline");
    }

    /**
     * Returns the files and folders that are created in this directory when a consortium is founded. None of them
     * exists before the founding.
     */
    List<Path> foundingPaths() {
        return Stream.concat(
                        Stream.of(organizations(), offline(), genesis(), addresses()),
                        Stream.of("broker.yaml", "ledger.yaml", "postgres.sql").map(directory::resolve))
                .toList();
    }

    /** Finds a copy of {@code consortium.json} in any organization's folder. */
    Optional<Path> copyOfConsortium() throws IOException {
        if (Files.notExists(organizations())) {
            return Optional.empty();
        }
        try (Stream<Path> folders = Files.list(organizations())) {
            return folders.map(folder -> folder.resolve("consortium.json"))
                    .filter(Files::exists)
                    .sorted()
                    .findFirst();
        }
    }

    /** Returns the directory with an organization's private keys. */
    public Path keys(OrganizationId organization) {
        return organization(organization).resolve("keys");
    }

    /**
     * Returns the directory of an organization's read model, the local database that it builds from Kafka and the
     * ledger.
     */
    public Path view(OrganizationId organization) {
        return organization(organization).resolve("view");
    }

    public Path kafka() {
        return directory.resolve("kafka");
    }

    public Path ledger() {
        return directory.resolve("ledger");
    }

    public Path validator() {
        return directory.resolve("validator");
    }

    /**
     * Returns the path of the key that protects event stream cursors against tampering. A cursor is the position from
     * which a subscriber resumes the stream.
     */
    public Path cursorKey() {
        return directory.resolve("notification").resolve("cursor.key");
    }

    /** Returns the path of the local token issuer's private key. */
    public Path issuerKey() {
        return directory.resolve("issuer").resolve("issuer.key");
    }

    /** Returns the path of the local token issuer's public key, in the JWKS format that services read. */
    public Path issuerKeys() {
        return directory.resolve("issuer").resolve("jwks.json");
    }

    /** Returns the path of the secret key for sign-in links. Users of this machine log in by opening such a link. */
    public Path signInKey() {
        return directory.resolve("issuer").resolve("sign-in.key");
    }

    /**
     * Returns the path of the file that lists the network addresses of the consortium's programs, as of their last
     * start.
     */
    public Path addresses() {
        return directory.resolve("addresses.json");
    }

    /** Returns the path of the file whose presence makes {@code countersign up} use PostgreSQL. */
    public Path postgresMarker() {
        return directory.resolve("countersign-uses-postgres");
    }

    /** Returns the directory in which {@code countersign install-rxnorm} puts RxNorm for all services. */
    public Path rxNorm() {
        return directory.resolve("rxnorm");
    }

    /** Returns the environment variable that makes a service read RxNorm, or none if it is not installed. */
    public Map<String, String> rxNormEnvironment() {
        return RxNormInstaller.isInstalled(rxNorm())
                ? Map.of("COUNTERSIGN_FHIR_RXNORM_DIRECTORY", rxNorm().toString())
                : Map.of();
    }

    public Path log() {
        return directory.resolve("logs").resolve("countersign.log");
    }
}

package health.countersign.app.consortium;

import health.countersign.domain.OrganizationId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where everything is in the one directory that the consortium of one machine lives in. */
public record ConsortiumFiles(Path directory) {
    public ConsortiumFiles {
        directory = directory.toAbsolutePath().normalize();
    }

    /** The consortium document with its annex: with it and the ledger anyone can verify everything. */
    public Path consortium() {
        return directory.resolve("consortium.json");
    }

    /** The lanes' first transactions, which open them on a ledger. */
    public Path genesis() {
        return directory.resolve("genesis.json");
    }

    /** The amendment that was last drafted or signed here. */
    public Path amendment() {
        return directory.resolve("amendment.json");
    }

    /** Everything that is one organization's own. */
    public Path organization(OrganizationId organization) {
        return organizations().resolve(organization.value());
    }

    /** One folder for each organization. */
    public Path organizations() {
        return directory.resolve("organizations");
    }

    /** The recovery keys of all, until each is taken offline. */
    public Path offline() {
        return directory.resolve("offline");
    }

    /** What is there only if a consortium was founded. */
    List<Path> founded() {
        return Stream.concat(
                        Stream.of(organizations(), offline(), genesis(), addresses()),
                        Stream.of("broker.yaml", "ledger.yaml", "postgres.sql").map(directory::resolve))
                .toList();
    }

    /** The consortium document as an organization's folder has it. */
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

    /** An organization's private keys. */
    public Path keys(OrganizationId organization) {
        return organization(organization).resolve("keys");
    }

    /** What an organization makes for itself from the log and the ledger. */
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

    /** Authenticates the cursors that subscribers are given. */
    public Path cursorKey() {
        return directory.resolve("notification").resolve("cursor.key");
    }

    /** The local issuer's private key. */
    public Path issuerKey() {
        return directory.resolve("issuer").resolve("issuer.key");
    }

    /** The local issuer's public key, as services read it. */
    public Path issuerKeys() {
        return directory.resolve("issuer").resolve("jwks.json");
    }

    /** Opens the link that signs people of this machine in. */
    public Path signInKey() {
        return directory.resolve("issuer").resolve("sign-in.key");
    }

    /** Who listens where, as of the last start. */
    public Path addresses() {
        return directory.resolve("addresses.json");
    }

    public Path log() {
        return directory.resolve("logs").resolve("countersign.log");
    }
}

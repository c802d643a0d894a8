package health.countersign.server;

import health.countersign.consortium.keys.DatabaseKeyFile;
import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.consortium.keys.KeyRing;
import health.countersign.consortium.vault.KeyServiceException;
import health.countersign.consortium.vault.TransitClient;
import health.countersign.domain.Organization;
import health.countersign.ledger.Ed25519;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.SignerUnavailableException;
import health.countersign.platform.operations.HealthCheckRegistry;
import health.countersign.store.engine.KeyCipher;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads a member service's keys, and owns its connection to the key service, if it has one. */
final class ServiceKeys implements AutoCloseable {
    private static final long RETRY_MILLIS = 1_000;
    private static final int ATTEMPTS_PER_WARNING = 30;
    private static final Logger LOG = LoggerFactory.getLogger(ServiceKeys.class);

    private final Vertx vertx;
    private final KeyDirectory directory;
    private volatile KeyCipher cipher = KeyCipher.NONE;

    /** Prepares the connection. Blocks, because it may load the native crypto provider. */
    ServiceKeys(Vertx vertx, MemberSettings.KeySource source, MeterRegistry metrics) {
        this.vertx = vertx;
        this.directory = new KeyDirectory(
                source.keys(),
                Ed25519.preferred(),
                source.vault().map(vault -> TransitClient.forService(vault, metrics)));
    }

    /** Loads the keys. Waits for as long as the key service is unavailable, but fails if a key is unsafe. */
    Future<KeyRing> load() {
        return Future.future(loaded -> attempt(loaded, 0));
    }

    private void attempt(Promise<KeyRing> loaded, long failures) {
        vertx.executeBlocking(this::read).onComplete(result -> {
            if (!(result.cause() instanceof SignerUnavailableException outage)) {
                loaded.handle(result);
                return;
            }
            if (failures % ATTEMPTS_PER_WARNING == 0) {
                LOG.atWarn().addKeyValue("failure", outage.getMessage()).log("waiting for the key service");
            }
            vertx.setTimer(RETRY_MILLIS, fired -> attempt(loaded, failures + 1));
        });
    }

    private KeyRing read() throws IOException {
        KeyRing ring = directory.ring();
        cipher = new KeyCipher(new DatabaseKeyFile(directory).read());
        return ring;
    }

    /** Returns the cipher for the keys in the database, once the keys are loaded. */
    KeyCipher cipher() {
        return cipher;
    }

    /** Adds the check {@code keys}, which key files always pass. It does not fail readiness, because reads work. */
    void addHealthCheck(HealthCheckRegistry health, LocalMember self) {
        health.addOptional(
                "keys",
                "The key service is unavailable or denies access to this service.",
                () -> directory.transit().isEmpty()
                        ? Future.succeededFuture()
                        : vertx.executeBlocking(Executors.callable(self::requireSigner), false)
                                .mapEmpty());
    }

    /** Reports how the keys are protected. An administrator can make a transit key exportable at any time. */
    Future<KeyCustody> custody(LocalMember self) {
        return vertx.executeBlocking(() -> inspect(self.epoch().currentOrFormerMember(self.id())), false);
    }

    private KeyCustody inspect(Optional<Organization> own) throws IOException {
        if (own.isEmpty() || !directory.signsInKeyService(own.get().keys())) {
            return KeyCustody.FILES;
        }
        try {
            new DatabaseKeyFile(directory).read();
            if (directory.ring().of(own.get().keys()).isEmpty()) {
                return KeyCustody.INVALID;
            }
        } catch (KeyServiceException invalid) {
            LOG.atError().addKeyValue("failure", invalid.getMessage()).log("the keys failed their security check");
            return KeyCustody.INVALID;
        } catch (SignerUnavailableException outage) {
            return KeyCustody.UNKNOWN;
        }
        return directory.hasPlainWrappingKeys() || cipher.dataKeyId().isEmpty()
                ? KeyCustody.SIGNING_ONLY
                : KeyCustody.KEY_SERVICE;
    }

    @Override
    public void close() {
        directory.transit().ifPresent(TransitClient::close);
    }
}

package health.countersign.lab.local;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.client.Response;
import health.countersign.consortium.amendment.AmendmentBuilder;
import health.countersign.consortium.amendment.OfflineAmendmentSigner;
import health.countersign.domain.Amendment;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Consortium.MemberSignature;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.client.AccessTokenCache;
import health.countersign.lab.client.MemberClients;
import health.countersign.lab.client.RetryingSender;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.SigningKey;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Signs and submits a running consortium's first amendment (an update of the consortium document). Members sign
 * amendments with their recovery keys, so the consortium directory must contain every member's recovery key.
 */
public final class FirstAmendmentSubmitter {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final long FIRST_PAUSE_MILLISECONDS = 20;
    private static final long MAX_PAUSE_MILLISECONDS = 500;

    private final Vertx vertx;
    private final MemberClients members;
    private final RetryingSender retrying;
    private final long startNanos = System.nanoTime();

    private FirstAmendmentSubmitter(Vertx vertx, MemberClients members) {
        this.vertx = vertx;
        this.members = members;
        this.retrying = new RetryingSender(vertx, TIMEOUT.toNanos());
    }

    /**
     * Returns an action that enables the newer protocol features in a new consortium, by amending the consortium
     * document. For an existing consortium the action does nothing, because the amendment would prevent a downgrade to
     * an earlier release.
     *
     * <p>Call this method before the startup creates the consortium file, because a consortium counts as new only while
     * that file does not exist.
     */
    public static Runnable ifNew(ConsortiumDirectoryLayout files, Consumer<String> report) {
        if (Files.exists(files.consortium())) {
            return () -> {};
        }
        return () -> {
            apply(files);
            report.accept("applied the first amendment (update of the consortium's configuration)");
        };
    }

    /**
     * Amends the consortium document to version 2, unless that has already happened. Then blocks until every service
     * reports that the amendment is in force on all lanes.
     *
     * @throws CommandFailure if a key is missing, a service rejects a request, or the operation takes more than five
     *     minutes
     */
    public static void apply(ConsortiumDirectoryLayout files) {
        LocalKeyTokenIssuer issuer = LocalKeyTokenIssuer.of(files);
        AccessTokenCache tokens = new AccessTokenCache(
                (caller, service) -> issuer.tokenAt(service, caller, "first-amendment", LocalTokenScopes.ALL));
        Vertx vertx = Vertx.vertx();
        try (MemberClients members = new MemberClients(
                vertx, ProgramAddresses.read(files.addresses()).services(), tokens)) {
            Epoch firstEpoch = Epoch.first(ConsortiumFile.read(files.consortium(), Ed25519.preferred()));
            new FirstAmendmentSubmitter(vertx, members).apply(files, firstEpoch);
        } catch (IOException unreadable) {
            throw failure(unreadable.toString(), unreadable);
        } finally {
            vertx.close().await();
        }
    }

    private void apply(ConsortiumDirectoryLayout files, Epoch firstEpoch) throws IOException {
        OrganizationId first = firstEpoch.members().get(0);
        if (!isInForce(first)) {
            Buffer amendment = Buffer.buffer(
                    CanonicalJson.bytes(signedAmendment(files, firstEpoch).tree()));
            send(first, () -> members.of(first).post("/v1/consortium/amendments", amendment, Optional.empty()));
        }
        firstEpoch.members().forEach(this::awaitInForce);
    }

    private static Amendment signedAmendment(ConsortiumDirectoryLayout files, Epoch firstEpoch) throws IOException {
        Amendment amendment = new AmendmentBuilder(firstEpoch).build();
        byte[] bytes = amendment.signedBytes();
        List<MemberSignature> signatures = new ArrayList<>();
        for (OrganizationId member : firstEpoch.members()) {
            Path offline = files.offline().resolve(member.value());
            SigningKey key = new OfflineAmendmentSigner(member, offline, Ed25519.preferred())
                    .keyFor(firstEpoch.document())
                    .orElseThrow(() ->
                            failure("the recovery key of %s is missing from %s".formatted(member, offline), null));
            signatures.add(new MemberSignature(member, key.sign(bytes)));
        }
        return amendment.withSignatures(signatures);
    }

    private void awaitInForce(OrganizationId member) {
        long pause = FIRST_PAUSE_MILLISECONDS;
        while (!isInForce(member)) {
            if (System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
                throw failure(
                        "timed out waiting for %s to report that the amendment is in force on all lanes"
                                .formatted(member),
                        null);
            }
            vertx.timer(pause).await();
            pause = Math.min(pause + FIRST_PAUSE_MILLISECONDS, MAX_PAUSE_MILLISECONDS);
        }
    }

    private boolean isInForce(OrganizationId member) {
        return send(member, () -> members.of(member).get("/v1/consortium/status")).json().getJsonArray("lanes").stream()
                .allMatch(lane -> ((JsonObject) lane).getLong("version") > 1);
    }

    private Response send(OrganizationId member, Supplier<Future<Response>> request) {
        Response reply = retrying.send(request)
                .recover(cause ->
                        Future.failedFuture(failure("the service of %s is not responding".formatted(member), cause)))
                .await();
        if (!reply.isSuccess()) {
            throw failure("the service of %s returned an error: %s".formatted(member, reply.problem()), null);
        }
        return reply;
    }

    private static CommandFailure failure(String reason, Throwable cause) {
        return CommandFailure.unreachable(
                "could not apply the first amendment (update of the consortium's configuration): " + reason, cause);
    }
}

package health.countersign.lab.local;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.client.Response;
import health.countersign.consortium.amendment.AmendmentBuilder;
import health.countersign.consortium.amendment.ConsortiumHistory;
import health.countersign.consortium.amendment.OfflineAmendmentSigner;
import health.countersign.domain.Amendment;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Consortium;
import health.countersign.domain.Consortium.MemberSignature;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.StrictObjectReader;
import health.countersign.json.JsonLimits;
import health.countersign.json.StrictJson;
import health.countersign.lab.client.AccessTokenCache;
import health.countersign.lab.client.MemberClients;
import health.countersign.lab.client.RetryingSender;
import health.countersign.ledger.AmendmentSignatureCounter;
import health.countersign.ledger.AmendmentSigningStatus;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Enables the missing protocol features of a running consortium that an earlier release founded. It signs the amendment
 * with the members' recovery keys from the consortium directory.
 */
public final class FeatureEnabler {
    private static final String AMENDMENTS = "/v1/consortium/amendments";
    private static final JsonLimits LIMITS = JsonLimits.ofBytes(64_000_000);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final Vertx vertx;
    private final MemberClients members;
    private final ConsortiumDirectoryLayout files;
    private final Consortium founded;
    private final RetryingSender retrying;
    private final Ed25519 ed25519 = Ed25519.preferred();
    private final long startNanos = System.nanoTime();

    private FeatureEnabler(Vertx vertx, MemberClients members, ConsortiumDirectoryLayout files, Consortium founded) {
        this.vertx = vertx;
        this.members = members;
        this.files = files;
        this.founded = founded;
        this.retrying = new RetryingSender(vertx, TIMEOUT.toNanos());
    }

    /**
     * Amends the consortium if it lacks a protocol feature, and blocks until every service has all features on all
     * lanes. If too few recovery keys are in the directory, it only reports the command to run, because the members
     * need running services to sign.
     *
     * @param report receives a message if a feature was missing
     * @throws CommandFailure if a service rejects a request, or the operation takes more than five minutes
     */
    public static void apply(ConsortiumDirectoryLayout files, Consumer<String> report) {
        try {
            Consortium founded = ConsortiumFile.read(files.consortium(), Ed25519.preferred());
            if (!Epoch.first(founded).missingFeatures().isEmpty()) {
                apply(files, founded, report);
            }
        } catch (IOException unreadable) {
            throw failure(unreadable.toString(), unreadable);
        }
    }

    private static void apply(ConsortiumDirectoryLayout files, Consortium founded, Consumer<String> report)
            throws IOException {
        LocalKeyTokenIssuer issuer = LocalKeyTokenIssuer.of(files);
        AccessTokenCache tokens = new AccessTokenCache(
                (caller, service) -> issuer.tokenAt(service, caller, "amendment", LocalTokenScopes.ALL));
        Map<OrganizationId, URI> services =
                ProgramAddresses.read(files.addresses()).services();
        Vertx vertx = Vertx.vertx();
        try (MemberClients members = new MemberClients(vertx, services, tokens)) {
            new FeatureEnabler(vertx, members, files, founded).enable(services.keySet(), report);
        } finally {
            vertx.close().await();
        }
    }

    /**
     * Repeats after a consortium's first amendment, which cannot enable all features. Also repeats if an amendment that
     * the members had signed before the start takes the place of this one.
     */
    private void enable(Set<OrganizationId> running, Consumer<String> report) throws IOException {
        OrganizationId source = running.iterator().next();
        Epoch latest = epochAt(source);
        while (!latest.missingFeatures().isEmpty()) {
            AmendmentSigningStatus signed = AmendmentSignatureCounter.of(latest, signedAmendment(latest), ed25519);
            if (!signed.isComplete()) {
                report.accept(("warning: the services refuse writes, because the consortium lacks protocol features"
                                + " and %s has too few recovery keys to enable them. Run: %s")
                        .formatted(
                                files.offline(),
                                SuggestedCommandLine.of("consortium", "amend", "--dir", files.directory())));
                return;
            }
            List<String> added = latest.missingFeatures().stream()
                    .filter(signed.amendment().features()::contains)
                    .toList();
            report.accept("enabling the protocol features " + String.join(", ", added));
            source = latest.members().stream()
                    .filter(running::contains)
                    .findFirst()
                    .orElseThrow();
            submit(source, signed.amendment());
            awaitVersion(source, latest.version() + 1);
            latest = epochAt(source);
        }
        long complete = latest.all().stream()
                .filter(epoch -> epoch.missingFeatures().isEmpty())
                .findFirst()
                .orElseThrow()
                .version();
        latest.members().stream().filter(running::contains).forEach(member -> awaitVersion(member, complete));
    }

    private Amendment signedAmendment(Epoch latest) throws IOException {
        AmendmentBuilder builder = new AmendmentBuilder(latest);
        builder.enableSupportedFeatures();
        Amendment amendment = builder.build();
        byte[] bytes = amendment.signedBytes();
        List<MemberSignature> signatures = new ArrayList<>();
        for (OrganizationId member : latest.members()) {
            new OfflineAmendmentSigner(member, files.offline().resolve(member.value()), ed25519)
                    .keyFor(latest.document())
                    .ifPresent(key -> signatures.add(new MemberSignature(member, key.sign(bytes))));
        }
        return amendment.withSignatures(signatures);
    }

    private void submit(OrganizationId member, Amendment amendment) {
        Buffer body = Buffer.buffer(CanonicalJson.bytes(amendment.tree()));
        send(member, () -> members.of(member).post(AMENDMENTS, body, Optional.empty()));
    }

    private void awaitVersion(OrganizationId member, long version) {
        while (!hasReached(member, version)) {
            if (System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
                throw failure(
                        "timed out waiting for all lanes of %s to reach version %d".formatted(member, version), null);
            }
            vertx.timer(POLL_INTERVAL.toMillis()).await();
        }
    }

    private boolean hasReached(OrganizationId member, long version) {
        return send(member, () -> members.of(member).get("/v1/consortium/status")).json().getJsonArray("lanes").stream()
                .allMatch(lane -> ((JsonObject) lane).getLong("version") >= version);
    }

    private Epoch epochAt(OrganizationId member) {
        Response response = send(member, () -> members.of(member).get(AMENDMENTS));
        List<Amendment> amendments = StrictObjectReader.of(
                        StrictJson.read(response.body().getBytes(), LIMITS))
                .list("amendments", Amendment::of);
        return ConsortiumHistory.of(founded, amendments, ed25519).latest();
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
        return CommandFailure.unreachable("could not enable the missing protocol features: " + reason, cause);
    }
}

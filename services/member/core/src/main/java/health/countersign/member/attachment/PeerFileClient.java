package health.countersign.member.attachment;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.CrossOrganizationHttpClient;
import health.countersign.platform.client.HttpStatusException;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Client for the routes at which other organizations serve encrypted attachment files.
 *
 * @param http the client for other organizations' services; without one, every request fails
 */
record PeerFileClient(Optional<CrossOrganizationHttpClient> http, AttachmentFileService files) {

    /** Downloads a file with at most {@code maxSize} bytes of plaintext into the storage, if it has the digest. */
    Future<Void> download(OrganizationId source, Digest file, long maxSize) {
        return clientFor(source)
                .compose(client -> client.download(
                        source, "/v1/attachments/" + file, bytes -> files.receive(file, maxSize, bytes)));
    }

    /** Asks the author of a change for the files of which this organization must store escrow copies. */
    Future<List<Digest>> escrowFiles(OrganizationId author, ChangeId change) {
        return clientFor(author)
                .compose(client -> client.get(author, "/v1/proposals/" + change.hex() + "/escrow-files", Map.of()))
                .compose(reply -> reply.status() == 200
                        ? Future.succeededFuture(reply.body().toJsonObject().getJsonArray("files"))
                        : Future.failedFuture(new HttpStatusException(reply.status())))
                .map(names -> names.stream()
                        .map(name -> new Digest(String.valueOf(name)))
                        .toList());
    }

    boolean hasEndpoint(OrganizationId organization) {
        return http.filter(client -> client.hasEndpoint(organization)).isPresent();
    }

    private Future<CrossOrganizationHttpClient> clientFor(OrganizationId organization) {
        return hasEndpoint(organization)
                ? Future.succeededFuture(http.orElseThrow())
                : Future.failedFuture("the organization has no address in the setting 'auth.outbound.services'");
    }
}

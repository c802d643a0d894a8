package health.countersign.app.command.card;

import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.console.CommandFailure;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.domain.OrganizationId;
import health.countersign.gateway.http.GatewayAddressFile;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The address of the gateway to which a command sends files, and the source of its access tokens. */
record GatewayConnection(URI address, Supplier<String> token) {
    private static final long MAX_FILE_BYTES = 10_000_000;

    /**
     * Returns the gateway at {@code --url}, or else the organization's gateway in the consortium directory.
     *
     * @param content names the content of the files in error messages, such as {@code X12 claims}
     */
    static GatewayConnection of(CallerOptions caller, Supplier<OrganizationId> organization, String content) {
        return new GatewayConnection(
                caller.url().orElseGet(() -> localAddress(caller, organization.get(), content)),
                caller.tokenFor(organization));
    }

    private static URI localAddress(CallerOptions caller, OrganizationId organization, String content) {
        Path folder = caller.directory().files().organization(organization).resolve("gateway");
        try {
            return new GatewayAddressFile(folder).read();
        } catch (IOException | IllegalArgumentException failure) {
            throw CommandFailure.unreachable(
                    "%s must be sent to a gateway, but none was started in %s; specify a gateway's address with --url"
                            .formatted(content, folder),
                    failure);
        }
    }

    /**
     * Reads a file that is to be sent to a gateway.
     *
     * @param remedy tells the user what to do if the file is too large
     */
    static Buffer read(Path file, String remedy) {
        try {
            if (Files.size(file) > MAX_FILE_BYTES) {
                throw CommandFailure.usage(file + " exceeds the limit of 10 MB; " + remedy);
            }
            return Buffer.buffer(Files.readAllBytes(file));
        } catch (IOException unreadable) {
            throw CommandFailure.usage("cannot read the file " + file, unreadable);
        }
    }

    /** Sends a request and returns the response, whatever its status. */
    Response send(BiFunction<Vertx, RestClient, Future<Response>> request) {
        return CallerOptions.send(address, vertx -> request.apply(vertx, CallerOptions.client(vertx, address, token)));
    }
}

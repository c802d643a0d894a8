package health.countersign.gateway.http;

import health.countersign.platform.http.HttpSettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file in which the gateway records its HTTP address each time it starts. Commands on the same machine read this
 * file to find the gateway, because the gateway's port may be chosen dynamically.
 */
public record GatewayAddressFile(Path journalDirectory) {
    public Future<Void> write(Vertx vertx, HttpSettings http, int port) {
        String host = http.host().equals("0.0.0.0") || http.host().contains(":") ? "localhost" : http.host();
        String address = (http.certificate().isPresent() ? "https://" : "http://") + host + ":" + port;
        return vertx.fileSystem().writeFile(file().toString(), Buffer.buffer(address + "\n"));
    }

    public URI read() throws IOException {
        return URI.create(Files.readString(file()).strip());
    }

    /** Returns the absolute path of the file. */
    public Path file() {
        return journalDirectory.resolve("address").toAbsolutePath();
    }
}

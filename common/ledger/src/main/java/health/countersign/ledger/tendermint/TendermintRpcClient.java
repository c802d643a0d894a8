package health.countersign.ledger.tendermint;

import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.domain.MalformedException;
import health.countersign.json.JsonLimits;
import health.countersign.json.MalformedJsonException;
import health.countersign.json.StrictJson;
import health.countersign.ledger.BoundedResponseBody;
import health.countersign.ledger.LedgerException.LedgerUnavailable;
import health.countersign.network.OutboundProxy;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Client for the Tendermint RPC of one ledger node (version 0.31, port 26657). It supports only the calls that are
 * needed to build commit proofs. Responses are parsed on worker threads.
 */
public final class TendermintRpcClient {
    /** The response timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int ATTEMPTS = 20;
    private static final Duration PAUSE = Duration.ofMillis(500);

    private static final int MAX_RESPONSE_BYTES = 128 << 20;
    private static final JsonLimits RESPONSE_LIMITS = JsonLimits.ofBytes(MAX_RESPONSE_BYTES);

    private final Vertx vertx;
    private final URI rpc;
    private final WebClient client;

    /**
     * Creates a client for a Tendermint node.
     *
     * @param rpc the node's RPC address, such as {@code http://localhost:26657}
     */
    public TendermintRpcClient(Vertx vertx, URI rpc) {
        this.vertx = vertx;
        this.rpc = rpc;
        this.client = WebClient.create(
                vertx,
                new WebClientOptions()
                        .setFollowRedirects(false)
                        // Set an idle timeout. It closes connections on which the client has stopped reading a
                        // response.
                        .setIdleTimeout(2 * (int) TIMEOUT.toSeconds()));
    }

    /**
     * Fetches the data needed to prove that a block's transactions were committed. Tendermint records the hash of a
     * block's results in the next block's header, so this method waits for the next block. Tendermint creates the next
     * block even if there are no new transactions. Fails with {@link LedgerUnavailable} if the node does not respond,
     * or if the next block does not appear within ten seconds.
     */
    public Future<InclusionProofBuilder> block(long height) {
        return block(height, ATTEMPTS);
    }

    private Future<InclusionProofBuilder> block(long height, int attempts) {
        return fetchBlock(height)
                .recover(failure -> attempts > 1
                        ? vertx.timer(PAUSE.toMillis()).compose(later -> block(height, attempts - 1))
                        : Future.failedFuture(failure));
    }

    private Future<InclusionProofBuilder> fetchBlock(long height) {
        Future<Map<?, ?>> block = get("/block?height=" + height);
        Future<Map<?, ?>> results = get("/block_results?height=" + height);
        Future<Map<?, ?>> commit = get("/commit?height=" + height);
        Future<Map<?, ?>> next = get("/commit?height=" + (height + 1));
        return Future.all(List.of(block, results, commit, next))
                .compose(all -> vertx.executeBlocking(
                        () -> parse(() -> new InclusionProofBuilder(
                                RpcResponseParser.block(commit.result(), next.result()),
                                RpcResponseParser.transactions(block.result()),
                                RpcResponseParser.results(results.result()))),
                        false));
    }

    /**
     * Parses the chain id and the initial Tendermint validators from the bytes of Tendermint's {@code genesis.json}.
     */
    public static BlockchainTrustAnchor chain(byte[] genesis) {
        return RpcResponseParser.chain((Map<?, ?>) StrictJson.read(genesis, RESPONSE_LIMITS));
    }

    private Future<Map<?, ?>> get(String path) {
        HttpRequest<Buffer> request = client.getAbs(rpc + path);
        OutboundProxy.forUrl(rpc + path).ifPresent(request::proxy);
        return request.as(BoundedResponseBody.atMost(MAX_RESPONSE_BYTES, TIMEOUT))
                .timeout(TIMEOUT.toMillis())
                .send()
                .recover(failure -> Future.failedFuture(
                        new LedgerUnavailable("Tendermint at %s is not responding".formatted(rpc), failure)))
                .compose(response -> vertx.executeBlocking(() -> result(path, response), false));
    }

    private Map<?, ?> result(String path, HttpResponse<Buffer> response) throws Exception {
        Buffer body = response.body();
        Map<?, ?> result = parse(() -> RpcResponseParser.result(StrictJson.read(body.getBytes(), RESPONSE_LIMITS)));
        if (result == null) {
            throw new LedgerUnavailable("Tendermint at %s returned no result for %s".formatted(rpc, path), null);
        }
        return result;
    }

    private <T> T parse(Callable<T> reader) throws Exception {
        try {
            return reader.call();
        } catch (MalformedJsonException
                | MalformedException
                | IllegalArgumentException
                | ClassCastException malformed) {
            throw new LedgerUnavailable("cannot parse the response from Tendermint at %s".formatted(rpc), malformed);
        } catch (NullPointerException missing) {
            throw new LedgerUnavailable("the response from Tendermint at %s is incomplete".formatted(rpc), missing);
        }
    }
}

package health.countersign.app.command.card;

import static health.countersign.platform.http.JsonTemplates.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.console.Console;
import health.countersign.app.proof.ContentFetcher;
import health.countersign.client.ProblemException;
import health.countersign.client.RestClient;
import health.countersign.domain.CardId;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests exporting a card together with the cards that are linked to it. A stub server on loopback supplies each card's
 * history.
 */
class LinkedCardExportTest {
    private static final CardId FIRST = new CardId("11111111-1111-4111-8111-111111111111");
    private static final CardId SECOND = new CardId("22222222-2222-4222-8222-222222222222");
    private static final CardId THIRD = new CardId("33333333-3333-4333-8333-333333333333");

    private final Vertx vertx = Vertx.vertx();
    private final Map<CardId, JsonObject> histories = new ConcurrentHashMap<>();
    private final StringWriter output = new StringWriter();
    private final List<CardId> exported = new ArrayList<>();
    private volatile int statusOfOtherCards = 404;
    private RestClient client;

    @BeforeEach
    void startServer() {
        int port = vertx.createHttpServer()
                .requestHandler(this::respond)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        client = CallerOptions.client(vertx, URI.create("http://127.0.0.1:" + port), () -> "token");
    }

    @AfterEach
    void stopServer() {
        vertx.close().await();
    }

    @Test
    void linkedCardsAreExportedOnce() throws IOException {
        Stream.of(FIRST, SECOND, THIRD).forEach(card -> histories.put(card, linking(FIRST, SECOND, THIRD)));

        export(SECOND, THIRD);

        assertThat(exported).containsExactlyInAnyOrder(FIRST, SECOND, THIRD);
        assertThat(output.toString()).contains("linked with card " + FIRST).doesNotContain("warning");
    }

    @Test
    void unavailableLinkedCardIsReported() throws IOException {
        histories.put(FIRST, linking(FIRST, SECOND));

        export(FIRST);

        assertThat(exported).containsExactly(FIRST);
        assertThat(output.toString()).contains("warning: the pack omits linked card " + SECOND);
    }

    @Test
    void unconfirmedLinkIsReportedAndNotFollowed() throws IOException {
        String flags = "[{code: 'reader-only'}, {code: 'link-unconfirmed', card: ?, message: 'A link awaits review.'}]";
        histories.put(FIRST, json("{joined: [?], flags: " + flags + "}", FIRST.value(), SECOND.value()));
        histories.put(SECOND, linking(SECOND));

        export(FIRST);

        assertThat(exported).containsExactly(FIRST);
        assertThat(output.toString().lines().skip(1)).containsExactly("  warning: A link awaits review.");
    }

    @Test
    void missingRequestedCardOrFailingServiceFailsTheExport() {
        histories.put(FIRST, linking(FIRST, SECOND));
        assertThatThrownBy(() -> export(FIRST, SECOND)).isInstanceOf(ProblemException.class);

        statusOfOtherCards = 500;
        assertThatThrownBy(() -> export(FIRST)).isInstanceOf(ProblemException.class);
    }

    private void export(CardId... cards) throws IOException {
        Console console = new Console(new PrintWriter(output), new PrintWriter(new StringWriter()), false);
        new LinkedCardExport(console, new ContentFetcher(client, false)::fetch, (card, contents) -> exported.add(card))
                .export(new TreeSet<>(List.of(cards)));
    }

    private static JsonObject linking(CardId... cards) {
        return json("{joined: ?}", Stream.of(cards).map(CardId::value).toList());
    }

    private void respond(HttpServerRequest request) {
        JsonObject history = histories.get(new CardId(request.path().split("/", -1)[3]));
        request.response()
                .setStatusCode(history == null ? statusOfOtherCards : 200)
                .end(history == null ? "{}" : history.encode());
    }
}

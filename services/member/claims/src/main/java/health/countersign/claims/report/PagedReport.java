package health.countersign.claims.report;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.api.StreamedResponse;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.Cancellation;
import health.countersign.restapi.JsonResponseBuilder;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A report across patients, which is sent as pages of JSON or as one CSV file.
 *
 * @param name the name of the JSON array and of the file
 * @param pages reads the page that follows a position, or the first page
 * @param <P> a position in the report
 */
public record PagedReport<P>(String name, List<String> columns, Function<Optional<P>, Future<Page<P>>> pages) {
    /** Some rows, and the position after which the next page starts. */
    public record Page<P>(List<ObjectNode> rows, Optional<P> next) {}

    public static boolean wantsCsv(RoutingContext context) {
        return RequestParameterParser.matching(context, "format", "json or csv", "json|csv")
                .equals(Optional.of("csv"));
    }

    /**
     * Reads one page for a request. A file may already have begun, so its pages wait for a large card instead of being
     * refused.
     */
    public static <T> Future<T> read(
            RoutingContext context, StoreExecutor store, Cancellation cancellation, Function<SqlSession, T> page) {
        return wantsCsv(context) ? store.readWithoutRefusal(cancellation, page) : store.read(cancellation, page);
    }

    /** Sends the page or the file that a request asks for. The functions convert between positions and cursors. */
    public Future<Void> send(RoutingContext context, Function<P, String> encode, Function<String, P> decode) {
        Optional<P> after =
                RequestParameterParser.parameter(context, "after", "the 'next' value from a previous page", decode);
        if (wantsCsv(context)) {
            SpreadsheetCsv csv = new SpreadsheetCsv(columns);
            StreamedResponse response = new StreamedResponse(context, csvHead()).add(Buffer.buffer(csv.header()));
            return response.end(forEachPage(
                    after,
                    rows -> response.write(rows.stream()
                            .map(csv::line)
                            .collect(Collectors.joining())
                            .getBytes(StandardCharsets.UTF_8))));
        }
        return pages.apply(after).compose(page -> {
            ObjectNode body = JsonNodeFactory.instance.objectNode();
            body.putArray(name).addAll(page.rows());
            page.next().ifPresent(next -> body.put("next", encode.apply(next)));
            return JsonResponseBuilder.ok(body).send(context);
        });
    }

    /** Passes the rows of all pages to a consumer, one page at a time. */
    public Future<Void> forEachPage(Optional<P> after, Function<List<ObjectNode>, Future<?>> consumer) {
        return Future.future(done -> continueAfter(after, consumer, done));
    }

    /** The steps are not composed, because a long chain of futures overflows the stack. */
    private void continueAfter(Optional<P> after, Function<List<ObjectNode>, Future<?>> consumer, Promise<Void> done) {
        pages.apply(after)
                .compose(page -> consumer.apply(page.rows()).map(page.next()))
                .onSuccess(
                        next -> next.ifPresentOrElse(position -> continueAfter(next, consumer, done), done::complete))
                .onFailure(done::fail);
    }

    private ApiResponse csvHead() {
        return new ApiResponse(
                200,
                Map.of(
                        "content-type",
                        "text/csv; charset=utf-8",
                        "content-disposition",
                        "attachment; filename=" + name + ".csv"),
                Buffer.buffer());
    }
}

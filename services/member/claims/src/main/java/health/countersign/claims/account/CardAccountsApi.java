package health.countersign.claims.account;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.claims.authorization.AuthorizationReport;
import health.countersign.claims.report.SharedReadKey;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.api.CardReadPolicy;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.LoadCoalescer;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The endpoints that show who owes what for a patient's care, and which care the payers have authorized. */
public final class CardAccountsApi {
    private static final String ACCOUNTS = "accounts";

    private final LocalMember self;
    private final StoreExecutor store;
    private final AccessAuditor auditor;
    private final LoadCoalescer<Result> reads = new LoadCoalescer<>();

    private record Result(Buffer body, List<CardId> cards) {}

    private interface RowSource {
        Stream<? extends JsonNode> rows(ResourceAccessPolicy access, CardId card);
    }

    public CardAccountsApi(LocalMember self, StoreExecutor store, AccessAuditor auditor) {
        this.self = self;
        this.store = store;
        this.auditor = auditor;
    }

    public void mount(Router router) {
        router.get("/v1/cards/:card/accounts").handler(context -> list(context, ACCOUNTS, this::accounts));
        router.get("/v1/cards/:card/authorizations")
                .handler(context -> list(context, "authorizations", this::authorizations));
    }

    private Stream<ObjectNode> accounts(ResourceAccessPolicy access, CardId card) {
        return new BillingReport(self, access, LocalDate.ofInstant(access.now(), ZoneOffset.UTC)).accounts(card);
    }

    private Stream<JsonNode> authorizations(ResourceAccessPolicy access, CardId card) {
        return new AuthorizationReport(self, access).timelines(card).valueStream();
    }

    private void list(RoutingContext context, String name, RowSource source) {
        CardReadPolicy reader = CardReadPolicy.ofFilteredRoute(context, self.id());
        CardId card = RequestParameterParser.card(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        SharedReadKey key = new SharedReadKey(reader.caller(), context.request().uri(), Optional.empty());
        reads.load(
                        key,
                        Cancellation.of(context),
                        shared -> store.read(shared, session -> read(session, reader, card, name, source)))
                .compose(result -> auditor.record(reader.caller(), result.cards(), name, purpose)
                        .map(result.body()))
                .compose(body -> ApiResponse.json(200, body).send(context))
                .onFailure(context::fail);
    }

    private Result read(SqlSession session, CardReadPolicy reader, CardId card, String name, RowSource source) {
        reader.require(session, card);
        if (self.visibleParties(session, card).isEmpty()) {
            throw Problems.notFound();
        }
        ResourceAccessPolicy access = reader.entries(session);
        if (!access.lists(card)) {
            // The entries of linked cards would tell whose card this is.
            return new Result(serialize(name, Stream.empty(), List.of()), List.of(card));
        }
        List<CardId> cards = new LinkedCardFinder(session)
                .of(card).stream().filter(access::lists).toList();
        List<OrganizationId> others = name.equals(ACCOUNTS) ? new OtherProviderFinder(access).of(cards) : List.of();
        return new Result(serialize(name, source.rows(access, card), others), cards);
    }

    /** Serializes one row at a time, because a JSON tree takes several times the memory of its text. */
    private static Buffer serialize(String name, Stream<? extends JsonNode> rows, List<OrganizationId> otherProviders) {
        Buffer body = Buffer.buffer("{\"" + name + "\":[");
        int start = body.length();
        rows.forEachOrdered(
                row -> body.appendString(body.length() > start ? "," : "").appendBytes(FhirJsonCodec.bytes(row)));
        body.appendString("]");
        if (!otherProviders.isEmpty()) {
            ArrayNode ids = JsonNodeFactory.instance.arrayNode();
            otherProviders.forEach(provider -> ids.add(provider.value()));
            body.appendString(",\"otherProviders\":").appendBytes(FhirJsonCodec.bytes(ids));
        }
        return body.appendString("}");
    }
}

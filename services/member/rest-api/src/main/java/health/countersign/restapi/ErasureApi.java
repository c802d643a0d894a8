package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Section;
import health.countersign.domain.StrictObjectReader;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.audit.WriteAuditor;
import health.countersign.member.erasure.ErasureProposalAndResponseSigner;
import health.countersign.member.erasure.LinkedCardErasureService;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.member.report.ProposalStatusRenderer.Report;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.platform.http.RequestSpan;
import health.countersign.store.audit.AuditAction;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ProposalTable;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The endpoints with which users request the erasure of patient data, list pending erasure requests, and approve or
 * refuse them.
 */
record ErasureApi(
        LocalMember self,
        StoreExecutor store,
        Submitter submitter,
        InstantSource clock,
        ProposalStatusRenderer reports,
        AccessAuditor auditor) {

    void mount(Router router) {
        router.post("/v1/cards/:card/erasures").handler(this::propose);
        router.get("/v1/erasures").handler(this::list);
        router.post("/v1/erasures/:change/answer").handler(this::respond);
    }

    private void propose(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.ERASE, self.id());
        CardId card = RequestParameterParser.card(context);
        WriteAuditor writes = auditor.forWrites(caller, PurposeOfUseParser.of(context.request()));
        JsonBodyParser.fields(context)
                .map(ErasureApi::section)
                .compose(section -> store.write(session -> {
                    LinkedCardErasureService.ErasureProposals proposed =
                            new LinkedCardErasureService(self, session).propose(card, section, clock.instant());
                    proposed.erasures()
                            .forEach(erasure -> writes.recordChange(
                                    session, erasure.card(), AuditAction.ERASURE, erasure.change()));
                    return proposed;
                }))
                .onSuccess(proposed -> proposed.erasures()
                        .forEach(erasure -> RequestSpan.of(context).linkChange(erasure.change())))
                .compose(erasureProposals -> Future.all(erasureProposals.erasures().stream()
                                .map(submitter::send)
                                .toList())
                        .compose(all -> accepted(erasureProposals).send(context)))
                .onFailure(context::fail);
    }

    private static ApiResponse accepted(LinkedCardErasureService.ErasureProposals erasureProposals) {
        ApiResponse first = SubmitApi.accepted(erasureProposals.erasures().get(0));
        JsonObject body = first.body()
                .toJsonObject()
                .mergeIn(new JsonObject(erasureProposals.report().toString()));
        return new ApiResponse(first.status(), first.headers(), body.toBuffer());
    }

    /**
     * Returns the card section that the request asks to erase. A request to erase the whole card is represented by the
     * {@code identity} section.
     */
    private static Section section(StrictObjectReader fields) {
        boolean whole = fields.has("wholeCard") && fields.bool("wholeCard");
        Section section = whole ? Section.IDENTITY : fields.value("section", Section::of);
        fields.end();
        if (!whole && section == Section.IDENTITY) {
            throw fields.malformed("section", "the 'identity' section can only be erased together with the whole card");
        }
        return section;
    }

    private void list(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        store.read(this::undecided)
                .compose(found -> {
                    ObjectNode body = JsonNodeFactory.instance.objectNode();
                    body.putArray("erasures")
                            .addAll(found.stream().map(Report::body).toList());
                    List<CardId> cards = found.stream()
                            .map(report -> report.header().card())
                            .distinct()
                            .toList();
                    return auditor.record(caller, cards, "erasures", purpose)
                            .compose(v -> JsonResponseBuilder.ok(body).send(context));
                })
                .onFailure(context::fail);
    }

    private List<Report> undecided(SqlSession session) {
        ProposalTable proposals = new ProposalTable(session);
        return proposals.undecided().stream()
                .flatMap(open -> proposals.find(open.change()).stream())
                .filter(open -> open.header().erasure().isPresent())
                .flatMap(open -> reports.withTimeline(session, open.change()).stream())
                .toList();
    }

    private void respond(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.ERASE, self.id());
        ChangeId change = RequestParameterParser.change(context);
        WriteAuditor writes = auditor.forWrites(caller, PurposeOfUseParser.of(context.request()));
        JsonBodyParser.fields(context)
                .map(this::keepUntil)
                .compose(keepUntil -> store.write(session -> {
                    ReviewResponse response =
                            new ErasureProposalAndResponseSigner(self, session).respond(change, keepUntil);
                    CardId card = new ProposalTable(session)
                            .summary(change)
                            .orElseThrow()
                            .card();
                    writes.record(session, card, "answer to erasure " + change);
                    return Map.entry(response, card);
                }))
                .compose(given -> submitter.send(given.getKey(), given.getValue()))
                .compose(v -> context.response().setStatusCode(204).end())
                .onFailure(context::fail);
    }

    /**
     * Parses an organization's response to an erasure request. If the organization refuses, returns the date until
     * which the data must be retained. If it approves, returns empty.
     */
    private Optional<LocalDate> keepUntil(StrictObjectReader fields) {
        if (!fields.has("keepUntil")) {
            fields.constant("approve", true);
            fields.end();
            return Optional.empty();
        }
        String text = fields.string("keepUntil");
        fields.end();
        return Optional.of(day(text)
                .filter(day -> !day.isBefore(LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC)))
                .orElseThrow(() -> fields.malformed(
                        "keepUntil", "'keepUntil' must be today or a future date, such as 2036-12-31")));
    }

    private static Optional<LocalDate> day(String text) {
        try {
            return text.matches("\\d{4}-.*") ? Optional.of(LocalDate.parse(text)) : Optional.empty();
        } catch (DateTimeParseException invalid) {
            return Optional.empty();
        }
    }
}

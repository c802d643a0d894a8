package health.countersign.claims.authorization.api;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.claims.authorization.AuthorizationList;
import health.countersign.claims.authorization.AuthorizationPosition;
import health.countersign.claims.authorization.AuthorizationQuery;
import health.countersign.claims.authorization.AuthorizationReport;
import health.countersign.claims.authorization.AuthorizationStatistics;
import health.countersign.claims.report.PagedReport;
import health.countersign.claims.report.ReportRequestParser;
import health.countersign.domain.Section;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.api.CardReadPolicy;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.restapi.CardCursorCodec;
import health.countersign.restapi.JsonResponseBuilder;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.Optional;

/** The endpoints that list prior authorizations across patients, and that report each payer's yearly figures. */
public record AuthorizationReportApi(LocalMember self, StoreExecutor store, AccessAuditor auditor) {
    private static final String NAME = "authorizations";

    /** The number of rows that a CSV file or the yearly report reads in one transaction. */
    private static final int BULK_PAGE_SIZE = 500;

    public void mount(Router router) {
        router.get("/v1/authorizations").handler(this::list);
        router.get("/v1/authorizations/report").handler(this::report);
    }

    private void list(RoutingContext context) {
        ReportRequestParser.authorize(self, context, Section.INSURANCE);
        AuthorizationList list = RequestParameterParser.parameter(
                        context, "list", "open, overdue, denied, ignored, exceeded or all", AuthorizationList::of)
                .orElse(AuthorizationList.OPEN);
        int limit = RequestParameterParser.limit(context);
        PagedReport<AuthorizationPosition> report = pages(
                context, query(context, list, year(context)), PagedReport.wantsCsv(context) ? BULK_PAGE_SIZE : limit);
        CardCursorCodec.open(store, NAME)
                .compose(cursors -> report.send(
                        context,
                        position -> cursors.encrypt(position.text()),
                        cursor -> AuthorizationPosition.parse(cursors.decrypt(cursor))))
                .onFailure(context::fail);
    }

    private void report(RoutingContext context) {
        ReportRequestParser.authorize(self, context, Section.INSURANCE);
        Year year = year(context)
                .orElse(Year.from(
                        BearerAuthHandler.caller(context).requestTime().atOffset(ZoneOffset.UTC)));
        AuthorizationStatistics statistics = new AuthorizationStatistics();
        pages(context, query(context, AuthorizationList.ALL, Optional.of(year)), BULK_PAGE_SIZE)
                .forEachPage(Optional.empty(), rows -> {
                    rows.forEach(statistics::add);
                    return Future.succeededFuture();
                })
                .compose(counted -> {
                    ObjectNode body = JsonNodeFactory.instance.objectNode().put("year", year.getValue());
                    body.set("payers", statistics.toJson());
                    return JsonResponseBuilder.ok(body).send(context);
                })
                .onFailure(context::fail);
    }

    private static Optional<Year> year(RoutingContext context) {
        return RequestParameterParser.matching(context, "year", "a year with four digits", "[1-9]\\d{3}")
                .map(Year::parse);
    }

    private static AuthorizationQuery query(RoutingContext context, AuthorizationList list, Optional<Year> year) {
        return new AuthorizationQuery(
                list,
                ReportRequestParser.member(context, "author"),
                ReportRequestParser.member(context, "payer"),
                year);
    }

    /** Returns the pages of a list. Each is recorded in the audit log of its patients before it is used. */
    private PagedReport<AuthorizationPosition> pages(RoutingContext context, AuthorizationQuery query, int limit) {
        Caller caller = BearerAuthHandler.caller(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        Optional<String> patient = ReportRequestParser.patient(context);
        Cancellation cancellation = Cancellation.of(context);
        return new PagedReport<>(
                NAME,
                AuthorizationReport.COLUMNS,
                after -> PagedReport.read(context, store, cancellation, session -> {
                            ResourceAccessPolicy access = new CardReadPolicy(caller).entries(session);
                            AuthorizationPager pager =
                                    new AuthorizationPager(new AuthorizationReport(self, access), query, after, limit);
                            return patient.map(id ->
                                            pager.ofCards(ReportRequestParser.cardsOf(access, id, Optional.empty())))
                                    .orElseGet(pager::ofAllCards);
                        })
                        .compose(page -> auditor.record(caller, page.cards(), "billing report " + NAME, purpose)
                                .map(new PagedReport.Page<>(page.rows(), page.next()))));
    }
}

package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.api.CardReadPolicy;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.claim.BillingReport;
import health.countersign.member.claim.ReceivableList;
import health.countersign.member.claim.ReceivableQuery;
import health.countersign.member.claim.ReportPage;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The endpoints that list receivables and unbilled visits across patients, as pages of JSON or as one CSV file. */
record BillingReportApi(LocalMember self, StoreExecutor store, AccessAuditor auditor) {
    private static final int DEFAULT_DUE_DAYS = 30;

    /** Builds a page of a report for all patients. */
    private interface PageSource {
        ReportPage page(BillingReport report, Optional<CardId> after, int limit);
    }

    void mount(Router router) {
        router.get("/v1/receivables").handler(this::receivables);
        router.get("/v1/unbilled-visits").handler(this::unbilledVisits);
    }

    private void receivables(RoutingContext context) {
        authorize(self, context, Section.INSURANCE);
        ReceivableList list = RequestParameterParser.parameter(
                        context,
                        "list",
                        "open, unanswered, denied, underpaid, overdue, overpaid, appealed, undecided or all",
                        ReceivableList::of)
                .orElse(ReceivableList.OPEN);
        int dueDays = RequestParameterParser.matching(context, "due", "a number of days below 10000", "\\d{1,4}")
                .map(Integer::valueOf)
                .orElse(DEFAULT_DUE_DAYS);
        ReceivableQuery query = new ReceivableQuery(list, dueDays, member(context, "author"), member(context, "payer"));
        respond(context, "receivables", BillingReport.RECEIVABLE_COLUMNS, query::page, query::rows);
    }

    private void unbilledVisits(RoutingContext context) {
        authorize(self, context, Section.MEDICAL);
        Optional<OrganizationId> author = member(context, "author");
        BiFunction<BillingReport, CardId, List<ObjectNode>> rows =
                (report, card) -> ReportPage.filter(report.unbilledVisits(card), "author", author);
        PageSource pages = (report, after, limit) -> ReportPage.of(
                report.cardsWithPossibleVisits(after, ReportPage.MAX_CARDS), limit, card -> rows.apply(report, card));
        respond(context, "visits", BillingReport.VISIT_COLUMNS, pages, rows);
    }

    static Optional<String> patient(RoutingContext context) {
        return RequestParameterParser.matching(context, "patient", "the id of a Patient", "[A-Za-z0-9.-]{1,64}");
    }

    static Optional<OrganizationId> member(RoutingContext context, String parameter) {
        return RequestParameterParser.parameter(context, parameter, "a member id", OrganizationId::new);
    }

    static void authorize(LocalMember self, RoutingContext context, Section section) {
        BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        if (!self.reads(Section.BILLING) || !self.reads(section)) {
            throw Problems.forbidden("This report requires read access to the sections billing and " + section + ".");
        }
    }

    private void respond(
            RoutingContext context,
            String name,
            List<String> columns,
            PageSource source,
            BiFunction<BillingReport, CardId, List<ObjectNode>> rows) {
        Caller caller = BearerAuthHandler.caller(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        Optional<String> patient = patient(context);
        int limit = RequestParameterParser.limit(context);
        LocalDate today = LocalDate.ofInstant(caller.requestTime(), ZoneOffset.UTC);
        Function<Optional<CardId>, Future<PagedReport.Page<CardId>>> pages = after -> store.read(session -> {
                    BillingReport report = new BillingReport(self, new CardReadPolicy(caller).entries(session), today);
                    return patient.map(id -> ReportPage.of(
                                    cardsOf(report.access(), id, after), limit, card -> rows.apply(report, card)))
                            .orElseGet(() -> source.page(report, after, limit));
                })
                .compose(page -> auditor.record(caller, page.cards(), "billing report " + name, purpose)
                        .map(new PagedReport.Page<>(page.rows(), page.next())));
        CardCursorCodec.open(store, name)
                .compose(cursors ->
                        new PagedReport<>(name, columns, pages).send(context, cursors::encode, cursors::decode))
                .onFailure(context::fail);
    }

    /** Returns a patient's card and its linked cards, as far as they follow {@code after}. */
    static List<CardId> cardsOf(ResourceAccessPolicy access, String patient, Optional<CardId> after) {
        SqlSession session = access.session();
        return new ResourceRepository(session)
                .find("Patient", patient).stream()
                        .flatMap(found -> new LinkedCardFinder(session).of(found.card()).stream())
                        .filter(card -> after.stream().allMatch(last -> card.compareTo(last) > 0))
                        .filter(access::lists)
                        .sorted()
                        .toList();
    }
}

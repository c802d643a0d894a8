package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.Section;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.admission.UnfollowedAdmissionFinder;
import health.countersign.member.api.CardReadPolicy;
import health.countersign.member.api.ReadModelReadyGate;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.citation.UnbilledDisclosureFinder;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.CardDocument;
import health.countersign.member.report.CardJsonRenderer;
import health.countersign.member.report.CardRevisionCalculator;
import health.countersign.member.report.ChangeReportFilter;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.member.report.ProposalStatusRenderer.Report;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.restapi.CardResponseWriter.Attachments;
import health.countersign.restapi.CardResponseWriter.Part;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.LoggedAccess;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.MissingContentTable;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The endpoints for reading cards, their history and proposals. Every response with patient data is audited before it
 * is sent.
 */
record ReadApi(
        LocalMember self,
        StoreExecutor store,
        ChangeUpdateNotifier waiters,
        InstantSource clock,
        ProposalStatusRenderer proposals,
        CardJsonRenderer cards,
        CardResponseWriter responses,
        AccessAuditor auditor) {

    void mount(Router router) {
        router.get("/v1/catalogue").handler(this::catalog);
        router.get("/v1/cards").handler(this::page);
        router.get("/v1/cards/:card").handler(this::currentEntries);
        router.get("/v1/cards/:card/history")
                .handler(context -> card(context, "history", cards::history, Attachments.requestedBy(context)));
        router.get("/v1/cards/:card/proposals")
                .handler(context -> card(context, "proposals", cards::proposals, Attachments.SIGNED));
        router.get("/v1/cards/:card/reads").handler(this::reads);
        router.get("/v1/reads/unclaimed")
                .handler(context -> auditReport(
                        context,
                        "unclaimed citations",
                        (session, page) -> new UnbilledDisclosureFinder(self.id(), session)
                                .find(page.after(), clock.instant(), page.limit())));
        router.get("/v1/reads/unfollowed-admissions")
                .handler(context -> auditReport(
                        context,
                        "unfollowed admissions",
                        (session, page) -> new UnfollowedAdmissionFinder(session)
                                .find(page.after(), clock.instant(), page.limit())));
        router.get("/v1/proposals/:change").handler(this::proposal);
    }

    private void catalog(RoutingContext context) {
        BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        new TreeMap<>(proposals.catalog().all()).forEach(body::put);
        JsonResponseBuilder.ok(body).send(context);
    }

    private void page(RoutingContext context) {
        Optional<PatientCardQuery> search = PatientCardQuery.of(context);
        CardReadPolicy reader = CardReadPolicy.ofFilteredRoute(context, self.id());
        search.ifPresent(wanted -> reader.requirePatientSearch());
        Optional<CardId> after = RequestParameterParser.after(context);
        int limit = RequestParameterParser.limit(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        if (search.isPresent() && !self.reads(Section.IDENTITY)) {
            throw Problems.forbidden(
                    "This organization cannot search for patients, because it does not have read access to"
                            + " the identity section.");
        }
        store.read(
                        Cancellation.of(context),
                        session -> search.map(wanted -> {
                                    List<CardId> found =
                                            cards.page(reader.entries(session), wanted.person(), after, limit);
                                    ArrayNode flags = CardJsonRenderer.flags(
                                            new MissingContentTable(session).of(Section.IDENTITY, limit));
                                    return new Cards(
                                            found, flags.addAll(CardJsonRenderer.identityFlags(session, found)));
                                })
                                .orElseGet(() -> new Cards(
                                        reader.page(session, cards, after, limit),
                                        JsonNodeFactory.instance.arrayNode())))
                .compose(found -> auditor.record(
                                reader.caller(), found.page(), auditDescription(search, found.page()), purpose)
                        .map(found))
                .compose(found -> page(context, found, limit, search.map(wanted -> wanted.query() + "&"))
                        .send(context))
                .onFailure(context::fail);
    }

    /**
     * A page of search results.
     *
     * @param flags warnings that the patient may have other cards that the search did not find
     */
    private record Cards(List<CardId> page, ArrayNode flags) {}

    /**
     * Returns the audit log text for a request that lists or searches cards. Normally the cards that were found tell an
     * auditor which patient the caller searched for. If no card was found, the text includes the search query instead.
     */
    private static String auditDescription(Optional<PatientCardQuery> search, List<CardId> found) {
        return search.map(wanted -> found.isEmpty() ? "search " + wanted.query() : "search")
                .orElse("list");
    }

    private static ApiResponse page(RoutingContext context, Cards found, int limit, Optional<String> search) {
        List<CardId> page = found.page();
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode ids = body.putArray("cards");
        page.forEach(card -> ids.add(card.value()));
        ArrayNode flags = found.flags();
        flagBehind(context, flags);
        if (!flags.isEmpty()) {
            body.set("flags", flags);
        }
        ApiResponse response = JsonResponseBuilder.ok(body);
        return page.size() < limit
                ? response
                : response.with(
                        "link",
                        "</v1/cards?%slimit=%d&after=%s>; rel=\"next\""
                                .formatted(search.orElse(""), limit, page.get(page.size() - 1)));
    }

    private static void flagBehind(RoutingContext context, ArrayNode flags) {
        if (ReadModelReadyGate.isBehind(context)) {
            flags.addObject().put("code", "view-behind");
        }
    }

    /**
     * Responds with a card and its revision. The revision is calculated first, so that a concurrent change can make it
     * older than the entries, but never newer.
     */
    private void currentEntries(RoutingContext context) {
        AtomicReference<String> revision = new AtomicReference<>();
        context.addHeadersEndHandler(ended -> {
            if (context.response().getStatusCode() == 200) {
                context.response().putHeader("card-revision", revision.get());
            }
        });
        card(
                context,
                "card",
                (access, card) -> {
                    revision.set(new CardRevisionCalculator(self, access).of(card));
                    return cards.card(access, card);
                },
                Attachments.requestedBy(context));
    }

    private record OpenedDocument(CardDocument document, Part first) {}

    private void card(
            RoutingContext context,
            String what,
            BiFunction<ResourceAccessPolicy, CardId, Optional<CardDocument>> report,
            Attachments attachments) {
        CardReadPolicy reader = CardReadPolicy.ofFilteredRoute(context, self.id());
        CardId card = RequestParameterParser.card(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        Cancellation cancellation = Cancellation.of(context);
        Function<CardDocument, Future<Part>> next = document -> store.readWithoutRefusal(cancellation, session -> {
            // Emergency access can end, and a restriction can begin, while a client receives a large card.
            CardReadPolicy later = new CardReadPolicy(reader.caller().at(clock.instant()));
            later.require(session, card);
            return attachments.part(document.next(later.entries(session)));
        });
        store.read(cancellation, session -> {
                    reader.require(session, card);
                    ResourceAccessPolicy access = reader.entries(session);
                    CardDocument document = report.apply(access, card).orElseThrow(Problems::notFound);
                    flagBehind(context, document.flags());
                    return new OpenedDocument(document, attachments.part(document.first(access)));
                })
                .compose(opened ->
                        auditor.record(reader.caller(), card, what, purpose).map(opened))
                .compose(opened ->
                        responses.send(context, opened.document(), opened.first(), () -> next.apply(opened.document())))
                .onFailure(context::fail);
    }

    private void reads(RoutingContext context) {
        CardReadPolicy reader = CardReadPolicy.of(context, self.id());
        CardId card = RequestParameterParser.card(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        AuditLogPage page = AuditLogPage.of(context);

        store.read(session -> {
                    reader.require(session, card);
                    return card.equals(AuditLogTable.NO_PATIENT)
                            || self.visibleParties(session, card).isPresent();
                })
                .compose(visible -> !visible
                        ? Future.failedFuture(Problems.notFound())
                        : store.read(session -> page.read(session, card, reader.isPatientScoped())))
                .compose(response ->
                        auditor.record(reader.caller(), card, "reads", purpose).map(response))
                .compose(response -> response.send(context))
                .onFailure(context::fail);
    }

    /** Responds with a page of a report on the audit log entries of all cards. */
    private void auditReport(
            RoutingContext context, String name, BiFunction<SqlSession, AuditLogPage, List<LoggedAccess>> finder) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        AuditLogPage page = AuditLogPage.of(context);
        store.read(session -> finder.apply(session, page))
                .compose(found -> auditor.record(
                                caller,
                                found.stream()
                                        .map(loggedAccess ->
                                                loggedAccess.event().card())
                                        .collect(Collectors.toSet()),
                                name,
                                purpose)
                        .map(found))
                .compose(found -> page.report(context.normalizedPath(), found).send(context))
                .onFailure(context::fail);
    }

    private void proposal(RoutingContext context) {
        Caller caller = CardReadPolicy.ofFilteredStaffRoute(context, self.id()).caller();
        ChangeId change = RequestParameterParser.change(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        long wait = RequestParameterParser.waitMillis(context);
        report(caller, change, clock.millis() + wait)
                .compose(report -> wait > 0 && !report.isFinal() ? withOutages(report) : Future.succeededFuture(report))
                .compose(report -> auditor.record(caller, report.header().card(), "proposal " + change.hex(), purpose)
                        .map(report))
                .compose(report -> JsonResponseBuilder.ok(report.body()).send(context))
                .onFailure(context::fail);
    }

    /**
     * Waits for a change to reach a final state and returns its status report. On timeout, it returns the report of the
     * current state.
     */
    private Future<Report> report(Caller caller, ChangeId change, long until) {
        return waiters.awaitUntil(
                        change,
                        () -> until - clock.millis(),
                        () ->
                                store.read(session -> proposals
                                        .withEntries(session, change)
                                        .flatMap(new ChangeReportFilter(
                                                self, new CardReadPolicy(caller).entries(session))::apply)),
                        result -> result.succeeded()
                                && result.result().filter(Report::isFinal).isEmpty())
                .map(report -> report.orElseThrow(Problems::notFound))
                .compose(report -> self.isInvolved(report.header())
                        ? Future.succeededFuture(report)
                        : store.check(session -> requireInHistory(session, report.header()))
                                .map(report));
    }

    /** A party that has joined a card later may follow the earlier changes whose content it has received. */
    private void requireInHistory(SqlSession session, Header header) {
        if (new CardTable(session).parties(header.card()).filter(self::isAmong).isEmpty()
                || !new EntryTable(session).contains(ChangeId.of(header))) {
            throw Problems.notFound();
        }
    }

    /**
     * Adds the names of the currently unavailable components to a change's status report. The names help the caller
     * understand why the change was still pending when the request timed out.
     */
    private Future<Report> withOutages(Report report) {
        return waiters.outages().map(outages -> {
            if (!outages.isEmpty()) {
                outages.forEach(report.body().putArray("away")::add);
            }
            return report;
        });
    }
}

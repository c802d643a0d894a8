package health.countersign.restapi;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.domain.Section;
import health.countersign.domain.StrictObjectReader;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.importgap.ImportGapFactory;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.audit.AuditAction;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ImportGap;
import health.countersign.store.entry.ImportGapTable;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.PatientIdOrIdentifierKey;
import health.countersign.store.entry.PatientIndex;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The endpoints with which importers report clinical entries that were not stored, and with which users dismiss the
 * resulting notices. The reports stay at this organization.
 */
record ImportGapApi(LocalMember self, StoreExecutor store, AccessAuditor auditor) {
    private static final int MAX_CARDS_PER_IDENTIFIER = 100;
    private static final String GAPS = "gaps";

    /** The gaps of a gateway message, and the values that identify its patients. */
    private record MessageGaps(
            String message, List<PatientIdOrIdentifierKey> identifiers, List<ChangeId> changes, List<ImportGap> gaps) {}

    void mount(Router router) {
        router.post("/v1/cards/:card/import-gaps").handler(this::add);
        router.post("/v1/cards/:card/import-gaps/dismissal").handler(this::dismiss);
        router.post("/v1/message-gaps").handler(this::replaceOfMessage);
    }

    private void add(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.WRITE, self.id());
        CardId card = RequestParameterParser.card(context);
        report(context, caller, fields -> fields.list(GAPS, ImportGapApi::parseGap), (session, gaps) -> {
            requirePatient(session, card);
            new ImportGapTable(session).add(card, gaps);
            return List.of(card);
        });
    }

    private void dismiss(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.WRITE, self.id());
        CardId card = RequestParameterParser.card(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        respond(
                context,
                parse(context, fields -> fields.values(GAPS, Digest::new))
                        .compose(ids -> auditor.recordSelected(
                                caller,
                                session -> {
                                    requirePatient(session, card);
                                    new ImportGapTable(session).dismiss(card, ids, caller.subject());
                                    return List.of(card);
                                },
                                AuditAction.GAP_DISMISSAL,
                                purpose)));
    }

    private void replaceOfMessage(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.WRITE, self.id());
        report(context, caller, ImportGapApi::parseMessage, (session, report) -> {
            ImportGapTable table = new ImportGapTable(session);
            table.removeOrigin(ImportGapFactory.originOf(report.message()));
            List<CardId> cards = self.reads(Section.MEDICAL) ? cardsOf(session, report) : List.of();
            // If a message is about several people, it is unknown whom a title concerns.
            boolean isOnePerson = cards.isEmpty()
                    || new LinkedCardFinder(session).of(cards.get(0)).containsAll(cards);
            List<ImportGap> gaps = report.gaps().stream()
                    .map(gap -> isOnePerson ? gap : gap.withTitle(""))
                    .toList();
            cards.forEach(card -> table.add(card, gaps));
            return cards;
        });
    }

    /** Stores a report, and audits it on the cards that the update returns. */
    private <T> void report(
            RoutingContext context,
            Caller caller,
            Function<StrictObjectReader, T> parser,
            BiFunction<SqlSession, T, List<CardId>> update) {
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        respond(
                context,
                parse(context, parser)
                        .compose(request -> auditor.recordSelected(
                                caller, session -> update.apply(session, request), AuditAction.GAP_REPORT, purpose)));
    }

    private static <T> Future<T> parse(RoutingContext context, Function<StrictObjectReader, T> parser) {
        return JsonBodyParser.tree(context).map(tree -> StrictObjectReader.read(tree, parser));
    }

    private static void respond(RoutingContext context, Future<Void> update) {
        update.compose(v -> context.response().setStatusCode(204).end()).onFailure(context::fail);
    }

    /** Returns the cards to which a message has written. If there are none, returns the cards with its identifiers. */
    private static List<CardId> cardsOf(SqlSession session, MessageGaps report) {
        List<CardId> written = patientCards(
                session,
                report.changes().stream()
                        .flatMap(change -> new ProposalTable(session).summary(change).stream())
                        .map(StoredProposal.Summary::card));
        return !written.isEmpty()
                ? written
                : patientCards(
                        session,
                        report.identifiers().stream()
                                .flatMap(key -> new PatientIndex(session)
                                        .all(key, Optional.empty(), MAX_CARDS_PER_IDENTIFIER).stream()));
    }

    private static List<CardId> patientCards(SqlSession session, Stream<CardId> cards) {
        return cards.distinct().filter(card -> hasPatient(session, card)).toList();
    }

    private static void requirePatient(SqlSession session, CardId card) {
        if (!hasPatient(session, card)) {
            throw Problems.notFound();
        }
    }

    private static boolean hasPatient(SqlSession session, CardId card) {
        return !new ResourceRepository(session).ofCard(card, "Patient").isEmpty();
    }

    private static ImportGap parseGap(Object tree) {
        return StrictObjectReader.read(
                tree,
                gap -> new ImportGap(
                        gap.value("id", Digest::new),
                        gap.value("origin", Digest::new),
                        gap.string("type"),
                        gap.string("title"),
                        gap.bool("confidential")));
    }

    private static MessageGaps parseMessage(StrictObjectReader fields) {
        String message = fields.string("message");
        return new MessageGaps(
                message,
                fields.values("identifiers", MessageReadApi::identifier),
                fields.values("changes", ChangeId::new),
                fields.list(
                        GAPS,
                        tree -> StrictObjectReader.read(
                                tree,
                                gap -> ImportGapFactory.ofMessage(message, gap.string("type"), gap.string("title")))));
    }
}

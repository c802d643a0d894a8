package health.countersign.restapi;

import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.api.ApiScopes;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.citation.BilledVisitCheck;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.view.CitationProofIssuer;
import health.countersign.member.view.CitedContentCache;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.PrivacyMode;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable.EntryVersion;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The endpoints at which other parties of a card request citations. A citation consists of selected fields of an entry,
 * with proof that the entry was committed. Before a citation is returned, it is recorded in the audit log together with
 * the reason that the caller stated.
 */
record CitationApi(
        LocalMember self,
        StoreExecutor store,
        ChangeUpdateNotifier waiters,
        InstantSource clock,
        AccessAuditor auditor,
        CitedContentCache contents,
        PrivacyMode privacy) {
    /**
     * The reason for access that the audit log records if a request does not state one. This default applies only to
     * organizations that are allowed to write insurance claims.
     */
    private static final String CLAIM = "claim";

    void mount(Router router) {
        router.get("/v1/cards/:card/changes/:change/citation").handler(this::ofChange);
        router.get("/v1/cards/:card/citation").handler(this::ofReference);
    }

    private void ofChange(RoutingContext context) {
        Caller caller = BearerAuthHandler.caller(context, ApiScopes.CITE);
        CardId card = RequestParameterParser.card(context);
        ChangeId change = RequestParameterParser.change(context);
        Set<DisclosableField> fields = RequestParameterParser.fields(context);
        String requested = context.request().getParam("entry");
        String entry = requested == null ? "0" : requested;
        respond(
                context,
                caller,
                card,
                change.hex(),
                session -> new CitationProofIssuer(self, session, contents)
                        .cite(card, caller.organization(), change, entry, fields));
    }

    private void ofReference(RoutingContext context) {
        Caller caller = BearerAuthHandler.caller(context, ApiScopes.CITE);
        CardId card = RequestParameterParser.card(context);
        Set<DisclosableField> fields = RequestParameterParser.fields(context);
        String text = context.request().getParam("reference");
        FhirReference reference = FhirReference.of(text == null ? "" : text);
        if (!reference.isLocal()) {
            throw Problems.malformed("'reference' must be a reference within the card, such as Encounter/123.");
        }
        respond(
                context,
                caller,
                card,
                reference.text(),
                session -> new CitationProofIssuer(self, session, contents)
                        .cite(card, caller.organization(), reference, fields));
    }

    /**
     * Responds with a citation (proof that a card entry was committed). The request is written to the audit log even if
     * the entry does not exist, because a "not found" response also reveals information about the card.
     */
    private void respond(
            RoutingContext context, Caller caller, CardId card, String wanted, Function<SqlSession, Citation> citing) {
        Optional<FhirReference> visit = RequestParameterParser.visit(context);
        Function<SqlSession, CitationResult> query = session -> {
            Optional<EntryVersion> billed = visit.map(
                    named -> new CitationProofIssuer(self, session, contents).find(card, caller.organization(), named));
            Citation citation = citing.apply(session);
            if (privacy == PrivacyMode.STRICT) {
                new BilledVisitCheck(self, session).require(caller.organization(), citation, billed);
            }
            return new CitationResult(citation, billed.map(EntryVersion::name));
        };
        Optional<String> reason = RequestParameterParser.reason(context)
                .or(() -> PurposeOfUseParser.of(context.request()))
                .or(() -> defaultReason(caller.organization()));
        Supplier<Future<Void>> auditRefusal = () -> auditor.record(caller, card, "no citation of " + wanted, reason);
        cite(card, query, clock.millis() + RequestParameterParser.waitMillis(context))
                .recover(failure -> AccessAuditor.auditFailure(failure, 409, auditRefusal))
                .recover(failure -> BilledVisitCheck.isRefusal(failure)
                        ? AccessAuditor.auditFailure(failure, 403, auditRefusal)
                        : Future.failedFuture(failure))
                .compose(citationResult -> auditor.record(caller, card, citationResult.what(), reason)
                        .map(citationResult))
                .compose(citationResult -> ApiResponse.json(
                                200,
                                Buffer.buffer(CanonicalJson.bytes(
                                        citationResult.citation().tree())))
                        .send(context))
                .onFailure(context::fail);
    }

    /**
     * A citation (proof that a card entry was committed), and the patient visit that it was requested for.
     *
     * @param visit the reference to the billed visit on the card, for use in an insurance claim
     */
    private record CitationResult(Citation citation, Optional<String> visit) {
        private String what() {
            return "citation " + citation.change().hex()
                    + visit.map(named -> AuditLogTable.FOR + named).orElse("");
        }
    }

    /**
     * Builds a citation (proof of a committed entry). If the entry is not committed yet, waits for the commit until the
     * caller's deadline.
     */
    private Future<CitationResult> cite(CardId card, Function<SqlSession, CitationResult> query, long until) {
        return waiters.awaitUntil(
                card,
                () -> until - clock.millis(),
                () -> store.read(query),
                result -> result.cause() instanceof ProblemException e
                        && e.problem().retryable());
    }

    private Optional<String> defaultReason(OrganizationId requester) {
        return self.document().writes(requester, Section.BILLING) ? Optional.of(CLAIM) : Optional.empty();
    }
}

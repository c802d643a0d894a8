package health.countersign.restapi;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.domain.StrictObjectReader;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.card.PeerDisclosurePolicy;
import health.countersign.member.emergency.EmergencyAccessEnd;
import health.countersign.member.emergency.EmergencyAccessGrant;
import health.countersign.member.emergency.EmergencyRateLimit;
import health.countersign.member.emergency.EmergencyReason;
import health.countersign.member.emergency.RemoteEmergencyAccessClient;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.CompanionChanges;
import health.countersign.member.submit.ErasedDataCheckMode;
import health.countersign.member.submit.ProposalEligibilityCheck;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.RequestSpan;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.store.audit.EmergencyRequestLog;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.proposal.AutoResubmissionTable;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Handles {@code POST /v1/cards/{card}/emergency}, which requests emergency read access to a card, and the route that
 * ends the access. A clinician calls their own organization's service. If that organization is not a party of the card,
 * its service forwards the request to a party.
 */
record EmergencyApi(
        LocalMember self,
        StoreExecutor store,
        Submitter submitter,
        RemoteEmergencyAccessClient remote,
        AccessAuditor auditor,
        EmergencyCallerPolicy callers) {

    void mount(Router router) {
        router.post("/v1/cards/:card/emergency").handler(this::open);
        router.post("/v1/cards/:card/emergency/end").handler(this::end);
    }

    /** Ends the access of the caller's organization. No restriction and no rate limit prevents that. */
    private void end(RoutingContext context) {
        Caller caller = callers.require(context);
        CardId card = RequestParameterParser.card(context);
        if (callers.isOwn(caller)) {
            BearerAuthHandler.requirePerson(context);
        }
        submitter
                .gate()
                .admit()
                .compose(v -> store.read(session -> writers(session, card, caller)))
                .compose(writers -> writers.contains(self.id()) ? writeEnd(card, caller) : remote.end(writers, card))
                .compose(consents -> consents.isEmpty()
                        ? Future.succeededFuture(consents)
                        : auditor.record(caller, card, EmergencyRequestLog.END, Optional.empty())
                                .map(consents))
                .compose(consents -> ApiResponse.json(
                                202, EmergencyAccessEnd.response(card, consents).toBuffer())
                        .send(context))
                .onFailure(context::fail);
    }

    private Future<List<String>> writeEnd(CardId card, Caller caller) {
        return store.read(session -> EmergencyAccessEnd.of(session, card, caller.organization(), caller.requestTime()))
                .compose(end -> SequentialFutures.map(end.submissions(), each -> enqueue(List.of(each), (_, _) -> {}))
                        .map(end.consents()));
    }

    private void open(RoutingContext context) {
        Caller caller = callers.require(context);
        CardId card = RequestParameterParser.card(context);
        // Only the requesting organization knows the person, so a forwarded request is not checked again.
        boolean isOwn = callers.isOwn(caller);
        if (isOwn) {
            BearerAuthHandler.requirePerson(context);
        }
        JsonBodyParser.fields(context)
                .map(fields ->
                        new EmergencyAccessGrant(caller.organization(), reason(fields, isOwn), caller.requestTime()))
                .compose(emergency -> admit(context, caller, card, emergency)
                        .compose(writers -> writers.contains(self.id())
                                ? write(card, emergency, RequestSpan.of(context))
                                : remote.ask(writers, card, emergency.reason())))
                .compose(response -> ApiResponse.json(202, response.toBuffer()).send(context))
                .onFailure(context::fail);
    }

    private static String reason(StrictObjectReader fields, boolean isOwn) {
        String reason = fields.string("reason").strip();
        fields.end();
        if (!EmergencyReason.isOneLine(reason)) {
            throw fields.malformed(
                    "reason", "'reason' must be one line of 1 to " + EmergencyReason.MAX_LENGTH + " characters");
        }
        if (isOwn && !EmergencyReason.hasWords(reason)) {
            throw fields.malformed(
                    "reason", "'reason' must describe the emergency in words, such as 'unconscious after a fall'");
        }
        return reason;
    }

    /**
     * Checks and audits a request, and returns the organizations that can grant it. The rate limit is checked again
     * once the request is in the audit log, so that concurrent requests cannot exceed the limit together.
     */
    private Future<List<OrganizationId>> admit(
            RoutingContext context, Caller caller, CardId card, EmergencyAccessGrant emergency) {
        Optional<String> purpose = Optional.of(EmergencyReason.PURPOSE_PREFIX + emergency.reason());
        return submitter
                .gate()
                .admit()
                .compose(v -> store.read(session -> grantingParties(session, card, caller)))
                .recover(failure -> AccessAuditor.auditFailure(
                        failure, 403, () -> auditor.record(caller, card, "refused emergency", purpose)))
                .compose(writers -> requireWithinLimit(context, caller, card)
                        .compose(v -> auditor.record(caller, card, EmergencyRequestLog.REQUEST, purpose))
                        .compose(v -> requireWithinLimit(context, caller, card))
                        .map(writers));
    }

    /** Applies the limit per person to this organization's users, and the limit per organization to other members. */
    private Future<Void> requireWithinLimit(RoutingContext context, Caller caller, CardId card) {
        boolean isOwn = callers.isOwn(caller);
        return store.read(session -> {
                    EmergencyRateLimit limit = new EmergencyRateLimit(
                            new EmergencyRequestLog(session, caller.organization()), caller.requestTime());
                    return isOwn ? limit.delay(caller.subject(), card) : limit.organizationDelay(card);
                })
                .compose(delay -> delay.isEmpty()
                        ? Future.succeededFuture()
                        : Future.failedFuture(tooManyEmergencies(context, isOwn, delay.get())));
    }

    private static ProblemException tooManyEmergencies(RoutingContext context, boolean isOwn, Duration delay) {
        long seconds = delay.toSeconds() + 1;
        context.response().putHeader("retry-after", Long.toString(seconds));
        String detail = isOwn
                ? ("You have requested emergency access to %d cards within one hour, which is the limit. Ask a"
                                + " colleague to request it, or try again in %d seconds.")
                        .formatted(EmergencyRateLimit.MAX_CARDS, seconds)
                : ("Your organization has asked this party for emergency access to %d cards within one hour, which"
                                + " is the limit. Ask another party, or try again in %d seconds.")
                        .formatted(EmergencyRateLimit.MAX_CARDS_PER_ORGANIZATION, seconds);
        return new ProblemException(429, "too-many-emergencies", "Too many emergencies", detail).asRetryable();
    }

    /**
     * Returns the organizations that can grant or end emergency access to a card. These are the card's parties that are
     * allowed to write Consents.
     *
     * <p>A request is forwarded at most once. If it was forwarded here and this organization cannot grant access, it
     * fails with 404.
     */
    private List<OrganizationId> writers(SqlSession session, CardId card, Caller caller) {
        Epoch epoch = self.epoch();
        return new CardTable(session)
                .parties(card)
                .map(parties -> epoch.members(parties).stream()
                        .filter(party -> epoch.document().writes(party, Section.CONSENT))
                        .toList())
                .filter(all -> callers.isOwn(caller) || all.contains(self.id()))
                .orElseThrow(Problems::notFound);
    }

    /** Returns the {@link #writers} of a card, after checking that the caller's organization may get access to it. */
    private List<OrganizationId> grantingParties(SqlSession session, CardId card, Caller caller) {
        List<OrganizationId> writers = writers(session, card, caller);
        ProposalEligibilityCheck.requireNotErased(session, card);
        if (!PermittingConsent.areEnforced(self.epoch())) {
            throw new ProblemException(
                    422,
                    "consent-not-enforced",
                    "Consents are not enforced",
                    "Emergency access is granted through a Consent resource, but this consortium does not"
                            + " enforce Consents. To enable enforcement, give every member read access to"
                            + " the consent section.");
        }
        PeerDisclosurePolicy disclosure = new PeerDisclosurePolicy(self, session, caller.requestTime());
        if (disclosure.isRestrictedFor(card, caller.organization())) {
            throw PeerDisclosurePolicy.restricted();
        }
        return writers;
    }

    private Future<JsonObject> write(CardId card, EmergencyAccessGrant emergency, RequestSpan span) {
        return store.read(session -> new LinkedCardFinder(session)
                        .patient(card)
                        .map(patient -> emergency.submissions(self, session, card, patient.id()))
                        .orElseThrow(() ->
                                Problems.unavailable("This service does not have the Patient resource of this card,"
                                        + " which it needs to grant emergency access. Try again later.")))
                .compose(groups ->
                        SequentialFutures.map(groups, group -> enqueue(group, EmergencyApi::resubmitUntilCommitted)))
                .onSuccess(signed -> signed.forEach(last -> span.linkChange(last.change())))
                .map(signed -> EmergencyAccessGrant.response(
                        card, signed.get(signed.size() - 1).change(), emergency.until()));
    }

    private static void resubmitUntilCommitted(SqlSession session, OutboxRecord last) {
        new AutoResubmissionTable(session).add(last.change(), EmergencyAccessGrant.VALIDITY);
    }

    private Future<OutboxRecord> enqueue(
            List<Submission> group, BiConsumer<SqlSession, OutboxRecord> inSameTransaction) {
        return submitter.enqueue(
                group,
                CompanionChanges.NONE,
                ErasedDataCheckMode.NEW,
                inSameTransaction,
                Submitter.TIMEOUT_MILLIS,
                Submitter.TIMEOUT_MILLIS);
    }
}

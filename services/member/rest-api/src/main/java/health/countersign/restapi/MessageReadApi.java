package health.countersign.restapi;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.StrictObjectReader;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CommittedEntryFinder;
import health.countersign.store.entry.PatientIdOrIdentifierKey;
import health.countersign.store.entry.PatientIndex;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.LockedCardFinder;
import health.countersign.store.proposal.ProposalTable;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Handles {@code POST /v1/message-reads}, with which the gateway records that a user reads a stored message. The
 * gateway sends the user's own token, so nobody can record a read in another person's name.
 */
record MessageReadApi(LocalMember self, StoreExecutor store, InstantSource clock, AccessAuditor auditor) {
    private static final int MAX_CARDS_PER_IDENTIFIER = 100;

    /**
     * A message and the values that identify its patients.
     *
     * @param outbound whether the gateway built the message from the card, instead of receiving it
     */
    private record MessageRead(
            String message,
            boolean outbound,
            List<PatientIdOrIdentifierKey> identifiers,
            List<String> patients,
            List<ChangeId> changes) {}

    void mount(Router router) {
        router.post("/v1/message-reads").handler(this::record);
    }

    private void record(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        JsonBodyParser.fields(context)
                .map(MessageReadApi::parse)
                .compose(read -> store.read(session -> readableCards(session, read))
                        .compose(cards -> auditor.record(caller, cards, "message " + read.message(), purpose)))
                .compose(v -> context.response().setStatusCode(204).end())
                .onFailure(context::fail);
    }

    /**
     * Returns the message's cards. An outbound message can hold other authors' entries, so locks and later labels apply
     * to it. The gateway does not record which entries those are.
     */
    private Set<CardId> readableCards(SqlSession session, MessageRead read) {
        Set<CardId> cards = new TreeSet<>();
        read.identifiers()
                .forEach(identifier -> cards.addAll(
                        new PatientIndex(session).all(identifier, Optional.empty(), MAX_CARDS_PER_IDENTIFIER)));
        read.patients()
                .forEach(id -> new ResourceRepository(session)
                        .find("Patient", id)
                        .ifPresent(patient -> cards.add(patient.card())));
        read.changes()
                .forEach(change ->
                        new ProposalTable(session).summary(change).ifPresent(summary -> cards.add(summary.card())));
        LockedCardFinder locks = new LockedCardFinder(session, self.id(), clock.instant());
        if (read.outbound() && cards.stream().anyMatch(card -> locks.of(card).isPresent())) {
            throw Problems.forbidden("The message was built from a card that is now locked at this organization.");
        }
        if (read.outbound() && cards.stream().anyMatch(new CommittedEntryFinder(session)::hasEntryWithheldSince)) {
            throw Problems.forbidden("The message may contain an entry that its author has restricted since.");
        }
        return cards;
    }

    private static MessageRead parse(StrictObjectReader fields) {
        MessageRead read = new MessageRead(
                fields.string("message"),
                fields.bool("outbound"),
                fields.values("identifiers", MessageReadApi::identifier),
                fields.values("patients", id -> id),
                fields.values("changes", ChangeId::new));
        fields.end();
        if (!read.message().matches("[a-z0-9]{1,64}")) {
            throw fields.malformed("message", "'message' must consist of 1 to 64 lowercase letters and digits");
        }
        return read;
    }

    /** Parses a patient identifier of a message, which has the form {@code system|value}. */
    static PatientIdOrIdentifierKey identifier(String text) {
        int end = text.indexOf('|');
        String value = text.substring(end + 1);
        return end > 0
                ? PatientIdOrIdentifierKey.ofIdentifier(text.substring(0, end), value)
                : PatientIdOrIdentifierKey.ofIdentifier(value);
    }
}

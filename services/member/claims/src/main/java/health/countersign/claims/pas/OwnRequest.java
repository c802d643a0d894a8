package health.countersign.claims.pas;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.authorization.AuthorizationResources;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.fhir.search.Criterion;
import health.countersign.fhir.value.Identifier;
import health.countersign.member.reviewer.ResubmittableProposalDetector;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.ProposalGroupFinder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.PendingEntryFinder;
import health.countersign.store.entry.PendingEntryFinder.PendingEntry;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.proposal.ProposalTable;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A request that this organization has submitted.
 *
 * @param stored empty while the request waits for the payer's receipt
 */
record OwnRequest(CardId card, ChangeId change, JsonNode claim, Optional<CurrentResourceVersion> stored) {
    private static final String CLAIM = "Claim";

    /** Returns an organization's requests on some cards. On each card, they are ordered from oldest to newest. */
    static List<OwnRequest> findAll(SqlSession session, OrganizationId author, Collection<CardId> cards) {
        return cards.stream()
                .flatMap(
                        card -> Stream.concat(findCommitted(session, author, card), findPending(session, author, card)))
                .filter(request -> AuthorizationResources.isRequest(request.claim()))
                .toList();
    }

    private static Stream<OwnRequest> findCommitted(SqlSession session, OrganizationId author, CardId card) {
        ResourceRepository resources = new ResourceRepository(session);
        Criterion use = Criterion.of(CLAIM, "use", "preauthorization").orElseThrow();
        return resources.ofCard(card, CLAIM).stream()
                .filter(claim -> claim.matches(use))
                .sorted(Comparator.comparing(CurrentResourceVersion::version))
                .flatMap(claim -> Stream.of(resources.content(claim))
                        .filter(content -> content.author().equals(author))
                        .map(content -> new OwnRequest(card, content.change(), content.tree(), Optional.of(claim))));
    }

    /** Includes the expired changes that this service is about to submit again. */
    private static Stream<OwnRequest> findPending(SqlSession session, OrganizationId author, CardId card) {
        EntryTable entries = new EntryTable(session);
        Stream<ChangeId> ended = new PendingEntryFinder(session)
                .ended(card, Section.BILLING).stream().map(PendingEntry::change);
        return Stream.concat(entries.proposed(card, CLAIM, true).stream().map(EntryVersion::change), ended)
                .distinct()
                .flatMap(change -> new ProposalTable(session).find(change).stream())
                .filter(proposal -> proposal.header().author().equals(author))
                .filter(proposal -> new ProposalGroupFinder(session)
                        .endCause(proposal)
                        .map(cause -> ResubmittableProposalDetector.awaitsResubmission(session, cause))
                        .orElse(true))
                .flatMap(proposal -> entries.of(proposal.change()).stream())
                .filter(entry -> entry.type().equals(CLAIM)
                        && entries.current(card, Optional.of(CLAIM), entry.id()).isEmpty())
                .map(entry -> new OwnRequest(card, entry.change(), FhirJsonCodec.read(entry.body()), Optional.empty()));
    }

    /** Returns the id of the Claim on its card. */
    String id() {
        return claim.path("id").asText();
    }

    /** Returns whether another request has the same provider, and either shares an identifier or also has none. */
    boolean hasKeyOf(JsonNode other) {
        return claim.at("/provider/identifier/value").equals(other.at("/provider/identifier/value"))
                && (Identifier.anyMatch(claim, other, Identifier::equals)
                        || !(claim.has("identifier") || other.has("identifier")));
    }

    /** Returns whether this request and another one update the same request. */
    boolean hasPriorOf(JsonNode other) {
        return other.has("related") && claim.path("related").equals(other.get("related"));
    }
}

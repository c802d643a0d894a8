package health.countersign.member.submit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.card.PeerHistoryAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.party.CarePartyPlanner;
import health.countersign.member.party.PlanStatus;
import health.countersign.member.relationship.PayerStatement;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.RestrictionCheckQueue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Brings the payer of a claim onto a card that it has never shared. The claim's author presents the coverage as a
 * draft, and the provider's service then adds the plan like any other.
 */
record PayerPresenter(LocalMember self, Epoch epoch, SqlSession session, Submission claim, Instant now) {
    private static final String COVERAGE = "Coverage";
    private static final Duration DEADLINE = Duration.ofDays(1);

    /**
     * Returns the failure for a claim whose payer is not a party. It lets the claim wait if the payer will be added.
     */
    RuntimeException absent(OrganizationId payer) {
        CardId card = claim.card();
        boolean mayJoin = epoch.sharing().isPresent()
                && CarePartyPlanner.joinsAutomatically(epoch, payer)
                && !new PeerHistoryAccessPolicy(self, session, card).isOrWasParty(payer)
                && !new ResourceRepository(session).isReadOnly(card)
                && new LinkedCardFinder(session)
                        .of(card).stream()
                                .noneMatch(linked -> CardRestrictions.forAuthor(session, linked, now, Set.of())
                                        .applyTo(payer));
        if (mayJoin) {
            CarePartyPlanner planner = new CarePartyPlanner(self, epoch, session, card, now);
            boolean covers = planner.statusOf(payer).filter(PlanStatus::covers).isPresent();
            if (covers && self.writes(Section.IDENTITY)) {
                // The statement can be older than the sharing term, or than the acceptance of its payer id.
                return DependencyPendingException.payer(payer, current -> {
                    new RestrictionCheckQueue(current).schedule(card, now);
                    return Optional.empty();
                });
            }
            if (covers || (!planner.hasOwnCoverage(payer) && !hasDraft(payer))) {
                return DependencyPendingException.payer(payer, current -> draft(current, payer));
            }
        }
        return SubmittedPayerSelector.unknown(
                "The payer " + payer + " is not a party of this card. Add it with a handover.");
    }

    private boolean hasDraft(OrganizationId payer) {
        return new EntryTable(session)
                .current(claim.card(), Optional.of(COVERAGE), draftId(payer))
                .isPresent();
    }

    private String draftId(OrganizationId payer) {
        String name = "%s presents %s on %s".formatted(self.id(), payer, claim.card());
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Returns the draft, unless a concurrent claim has proposed it or the card's Patient has yet to be committed. */
    private Optional<Submission> draft(SqlSession current, OrganizationId payer) {
        String id = draftId(payer);
        if (!new EntryTable(current).liveVersions(claim.card(), id, true).isEmpty()) {
            return Optional.empty();
        }
        return new LinkedCardFinder(current).patient(claim.card()).map(patient -> {
            ObjectNode coverage = JsonNodeFactory.instance
                    .objectNode()
                    .put("resourceType", COVERAGE)
                    .put("id", id)
                    .put("status", "draft");
            coverage.putObject("beneficiary").put("reference", "Patient/" + patient.id());
            claim.resources().stream()
                    .map(request -> PayerStatement.of(request).coverage().at("/identifier/value"))
                    .filter(JsonNode::isTextual)
                    .findFirst()
                    .ifPresent(memberId -> coverage.set("subscriberId", memberId));
            coverage.putArray("payor")
                    .addObject()
                    .put(
                            "display",
                            epoch.currentOrFormerMember(payer).orElseThrow().name())
                    .putObject("identifier")
                    .put("system", MemberReferenceResolver.SYSTEM)
                    .put("value", payer.value());
            Content.Entry entry = new Content.Entry(COVERAGE, id, Bytes.of(FhirJsonCodec.bytes(coverage)));
            return Submission.of(claim.card(), "coverage named in a claim", entry, DEADLINE, Optional.empty());
        });
    }
}

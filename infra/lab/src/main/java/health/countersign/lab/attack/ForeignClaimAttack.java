package health.countersign.lab.attack;

import health.countersign.client.Response;
import health.countersign.domain.BatchValidityCondition;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ChangeCommitted;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Wrap;
import health.countersign.lab.client.MemberClients;
import health.countersign.platform.log.Topic;
import java.util.List;
import java.util.concurrent.TimeoutException;

/**
 * A simulated attack by a hospital that shares the patient's card, but has no part in the claim. The hospital bypasses
 * its own service, and publishes a change that would make the claim its own. It then puts that change into a batch,
 * with the approval of a colluding insurer. Finally, it asks its own service and the billing office for the claim.
 */
final class ForeignClaimAttack extends Attack {

    ForeignClaimAttack() {
        super(
                "a competitor that reads or changes a claim",
                "a hospital without a part in a claim requests it, sends a forged version straight to Kafka, and"
                        + " offers that version for signing with the insurer's approval",
                "the hospital gets no content, the forged version is rejected, and no member signs the batch");
    }

    @Override
    Result run(AttackToolkit context) throws Exception {
        TargetCard victim = context.victim();
        Proposal claim = context.await(context.observer()
                        .first(
                                ProposalSubmitted.class,
                                submitted -> submitted.proposal().id().equals(victim.claim())))
                .proposal();
        OrganizationId competitor = findCompetitor(context, claim.header());
        Bytes garbage = context.forger().garbage();
        Proposal forged = context.forger().takeover(claim, competitor, garbage);

        Result rejected = publish(context, forged, garbage);
        if (!rejected.blocked()) {
            return rejected;
        }
        // Custom terms can withhold the whole section from hospitals, and members check that first.
        boolean readsClaims =
                context.roles().document().reads(competitor, claim.header().section());
        Result objected = context.offerDraft(
                context.lane(victim.card()),
                context.forger().approved(forged, context.roles().insurance()),
                readsClaims ? BatchValidityCondition.RELATIONSHIP : BatchValidityCondition.AUTHOR);
        // The competitor's objection shows that it has applied the claim's batch, so a 404 is not caused by lag.
        Result withheld = read(context, competitor);
        String observed = String.join("; ", withheld.reason(), rejected.reason(), objected.reason());
        return new Result(withheld.blocked(), observed);
    }

    private static OrganizationId findCompetitor(AttackToolkit context, Header claim) {
        if (claim.relationship().isEmpty()) {
            throw new IllegalStateException("the consortium has not enabled the protocol feature 'relationships'");
        }
        return context.roles().medical().reversed().stream()
                .filter(hospital -> !claim.isInRelationship(hospital))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("every hospital has a part in the claim"));
    }

    /** Reads the outcome from Kafka, because the provider's event stream omits the changes of other relationships. */
    private static Result publish(AttackToolkit context, Proposal forged, Bytes ciphertext) throws TimeoutException {
        CardId card = context.victim().card();
        List<Wrap> wraps = List.of(context.forger().authorWrap(forged));
        Event submitted = new ProposalSubmitted(forged, ciphertext, wraps);
        context.await(context.log().append(Topic.PROPOSALS, context.lane(card), card.value(), List.of(submitted)));
        ChangeRef subject = ChangeRef.of(forged);
        Event outcome = context.await(context.observer().first(Event.class, event -> switch (event) {
            case ProposalRejected ended -> ended.subject().equals(subject);
            case ChangeCommitted committed -> committed.subject().equals(subject);
            default -> false;
        }));
        return outcome instanceof ProposalRejected rejected
                ? Result.blocked("the forged version was rejected: "
                        + rejected.rejection().code())
                : Result.succeeded("the forged version was committed");
    }

    /** Also sends each request as the billing office, to confirm that the request succeeds for a reader. */
    private static Result read(AttackToolkit context, OrganizationId competitor) throws TimeoutException {
        TargetCard victim = context.victim();
        MemberClients members = context.clients().members();
        OrganizationId office = context.roles().billing();
        String resource = "/fhir/Claim/" + victim.claimId();
        String citation = "/v1/cards/%s/changes/%s/citation?entry=0&fields=content"
                .formatted(victim.card().value(), victim.claim().hex());
        for (String path : List.of(resource, citation)) {
            Response control = context.await(members.of(office).get(path));
            if (!control.isSuccess()) {
                return Result.succeeded("%s cannot read its own claim: %s".formatted(office, control.problem()));
            }
        }
        int atOwnService = context.await(members.of(competitor).get(resource)).status();
        int atOffice =
                context.await(members.of(office, competitor).get(citation)).status();
        return new Result(
                List.of(403, 404).containsAll(List.of(atOwnService, atOffice)),
                "%s got HTTP status %d from its own service and %d from %s"
                        .formatted(competitor, atOwnService, atOffice, office));
    }
}

package health.countersign.claims.pas;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.Identifier;
import health.countersign.member.billing.AddressedMemberFinder;
import health.countersign.member.billing.ClaimPayerResolver;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the member that decides a request, by the same rules as for a claim.
 *
 * @param cards the patient's linked cards, in order of preference
 */
record PayerFinder(LocalMember self, SqlSession session, List<CardId> cards) {
    /**
     * Returns the payer, or fails with 422.
     *
     * @param contradicts tests whether an insurer's Coverage resources show that the request is for another payer
     */
    OrganizationId find(
            SourceResource insurer,
            Optional<CurrentResourceVersion> coverage,
            Predicate<List<CurrentResourceVersion>> contradicts) {
        List<OrganizationId> insurers = cards.stream()
                .flatMap(card -> insurersOf(card).stream())
                .distinct()
                .toList();
        Optional<String> named = findNamed(insurer, coverage);
        if (named.isPresent()) {
            return insurers.stream()
                    .filter(member -> member.value().equals(named.get()))
                    .findFirst()
                    .orElseThrow(() ->
                            unknown("'%.100s' is not one of the insurers that are parties of the patient's card: %s."
                                    .formatted(named.get(), insurers)));
        }
        if (insurers.size() != 1) {
            throw unknown("The request does not identify one of the insurers of the patient's card: " + insurers + ".");
        }
        if (contradicts.test(coveragesOf(insurers.get(0)))) {
            throw unknown("The patient's Coverage with " + insurers.get(0) + " has another member id than the request,"
                    + " so the request seems to be for a payer outside the consortium.");
        }
        return insurers.get(0);
    }

    private List<CurrentResourceVersion> coveragesOf(OrganizationId insurer) {
        return cards.stream()
                .flatMap(card -> new ResourceRepository(session).ofCard(card, "Coverage").stream())
                .filter(coverage -> new AddressedMemberFinder(self.epoch(), session, coverage.card())
                        .insurers(coverage)
                        .anyMatch(insurer::equals))
                .toList();
    }

    /** Fails with 422 if an update names another member than the payer of the request that it replaces. */
    void requireUnchanged(SourceResource insurer, String payer) {
        if (!findNamed(insurer, Optional.empty()).orElse(payer).equals(payer)) {
            throw new ProblemException(
                    422,
                    "payers-mixed",
                    "Payer cannot change",
                    "The earlier request went to " + payer + ". Submit a new request for another payer.");
        }
    }

    private Optional<String> findNamed(SourceResource insurer, Optional<CurrentResourceVersion> coverage) {
        return insurer.keys().stream()
                .filter(identifier -> MemberReferenceResolver.isMemberSystem(identifier.system()))
                .map(Identifier::value)
                .findFirst()
                .or(() -> resolve(insurer, coverage).map(OrganizationId::value));
    }

    /** Returns the first card on which this organization can write to the payer. */
    CardId selectCard(OrganizationId payer) {
        ResourceRepository resources = new ResourceRepository(session);
        return cards.stream()
                .filter(card -> insurersOf(card).contains(payer))
                .min(Comparator.comparing(resources::isReadOnly))
                .orElseThrow();
    }

    private Optional<OrganizationId> resolve(SourceResource insurer, Optional<CurrentResourceVersion> coverage) {
        ObjectNode request = JsonNodeFactory.instance.objectNode();
        request.putObject("insurer")
                .put("display", insurer.name())
                .putArray("identifier")
                .addAll(insurer.identifiers());
        coverage.ifPresent(found -> request.putArray("insurance")
                .addObject()
                .putObject("coverage")
                .put("reference", "Coverage/" + found.id()));
        return new ClaimPayerResolver(
                        self.epoch(),
                        session,
                        coverage.map(CurrentResourceVersion::card).orElse(cards.get(0)))
                .of(request);
    }

    private List<OrganizationId> insurersOf(CardId card) {
        return self.visibleParties(session, card).stream()
                .flatMap(parties -> self.epoch().members(parties).stream())
                .filter(new PayerAudience(self.epoch())::isInsurer)
                .toList();
    }

    private static ProblemException unknown(String cause) {
        return new ProblemException(
                422,
                "payer-unknown",
                "Unknown payer",
                cause + " Give the insurer an identifier with the system " + MemberReferenceResolver.SYSTEM
                        + " and the payer's member id, or add the payer to the card with a handover.");
    }
}

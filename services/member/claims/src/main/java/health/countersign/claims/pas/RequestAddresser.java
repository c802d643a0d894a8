package health.countersign.claims.pas;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.FieldPath;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.relationship.PayerStatement;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Addresses a request to the payer that the {@link RelationshipResolver} finds, on a card that the payer shares.
 *
 * @param cards the patient's linked cards, in order of preference
 */
record RequestAddresser(LocalMember self, SqlSession session, List<CardId> cards) {
    private static final FieldPath REGISTERED_PAYER_IDS = FieldPath.of("contained.payor.identifier.value");
    /** Returns the payer, or fails with 422. The Coverage counts only if the request does not identify an insurer. */
    OrganizationId requirePayer(RequestSource source, Optional<CurrentResourceVersion> coverage) {
        List<OrganizationId> insurers = cards.stream()
                .flatMap(card -> insurersOf(card).stream())
                .distinct()
                .toList();
        String named = findNamed(source, coverage)
                .orElseThrow(() -> unknown("The request's insurer is not known as a member, so nothing was sent."));
        // Under a sharing term, the plan joins the card when the request is signed.
        Stream<OrganizationId> joining = self.epoch().sharing().stream()
                .flatMap(_ -> self.epoch().members().stream())
                .filter(new PayerAudience(self.epoch())::isInsurer);
        return Stream.concat(insurers.stream(), joining)
                .filter(member -> member.value().equals(named))
                .findFirst()
                .orElseThrow(
                        () -> unknown("'%.100s' is not one of the insurers that are parties of the patient's card: %s."
                                .formatted(named, insurers)));
    }

    /** Fails with 422 if an update names another payer than the request that it replaces. */
    void requireUnchanged(RequestSource source, JsonNode replaced) {
        String payer = replaced.at("/insurer/identifier/value").asText();
        SourceResource insurer = source.insurer();
        boolean isSame = findNamed(source, Optional.empty())
                .map(payer::equals)
                .orElseGet(() -> insurer.isAnonymous() || isAsBefore(insurer, replaced));
        if (!isSame) {
            throw new ProblemException(
                    422,
                    "payers-mixed",
                    "Payer cannot change",
                    "The earlier request went to " + payer + ". Submit a new request for another payer.");
        }
    }

    /** An earlier release may have sent the request to an insurer that no profile lists. */
    private static boolean isAsBefore(SourceResource insurer, JsonNode replaced) {
        SourceResource before = RequestSource.ofStored(replaced).insurer();
        return insurer.keys().isEmpty()
                ? insurer.name().equalsIgnoreCase(before.name())
                : !Collections.disjoint(insurer.keys(), before.keys());
    }

    private Optional<String> findNamed(RequestSource source, Optional<CurrentResourceVersion> coverage) {
        ObjectNode request = JsonNodeFactory.instance.objectNode();
        request.set("provider", describe(source.provider()));
        request.set("insurer", withRegisteredPayerIds(describe(source.insurer())));
        coverage.ifPresent(found -> request.putArray("insurance")
                .addObject()
                .putObject("coverage")
                .put("reference", "Coverage/" + found.id()));
        CardId card = coverage.map(CurrentResourceVersion::card).orElse(cards.getFirst());
        return PayerStatement.of(request)
                .memberId()
                .or(() -> new RelationshipResolver(self.epoch(), session)
                        .resolve(card, request, self.id(), Optional::empty)
                        .payer()
                        .map(OrganizationId::value));
    }

    /** EHRs send payer ids under the system of NAIC codes. Such a number counts if the patient's IN1 confirms it. */
    private ObjectNode withRegisteredPayerIds(ObjectNode insurer) {
        ResourceRepository resources = new ResourceRepository(session);
        Set<String> registered = cards.stream()
                .flatMap(card -> resources.ofCard(card, "Patient").stream())
                .flatMap(patient -> REGISTERED_PAYER_IDS.all(resources.tree(patient)))
                .map(JsonNode::asText)
                .collect(Collectors.toSet());
        List<String> confirmed = insurer.path("identifier").findValuesAsText("value").stream()
                .filter(registered::contains)
                .toList();
        confirmed.forEach(id -> insurer.withArray("identifier").addObject().put("value", id));
        return insurer;
    }

    private static ObjectNode describe(SourceResource party) {
        ObjectNode description = JsonNodeFactory.instance.objectNode();
        if (!party.isAnonymous()) {
            description.put("display", party.name()).putArray("identifier").addAll(party.identifiers());
        }
        return description;
    }

    /** Returns the first card on which this organization can write to the payer, or else can add it. */
    CardId selectCard(OrganizationId payer) {
        ResourceRepository resources = new ResourceRepository(session);
        return cards.stream()
                .min(Comparator.comparing((CardId card) -> !insurersOf(card).contains(payer))
                        .thenComparing(resources::isReadOnly))
                .orElseThrow();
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
                cause + " Accept the payer's profile, or give the insurer an identifier with the system "
                        + MemberReferenceResolver.SYSTEM
                        + " and the payer's member id. The payer must be a party of the card.");
    }
}

package health.countersign.gateway.x12.payer;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.Payer;
import health.countersign.gateway.x12.Claim837Mapper;
import health.countersign.gateway.x12.PayerSegments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The payer of an 835, in its relation to one claim. */
record RemittingPayer(Payer payer, Role role) {

    /** The relation of a payer to a claim. */
    enum Role {
        /** The 835 has the id or the name of the payer to which the claim was sent. */
        ADDRESSEE,
        /** The 835 has an unknown id and name, as an administrator's has, and nothing suggests a later payer. */
        ASSUMED_ADDRESSEE,
        /** A later payer has received the claim from the addressee. */
        CROSSOVER
    }

    /** The payer's rank for the values of CLP02 that state one. */
    private static final Map<String, Integer> RANKS = Map.of("1", 1, "19", 1, "2", 2, "20", 2, "3", 3, "21", 3);

    private record Spelling(PayerName name, Payer payer) {}

    /** Identifies the payer. Returns empty if the claim names it as an earlier payer, which has a claim of its own. */
    static Optional<RemittingPayer> of(RemittedClaim payment, PayerClaim claim) {
        PayerName stated = PayerName.of(payment.heading());
        List<Spelling> known = spellings(claim);
        Optional<Payer> found = known.stream()
                .filter(each -> each.name().hasIdOf(stated))
                .findFirst()
                .or(() -> known.stream()
                        .filter(each -> each.name().name().equalsIgnoreCase(stated.name()))
                        .findFirst())
                .or(() -> known.stream()
                        .filter(each -> each.name().hasNameOf(stated))
                        .findFirst())
                .map(Spelling::payer);
        if (found.isEmpty()) {
            return Optional.of(
                    !(stated.id() + stated.name()).isEmpty() && isFromLaterPayer(payment, claim)
                            ? new RemittingPayer(unlisted(stated), Role.CROSSOVER)
                            : new RemittingPayer(claim.addressee(), Role.ASSUMED_ADDRESSEE));
        }
        if (found.get().key().equals(claim.addressee().key())) {
            return Optional.of(new RemittingPayer(claim.addressee(), Role.ADDRESSEE));
        }
        return found.filter(other -> other.insurance().path("sequence").asInt(Integer.MAX_VALUE) > claim.rank())
                .map(other -> new RemittingPayer(other, Role.CROSSOVER));
    }

    /** Returns whether CLP02 states that the payer is the primary one. */
    static boolean isPrimary(RemittedClaim payment) {
        return RANKS.getOrDefault(payment.clp().get(2), 0) == 1;
    }

    /** Returns whether CLP02 states that the payer is a secondary or tertiary one. */
    static boolean isSecondary(RemittedClaim payment) {
        return RANKS.getOrDefault(payment.clp().get(2), 0) > 1;
    }

    /** Returns the payers as the claim names them, starting with the addressee, and as their responses do. */
    private static List<Spelling> spellings(PayerClaim claim) {
        List<Spelling> spellings = new ArrayList<>();
        Payer.listedIn(claim.resource()).forEach(payer -> spellings.add(new Spelling(PayerName.of(payer), payer)));
        claim.history().responsesTo(claim.resource()).forEach(response -> {
            Payer payer = Payer.of(claim.resource(), response);
            spellings.add(new Spelling(PayerName.of(payer), payer));
            spellings.add(new Spelling(PayerName.of(PayerSegments.of(response).heading()), payer));
        });
        return spellings;
    }

    /** A denial or a reversal states no rank, so it needs other evidence. */
    private static boolean isFromLaterPayer(RemittedClaim payment, PayerClaim claim) {
        Integer rank = RANKS.get(payment.clp().get(2));
        if (rank != null) {
            return rank > claim.rank();
        }
        StatedClaim stated = StatedClaim.of(payment);
        boolean citesEarlierPayer = claim.rank() == 1
                && payment.claim()
                        .all("CAS")
                        .anyMatch(cas -> cas.is("CAS", "OA") && cas.get(2).equals("23"));
        boolean hasOtherMemberId =
                !stated.memberIds().isEmpty() && !claim.memberId().isEmpty() && !stated.hasMemberId(claim);
        boolean addresseeHasAccepted = claim.decisions().stream().anyMatch(decision -> !decision.isDenial());
        return citesEarlierPayer || hasOtherMemberId || (addresseeHasAccepted && !payment.isReversal());
    }

    /** A response without an identifier would be attributed to the addressee, so the name can stand in for the id. */
    private static Payer unlisted(PayerName stated) {
        ObjectNode reference = JsonNodeFactory.instance.objectNode();
        reference
                .putObject("identifier")
                .put("system", Claim837Mapper.OWN + (stated.id().isEmpty() ? "id/name" : "id/PI"))
                .put("value", stated.id().isEmpty() ? stated.name() : stated.id());
        if (!stated.name().isEmpty()) {
            reference.put("display", stated.name());
        }
        return new Payer(reference, MissingNode.getInstance());
    }
}

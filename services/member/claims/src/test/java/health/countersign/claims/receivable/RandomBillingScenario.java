package health.countersign.claims.receivable;

import health.countersign.domain.CardId;
import health.countersign.member.restriction.ClaimTestBase;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.content.Content;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates the entries of a patient's billing from a seed. It draws from few ids, numbers, visits and days, so that
 * entries often update, replace and refer to each other, and also to entries that arrive later.
 */
final class RandomBillingScenario {
    private static final int CLAIMS = 14;
    private static final int CARE = 25;

    private final Random random;
    private final List<String> payers;
    private final List<CardId> cards;

    /** Creates a generator whose references can point to any of the cards. The list can grow later. */
    RandomBillingScenario(Random random, List<String> payers, List<CardId> cards) {
        this.random = random;
        this.payers = payers;
        this.cards = cards;
    }

    Content.Entry claim() {
        List<String> fields = new ArrayList<>(List.of(
                "'status':'%s'".formatted(status()),
                "'created':'2026-01-%02d'".formatted(1 + random.nextInt(28)),
                "'identifier':[{'value':'n%d'}]".formatted(random.nextInt(2 * CLAIMS)),
                "'provider':{'display':'Clinic'},'total':{'value':100,'currency':'USD'}",
                "'insurer':{'identifier':{'system':'%s','value':'%s'}}"
                        .formatted(MemberReferenceResolver.SYSTEM, payer()),
                "'insurance':[{'sequence':%d,'focal':true}]".formatted(1 + random.nextInt(2)),
                "'item':[{'sequence':1,'productOrService':{'text':'Dialysis'},'net':{'value':100}",
                "'servicedDate':'2025-12-%02d'".formatted(1 + random.nextInt(CARE)),
                "'encounter':[%s]}]".formatted(reference("Encounter", "v" + random.nextInt(CARE)))));
        if (random.nextInt(4) == 0) {
            fields.add("'related':[{'relationship':{'coding':[{'code':'prior'}]},'claim':%s}]".formatted(toClaim()));
        }
        return ClaimTestBase.entry("Claim", "c" + random.nextInt(CLAIMS), fields.toArray(String[]::new));
    }

    /** Returns a response. Each payer has its own ids. */
    Content.Entry response(String payer) {
        return ClaimTestBase.entry(
                "ClaimResponse",
                responseId(payer),
                "'status':'%s','outcome':'complete','request':%s".formatted(status(), toClaim()),
                "'payment':{'amount':%s}".formatted(amount()));
    }

    /** Returns a payment for one claim or for two. */
    Content.Entry payment(String payer) {
        String details = Stream.generate(() -> random.nextBoolean()
                        ? "{'request':%s,'amount':%s}".formatted(toClaim(), amount())
                        : "{'response':%s,'amount':%s}"
                                .formatted(reference("ClaimResponse", responseId(payer)), amount()))
                .limit(1 + random.nextInt(2))
                .collect(Collectors.joining(","));
        return ClaimTestBase.entry(
                "PaymentReconciliation",
                "p-" + payer + random.nextInt(4),
                "'status':'%s','detail':[%s]".formatted(status(), details));
    }

    String payer() {
        return payers.get(random.nextInt(5) == 0 ? 1 : 0);
    }

    private String responseId(String payer) {
        return "r-" + payer + random.nextInt(CLAIMS);
    }

    private String toClaim() {
        return random.nextInt(3) == 0
                ? "{'identifier':{'value':'n%d'}}".formatted(random.nextInt(2 * CLAIMS))
                : reference("Claim", "c" + random.nextInt(CLAIMS));
    }

    private String reference(String type, String id) {
        CardId target = cards.get(random.nextInt(cards.size()));
        return "{'reference':'%s/%s'}"
                .formatted(type, random.nextInt(3) == 0 ? FhirIdAndSearchIndex.globalId(target, type, id) : id);
    }

    private String status() {
        return switch (random.nextInt(12)) {
            case 0 -> "cancelled";
            case 1 -> "entered-in-error";
            default -> "active";
        };
    }

    private String amount() {
        return "{'value':%d,'currency':'USD'}"
                .formatted(List.of(0, 60, 100, 100, 120).get(random.nextInt(5)));
    }
}

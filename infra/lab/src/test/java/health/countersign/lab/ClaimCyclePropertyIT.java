package health.countersign.lab;

import static health.countersign.lab.X12Text.amount;
import static health.countersign.lab.X12Text.element;
import static health.countersign.lab.X12Text.interchange;
import static health.countersign.lab.X12Text.loops;
import static health.countersign.lab.X12Text.status;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.client.Response;
import health.countersign.gateway.delivery.FhirServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.io.function.Uncheck;
import org.junit.jupiter.api.Test;

/**
 * Runs random claims, corrections, voids, rejections, partial payments, denials and reversals between an office and a
 * payer that both speak only X12. The system property {@code seed} selects another run.
 */
class ClaimCyclePropertyIT extends X12PayerTestBase {
    private static final long SEED = Long.getLong("seed", 835);
    private static final int PATIENTS = 10;
    private static final int ROUNDS = 7;
    private static final String PAID = "paid";

    private final Random random = new Random(SEED);
    private final SimulatedPayer adjudicator = new SimulatedPayer(random);
    private final List<Account> accounts = new ArrayList<>();
    private String nextClaims = "/v1/claims?since=" + Instant.EPOCH;
    private int rejections;
    private int revision;

    /** The office's account of one visit. */
    private static final class Account {
        final String recordNumber;
        String number = "";
        List<BigDecimal> charges = List.of();
        /** The id of the current Claim, from the office's 277CA; empty if the visit is not billed. */
        String claim = "";

        boolean isRejected;

        Account(String recordNumber) {
            this.recordNumber = recordNumber;
        }
    }

    @Test
    void officePayerAndCardAgreeToTheCentReasonByReason() {
        recordVisits();
        for (int round = 0; round < ROUNDS; round++) {
            bill();
            // The payer decides before it fetches, so that its check crosses this round's corrections and voids.
            adjudicator.adjudicate();
            adjudicator.pay().ifPresent(X12PayerTestBase::respondWith);
            fetchAndAcknowledge();
        }
        adjudicator.pay().ifPresent(X12PayerTestBase::respondWith);

        assertThat(adjudicator.events())
                .as("events of seed %d", SEED)
                .contains(
                        "payment",
                        "denial",
                        "rejection",
                        "appeal",
                        "replacement after decision",
                        "void after decision");
        eventually(() -> {
            assertThat(postedByOffice())
                    .as("posted 835s")
                    .isEqualTo(decidedByPayer(claim -> element(claim.file, "CLM", 1)));
            assertThat(checksAtOffice()).as("checks").isEqualTo(adjudicator.checks());
            for (String member : List.of(BILLING, INSURER, "hospital-a")) {
                assertThat(onCard(member)).as("card at %s", member).isEqualTo(decidedByPayer(SimulatedPayer.Claim::id));
            }
        });
        assertThat(openClaimsOnCard())
                .containsExactlyInAnyOrderElementsOf(accounts.stream()
                        .map(account -> account.claim)
                        .filter(id -> !id.isEmpty())
                        .toList());
    }

    private void recordVisits() {
        for (int index = 0; index < PATIENTS; index++) {
            Account account = new Account("MRN-" + index);
            visit(
                    "hospital-a",
                    patient("hospital-a", account.recordNumber, "1975-04-03"),
                    "2026-03-09T08:00:00-05:00",
                    PRACTICE);
            accounts.add(account);
        }
    }

    /** Sends this round's claims, corrections and voids, and waits until the insurer's service has them. */
    private void bill() {
        Map<Account, String> frequencies = new LinkedHashMap<>();
        accounts.forEach(account -> nextFrequency(account).ifPresent(code -> frequencies.put(account, code)));
        String file = frequencies.entrySet().stream()
                .map(action -> claimFile(action.getKey(), action.getValue()))
                .collect(Collectors.joining());
        Iterator<JsonObject> reports =
                (file.isEmpty() ? List.<JsonObject>of() : deliver(client(GATEWAY), "/v1/claims", file)).iterator();
        for (Map.Entry<Account, String> action : frequencies.entrySet()) {
            Account account = action.getKey();
            boolean isVoid = action.getValue().equals("8");
            JsonObject report = reports.next();
            String claim = isVoid ? "Claim/" + account.claim : report.getString("claim");
            until(() -> (isVoid ? "cancelled" : "active")
                    .equals(get(INSURER, "/fhir/" + claim).json().getString("status")));
            account.claim = isVoid ? "" : claim.substring("Claim/".length());
            account.isRejected = false;
        }
    }

    private Optional<String> nextFrequency(Account account) {
        if (account.claim.isEmpty()) {
            account.number = "A-" + ++revision;
            account.charges = randomCharges();
            return Optional.of("1");
        }
        if (account.isRejected) {
            return Optional.of(List.of("1", "7", "8").get(random.nextInt(3)));
        }
        int action = random.nextInt(8);
        if (action == 0) {
            account.charges = randomCharges();
        }
        return action < 3 ? Optional.of(action < 2 ? "7" : "8") : Optional.empty();
    }

    private List<BigDecimal> randomCharges() {
        return random.ints(1 + random.nextInt(3), 100, 50_000)
                .mapToObj(cents -> BigDecimal.valueOf(cents, 2))
                .toList();
    }

    private String claimFile(Account account, String frequency) {
        String lines = IntStream.range(0, account.charges.size())
                .mapToObj(line -> "LX*%d~SV1*HC:9921%d*%s*UN*1***1~DTP*472*D8*20260309~REF*6R*L%1$d~"
                        .formatted(line + 1, line + 1, account.charges.get(line)))
                .collect(Collectors.joining());
        return interchange(
                "837",
                CLAIM_HEADING
                        + "CLM*%s*%s***11:B:%s*Y*A*Y*Y~%sREF*EA*%s~NTE*ADD*REVISION %d~HI*ABK:J069~%s"
                                .formatted(
                                        account.number,
                                        account.charges.stream().reduce(BigDecimal.ZERO, BigDecimal::add),
                                        frequency,
                                        frequency.equals("1") ? "" : "REF*F8*" + account.claim + "~",
                                        account.recordNumber,
                                        ++revision,
                                        lines));
    }

    /** Follows the links to the next page until there are no new claims. The office waits for its rejections. */
    private void fetchAndAcknowledge() {
        List<String> claims = new ArrayList<>();
        String requested;
        do {
            requested = nextClaims;
            Response page = validated(payer.get(requested).await());
            nextClaims = page.header("link").orElseThrow().replaceAll("<(.*)>.*", "$1");
            claims.addAll(loops(page.body().toString(), "ISA"));
        } while (!requested.equals(nextClaims));
        // Concurrent claims arrive in any order, which must not change the random decisions.
        claims.sort(Comparator.comparing(claim -> element(claim, "CLM", 1)));
        if (!claims.isEmpty()) {
            respondWith(claims.stream().map(this::acknowledge).collect(Collectors.joining()));
        }
        eventually(() -> assertThat(outputFiles(".payer.277")).hasSize(rejections));
    }

    private String acknowledge(String claim) {
        String status = adjudicator.receive(claim);
        if (status.contains("*U*")) {
            rejections++;
            accounts.forEach(account -> account.isRejected |= account.claim.equals(element(claim, "REF*D9", 2)));
        }
        return status;
    }

    private Map<String, BigDecimal> postedByOffice() throws IOException {
        Map<String, BigDecimal> totals = new TreeMap<>();
        outputFiles(".835").stream()
                .flatMap(advice -> loops(advice, "CLP").stream())
                .forEach(loop -> add(totals, element(loop, "CLP", 1), loop));
        return totals;
    }

    private Map<String, BigDecimal> checksAtOffice() {
        return loops(
                        get(GATEWAY, "/v1/remittances?since=" + Instant.EPOCH)
                                .body()
                                .toString(),
                        "BPR")
                .stream()
                .collect(Collectors.toMap(check -> element(check, "TRN", 2), check -> amount(check, "BPR", 2)));
    }

    private Map<String, BigDecimal> decidedByPayer(Function<SimulatedPayer.Claim, String> key) {
        Map<String, BigDecimal> totals = new TreeMap<>();
        adjudicator.claims().forEach(claim -> claim.decision.ifPresent(loop -> add(totals, key.apply(claim), loop)));
        return totals;
    }

    private Map<String, BigDecimal> onCard(String member) {
        Map<String, BigDecimal> totals = new TreeMap<>();
        for (JsonNode row : receivables(member)) {
            String id = row.path("claim").asText().substring("Claim/".length());
            add(totals, id + " " + PAID, row.path(PAID).decimalValue());
            row.path("adjustments")
                    .forEach(adjustment -> add(
                            totals,
                            id + " " + adjustment.path("group").asText() + " "
                                    + adjustment.path("reason").asText(),
                            adjustment.path("amount").decimalValue()));
        }
        return totals;
    }

    private List<String> openClaimsOnCard() {
        return receivables(BILLING).stream()
                .filter(row -> !row.path("state").asText().matches("voided|replaced"))
                .map(row -> row.path("claim").asText().substring("Claim/".length()))
                .toList();
    }

    private List<JsonNode> receivables(String member) {
        return Uncheck.get(() -> FhirServer.JSON.readTree(
                        get(member, "/v1/receivables?list=all&limit=999").body().getBytes()))
                .path("receivables")
                .valueStream()
                .toList();
    }

    /** Adds the payment and each adjustment of a CLP loop. */
    private static void add(Map<String, BigDecimal> totals, String claim, String loop) {
        add(totals, claim + " " + PAID, amount(loop, "CLP", 4));
        loops(loop, "CAS")
                .forEach(cas -> add(
                        totals,
                        claim + " " + element(cas, "CAS", 1) + " " + element(cas, "CAS", 2),
                        amount(cas, "CAS", 3)));
    }

    private static void add(Map<String, BigDecimal> totals, String key, BigDecimal amount) {
        totals.merge(key, amount.setScale(2), BigDecimal::add);
        totals.values().removeIf(total -> total.signum() == 0);
    }
}

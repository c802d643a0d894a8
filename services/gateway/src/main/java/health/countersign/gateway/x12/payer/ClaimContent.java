package health.countersign.gateway.x12.payer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.AuthorizationNumbers;
import health.countersign.gateway.x12.Claim837Mapper;
import health.countersign.gateway.x12.ElementParser;
import health.countersign.gateway.x12.Parsed837Claim;
import health.countersign.gateway.x12.PatientClaimHistory;
import health.countersign.gateway.x12.syntax.Delimiters;
import health.countersign.gateway.x12.syntax.Envelope.Kind;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The content of a claim's 837, before it is addressed to the payer.
 *
 * @param body the segments between ST and SE
 * @param gaps a sentence for each way in which the 837 falls short of the Claim
 */
record ClaimContent(Kind kind, Delimiters delimiters, boolean isTest, Loop body, List<String> gaps) {
    /** The segments that have free text and no composite elements. */
    private static final Set<String> TEXT_SEGMENTS = Set.of("NTE", "K3", "NM1", "N3", "N4", "PER", "SBR");

    /** The position of the description in a procedure code (SV101-7, SV202-7). */
    private static final int DESCRIPTION = 7;

    /** The elements of a Claim that determine who is paid, how much, and for what. */
    private static final List<String> REVIEWED = List.of(
            "/type",
            "/total",
            "/provider",
            "/insurer/identifier",
            "/insurance/0/coverage/identifier",
            "/insurance/0/preAuthRef",
            "/payee",
            "/billablePeriod",
            "/diagnosis",
            "/procedure",
            "/careTeam",
            "/item");

    /**
     * Returns the content of a provider's own 837. Providers often use the component separator in free text, as in
     * {@code 10:30}. The payer's parser would cut such a text, so the file then gets another separator.
     */
    static ClaimContent of(Parsed837Claim original) {
        List<Segment> sent = original.body();
        List<Segment> body = sent.stream().map(ClaimContent::joinText).toList();
        Delimiters delimiters = original.interchange().delimiters();
        return new ClaimContent(
                original.kind(),
                body.equals(sent) ? delimiters : delimiters.withUnusedComponentSeparator(body),
                original.interchange().isTest(),
                new Loop(body),
                List.of());
    }

    private static Segment joinText(Segment segment) {
        Segment joined = segment;
        for (int element = 1; element <= segment.elements().size(); element++) {
            List<String> components = segment.components(element);
            if (TEXT_SEGMENTS.contains(segment.tag()) && components.size() > 1) {
                joined = joined.with(element, segment.get(element));
            } else if (segment.tag().matches("SV[12]") && components.size() > DESCRIPTION) {
                List<String> procedure = new ArrayList<>(components.subList(0, DESCRIPTION - 1));
                procedure.add(segment.rest(element, DESCRIPTION));
                joined = joined.with(element, procedure);
            }
        }
        return joined;
    }

    /**
     * Returns whether an attached 837 bills the same care for the same patient as its Claim. Other organizations review
     * only the Claim, so the payer must not receive an attachment that differs from it.
     */
    static boolean agrees(Parsed837Claim original, PayerClaim claim) {
        ObjectNode stored = claim.resource().deepCopy();
        stored.path("item").findParents("encounter").forEach(item -> ((ObjectNode) item).remove("encounter"));
        return ElementParser.ifValid(() -> {
                    ObjectNode mapped = Claim837Mapper.of(original);
                    return PatientClaimHistory.number(mapped).equals(claim.number())
                            && original.patient().compareWith(claim.patient()).confirmsAddresseeByDemographics()
                            && hasSameLineAuthorizations(mapped, stored)
                            && REVIEWED.stream()
                                    .allMatch(path -> mapped.at(path).equals(ClaimContent::compare, stored.at(path)));
                })
                .orElse(false);
    }

    /** A very large Claim has no copies of its segments, so an item without a number contradicts nothing. */
    private static boolean hasSameLineAuthorizations(JsonNode mapped, JsonNode stored) {
        AuthorizationNumbers attached = new AuthorizationNumbers(mapped);
        AuthorizationNumbers reviewed = new AuthorizationNumbers(stored);
        return stored.path("item")
                .valueStream()
                .allMatch(item -> attached.statedBy(item).containsAll(reviewed.statedBy(item)));
    }

    private static int compare(JsonNode one, JsonNode other) {
        if (one.isNumber() && other.isNumber()) {
            return one.decimalValue().compareTo(other.decimalValue());
        }
        return one.equals(other) ? 0 : 1;
    }

    ClaimContent withGap(String gap) {
        return new ClaimContent(
                kind,
                delimiters,
                isTest,
                body,
                Stream.concat(Stream.of(gap), gaps.stream()).toList());
    }
}

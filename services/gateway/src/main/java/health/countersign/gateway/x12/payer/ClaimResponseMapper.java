package health.countersign.gateway.x12.payer;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.AdjustmentReferenceRedactor;
import health.countersign.accounts.claim.ClaimResponseReader;
import health.countersign.accounts.claim.Payer;
import health.countersign.accounts.claim.Settlement;
import health.countersign.gateway.journal.MessageWarning;
import health.countersign.gateway.x12.AdjudicationMapper;
import health.countersign.gateway.x12.Claim837Mapper;
import health.countersign.gateway.x12.ElementParser;
import health.countersign.gateway.x12.PayerSegments;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import health.countersign.gateway.x12.syntax.X12Exception;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Maps a payer's X12 response to a FHIR ClaimResponse.
 *
 * @param warnings a description of each part of the response that could not be mapped as the payer stated it
 */
record ClaimResponseMapper(ObjectNode response, List<MessageWarning> warnings) {
    /** Maps a claim's status. A rejection has the outcome {@code error}, and any other status {@code queued}. */
    static ClaimResponseMapper of(AcknowledgedClaim status, PayerClaim claim, boolean isPart) {
        ObjectNode response = base(status, claim, claim.addressee(), status.date())
                .put("outcome", status.isRejected() ? "error" : "queued");
        List<String> texts = new ArrayList<>();
        if (status.submission().isVoid()) {
            texts.add("This status is about the void of the claim.");
        }
        if (isPart) {
            BigDecimal charge = status.charge().orElseThrow();
            String currency = claim.withTotal().at("/total/currency").asText();
            response.putArray("total").add(new AdjudicationMapper(currency).subtotal("submitted", charge));
            texts.add(
                    "This status is about a part of the claim, with a charge of %s.".formatted(charge.toPlainString()));
        }
        for (Segment stc : status.statuses()) {
            List<String> codes = Stream.of(1, 10, 11)
                    .map(element -> String.join(":", stc.components(element)))
                    .filter(code -> !code.isEmpty())
                    .toList();
            if (status.isRejected()) {
                codes.forEach(code -> response.withArray("error")
                        .addObject()
                        .set("code", Claim837Mapper.concept(Claim837Mapper.CLAIM_STATUS, code)));
            } else {
                texts.add("Status " + String.join(", ", codes) + ".");
            }
            texts.add(stc.get(12).replaceAll("\\p{Cntrl}", " "));
        }
        String disposition = texts.stream().filter(text -> !text.isBlank()).collect(Collectors.joining(" "));
        return new ClaimResponseMapper(
                disposition.isEmpty() ? response : response.put("disposition", disposition), List.of());
    }

    /** Maps a decision or its reversal. Throws an {@link X12Exception} if it has another currency than the claim. */
    static ClaimResponseMapper of(PaymentMatch match) {
        RemittedClaim payment = match.payment();
        PayerClaim claim = match.claim();
        AdjudicationMapper amounts = AdjudicationMapper.of(payment.heading());
        String currency = claim.withTotal().at("/total/currency").asText();
        if (!amounts.currency().equals(currency)) {
            throw new X12Exception(
                    "currency-differs",
                    "The 835 is in %s, but the claim is in '%s'.".formatted(amounts.currency(), currency));
        }
        LocalDate paid = ElementParser.day(payment.heading().first("BPR").get(16), "BPR16");
        LocalDate decided = ElementParser.ifValid(() ->
                        ElementParser.day(payment.heading().first("DTM", "405").get(2), "DTM02"))
                .orElse(paid);
        ClaimResponseMapper mapper = new ClaimResponseMapper(
                base(payment, claim, match.payer().payer(), decided).put("outcome", "complete"), new ArrayList<>());
        mapper.response
                .putArray("total")
                .add(amounts.subtotal("submitted", payment.charge()))
                .add(amounts.subtotal("benefit", payment.paid()));
        ObjectNode transfer = mapper.response.putObject("payment").put("date", paid.toString());
        transfer.set(
                "type", Claim837Mapper.concept("http://terminology.hl7.org/CodeSystem/ex-paymenttype", "complete"));
        transfer.set("amount", amounts.money(payment.paid()));
        transfer.putObject("identifier").put("value", payment.checkNumber());
        if (payment.occurrence() > 1) {
            // Reviewers take two responses with the same content for a duplicate.
            mapper.response.put(
                    "disposition", "Occurrence %d of this claim in the check.".formatted(payment.occurrence()));
        }
        mapper.addDetails(match, amounts);
        return mapper;
    }

    private static ObjectNode base(PayerResponse source, PayerClaim claim, Payer payer, LocalDate created) {
        ObjectNode response = JsonNodeFactory.instance
                .objectNode()
                .put("resourceType", "ClaimResponse")
                .put("id", source.id().toString())
                .put("status", "active")
                .put("use", "claim")
                .put("created", created.toString());
        if (!source.controlNumber().isEmpty()) {
            response.putArray("identifier").addObject().put("value", source.controlNumber());
        }
        response.set("type", claim.resource().get("type"));
        response.set("patient", claim.resource().get("patient"));
        response.putObject("request").put("reference", "Claim/" + claim.id());
        ObjectNode insurer = response.putObject("insurer");
        Stream.of("identifier", "display")
                .filter(payer.reference()::has)
                .forEach(field -> insurer.set(field, payer.reference().get(field)));
        if (insurer.isEmpty()) {
            insurer.put("display", source.transaction().interchange().sender());
        }
        return response;
    }

    private void addDetails(PaymentMatch match, AdjudicationMapper amounts) {
        RemittedClaim payment = match.payment();
        Optional<List<JsonNode>> items = match.items();
        Loop own = items.isPresent() ? payment.claimLevel() : payment.claim();
        amounts.addAdjustments(own, response);
        PayerSegments.add(response, withoutBankData(payment.heading()));
        PayerSegments.add(response, withoutAdjustments(own));
        addProviderAdjustments(payment);
        List<Loop> lines = payment.lines();
        if (items.isEmpty() && !lines.isEmpty()) {
            warnings.add(MessageWarning.routine(
                    "lines-not-matched: The service lines differ from those of the claim, so the provider"
                            + " receives their adjustments for the claim as a whole."));
        }
        for (int index = 0; items.isPresent() && index < lines.size(); index++) {
            Loop line = lines.get(index);
            ObjectNode item = response.withArray("item").addObject();
            item.set("itemSequence", items.get().get(index).get("sequence"));
            item.putArray("adjudication")
                    .add(amounts.subtotal("submitted", ElementParser.amount(line.first("SVC"), 2)))
                    .add(amounts.subtotal("benefit", ElementParser.amount(line.first("SVC"), 3)));
            amounts.addAdjustments(line, item);
            PayerSegments.add(item, withoutAdjustments(line));
        }
        new ClaimResponseReader(response)
                .settle(match.claim().withTotal())
                .map(Settlement::unexplained)
                .filter(difference -> difference.signum() != 0)
                .ifPresent(difference -> warnings.add(MessageWarning.attention(
                        "answer-unexplained: The payment and the adjustments leave %s of the charge unexplained."
                                .formatted(difference.toPlainString()))));
    }

    private void addProviderAdjustments(RemittedClaim payment) {
        PayerSegments.add(response, payment.providerAdjustments());
        Map<String, String> redactions = new AdjustmentReferenceRedactor(response).redactions();
        redactions.forEach((pointer, text) ->
                response.withObject(JsonPointer.compile(pointer).head()).put("valueString", text));
        if (!redactions.isEmpty()) {
            warnings.add(MessageWarning.routine("reference-withheld: The reference of an adjustment (PLB) may name"
                    + " another patient, so the provider receives only its reason and amount."));
        }
    }

    /** Every provider on the card can read the response, so account numbers (BPR05 to BPR15) are left out. */
    private static List<Segment> withoutBankData(Loop heading) {
        Segment bpr = heading.first("BPR");
        List<Segment> segments = new ArrayList<>(
                List.of(Segment.of("BPR", bpr.get(1), bpr.get(2), bpr.get(3), bpr.get(4)), heading.first("TRN")));
        heading.split("N1").forEach(party -> segments.addAll(party.only("N1", "N3", "N4", "REF", "PER")));
        return segments;
    }

    /** REF*D9 is not part of an 835. Staff add it to select a claim. */
    private static List<Segment> withoutAdjustments(Loop loop) {
        return loop.segments().stream()
                .filter(segment -> !segment.is("CAS") && !segment.is("REF", "D9"))
                .toList();
    }
}

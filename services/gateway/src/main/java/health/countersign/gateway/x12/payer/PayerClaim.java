package health.countersign.gateway.x12.payer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.ClaimCharge;
import health.countersign.accounts.claim.ClaimDecision;
import health.countersign.accounts.claim.ClaimResponseReader;
import health.countersign.accounts.claim.ClaimState;
import health.countersign.accounts.claim.DecisionPrecedence;
import health.countersign.accounts.claim.Payer;
import health.countersign.accounts.claim.X12Extension;
import health.countersign.gateway.x12.ElementParser;
import health.countersign.gateway.x12.PatientClaimHistory;
import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Claim that the payer may have to adjudicate.
 *
 * @param isAddressed whether the claim is certainly for this payer. If not, the service cannot tell whose it is.
 * @param history all claims and responses of the patient that the payer can read
 */
record PayerClaim(JsonNode resource, JsonNode patient, boolean isAddressed, PatientClaimHistory history) {
    private static final int LINE_PREFIX_LENGTH = 8;
    private static final List<String> SERVICE_DATES = List.of(
            "/billablePeriod/start",
            "/billablePeriod/end",
            "/servicedDate",
            "/servicedPeriod/start",
            "/servicedPeriod/end");

    String id() {
        return resource.path("id").asText();
    }

    /** Returns this claim with the id of an earlier version that has the same content. */
    PayerClaim asVersion(JsonNode versionId) {
        ObjectNode copy = resource.deepCopy();
        copy.withObject("/meta").set("versionId", versionId);
        return new PayerClaim(copy, patient, isAddressed, history);
    }

    /** Returns the claim number (CLM01). */
    String number() {
        return PatientClaimHistory.number(resource);
    }

    /** Returns the payer's own responses, oldest first. */
    List<JsonNode> responses() {
        return history.responsesTo(resource)
                .filter(response ->
                        Payer.of(resource, response).key().equals(addressee().key()))
                .toList();
    }

    Payer addressee() {
        return new Payer(resource.path("insurer"), Payer.focalInsurance(resource));
    }

    /** Returns 1 for a claim to the primary payer, and a higher number for a later payer. */
    int rank() {
        return Payer.focalInsurance(resource).path("sequence").asInt(1);
    }

    /** Returns the patient's member id with the addressee, or an empty string. */
    String memberId() {
        return Payer.focalInsurance(resource).at("/coverage/identifier/value").asText();
    }

    /** Returns the days that the claim and its items name, as CCYYMMDD. */
    SortedSet<String> days() {
        return Stream.concat(Stream.of(resource), resource.path("item").valueStream())
                .flatMap(element -> SERVICE_DATES.stream().map(element::at))
                .map(ElementParser::formatDay)
                .filter(day -> !day.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    boolean isOpen() {
        return !PatientClaimHistory.state(resource).isClosed();
    }

    boolean isVoided() {
        return PatientClaimHistory.state(resource) == ClaimState.VOIDED;
    }

    /** Returns the addressee's decisions that have not been reversed. */
    List<ClaimDecision> decisions() {
        return ClaimDecision.unreversed(decisionHistory(addressee()));
    }

    /** Returns all decisions of one payer, and their reversals. */
    List<ClaimDecision> decisionHistory(Payer payer) {
        return history.index().decisionsOn(resource).stream()
                .filter(decision -> decision.payer().key().equals(payer.key()))
                .toList();
    }

    /** Returns the claim with its total charge, which FHIR allows a claim to omit. */
    JsonNode withTotal() {
        return ClaimCharge.withTotal(resource);
    }

    BigDecimal charge() {
        return withTotal().at("/total/value").decimalValue();
    }

    /** Returns the charge that a response is about, which is less than the claim's if the payer has split it. */
    BigDecimal chargeOf(JsonNode response) {
        return new ClaimResponseReader(response)
                .decidedPart(withTotal())
                .at("/total/value")
                .decimalValue();
    }

    /** Returns whether the payer has rejected all of the claim, and has neither accepted nor decided it since. */
    boolean isRejected() {
        List<JsonNode> newestFirst = new ArrayList<>(responses());
        Collections.reverse(newestFirst);
        return newestFirst.stream()
                        .takeWhile(response -> new ClaimResponseReader(response).isRejection())
                        .map(this::chargeOf)
                        .reduce(BigDecimal::add)
                        .filter(rejected -> rejected.compareTo(charge()) >= 0)
                        .isPresent()
                && decisions().isEmpty();
    }

    /** Returns the payer's numbers for the claim: those of duplicates, then the others, oldest first. */
    List<String> controlNumbers() {
        List<JsonNode> duplicates = decisions().stream()
                .filter(decision -> decision.precedence() == DecisionPrecedence.DUPLICATE_DENIAL)
                .map(ClaimDecision::response)
                .toList();
        return responses().stream()
                .sorted(Comparator.comparing(response -> !duplicates.contains(response)))
                .map(response -> response.at("/identifier/0/value").asText())
                .filter(number -> !number.isEmpty())
                .toList();
    }

    /** Returns the claim that this claim replaces. */
    Optional<PayerClaim> prior() {
        return resource.path("related")
                .valueStream()
                .filter(related ->
                        related.path("relationship").findValuesAsText("code").contains("prior"))
                .flatMap(related -> history.index().claimOf(related).stream())
                .filter(claim -> !claim.path("id").equals(resource.path("id")))
                .findFirst()
                .map(claim -> new PayerClaim(claim, patient, isAddressed, history));
    }

    /**
     * Returns the version of the claim that the payer has on file: this one, or else the latest earlier one that the
     * payer has not rejected.
     */
    Optional<PayerClaim> versionOnFile() {
        return Stream.iterate(Optional.of(this), Optional::isPresent, version -> version.flatMap(PayerClaim::prior))
                .limit(history.claims().size() + 1L)
                .flatMap(Optional::stream)
                .filter(version -> !version.isRejected())
                .findFirst();
    }

    /**
     * Returns the line control number (REF*6R) that the payer receives for an item, and returns in its 835. An
     * original and its replacement can have the same claim number and charge, so a replacement always gets numbers
     * of its own.
     */
    String lineNumber(JsonNode item) {
        return X12Extension.LINE
                .text(item)
                .filter(own -> !resource.has("related"))
                .orElseGet(() -> ContentIdGenerator.uuid(id())
                                .toString()
                                .substring(0, LINE_PREFIX_LENGTH)
                                .toUpperCase(Locale.ROOT)
                        + "-" + item.path("sequence").asInt());
    }
}

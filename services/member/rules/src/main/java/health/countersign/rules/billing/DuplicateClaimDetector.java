package health.countersign.rules.billing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.accounts.claim.ClaimResponseReader;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.Money;
import health.countersign.rules.LookupKeys;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether two claims for the same care are true duplicates. Many such pairs are legitimate:
 *
 * <ul>
 *   <li>A surgeon and a hospital each bill the same encounter.
 *   <li>One service is billed later than the others.
 *   <li>Two specialists of one group see the patient on the same day.
 *   <li>A claim is also sent to a second insurer, or under a second policy.
 *   <li>A prescription is refilled.
 * </ul>
 */
final class DuplicateClaimDetector {
    private static final Set<String> NON_BILLING_USES = Set.of("preauthorization", "predetermination");
    private static final List<String> MONEY = List.of("total", "total.amount", "payment.amount");
    private static final List<String> VALUE_FIELDS =
            List.of("coding.code", "text", "reference", "identifier.value", "display");
    private static final FieldPath SERVICE_DATE =
            FieldPath.of("item.servicedDate|item.servicedPeriod.start|billablePeriod.start");
    private static final FieldPath ITEM_SERVICE_DATE = FieldPath.of("servicedDate|servicedPeriod.start");
    private static final FieldPath SERVICE = FieldPath.of("productOrService.coding.code|productOrService.text");
    private static final FieldPath MODIFIER = FieldPath.of("modifier.coding.code|modifier.text");
    /**
     * The path within a claim to its references to billed procedures. If two claims reference the same procedure, they
     * bill the same care, regardless of their item codes.
     */
    private static final FieldPath CARE = FieldPath.of("procedure.procedureReference.reference");

    private static final FieldPath MEMBER_ID = FieldPath.of("coverage.identifier.value");
    private static final FieldPath SPECIALTY = FieldPath.of("careTeam.qualification.coding.code");
    private static final FieldPath ROLE = FieldPath.of("role.coding.code|role.text");
    private static final Set<String> RENDERING = Set.of("primary", "rendering", "Rendering provider");
    private static final String TYPE_OF_BILL = "https://www.nubc.org/CodeSystem/TypeOfBill";
    private static final int DAY = "2026-01-02".length();

    private DuplicateClaimDetector() {}

    /** Returns whether a claim bills care, as opposed to being a preauthorization or predetermination. */
    static boolean isBill(JsonNode claim) {
        return !NON_BILLING_USES.contains(claim.path("use").asText(""));
    }

    /** Returns whether a resource has a negative amount, as a recovery, reversal or credit note does. */
    static boolean isRefund(JsonNode resource) {
        return (!resource.path("resourceType").asText().equals("Claim")
                        && new ClaimResponseReader(resource).isReversal())
                || MONEY.stream()
                        .flatMap(path -> FieldPath.of(path).all(resource))
                        .flatMap(money -> Money.of(money).stream())
                        .anyMatch(money -> money.value().signum() < 0);
    }

    /** Returns whether two claims for the same care bill the same services to the same insurer. */
    static boolean isDuplicate(JsonNode one, JsonNode two) {
        return haveSameParties(one, two)
                && !(one.has("prescription") ? onOtherDays(one, two) : billOtherServices(one, two));
    }

    /** Returns whether two claims bill one service of one day to the same insurer, whichever care they refer to. */
    static boolean repeatsService(JsonNode one, JsonNode two) {
        return ClaimIndex.isBill(one)
                && ClaimIndex.isBill(two)
                && !Collections.disjoint(LookupKeys.ofServices(one), LookupKeys.ofServices(two))
                && haveSameParties(one, two)
                && Stream.of("prescription", "item.encounter")
                        .noneMatch(path -> areDistinct(outsideCare(one, path), outsideCare(two, path)));
    }

    /** Returns the identifiers and absolute URLs by which a claim names care that is on no card. */
    private static Set<String> outsideCare(JsonNode claim, String path) {
        return FieldPath.of(path)
                .all(claim)
                .filter(care ->
                        !FhirReference.of(care.path("reference").asText()).isLocal())
                .flatMap(care -> Stream.of(
                        care.at("/identifier/value").asText(),
                        care.path("reference").asText()))
                .filter(name -> !name.isEmpty() && !name.startsWith("#"))
                .collect(Collectors.toSet());
    }

    private static boolean haveSameParties(JsonNode one, JsonNode two) {
        return isBill(one)
                && isBill(two)
                && Stream.of("type", "provider", "insurer").noneMatch(field -> differ(one, two, field))
                && !billOtherPolicies(focal(one), focal(two))
                && !billOtherSpecialists(one, two)
                && !addsLateCharge(one, two);
    }

    /**
     * Returns whether two billing claims are identical except for their id, meta and narrative. This happens, for
     * example, when the same claim is sent twice.
     */
    static boolean isCopy(JsonNode claim, JsonNode other) {
        return isBill(claim) && LookupKeys.content(claim).equals(LookupKeys.content(other));
    }

    /** Returns whether two coverages differ. Two policies of one payer have the same display, but other member ids. */
    private static boolean billOtherPolicies(JsonNode one, JsonNode other) {
        return differ(one, other, "coverage") || areDistinct(values(one, MEMBER_ID), values(other, MEMBER_ID));
    }

    /** Returns whether different clinicians rendered the services, unless they share a specialty or a procedure. */
    private static boolean billOtherSpecialists(JsonNode one, JsonNode other) {
        JsonNode team = renderingProviders(one);
        JsonNode theirs = renderingProviders(other);
        return differ(team, theirs, "careTeam.provider")
                && Collections.disjoint(values(team, SPECIALTY), values(theirs, SPECIALTY))
                && Collections.disjoint(values(one, CARE), values(other, CARE));
    }

    /** Returns an object whose {@code careTeam} has the rendering providers of a professional claim. */
    private static JsonNode renderingProviders(JsonNode claim) {
        ObjectNode team = JsonNodeFactory.instance.objectNode();
        if (claim.path("type").findValuesAsText("code").contains("professional")) {
            claim.path("careTeam")
                    .valueStream()
                    .filter(member -> !Collections.disjoint(values(member, ROLE), RENDERING))
                    .forEach(team.putArray("careTeam")::add);
        }
        return team;
    }

    /** Returns whether one of the claims is a late charge (type of bill xx5) that does not repeat the other's total. */
    private static boolean addsLateCharge(JsonNode one, JsonNode other) {
        boolean isLate = Stream.of(one, other)
                .flatMap(FieldPath.of("supportingInfo.code.coding")::all)
                .anyMatch(coding -> coding.path("system").asText().equals(TYPE_OF_BILL)
                        && coding.path("code").asText().endsWith("5"));
        return isLate
                && Money.of(one.path("total"))
                        .flatMap(total ->
                                Money.of(other.path("total")).filter(theirs -> theirs.differs(total, BigDecimal.ZERO)))
                        .isPresent();
    }

    private static boolean areDistinct(Set<String> one, Set<String> other) {
        return !one.isEmpty() && !other.isEmpty() && Collections.disjoint(one, other);
    }

    /**
     * Returns the entry of {@code Claim.insurance} that is marked as {@code focal}, or the whole list if no entry is
     * marked. A patient with several insurers has a separate claim for each one. The focal entry identifies the
     * insurance to which this claim is billed.
     */
    private static JsonNode focal(JsonNode claim) {
        return FieldPath.of("insurance")
                .all(claim)
                .filter(insurance -> insurance.path("focal").asBoolean())
                .findFirst()
                .orElseGet(() -> claim.path("insurance"));
    }

    /**
     * Returns whether two claims have no billed service in common. For example, a second claim for an encounter may
     * bill only a service that the first claim left out.
     */
    private static boolean billOtherServices(JsonNode one, JsonNode other) {
        boolean dated = Stream.of(one, other)
                .flatMap(claim -> FieldPath.of("item").all(claim))
                .allMatch(item -> ITEM_SERVICE_DATE.first(item).isPresent());
        Set<String> services = services(one, dated);
        Set<String> theirs = services(other, dated);
        return !services.isEmpty()
                && !theirs.isEmpty()
                && Collections.disjoint(services, theirs)
                && Collections.disjoint(values(one, CARE), values(other, CARE));
    }

    private static Set<String> services(JsonNode claim, boolean dated) {
        return FieldPath.of("item")
                .all(claim)
                .flatMap(item -> SERVICE.all(item)
                        .map(service -> service.asText() + " " + values(item, MODIFIER)
                                + (dated
                                        ? " "
                                                + day(ITEM_SERVICE_DATE
                                                        .first(item)
                                                        .orElseThrow())
                                        : "")))
                .collect(Collectors.toSet());
    }

    private static String day(JsonNode date) {
        String text = date.asText();
        return text.substring(0, Math.min(text.length(), DAY));
    }

    private static boolean onOtherDays(JsonNode one, JsonNode other) {
        return areDistinct(days(one), days(other));
    }

    private static Set<String> days(JsonNode claim) {
        return SERVICE_DATE.all(claim).map(DuplicateClaimDetector::day).collect(Collectors.toSet());
    }

    /**
     * Returns whether two resources have conflicting values at a path. Only values of the same kind are compared, such
     * as code with code or text with text. A code therefore never conflicts with a text.
     */
    static boolean differ(JsonNode one, JsonNode other, String path) {
        boolean comparable = false;
        for (String field : VALUE_FIELDS) {
            Set<String> values = values(one, FieldPath.of(path + "." + field));
            Set<String> theirs = values(other, FieldPath.of(path + "." + field));
            if (!Collections.disjoint(values, theirs)) {
                return false;
            }
            comparable |= !values.isEmpty() && !theirs.isEmpty();
        }
        return comparable;
    }

    /**
     * Returns whether two resources have a value in common at this path. The value can be a code, text, reference,
     * identifier or display text. Also returns true if neither resource has a value at the path.
     */
    static boolean agree(JsonNode one, JsonNode other, String path) {
        List<FieldPath> fields = VALUE_FIELDS.stream()
                .map(field -> FieldPath.of(path + "." + field))
                .toList();
        return fields.stream().anyMatch(field -> !Collections.disjoint(values(one, field), values(other, field)))
                || fields.stream()
                        .allMatch(field -> values(one, field).isEmpty()
                                && values(other, field).isEmpty());
    }

    /**
     * Returns the values at a path as strings. A literal reference is reduced to its target id, and a conditional
     * reference is returned unchanged.
     */
    private static Set<String> values(JsonNode resource, FieldPath path) {
        return path.all(resource)
                .map(JsonNode::asText)
                .map(text -> Optional.of(FhirReference.of(text).id())
                        .filter(id -> !id.isEmpty())
                        .orElse(text))
                .collect(Collectors.toSet());
    }
}

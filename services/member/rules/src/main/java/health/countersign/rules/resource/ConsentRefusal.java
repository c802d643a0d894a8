package health.countersign.rules.resource;

import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The restrictions with which Countersign enforces what one Consent refuses.
 *
 * @param restrictions the exclusions and opt-outs
 * @param guardians the token subjects of the guardians who currently must not read the record, in ascending order
 * @param stricter whether these withhold more than the Consent asks for
 */
public record ConsentRefusal(
        List<RestrictingConsent> restrictions, List<String> guardians, List<SiteId> sites, boolean stricter) {

    public static final String CODE_PREFIX = "refusal-applied";

    public ConsentRefusal {
        restrictions = List.copyOf(restrictions);
        guardians = List.copyOf(guardians);
        sites = List.copyOf(sites);
    }

    public boolean isEmpty() {
        return restrictions.isEmpty() && guardians.isEmpty() && sites.isEmpty();
    }

    /** Returns this refusal without the restrictions that have ended. */
    public ConsentRefusal remainingAt(Instant now) {
        return new ConsentRefusal(
                restrictions.stream().filter(each -> each.until().isAfter(now)).toList(), guardians, sites, stricter);
    }

    /** Returns the code with which API responses report this refusal. */
    public String code() {
        return stricter ? CODE_PREFIX + "-stricter" : CODE_PREFIX;
    }

    /** Returns the sentences that tell the sender of the Consent what was applied. */
    public String describe() {
        List<String> sentences = new ArrayList<>();
        restrictions.forEach(restriction -> sentences.add(describe(restriction)));
        if (!guardians.isEmpty()) {
            sentences.add("The guardians that the Consent names cannot read the record.");
        }
        sites.forEach(site -> sentences.add("Applied as an exclusion of the site " + site + "."));
        if (stricter) {
            sentences.add("This is stricter than the Consent, because a refusal always covers the whole record and all"
                    + " purposes, and covers all organizations unless each recipient has a member's identifier.");
        }
        return String.join(" ", sentences);
    }

    private static String describe(RestrictingConsent restriction) {
        String period = restriction.start().map(time -> " from " + time).orElse("")
                + restriction.end().map(time -> " until " + time).orElse("");
        if (restriction.excluded().isEmpty()) {
            return "Applied as an opt-out" + period + ": the record is paused and is not shared, even in an emergency.";
        }
        return "Applied as an exclusion of "
                + restriction.excluded().stream().map(OrganizationId::value).collect(Collectors.joining(", "))
                + period + ".";
    }
}

package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines the restrictions that enforce what a FHIR R4 Consent refuses. They are exact if the Consent denies the
 * whole record to members or to everyone. Any other refusal of sharing becomes the nearest stricter restriction.
 *
 * <p>The result depends only on the arguments, so all members compute the same restrictions.
 */
public final class RefusalInterpreter {
    private static final Set<String> STATUSES_NOT_IN_FORCE =
            Set.of("draft", "proposed", "rejected", "inactive", "entered-in-error");

    /** A Consent with more periods than this becomes one restriction that spans them all. */
    private static final int MAX_PERIODS = 16;

    private RefusalInterpreter() {}

    /**
     * Interprets a Consent.
     *
     * @param everMembers the present and former members. An exclusion must not turn into an opt-out when the excluded
     *     organization leaves the consortium.
     * @param now selects the guardians. The restrictions include those that have ended or not yet begun.
     */
    public static ConsentRefusal interpret(
            JsonNode consent, Epoch epoch, Collection<OrganizationId> everMembers, Instant now) {
        List<ConsentRule> roots =
                rules(consent, everMembers.stream().map(OrganizationId::value).collect(Collectors.toSet()));
        List<ConsentRule> rules = roots.stream().flatMap(ConsentRule::flatten).toList();
        List<Instant> boundaries = rules.stream()
                .filter(rule -> !rule.recipients().isEmpty() && rule.from().isBefore(rule.until()))
                .flatMap(rule -> Stream.of(rule.from(), rule.until()))
                .distinct()
                .sorted()
                .toList();
        boolean isMerged = boundaries.size() > MAX_PERIODS + 1;
        List<RestrictingConsent> restrictions = Stream.concat(
                        RestrictingConsent.of(consent, epoch).stream(),
                        isMerged ? merged(rules, boundaries, epoch).stream() : byPeriod(roots, boundaries, epoch))
                .distinct()
                .toList();
        List<String> guardians = guardians(roots, now);
        boolean stricter = isMerged || rules.stream().anyMatch(ConsentRule::stricter);
        return new ConsentRefusal(
                restrictions,
                guardians,
                sites(roots, now),
                stricter && !(restrictions.isEmpty() && guardians.isEmpty()));
    }

    /** Returns the token subjects of the guardians to whom a Consent denies the record at the given time. */
    public static List<String> refusedGuardians(JsonNode consent, Instant now) {
        return guardians(rules(consent, Set.of()), now);
    }

    /** Returns whether a Consent refuses sharing with anyone at any time. */
    static boolean refusesSharing(JsonNode consent) {
        return rules(consent, Set.of()).stream()
                .flatMap(ConsentRule::flatten)
                .anyMatch(rule -> rule.denies() && !rule.recipients().isEmpty());
    }

    /** Returns whether a resource is a Consent whose refusals apply. A missing or unknown status counts as active. */
    public static boolean isInForce(JsonNode resource) {
        return resource.path("resourceType").asText().equals(PermittingConsent.TYPE)
                && !STATUSES_NOT_IN_FORCE.contains(resource.path("status").asText());
    }

    private static List<ConsentRule> rules(JsonNode consent, Set<String> members) {
        return isInForce(consent) ? new ConsentRuleParser(consent, members).parse() : List.of();
    }

    private static Set<String> deniedAt(List<ConsentRule> roots, Instant time) {
        return roots.stream().flatMap(root -> root.deniedAt(time).stream()).collect(Collectors.toSet());
    }

    /** Returns the sites to which a Consent refuses the record at the given time. Only their hosts can enforce that. */
    public static List<SiteId> refusedSites(JsonNode consent, Instant now) {
        return sites(rules(consent, Set.of()), now);
    }

    /** Returns the sites that a Consent refuses in any period that has not ended by the given time. */
    public static List<SiteId> sitesRefusedAfter(JsonNode consent, Instant time) {
        return rules(consent, Set.of()).stream()
                .flatMap(ConsentRule::flatten)
                .filter(rule -> rule.denies() && rule.until().isAfter(time))
                .flatMap(rule -> rule.recipients().stream())
                .filter(recipient -> recipient.startsWith(ConsentRule.SITE))
                .flatMap(site -> SiteId.parse(site.substring(ConsentRule.SITE.length())).stream())
                .toList();
    }

    private static List<SiteId> sites(List<ConsentRule> roots, Instant now) {
        return deniedOfKind(roots, now, ConsentRule.SITE).stream()
                .flatMap(site -> SiteId.parse(site).stream())
                .toList();
    }

    private static List<String> guardians(List<ConsentRule> roots, Instant now) {
        return deniedOfKind(roots, now, ConsentRule.GUARDIAN);
    }

    private static List<String> deniedOfKind(List<ConsentRule> roots, Instant now, String prefix) {
        return deniedAt(roots, now).stream()
                .filter(recipient -> recipient.startsWith(prefix))
                .map(recipient -> recipient.substring(prefix.length()))
                .sorted()
                .toList();
    }

    /** Returns one restriction for each longest period in which the same organizations are denied. */
    private static Stream<RestrictingConsent> byPeriod(List<ConsentRule> roots, List<Instant> boundaries, Epoch epoch) {
        List<RestrictingConsent> restrictions = new ArrayList<>();
        int start = 0;
        for (int end = 1; end < boundaries.size(); end++) {
            Set<String> denied = deniedAt(roots, boundaries.get(start));
            if (end == boundaries.size() - 1 || !denied.equals(deniedAt(roots, boundaries.get(end)))) {
                restriction(denied, boundaries.get(start), boundaries.get(end), epoch)
                        .ifPresent(restrictions::add);
                start = end;
            }
        }
        return restrictions.stream();
    }

    private static Optional<RestrictingConsent> merged(List<ConsentRule> rules, List<Instant> boundaries, Epoch epoch) {
        Set<String> denied = rules.stream()
                .filter(ConsentRule::denies)
                .flatMap(rule -> rule.recipients().stream())
                .collect(Collectors.toSet());
        return restriction(denied, boundaries.get(0), boundaries.get(boundaries.size() - 1), epoch);
    }

    private static Optional<RestrictingConsent> restriction(
            Set<String> denied, Instant from, Instant until, Epoch epoch) {
        List<OrganizationId> excluded = epoch.members().stream()
                .filter(member -> denied.contains(member.value()))
                .sorted()
                .toList();
        boolean isOptOut = denied.contains(ConsentRule.LATER_MEMBERS)
                && excluded.size() == epoch.members().size();
        return excluded.isEmpty()
                ? Optional.empty()
                : Optional.of(new RestrictingConsent(isOptOut ? List.of() : excluded, from, until));
    }
}

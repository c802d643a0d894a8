package health.countersign.member.relationship;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.X12Extension;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.SiteId;
import health.countersign.fhir.value.FieldPath;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.rules.resource.Site;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Matches the identifiers and names of an organization with the members and sites. Several matches are no match.
 *
 * @param accepted the profiles that apply, besides the members' ids and names
 */
record MemberMatcher(Epoch epoch, Map<Participant, MemberProfile> accepted) {
    /** The systems of NAIC company codes and of tax ids. An NAIC code has five digits, like most payer ids. */
    private static final Set<String> OTHER_SYSTEMS =
            Set.of("urn:oid:2.16.840.1.113883.6.300", "urn:oid:2.16.840.1.113883.4.4");

    /** Returns the member id that a Reference or an Organization states, whether or not there is such a member. */
    static Optional<String> statedMemberId(JsonNode party) {
        return FieldPath.each(party.path("identifier"))
                .filter(identifier -> MemberReferenceResolver.isMemberSystem(
                        identifier.path("system").asText()))
                .map(identifier -> identifier.path("value").asText())
                .findFirst()
                .or(() -> X12Extension.MEMBER.text(party));
    }

    /** Returns the insurer that a Reference and its target name. A stated member id can also be that of a provider. */
    Optional<OrganizationId> payer(List<JsonNode> party) {
        return only(matches(party, Organization::isInsurer, MemberProfile::payerIds))
                .filter(member -> !hasForeignPayerId(party, member));
    }

    /** Plans of one brand share a name, so a name does not count beside a payer id that is none of the member's. */
    private boolean hasForeignPayerId(List<JsonNode> party, OrganizationId id) {
        Organization member = epoch.document().organization(id).orElseThrow();
        return !profileOf(member).payerIds().isEmpty()
                && party.stream()
                        .noneMatch(part -> statedMemberId(part).isPresent()
                                || hasIdentifier(part, member, MemberProfile::payerIds))
                && party.stream().flatMap(MemberMatcher::identifiersOf).anyMatch(MemberMatcher::isPayerId);
    }

    /** Payer ids have no standard system. Other systems can hold the sender's own keys, which contradict nothing. */
    private static boolean isPayerId(JsonNode identifier) {
        String system = identifier.path("system").asText();
        return identifier.has("value")
                && (system.isEmpty()
                        || system.startsWith(X12Extension.BASE + "id/")
                        || system.toLowerCase(Locale.ROOT).contains("payer")
                        || hasType(identifier, "payerid"));
    }

    private static Stream<JsonNode> identifiersOf(JsonNode part) {
        return FieldPath.each(part.path("identifier"))
                .filter(identifier ->
                        !OTHER_SYSTEMS.contains(identifier.path("system").asText()))
                .filter(identifier -> !hasType(identifier, "naiccode"));
    }

    private static boolean hasType(JsonNode identifier, String code) {
        return identifier.path("type").findValuesAsText("code").contains(code);
    }

    /**
     * Returns the provider that a Reference and its target name. A site is more specific than its host.
     *
     * @param sites the sites that can be named otherwise than by their id
     */
    Optional<Participant> provider(List<JsonNode> party, List<Site> sites) {
        List<SiteId> stated = party.stream()
                .flatMap(MemberMatcher::identifiersOf)
                .flatMap(identifier -> Site.identifiedBy(identifier).stream())
                .toList();
        if (!stated.isEmpty()) {
            return only(stated.stream().map(Participant::at));
        }
        List<OrganizationId> members =
                matches(party, Organization::isProvider, MemberProfile::npis).toList();
        boolean statesMember =
                party.stream().anyMatch(part -> statedMemberId(part).isPresent());
        List<SiteId> named = sites.stream()
                .filter(site -> !statesMember || members.contains(site.id().host()))
                .filter(site -> party.stream().anyMatch(part -> namesSite(part, site)))
                .map(Site::id)
                .toList();
        return only(Stream.concat(
                named.stream().map(Participant::at),
                members.stream()
                        .filter(member -> named.stream().map(SiteId::host).noneMatch(member::equals))
                        .map(Participant::of)));
    }

    /** Returns the NPIs in a Reference and its target, unless they describe a person. */
    static List<String> organizationNpis(List<JsonNode> party) {
        boolean isPerson = party.stream()
                .flatMap(part -> Stream.of("resourceType", "type").map(part::path))
                .anyMatch(type -> type.asText().startsWith("Practitioner"));
        return party.stream()
                .filter(_ -> !isPerson)
                .flatMap(MemberMatcher::identifiersOf)
                .filter(identifier -> identifier.path("system").asText().equals("http://hl7.org/fhir/sid/us-npi"))
                .map(identifier -> identifier.path("value").asText())
                .toList();
    }

    private boolean namesSite(JsonNode part, Site site) {
        MemberProfile profile = accepted.getOrDefault(Participant.at(site.id()), MemberProfile.EMPTY);
        return hasName(part, site.name(), profile)
                || identifiersOf(part)
                        .map(identifier -> identifier.path("value").asText())
                        .anyMatch(value -> value.equals(site.id().value())
                                || profile.npis().contains(value));
    }

    private Stream<OrganizationId> matches(
            List<JsonNode> party, Predicate<Organization> hasRole, Function<MemberProfile, List<String>> identifiers) {
        List<String> stated =
                party.stream().flatMap(part -> statedMemberId(part).stream()).toList();
        if (!stated.isEmpty()) {
            return epoch.members().stream().filter(member -> stated.stream().allMatch(member.value()::equals));
        }
        return epoch.document().organizations().stream()
                .filter(hasRole)
                .filter(member -> party.stream()
                        .anyMatch(part -> hasIdentifier(part, member, identifiers)
                                || hasName(part, member.name(), profileOf(member))))
                .map(Organization::id);
    }

    private boolean hasIdentifier(JsonNode part, Organization member, Function<MemberProfile, List<String>> known) {
        String reference = part.path("reference").asText();
        return (reference.startsWith("Organization/" + CardId.DIRECTORY_PREFIX)
                        && reference.equals("Organization/" + CardId.directoryOf(member.id())))
                || identifiersOf(part)
                        .map(identifier -> identifier.path("value").asText())
                        .anyMatch(value -> value.equals(member.id().value())
                                || known.apply(profileOf(member)).contains(value));
    }

    private static boolean hasName(JsonNode part, String own, MemberProfile profile) {
        return Stream.of("display", "name")
                .map(field -> part.path(field).asText())
                .anyMatch(name -> name.equalsIgnoreCase(own) || profile.hasAlias(name));
    }

    private MemberProfile profileOf(Organization member) {
        return accepted.getOrDefault(Participant.of(member.id()), MemberProfile.EMPTY);
    }

    static <T> Optional<T> only(Stream<T> members) {
        List<T> distinct = members.distinct().toList();
        return distinct.size() == 1 ? Optional.of(distinct.getFirst()) : Optional.empty();
    }
}

package health.countersign.member.billing;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.accounts.claim.Payer;
import health.countersign.accounts.claim.X12Extension;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.RestrictedAudience;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.VersionHistoryReader;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the member to which a Claim or a CoverageEligibilityRequest is addressed. */
public record ClaimPayerResolver(Epoch epoch, SqlSession session, CardId card) {
    /** The resource types that a provider addresses to one insurer. */
    public static final Set<String> REQUEST_TYPES = Set.of("Claim", "CoverageEligibilityRequest");

    /** Returns whether resources of a type concern only one insurer. A Coverage is needed to coordinate benefits. */
    public static boolean concernsOnePayer(String type) {
        return REQUEST_TYPES.contains(type)
                || ClaimIndex.RESPONSE_TYPES.contains(type)
                || ClaimIndex.PAYMENT_TYPES.contains(type)
                || type.equals("CoverageEligibilityResponse");
    }

    /** Returns a key that differs between requests that name different payers. It is empty for a shared resource. */
    public static String groupingKey(JsonNode resource) {
        String type = resource.path("resourceType").asText();
        if (REQUEST_TYPES.contains(type)) {
            return "request " + resource.path("insurer")
                    + Payer.focalInsurance(resource).path("coverage");
        }
        return concernsOnePayer(type) ? "result" : "";
    }

    /** Returns the member that the request names as its insurer, or else the insurer of its Coverage. */
    public Optional<OrganizationId> of(JsonNode request) {
        return new AddressedMemberFinder(epoch, session, card).of(request);
    }

    /**
     * Returns the payer of a stored claim: the member that it names, or else the only insurer for which it was written.
     * A later handover of the card does not change the result.
     */
    public Optional<OrganizationId> ofStored(CurrentResourceVersion entry, JsonNode claim) {
        return ofVersions(
                claim,
                () -> new VersionHistoryReader(session)
                        .upTo(entry).stream()
                                .flatMap(version ->
                                        RestrictedEntryAccess.findHeader(
                                                session, version.content().change())
                                                .stream())
                                .toList());
    }

    /** Returns the payer as {@link #ofStored} does, from the headers of the claim's versions, oldest first. */
    public Optional<OrganizationId> ofVersions(JsonNode claim, Supplier<List<Header>> headers) {
        return of(claim)
                .or(() -> Optional.of(insurersOf(headers.get()))
                        .filter(insurers -> insurers.size() == 1)
                        .map(insurers -> insurers.get(0)));
    }

    /** Returns the insurers in a claim's audience, or else those that were parties when it was first written. */
    private List<OrganizationId> insurersOf(List<Header> headers) {
        if (headers.isEmpty()) {
            return List.of();
        }
        Parties first = epoch.explicitParties(headers.get(0).parties());
        return headers
                .get(headers.size() - 1)
                .audience()
                .map(RestrictedAudience::members)
                .or(first::listed)
                .orElseThrow()
                .stream()
                .filter(new PayerAudience(epoch)::isInsurer)
                .toList();
    }

    /** Returns the member id that a request states as its insurer, if the consortium has no such member. */
    public Optional<String> findUnknownMember(JsonNode request) {
        JsonNode insurer = request.path("insurer");
        Optional<String> identified = Optional.of(insurer.path("identifier"))
                .filter(identifier -> MemberReferenceResolver.isMemberSystem(
                        identifier.path("system").asText()))
                .map(identifier -> identifier.path("value").asText());
        return Stream.concat(identified.stream(), X12Extension.MEMBER.text(insurer).stream())
                .filter(id -> epoch.members().stream()
                        .noneMatch(member -> member.value().equals(id)))
                .findFirst();
    }
}

package health.countersign.member.claim;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.claim.ClaimIndex;
import health.countersign.fhir.claim.Payer;
import health.countersign.fhir.claim.X12Extension;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.Identifier;
import health.countersign.member.card.PayerAudience;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
        return named(request.path("insurer"))
                .or(() -> ofCoverage(Payer.focalInsurance(request).path("coverage"), request.path("insurer")));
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

    private Optional<OrganizationId> named(JsonNode reference) {
        Optional<String> mapped = X12Extension.MEMBER.text(reference);
        return MemberReferenceResolver.of(reference, epoch.document(), epoch.features())
                .map(Organization::id)
                .or(() -> only(epoch.document().organizations().stream()
                        .filter(member ->
                                mapped.map(member.id().value()::equals).orElseGet(() -> refersTo(reference, member)))
                        .map(Organization::id)));
    }

    private static boolean refersTo(JsonNode reference, Organization member) {
        return member.isInsurer()
                && (reference.path("display").asText().equalsIgnoreCase(member.name())
                        || reference
                                .path("reference")
                                .asText()
                                .equals("Organization/" + CardId.directoryOf(member.id())));
    }

    /** Uses the referenced Coverage, or else the Coverage resources whose payor has the insurer's identifier. */
    private Optional<OrganizationId> ofCoverage(JsonNode coverage, JsonNode insurer) {
        FhirReference reference = FhirReference.of(coverage.path("reference").asText());
        ResourceRepository resources = new ResourceRepository(session);
        List<CurrentResourceVersion> all = new LinkedCardFinder(session)
                .of(card).stream()
                        .flatMap(linked -> resources.ofCard(linked, "Coverage").stream())
                        .toList();
        return only(all.stream()
                        .filter(found -> reference.refersTo(
                                found.type(), found.card().equals(card) ? found.id() : found.globalId()))
                        .flatMap(this::insurers))
                .or(() -> only(all.stream()
                        .filter(found -> resources
                                .tree(found)
                                .path("payor")
                                .valueStream()
                                .anyMatch(payor -> Identifier.anyMatch(payor, insurer, Identifier::matches)))
                        .flatMap(this::insurers)));
    }

    private Stream<OrganizationId> insurers(CurrentResourceVersion coverage) {
        ResourceRepository.Content content = new ResourceRepository(session).content(coverage);
        return named(FhirJsonCodec.read(content.body()).at("/payor/0"))
                .or(() -> Optional.of(content.author()))
                .filter(new PayerAudience(epoch)::isInsurer)
                .stream();
    }

    private static Optional<OrganizationId> only(Stream<OrganizationId> members) {
        List<OrganizationId> distinct = members.distinct().toList();
        return distinct.size() == 1 ? Optional.of(distinct.get(0)) : Optional.empty();
    }
}

package health.countersign.member.billing;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.Payer;
import health.countersign.accounts.claim.X12Extension;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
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
import java.util.stream.Stream;

/** Finds the member that a request to an insurer names, either directly or through a Coverage of the patient. */
public record AddressedMemberFinder(Epoch epoch, SqlSession session, CardId card) {
    /** Returns the member that the request names as its insurer, or else the insurer of its Coverage. */
    public Optional<OrganizationId> of(JsonNode request) {
        return named(request.path("insurer"))
                .or(() -> ofCoverage(Payer.focalInsurance(request).path("coverage"), request.path("insurer")));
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

    /** Returns the insurer that a Coverage names, or else its author if that is an insurer. */
    public Stream<OrganizationId> insurers(CurrentResourceVersion coverage) {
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

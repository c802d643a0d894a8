package health.countersign.member.submit;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.fhir.claim.ClaimIndex;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.claim.ClaimPayerResolver;
import health.countersign.platform.auth.PrivacyMode;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.CardEntry;
import health.countersign.rules.resource.MemberReferenceResolver;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the readers of a submitted claim, claim response or payment in a consortium with several insurers. */
record PayerAudienceSelector(Epoch epoch, SubmissionDependencyResolver context, PrivacyMode mode) {
    /**
     * Returns the audience of the change, or empty if all readers of its section get it.
     *
     * @param readers the organizations that read the card by consent
     * @throws ProblemException if the payer is not a party, and in strict mode if the change cannot be limited to one
     * payer
     */
    Optional<List<Organization>> select(Parties parties, List<OrganizationId> readers) {
        PayerAudience audience = new PayerAudience(epoch);
        Submission submission = context.submission();
        if (!Confidentiality.NORMAL.appliesTo(submission.section()) || !audience.isEnforced()) {
            return Optional.empty();
        }
        List<Set<OrganizationId>> payers = submission.resources().stream()
                .flatMap(resource -> payers(resource, parties))
                .distinct()
                .toList();
        if (payers.size() > 1) {
            rejectIfStrict(
                    "payers-mixed",
                    "The entries concern different insurers. Submit a separate change for each insurer.");
        }
        if (payers.size() != 1) {
            return Optional.empty();
        }
        List<OrganizationId> members =
                audience.members(submission.section(), epoch.withReaders(parties, readers), payers.get(0));
        if (!PayerAudience.needsApprovalOf(
                members,
                epoch.resolve(submission.section(), parties, context.self().id()))) {
            rejectIfStrict(
                    "policy-unsatisfiable",
                    "Insurers that cannot read this change could approve it on their own."
                            + " Amend the section's policy so that it also requires a provider.");
            return Optional.empty();
        }
        return Optional.of(members.stream()
                .flatMap(member -> epoch.document().organization(member).stream())
                .toList());
    }

    /** Returns the insurers of each claim that a resource concerns. A claim that no member pays has an empty set. */
    private Stream<Set<OrganizationId>> payers(JsonNode resource, Parties parties) {
        String type = resource.path("resourceType").asText();
        if (!ClaimPayerResolver.concernsOnePayer(type)) {
            return Stream.empty();
        }
        if (new PayerAudience(epoch).readsOnlyOwnClaims(context.self().id())) {
            return Stream.of(Set.of(context.self().id()));
        }
        if (ClaimPayerResolver.REQUEST_TYPES.contains(type)) {
            return ofRequest(resource, parties).stream();
        }
        Map<String, JsonNode> known = new LinkedHashMap<>();
        Stream.concat(
                        ClaimIndex.TYPES.stream()
                                .flatMap(context.card()::entries)
                                .map(CardEntry::resource),
                        context.submission().resources().stream())
                .forEach(each ->
                        known.put(CardEntry.proposed(each, Section.BILLING).name(), each));
        return new ClaimIndex(known.values(), Set.of())
                .claimsOf(resource)
                .flatMap(claim -> ofRequest(claim, parties).stream());
    }

    private Optional<Set<OrganizationId>> ofRequest(JsonNode request, Parties parties) {
        Optional<OrganizationId> named = new ClaimPayerResolver(
                        epoch, context.session(), context.submission().card())
                .of(request);
        Optional<Header> stored = context.card()
                .stored(FhirReference.of(
                        CardEntry.proposed(request, Section.BILLING).name()))
                .flatMap(entry -> RestrictedEntryAccess.findHeader(context.session(), entry.change()));
        if (named.isPresent()) {
            if (stored.isEmpty() && !epoch.isParty(parties, named.get())) {
                throw problem(
                        "payer-unknown",
                        "The payer " + named.get() + " is not a party of this card. Add it with a handover.");
            }
            return Optional.of(restrictedInsurers(List.of(named.get())));
        }
        if (stored.isPresent()) {
            return stored.get().audience().map(audience -> restrictedInsurers(audience.members()));
        }
        List<OrganizationId> insurers = epoch.members(parties).stream()
                .filter(new PayerAudience(epoch)::isInsurer)
                .toList();
        if (insurers.size() <= 1) {
            return Optional.of(restrictedInsurers(insurers));
        }
        rejectIfStrict(
                "payer-unknown",
                "The card has several insurers " + insurers
                        + ". Name the payer in 'insurer.identifier', with the system " + MemberReferenceResolver.SYSTEM
                        + ", or refer to its Coverage.");
        return Optional.of(restrictedInsurers(insurers));
    }

    private Set<OrganizationId> restrictedInsurers(List<OrganizationId> members) {
        return members.stream()
                .filter(new PayerAudience(epoch)::readsOnlyOwnClaims)
                .collect(Collectors.toSet());
    }

    private void rejectIfStrict(String code, String detail) {
        if (mode == PrivacyMode.STRICT) {
            throw problem(code, detail);
        }
    }

    private static ProblemException problem(String code, String detail) {
        return new ProblemException(422, code, "Change cannot be limited to its payer", detail);
    }
}

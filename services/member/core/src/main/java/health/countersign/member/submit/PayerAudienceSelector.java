package health.countersign.member.submit;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.Identifier;
import health.countersign.member.billing.ClaimPayerResolver;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.CardEntry;
import health.countersign.rules.billing.ClaimReplacementFinder;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.LinkedCardFinder;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the readers of a submitted claim, claim response or payment in a consortium with several insurers.
 *
 * @param confidential whether the entries are confidential. Providers do not read such entries by default, so an
 *     insurer that is also a provider must then be selected like any other payer.
 */
record PayerAudienceSelector(Epoch epoch, SubmissionDependencyResolver context, boolean confidential) {
    /** The types that can be paid but have no payer. All insurers read them, and therefore also their payments. */
    private static final List<String> SHARED_BILL_TYPES = List.of("Invoice", "Account", "ChargeItem");

    /**
     * Returns the audience of the change, or empty if all readers of its section get it.
     *
     * @param readers the organizations that read the card by consent
     * @throws ProblemException if the payer is not a member or not a party, or if the change cannot be limited
     *     to one payer
     */
    Optional<List<Organization>> select(Parties parties, List<OrganizationId> readers) {
        PayerAudience audience = new PayerAudience(epoch);
        Submission submission = context.submission();
        if (!Confidentiality.NORMAL.appliesTo(submission.section()) || !audience.isEnforced()) {
            return Optional.empty();
        }
        List<Set<OrganizationId>> payers = payers(submission.resources(), parties);
        if (!isForOnePayer(payers)) {
            return Optional.empty();
        }
        List<OrganizationId> members =
                audience.members(submission.section(), epoch.withReaders(parties, readers), payers.get(0));
        if (!PayerAudience.needsApprovalOf(
                members,
                epoch.resolve(submission.section(), parties, context.self().id()))) {
            throw problem(
                    "policy-unsatisfiable",
                    "Insurers that cannot read this change could approve it on their own."
                            + " Amend the section's policy so that it also requires a provider.");
        }
        return Optional.of(members.stream()
                .flatMap(member -> epoch.document().organization(member).stream())
                .toList());
    }

    /**
     * Returns the insurers that pay the claim to which a confidential entry belongs.
     *
     * @throws ProblemException if the payer is uncertain or there are several
     */
    static Set<OrganizationId> payersOfConfidential(
            Epoch epoch, SubmissionDependencyResolver context, JsonNode resource, Parties parties) {
        List<Set<OrganizationId>> payers =
                new PayerAudienceSelector(epoch, context, true).payers(List.of(resource), parties);
        if (payers.size() > 1) {
            throw problem(
                    "payers-mixed", "A confidential entry concerns several insurers. Submit one for each insurer.");
        }
        return payers.isEmpty() ? Set.of() : payers.get(0);
    }

    private boolean isForOnePayer(List<Set<OrganizationId>> payers) {
        if (payers.size() > 1) {
            throw problem(
                    "payers-mixed",
                    "The entries concern different insurers. Submit a separate change for each insurer.");
        }
        boolean hasCoverage = context.submission().entries().stream()
                .anyMatch(entry -> entry.type().equals("Coverage"));
        if (hasCoverage && !payers.isEmpty()) {
            throw problem(
                    "payers-mixed",
                    "All insurers must be able to read a Coverage, but other entries of this change concern only one"
                            + " insurer. Submit the Coverage as a separate change.");
        }
        return !payers.isEmpty();
    }

    /** Returns the distinct insurers of the claims that resources concern. A claim that no member pays has none. */
    private List<Set<OrganizationId>> payers(List<? extends JsonNode> resources, Parties parties) {
        Set<Set<OrganizationId>> payers = new LinkedHashSet<>();
        // Indexing reads all claims of the card, so it is done at most once for a change.
        ClaimIndex index = null;
        for (JsonNode resource : resources) {
            String type = resource.path("resourceType").asText();
            if (!ClaimPayerResolver.concernsOnePayer(type)) {
                continue;
            }
            if (new PayerAudience(epoch).readsOnlyOwnClaims(context.self().id())) {
                payers.add(Set.of(context.self().id()));
            } else if (ClaimPayerResolver.REQUEST_TYPES.contains(type)) {
                ofRequest(resource, parties).ifPresent(payers::add);
            } else {
                index = index == null ? indexClaims() : index;
                ofResult(resource, index, parties).forEach(payers::add);
            }
        }
        return List.copyOf(payers);
    }

    /** Returns the insurers of each claim that a response or a payment concerns. */
    private Stream<Set<OrganizationId>> ofResult(JsonNode resource, ClaimIndex index, Parties parties) {
        // A detail that refers to nothing, such as interest, belongs to the payer of the other details.
        List<JsonNode> parts = ClaimIndex.parts(resource)
                .filter(part -> Stream.of("request", "claim", "response").anyMatch(part::has))
                .toList();
        return (parts.isEmpty() ? Stream.of(resource) : parts.stream())
                .flatMap(part -> index
                        .claimOf(part)
                        .map(claim -> ofRequest(claim, parties))
                        .orElseGet(
                                () -> paysSharedBill(part, index) ? Optional.empty() : withoutClaim(resource, parties))
                        .stream());
    }

    private ClaimIndex indexClaims() {
        Map<String, JsonNode> known = new LinkedHashMap<>();
        Stream.concat(
                        ClaimIndex.TYPES.stream()
                                .flatMap(context.card()::entries)
                                .map(CardEntry::resource),
                        context.submission().resources().stream())
                .forEach(each ->
                        known.put(CardEntry.proposed(each, Section.BILLING).name(), each));
        return new ClaimIndex(
                known.values(), ClaimReplacementFinder.findAmong(known.values()).keySet());
    }

    private boolean paysSharedBill(JsonNode payment, ClaimIndex index) {
        JsonNode request = payment.path("request");
        if (index.claims().stream().anyMatch(claim -> Identifier.anyMatch(claim, request, Identifier::matches))) {
            // An invoice often has the same number as its claims.
            return false;
        }
        FhirReference target = FhirReference.of(request.path("reference").asText());
        return Stream.concat(
                        SHARED_BILL_TYPES.stream().flatMap(context.card()::entries),
                        context.submission().resources().stream()
                                .map(each -> CardEntry.proposed(each, Section.BILLING))
                                .filter(entry -> SHARED_BILL_TYPES.contains(entry.type())))
                .anyMatch(bill -> request.has("reference")
                        ? target.refersTo(bill.type(), bill.id())
                        : Identifier.anyMatch(bill.resource(), request, Identifier::matches));
    }

    /** Returns the insurers of a payment or a response whose claim is not on the card, or is ambiguous. */
    private Optional<Set<OrganizationId>> withoutClaim(JsonNode resource, Parties parties) {
        Optional<Header> stored = storedHeader(resource);
        if (stored.isPresent()) {
            return insurersInAudience(stored.get());
        }
        boolean isPayment =
                ClaimIndex.PAYMENT_TYPES.contains(resource.path("resourceType").asText());
        if (!isPayment && new PayerAudience(epoch).isInsurer(context.self().id())) {
            return Optional.of(restrictedInsurers(List.of(context.self().id())));
        }
        // The claim may be on a linked card, whose insurer competes with the only insurer of this card.
        List<OrganizationId> insurers = insurers(Stream.concat(
                Stream.of(parties),
                new LinkedCardFinder(context.session())
                        .of(context.submission().card()).stream()
                                .flatMap(linked -> context.self().visibleParties(context.session(), linked).stream())));
        if (insurers.size() > 1) {
            throw problem(
                    "payer-unknown",
                    CardEntry.proposed(resource, Section.BILLING).name()
                            + " does not identify exactly one claim on this card, and the patient has several insurers "
                            + insurers + ". Refer to the claim as 'Claim/id'.");
        }
        return Optional.of(restrictedInsurers(insurers));
    }

    private Optional<Set<OrganizationId>> ofRequest(JsonNode request, Parties parties) {
        ClaimPayerResolver resolver = new ClaimPayerResolver(
                epoch, context.session(), context.submission().card());
        requireKnownMember(resolver, request);
        Optional<OrganizationId> named = resolver.of(request);
        Optional<Header> stored = storedHeader(request);
        if (named.isPresent()) {
            if (stored(request).isEmpty() && !epoch.isParty(parties, named.get())) {
                throw problem(
                        "payer-unknown",
                        "The payer " + named.get() + " is not a party of this card. Add it with a handover.");
            }
            return Optional.of(restrictedInsurers(List.of(named.get())));
        }
        if (stored.isPresent()) {
            return insurersInAudience(stored.get());
        }
        List<OrganizationId> insurers = insurers(Stream.of(parties));
        if (insurers.size() <= 1) {
            return Optional.of(restrictedInsurers(insurers));
        }
        throw problem(
                "payer-unknown",
                "The card has several insurers " + insurers
                        + ". Name the payer in 'insurer.identifier', with the system " + MemberReferenceResolver.SYSTEM
                        + ", or refer to its Coverage.");
    }

    /** A stored claim may keep an unknown member id, so that it can be voided after its payer has left. */
    private void requireKnownMember(ClaimPayerResolver resolver, JsonNode request) {
        Optional<String> unknown = resolver.findUnknownMember(request);
        if (unknown.isPresent()
                && !unknown.equals(stored(request)
                        .flatMap(entry -> resolver.findUnknownMember(FhirJsonCodec.read(entry.body()))))) {
            throw problem(
                    "payer-unknown",
                    "The insurer '" + unknown.get() + "' is not a member of the consortium. Correct the member id in"
                            + " 'insurer.identifier', or for an X12 claim in the gateway's setting 'x12.payers'.");
        }
    }

    private Optional<EntryVersion> stored(JsonNode resource) {
        return context.card()
                .stored(FhirReference.of(
                        CardEntry.proposed(resource, Section.BILLING).name()));
    }

    private Optional<Header> storedHeader(JsonNode resource) {
        return stored(resource)
                .flatMap(entry -> RestrictedEntryAccess.findHeader(context.session(), entry.change()))
                .filter(header -> !confidential || header.audience().isPresent());
    }

    private Optional<Set<OrganizationId>> insurersInAudience(Header header) {
        PayerAudience payers = new PayerAudience(epoch);
        return header.audience()
                .map(audience -> restrictedInsurers(audience.members().stream()
                        .filter(member -> header.isConfidentialClaim() || payers.readsOnlyOwnClaims(member))
                        .toList()));
    }

    private List<OrganizationId> insurers(Stream<Parties> cards) {
        return cards.flatMap(parties -> epoch.members(parties).stream())
                .filter(new PayerAudience(epoch)::isInsurer)
                .distinct()
                .toList();
    }

    private Set<OrganizationId> restrictedInsurers(List<OrganizationId> members) {
        PayerAudience payers = new PayerAudience(epoch);
        return members.stream()
                .filter(confidential ? payers::isInsurer : payers::readsOnlyOwnClaims)
                .collect(Collectors.toSet());
    }

    private static ProblemException problem(String code, String detail) {
        return new ProblemException(422, code, "Change cannot be limited to its payer", detail);
    }
}

package health.countersign.member.submit;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.relationship.FirstAuthorFinder;
import health.countersign.member.relationship.PayerStatement;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.EntryTable.EntryVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Selects the payer of a claim, an eligibility request or an invoice that a submission writes or pays. A stored request
 * keeps its payer unless it names another. An instance serves one submission.
 */
final class SubmittedPayerSelector {
    private final Epoch epoch;
    private final SubmissionDependencyResolver context;
    private final Parties parties;
    private final RelationshipResolver resolver;
    private final Map<ChangeId, Optional<Header>> headers = new HashMap<>();

    SubmittedPayerSelector(Epoch epoch, SubmissionDependencyResolver context, Parties parties) {
        this.epoch = epoch;
        this.context = context;
        this.parties = parties;
        this.resolver = new RelationshipResolver(epoch, context.session());
    }

    /**
     * Returns a list with the payer, or an empty list if no member pays. Returns empty for a stored request that all
     * insurers read, and whose payer is unknown.
     *
     * @throws ProblemException 422 {@code payer-unknown} if the request cannot reach the payer that it names
     */
    Optional<List<OrganizationId>> select(JsonNode request) {
        PayerStatement statement = PayerStatement.of(request);
        Optional<EntryVersion> stored = context.card().stored(FhirReference.of(PayerAudienceSelector.nameOf(request)));
        if (stored.isPresent() && (statement.isEmpty() || namesSamePayer(statement, stored.get()))) {
            return ofStored(stored.get());
        }
        requireKnownMember(epoch, statement);
        Optional<OrganizationId> payer = resolver.resolve(
                        context.submission().card(), request, context.self().id(), () -> visitAuthor(request))
                .payer()
                .or(() -> ofReplacedClaim(request, statement));
        if (payer.isEmpty()) {
            requireMeantForNoMember(statement, stored);
        } else if (stored.isEmpty() && !epoch.isParty(parties, payer.get())) {
            throw unknown("The payer " + payer.get() + " is not a party of this card. Add it with a handover.");
        }
        return Optional.of(payer.stream().toList());
    }

    private Optional<List<OrganizationId>> ofStored(EntryVersion stored) {
        boolean isRestricted = header(stored.change()).flatMap(Header::audience).isPresent();
        if (!isRestricted && stored.type().equals("Invoice")) {
            return Optional.empty();
        }
        List<OrganizationId> payers = payerOf(stored).stream().toList();
        return Optional.of(payers).filter(_ -> isRestricted || !payers.isEmpty());
    }

    private Optional<OrganizationId> payerOf(EntryVersion stored) {
        return resolver.payerOf(
                context.submission().card(),
                FhirJsonCodec.read(stored.body()),
                () -> header(stored.change()).stream().toList());
    }

    /** A claim of an earlier release can be corrected before any profile lists its payer. */
    private Optional<OrganizationId> ofReplacedClaim(JsonNode request, PayerStatement statement) {
        return request.path("related")
                .valueStream()
                .filter(related ->
                        related.path("relationship").findValuesAsText("code").contains("prior"))
                .map(related -> FhirReference.of(related.at("/claim/reference").asText()))
                .filter(FhirReference::isLocal)
                .flatMap(reference -> context.card().stored(reference).stream())
                .filter(replaced -> namesSamePayer(statement, replaced))
                .flatMap(replaced -> payerOf(replaced).stream())
                .findFirst();
    }

    private static boolean namesSamePayer(PayerStatement statement, EntryVersion stored) {
        return statement.namesSamePayerAs(PayerStatement.of(FhirJsonCodec.read(stored.body())));
    }

    /**
     * Refuses a new request that its payer would wait for in vain, so that a typo or a missing profile loses no claim.
     *
     * @param payer the member that the statement resolves to
     */
    static void requireAddressable(Epoch epoch, PayerStatement statement, Optional<OrganizationId> payer) {
        requireKnownMember(epoch, statement);
        boolean hasInsurer = epoch.document().organizations().stream().anyMatch(Organization::isInsurer);
        if (payer.isEmpty() && hasInsurer && statement.x12PayerId().isPresent() && !statement.isMarkedOutside()) {
            throw unknown("No member has the payer id '%.80s' in the provider's profile."
                            .formatted(statement.x12PayerId().get())
                    + " Accept the payer's profile, or list the id as outside in the gateway setting 'x12.payers'.");
        }
    }

    private static void requireKnownMember(Epoch epoch, PayerStatement statement) {
        Optional<String> unknown = statement
                .memberId()
                .filter(id -> epoch.members().stream()
                        .noneMatch(member -> member.value().equals(id)));
        if (unknown.isPresent()) {
            throw unknown("The insurer '%.100s' is not a member of the consortium.".formatted(unknown.get())
                    + " Correct the member id in 'insurer.identifier'.");
        }
    }

    private void requireMeantForNoMember(PayerStatement statement, Optional<EntryVersion> stored) {
        Optional<OrganizationId> earlier =
                stored.filter(version -> !version.type().equals("Invoice")).flatMap(this::payerOf);
        if (earlier.isPresent()) {
            throw unknown("The request went to " + earlier.get() + ", and its new version names no member."
                    + " To change the payer, void the request and send a new one.");
        }
        requireAddressable(epoch, statement, Optional.empty());
    }

    private Optional<OrganizationId> visitAuthor(JsonNode request) {
        FirstAuthorFinder authors = new FirstAuthorFinder(context.session());
        return FoundReference.at(request, "item.encounter")
                .map(FoundReference::reference)
                .filter(FhirReference::isLocal)
                .findFirst()
                .flatMap(visit -> authors.ofVisit(context.submission().card(), visit.id(), context.citedHeader(visit)));
    }

    private Optional<Header> header(ChangeId change) {
        return headers.computeIfAbsent(change, id -> RestrictedEntryAccess.findHeader(context.session(), id));
    }

    static ProblemException unknown(String detail) {
        return PayerAudienceSelector.problem("payer-unknown", detail);
    }
}

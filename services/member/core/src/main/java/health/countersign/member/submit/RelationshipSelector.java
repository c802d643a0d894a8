package health.countersign.member.submit;

import health.countersign.domain.Confidentiality;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Parties;
import health.countersign.domain.Relationship;
import health.countersign.domain.SiteId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.billing.ConfidentialCare;
import health.countersign.member.billing.ContinuedEntryFinder;
import health.countersign.member.billing.RequestEvidenceCheck;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.card.EvidenceEntryCodec;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.card.PeerHistoryAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.relationship.PayerStatement;
import health.countersign.member.relationship.ProviderFinder;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewerCardView;
import health.countersign.rules.billing.AffectedClaimFinder;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.ledger.SiteExclusionFinder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Selects the relationship, the level and the readers of a billing or insurance change. An instance serves one
 * submission.
 */
final class RelationshipSelector {
    private final LocalMember self;
    private final Epoch epoch;
    private final SubmissionDependencyResolver context;
    private final Submission submission;
    private final Participant author;
    private final Parties parties;
    private final ProposedChange change;
    private final ReviewerCardView card;
    private final RelationshipResolver resolver;
    private final AffectedClaimFinder affected;
    private final ContinuedEntryFinder continued;

    /** The stored entries that the submission continues. */
    private final List<CardEntry> earlier = new ArrayList<>();

    /**
     * The relationship and the readers of a change that is about to be signed.
     *
     * @param site the site of the relationship's provider to which the change belongs, if any
     */
    record Selection(Relationship relationship, Optional<SiteId> site, ChangeAudience audience) {}

    /** A relationship whose provider can be a site. */
    private record Sides(Participant provider, Optional<OrganizationId> payer) {
        Relationship relationship() {
            return new Relationship(provider.member(), payer);
        }
    }

    /** The properties that all entries of a change share. A Coverage has no relationship. */
    private record Part(Optional<Sides> sides, Confidentiality level) {}

    private RelationshipSelector(Epoch epoch, SubmissionDependencyResolver context, Parties parties) {
        this.self = context.self();
        this.epoch = epoch;
        this.context = context;
        this.submission = context.submission();
        this.author = new Participant(self.id(), context.session().site());
        this.parties = parties;
        this.change = submission.asProposed(self.id(), Map.of(), List.of());
        this.card = context.card().withLinkedCards();
        this.resolver = new RelationshipResolver(epoch, context.session());
        this.affected = new AffectedClaimFinder(change, card);
        this.continued = new ContinuedEntryFinder(self, epoch, context.session(), affected);
    }

    /**
     * Returns the selection, or empty if the change needs no relationship. In a site's session, the author is that
     * site.
     *
     * @throws ProblemException if the entries need different changes, if this organization has no part in them, or if
     *     they cannot reach their provider or their payer
     */
    static Optional<Selection> select(Epoch epoch, SubmissionDependencyResolver context, Parties parties, Instant now) {
        return context.submission().needsRelationship(epoch)
                ? Optional.of(new RelationshipSelector(epoch, context, parties).select(now))
                : Optional.empty();
    }

    private Selection select(Instant now) {
        CardEntry first = change.entries().getFirst();
        if (EvidenceEntryCodec.isEvidence(first.type(), first.id())) {
            return ofEvidence(first, now);
        }
        Part part = onlyPart();
        Sides sides = part.sides().orElseThrow();
        Relationship relationship = sides.relationship();
        CardRestrictions restrictions = CardRestrictions.forAuthor(context.session(), submission.card(), now, Set.of());
        Set<OrganizationId> readers = new HashSet<>(relationship.sides());
        continued.officesFor(sides.provider(), earlier).stream()
                .filter(office -> hasReadEarlier(office)
                        || (epoch.isParty(parties, office)
                                && (office.equals(self.id()) || !restrictions.applyTo(office))))
                .forEach(readers::add);
        if (author.site().isPresent() ? !author.equals(sides.provider()) : !readers.contains(self.id())) {
            throw Problems.forbidden(("%s has no part in the bills of %s. Only the provider, the payer and the billing"
                            + " offices in the provider's profile write them.")
                    .formatted(author, sides.provider()));
        }
        if (earlier.stream().noneMatch(entry -> continued.headerOf(entry).card().equals(submission.card()))) {
            requireReachable(sides, restrictions, now);
        }
        return new Selection(relationship, sides.provider().site(), audience(part.level(), readers));
    }

    private Part onlyPart() {
        Map<String, ConfidentialCare> confidential =
                ConfidentialCareResolver.resolve(self, context.session(), submission);
        // Ordinary entries come first, because they never refer to confidential ones.
        Map<Part, List<String>> parts = new LinkedHashMap<>();
        change.entries().stream()
                .sorted(Comparator.comparing(entry -> confidential.containsKey(entry.name())))
                .forEach(entry -> parts.computeIfAbsent(partOf(entry, confidential), _ -> new ArrayList<>())
                        .add(entry.name()));
        if (parts.size() > 1) {
            List<List<String>> names = List.copyOf(parts.values());
            throw parts.keySet().stream().map(Part::sides).distinct().count() > 1
                    ? MixedAudienceProblem.ofPayers(names)
                    : MixedAudienceProblem.of(names);
        }
        return parts.keySet().iterator().next();
    }

    private Part partOf(CardEntry entry, Map<String, ConfidentialCare> confidential) {
        return new Part(
                Optional.of(entry)
                        .filter(_ -> ConfidentialCare.canCover(entry.resource()))
                        .map(this::relationshipOf),
                Optional.ofNullable(confidential.get(entry.name()))
                        .map(ConfidentialCare::level)
                        .orElse(Confidentiality.NORMAL));
    }

    private Sides relationshipOf(CardEntry entry) {
        Optional<CardEntry> stored = context.card().find(FhirReference.of(entry.name()));
        if (stored.isEmpty() && ContinuedEntryFinder.isPayment(entry.type())) {
            requireKnownPayer(entry);
        }
        List<Sides> inherited = continued.of(entry, stored).stream()
                .map(other -> inherit(entry, other))
                .distinct()
                .toList();
        if (inherited.size() > 1) {
            throw MixedAudienceProblem.ofPayers(List.of());
        }
        return inherited.isEmpty() ? ofNew(entry) : inherited.getFirst();
    }

    /** A payment without its claim reaches no payer, so a mistyped or ambiguous claim number would lose it. */
    private void requireKnownPayer(CardEntry payment) {
        PayerAudience payers = new PayerAudience(epoch);
        if (!payers.readsOnlyOwnClaims(self.id())
                && epoch.members(parties).stream().filter(payers::isInsurer).count() > 1
                && affected.hasUnidentifiedBill(payment)) {
            throw SubmittedPayerSelector.unknown(payment.name() + " does not identify exactly one claim, and the card"
                    + " has several insurers. Refer to the claim as 'Claim/id'.");
        }
    }

    private Sides inherit(CardEntry entry, CardEntry other) {
        if (other.version().isEmpty()) {
            // The claims of one change can replace each other in a cycle, so only a result follows its bill further.
            return ContinuedEntryFinder.isResult(entry.type()) ? relationshipOf(other) : ofNew(other);
        }
        earlier.add(other);
        Relationship relationship = continued.relationshipOf(other, self.id());
        Participant provider = SiteTag.providerOf(relationship.provider(), other.resource());
        PayerStatement statement = PayerStatement.of(entry.resource());
        if (!ContinuedEntryFinder.isResult(entry.type())
                && !statement.isEmpty()
                && !statement.namesSamePayerAs(PayerStatement.of(other.resource()))
                && !resolver.withPayer(submission.card(), entry.resource(), provider)
                        .equals(relationship)) {
            throw SubmittedPayerSelector.unknown(entry.name() + " names another payer than the entry that it updates or"
                    + " replaces. To change the payer, void that entry and send a new one.");
        }
        return new Sides(provider, relationship.payer());
    }

    private Sides ofNew(CardEntry entry) {
        Participant provider = new ProviderFinder(epoch, context.session(), resolver, submission.card())
                .find(entry.resource(), author, context::citedHeader)
                .orElseThrow(() -> providerUnknown("The provider of " + entry.name()
                        + " is uncertain, because its visit has several authors, or it names another site. Name the"
                        + " provider in 'provider', by its member id or by an NPI that your profile accepts."));
        if (ContinuedEntryFinder.isResult(entry.type())) {
            if (provider.equals(author)
                    && new PayerAudience(epoch).readsOnlyOwnClaims(self.id())
                    && !entry.type().equals("ExplanationOfBenefit")) {
                throw providerUnknown(
                        entry.name() + " identifies none of this payer's claims on the card, so no provider"
                                + " would receive it. Refer to the claim as 'Claim/id', or name the provider by"
                                + " its member id.");
            }
            boolean isPayer = ContinuedEntryFinder.isResponse(entry.type())
                    ? new PayerAudience(epoch).isInsurer(self.id())
                    : new PayerAudience(epoch).readsOnlyOwnClaims(self.id());
            return new Sides(provider, Optional.of(self.id()).filter(_ -> isPayer));
        }
        Relationship relationship = resolver.withPayer(submission.card(), entry.resource(), provider);
        SubmittedPayerSelector.requireAddressable(epoch, PayerStatement.of(entry.resource()), relationship.payer());
        return new Sides(provider, relationship.payer());
    }

    private boolean hasReadEarlier(OrganizationId office) {
        return earlier.stream()
                .map(continued::headerOf)
                .anyMatch(header -> header.card().equals(submission.card())
                        && !header.isWithheldFrom(office)
                        && (header.audience().isPresent() || epoch.isParty(header.parties(), office)));
    }

    /** A former plan can be billed for the care that it has covered, unless the patient has excluded it. */
    private void requireReachable(Sides sides, CardRestrictions restrictions, Instant now) {
        Participant provider = sides.provider();
        if (!epoch.isParty(parties, provider.member())) {
            throw providerUnknown("The provider " + provider + " is not a party of this card. Add it with a handover.");
        }
        if (!provider.site().stream()
                .allMatch(site -> new SiteCardTable(context.session()).isAdmitted(site, submission.card()))) {
            throw providerUnknown("The site " + provider + " does not have this card. It must register the patient.");
        }
        if (provider.site().stream()
                .anyMatch(site -> new SiteExclusionFinder(context.session(), now).excludes(submission.card(), site))) {
            throw providerUnknown(
                    "The patient has excluded the site " + provider + ", which can only settle its claims.");
        }
        sides.payer()
                .filter(payer -> !epoch.isParty(parties, payer) && (!wasParty(payer) || restrictions.applyTo(payer)))
                .ifPresent(payer -> {
                    throw absent(payer, now);
                });
    }

    private RuntimeException absent(OrganizationId payer, Instant now) {
        return new PayerPresenter(self, epoch, context.session(), submission, now).absent(payer);
    }

    private boolean wasParty(OrganizationId member) {
        return new PeerHistoryAccessPolicy(self, context.session(), submission.card()).isOrWasParty(member);
    }

    /** The evidence of a prior authorization is for its payer alone. Only this service marks evidence with a payer. */
    private Selection ofEvidence(CardEntry evidence, Instant now) {
        ConfidentialCare care = submission.care().confidential().get(evidence.name());
        if (care == null) {
            throw RequestEvidenceCheck.evidenceMissing();
        }
        OrganizationId payer = care.readers().stream()
                .filter(reader -> !reader.equals(self.id()))
                .min(Comparator.comparing(reader -> !epoch.isParty(parties, reader)))
                .orElseThrow(() -> SubmittedPayerSelector.unknown(
                        "The payer must be another party of this card. Add it with a handover."));
        if (!epoch.isParty(parties, payer)) {
            throw absent(payer, now);
        }
        return new Selection(
                new Relationship(self.id(), Optional.of(payer)),
                author.site(),
                audience(care.level(), Set.of(self.id(), payer)));
    }

    private ChangeAudience audience(Confidentiality level, Set<OrganizationId> readers) {
        return new ChangeAudience(
                level,
                epoch.document().organizations().stream()
                        .filter(member -> readers.contains(member.id())
                                && epoch.document().reads(member.id(), submission.section())
                                && (epoch.isParty(parties, member.id()) || wasParty(member.id())))
                        .toList());
    }

    private static ProblemException providerUnknown(String detail) {
        return new ProblemException(422, "provider-unknown", "Unknown provider", detail);
    }
}

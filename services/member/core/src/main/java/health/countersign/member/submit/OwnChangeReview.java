package health.countersign.member.submit;

import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.Relationship;
import health.countersign.domain.RelationshipRules;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.member.billing.CitationVerifier;
import health.countersign.member.billing.ConfidentialClaimReview;
import health.countersign.member.billing.HostedClaimReview;
import health.countersign.member.billing.RelationshipReview;
import health.countersign.member.billing.StoredAuthorizationContext;
import health.countersign.member.card.ParsedEntryCache;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.card.StoredCardView;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewerCardView;
import health.countersign.rules.billing.AuthorizationRules;
import health.countersign.rules.resource.DisclosedEntryFields;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reviews a restricted change before it is signed, as far as its other readers cannot. */
record OwnChangeReview(
        LocalMember self,
        Epoch epoch,
        SqlSession session,
        ParsedEntryCache resources,
        SecurityLabelPolicy labels,
        Instant now) {
    /** Throws a {@link ProblemException} if the change must not be signed. */
    void require(Header header, Submission submission, SectionKeySet keys) {
        if (header.relationship().isPresent()) {
            HostedClaimReview hosted = new HostedClaimReview(
                    self, session, header, submission.resources().getFirst());
            if (!RestrictedEntryAccess.ownsBases(epoch, session, header) || !hosted.isWithinSite()) {
                throw Problems.forbidden(
                        "The change replaces an entry of another provider or payer, or an older entry that"
                                + " only its author can correct. To add a new entry, use a different id.");
            }
            hosted.run(() -> {
                requireInRelationship(header, submission, keys);
                return null;
            });
        } else if (header.audience().isPresent() && header.section() == Section.MEDICAL) {
            labels.review(
                    submission.asProposed(self.id(), bases(header, submission, keys), List.of()),
                    view(header),
                    _ -> true);
        }
    }

    private void requireInRelationship(Header header, Submission submission, SectionKeySet keys) {
        if (!epoch.canApprove(header)) {
            throw ProposalEligibilityCheck.unsatisfiable(
                    "The card has no other party that could countersign the change.");
        }
        Map<String, Optional<ChangeId>> bases = bases(header, submission, keys);
        ProposedChange change = submission.asProposed(self.id(), bases, List.of());
        ReviewerCardView card = view(header).withLinkedCards();
        RelationshipReview review = new RelationshipReview(self, epoch, session, header, change, card);
        for (CardEntry entry : change.entries()) {
            if (!review.allows(entry)) {
                throw Problems.forbidden(
                        self.id() + " is not allowed to write " + entry.name() + ". The provider and its"
                                + " offices write the bills and the patient's payments, and the payer its"
                                + " responses and payments.");
            }
        }
        // The rules have accepted a committed entry before, so they must not keep it from becoming confidential.
        if (ConfidentialClaimReview.restrictsCommitted(session, header, submission.entries())) {
            return;
        }
        if (needsOwnRules(header, review)) {
            List<DisclosedEntryFields> cited = new CitationVerifier(session)
                    .check(header, submission.citations())
                    .entries();
            labels.review(submission.asProposed(self.id(), bases, cited), card, _ -> true);
        } else if (review.hasAuthorizationDecision()) {
            // Only the payer reads the numbers that it has issued to the patient's other providers.
            labels.review(
                    change.withAuthorization(new StoredAuthorizationContext(self, session, header, () -> now)),
                    card,
                    AuthorizationRules.NUMBER_REUSED::equals);
        }
    }

    /**
     * Only the provider is sure to have a whole account. A new office can lack the earlier entries, and a payer lacks
     * the patient's payments on the claims to other payers.
     */
    private boolean needsOwnRules(Header header, RelationshipReview review) {
        Relationship relationship = header.relationship().orElseThrow();
        return new RelationshipRules(epoch).isAuthorAlone(header)
                || (relationship.provider().equals(self.id())
                        && (relationship.payer().isEmpty() || review.hasPayment()));
    }

    private StoredCardView view(Header header) {
        return StoredCardView.underOwnReview(self, session, resources, header.card(), header.dependencies());
    }

    /** Returns the version that the change replaces, for each of its items. */
    private static Map<String, Optional<ChangeId>> bases(Header header, Submission submission, SectionKeySet keys) {
        Map<TouchKey, Optional<ChangeId>> byKey =
                header.touches().stream().collect(Collectors.toMap(Touch::key, Touch::base));
        Map<String, Optional<ChangeId>> bases = new HashMap<>();
        Stream.concat(submission.names().stream(), submission.facts().stream())
                .filter(name -> byKey.containsKey(keys.touch(name)))
                .forEach(name -> bases.put(name, byKey.get(keys.touch(name))));
        header.relationship()
                .ifPresent(sides -> bases.put(sides.touchName(), byKey.get(sides.touchKey(header.card()))));
        return bases;
    }
}

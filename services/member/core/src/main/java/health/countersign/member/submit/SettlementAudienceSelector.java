package health.countersign.member.submit;

import health.countersign.domain.Confidentiality;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.member.billing.SettlementPolicy;
import health.countersign.member.card.CardRestrictions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Selects the readers of a {@linkplain SettlementPolicy settlement} on a paused card. An organization to which a
 * restriction applies reads the change only if it keeps the settled claims.
 */
record SettlementAudienceSelector(Epoch epoch, SubmissionDependencyResolver context, Instant now) {
    /**
     * Returns the audience of a settlement on a paused card, and otherwise the ordinary audience.
     *
     * @param ordinary the audience without a pause, which is empty if all readers of the section would get the change
     * @param readers the organizations that read the card by consent
     * @throws ProblemException if the claims need different audiences, or if no other party could read the change
     */
    Optional<ChangeAudience> narrow(Optional<ChangeAudience> ordinary, Parties parties, List<OrganizationId> readers) {
        Submission submission = context.submission();
        if (!Confidentiality.NORMAL.appliesTo(submission.section())) {
            return ordinary;
        }
        CardRestrictions restrictions = CardRestrictions.forAuthor(context.session(), submission.card(), now, Set.of());
        if (!restrictions.pauseIndefinitely(epoch, parties)) {
            return ordinary;
        }
        ChangeAudience unpaused = ordinary.orElseGet(() -> allReaders(epoch.withReaders(parties, readers)));
        List<ChangeAudience> audiences = new SettlementPolicy(
                        context.self(), epoch, context.session(), submission.card())
                .keepersOfSettledClaims(context.self().id(), submission.resources(), submission.citations()).stream()
                        .map(keepers -> narrow(unpaused, keepers, restrictions))
                        .distinct()
                        .toList();
        if (audiences.size() > 1) {
            throw CardRestrictions.paused("The patient has restricted sharing, and different organizations"
                    + " keep the claims that this change settles. Send a separate change for each claim.");
        }
        return audiences.isEmpty() ? ordinary : Optional.of(requireReviewer(audiences.get(0), parties));
    }

    private ChangeAudience allReaders(Parties addressees) {
        return new ChangeAudience(
                Confidentiality.NORMAL,
                epoch.readers(context.submission().section(), addressees).stream()
                        .flatMap(member -> epoch.document().organization(member).stream())
                        .toList());
    }

    /** Nobody can join a confidential audience after the pause, so it loses only organizations that are excluded. */
    private static ChangeAudience narrow(
            ChangeAudience audience, Set<OrganizationId> keepers, CardRestrictions restrictions) {
        Predicate<OrganizationId> isRestricted =
                audience.level() == Confidentiality.NORMAL ? restrictions::applyTo : restrictions::excludes;
        return new ChangeAudience(
                audience.level(),
                audience.members().stream()
                        .filter(member -> keepers.contains(member.id()) || !isRestricted.test(member.id()))
                        .toList());
    }

    private ChangeAudience requireReviewer(ChangeAudience audience, Parties parties) {
        if (audience.members().stream()
                .map(Organization::id)
                .noneMatch(member -> !member.equals(context.self().id()) && epoch.isParty(parties, member))) {
            throw CardRestrictions.paused("The patient has restricted sharing, and no other party keeps this"
                    + " claim, so nobody could countersign the change. Send it again after the pause.");
        }
        return audience;
    }
}

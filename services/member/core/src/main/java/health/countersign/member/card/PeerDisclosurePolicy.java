package health.countersign.member.card;

import health.countersign.domain.CardId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.ledger.LockedCardFinder;
import health.countersign.store.proposal.ProposalTable;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Applies the patient's restrictions and this organization's locks to the data that it discloses outside the card's
 * encryption: citations, visit searches, patient queries and emergency access.
 */
public record PeerDisclosurePolicy(LocalMember self, SqlSession session, Instant now) {
    /** The error code for a request by an organization with which the patient does not share the card. */
    public static final String RESTRICTED = "sharing-restricted";

    /** Returns the 403 error with the code {@link #RESTRICTED}. */
    public static ProblemException restricted() {
        return new ProblemException(
                403,
                RESTRICTED,
                "Patient has restricted sharing",
                "The patient does not share this card with the requesting organization, not even in an emergency."
                        + " Only the patient can lift this restriction, at one of the card's parties.");
    }

    /** Returns whether the patient has excluded the organization from the card, or has opted out of sharing. */
    public boolean isRestrictedFor(CardId card, OrganizationId requester) {
        return CardRestrictions.forAuthor(session, card, now, Set.of()).applyTo(requester);
    }

    /**
     * Checks that this organization may disclose data of a card to the requester.
     *
     * @throws ProblemException with status 403 if the patient has excluded the requester, or has opted out and the
     *     requester is a party; with status 404 if the requester is not a party for any other reason
     */
    public void requireShared(CardId card, OrganizationId requester) {
        boolean shares = self.shares(session, card, requester);
        if (!requester.equals(self.id()) && self.visibleParties(session, card).isPresent()) {
            // An exclusion is published in a header, so the error tells a removed party nothing new.
            CardRestrictions restrictions = CardRestrictions.forAuthor(session, card, now, Set.of());
            if (shares ? restrictions.applyTo(requester) : restrictions.excludes(requester)) {
                throw restricted();
            }
        }
        if (!shares) {
            throw Problems.notFound();
        }
    }

    /** Returns whether this organization's own copy of the card is locked. */
    public boolean isLocked(CardId card) {
        return new LockedCardFinder(session, self.id(), now).of(card).isPresent();
    }

    /** Returns whether a change is on a locked card and was written by another organization. */
    public boolean isLocked(Header header) {
        return !header.author().equals(self.id()) && isLocked(header.card());
    }

    /** Returns whether a version is restricted, or a label has since restricted or emptied its entry. */
    public boolean isConfidential(Header header, EntryVersion version) {
        // An entry has no current version here if a restricted version that is withheld has replaced it.
        return header.audience().isPresent()
                || isLabeled(version)
                || new EntryTable(session)
                        .current(header.card(), Optional.of(version.type()), version.id())
                        .map(current -> !current.change().equals(version.change())
                                && (isLabeled(current) || isEmptied(current)))
                        .orElse(true);
    }

    /** Returns whether any fields of a committed version of an entry may be disclosed. */
    public boolean mayDisclose(EntryVersion version) {
        return mayDisclose(
                new ProposalTable(session)
                        .proposal(version.change())
                        .orElseThrow()
                        .header(),
                version);
    }

    /** Works like {@link #mayDisclose(EntryVersion)}, given the header of the change that wrote the version. */
    public boolean mayDisclose(Header header, EntryVersion version) {
        return !isLocked(header) && !isConfidential(header, version);
    }

    /** A Location cannot have a label, so a label on its only users empties it. */
    private static boolean isEmptied(EntryVersion version) {
        return version.type().equals("Location") && ConfidentialityCodes.isEmptied(FhirJsonCodec.read(version.body()));
    }

    private boolean isLabeled(EntryVersion version) {
        return version.section() == Section.MEDICAL
                && SecurityLabels.of(FhirJsonCodec.read(version.body())).isPresent();
    }
}

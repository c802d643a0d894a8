package health.countersign.member.admission;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Handover;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.domain.SharingTerm;
import health.countersign.domain.SiteId;
import health.countersign.fhir.identity.IdentityDecision;
import health.countersign.fhir.identity.PatientIdentityComparator;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.card.HandoverCause;
import health.countersign.member.card.PartyHistory;
import health.countersign.member.card.PeerDisclosurePolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.party.PlannedHandover;
import health.countersign.member.profile.OfficeFinder;
import health.countersign.member.restriction.RestrictionChangeProposer;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.member.submit.SiteAdmissionPlanner;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.RemoteMatch;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.SiteCardTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides another provider's {@link AdmissionRequest} at a party of the requested card. */
public record AdmissionPlanner(LocalMember self, SqlSession session, Instant now) {
    /** The error code for a match that is not close enough, or that lacks the attested consent. */
    public static final String REFUSED = "admission-refused";

    /**
     * Returns the handover that admits the provider and its offices, or empty if the provider is a party already.
     *
     * @throws ProblemException 404 if the card does not match or the patient has restricted it, 409 {@value #REFUSED}
     *     if a person must decide or the Patients contradict each other, or 503 if the request must be repeated
     */
    public Optional<Submission> plan(AdmissionRequest request, OrganizationId requester) {
        Epoch epoch = self.epoch();
        CardId card = request.card();
        new TreatmentMatcher(self, session, now).requireReady(request.query(), requester);
        Parties parties = partiesOf(card);
        if (epoch.isParty(parties, requester)) {
            return Optional.empty();
        }
        requireAdmissible(request, requester, parties);
        return Optional.of(
                CardHandoverRequestParser.submission(self, session, card, handover(request, requester, parties)));
    }

    /**
     * Returns the change that admits one of this organization's sites to a card of which this organization is a party.
     * If the card lacks the site's offices, returns the handover that adds them, and the request must be repeated.
     * Returns empty if the admission is pending or committed. It fails like {@link #plan}.
     */
    Optional<Submission> planForSite(AdmissionRequest request, SiteId site) {
        CardId card = request.card();
        SiteAdmissionPlanner admissions = new SiteAdmissionPlanner(session, card);
        if (admissions.isPending(site) || new SiteCardTable(session).isAdmitted(site, card)) {
            return Optional.empty();
        }
        Parties parties = partiesOf(card);
        requireAdmissible(request, self.id(), parties);
        PlannedHandover offices = handover(request, self.id(), parties);
        return Optional.of(
                offices.handover().parties().equals(self.epoch().members(parties))
                        ? admissions.admit(site, request.query().card(), reason(request, self.id()))
                        : CardHandoverRequestParser.submission(self, session, card, offices));
    }

    private Parties partiesOf(CardId card) {
        return new CardTable(session)
                .parties(card)
                .filter(current -> self.isAmong(current) && self.writes(Section.IDENTITY))
                .orElseThrow(Problems::notFound);
    }

    private void requireAdmissible(AdmissionRequest request, OrganizationId requester, Parties parties) {
        CardId card = request.card();
        TreatmentMatcher matcher = new TreatmentMatcher(self, session, now);
        if (!matcher.hasIdentity(card) || RestrictionChangeProposer.hasPendingHandover(session, card)) {
            throw Problems.unavailable("The card is still arriving, or its parties are changing. Try again shortly.");
        }
        RemoteMatch match = matcher.find(request.query(), requester).disclosed().stream()
                .filter(found -> found.other().equals(card))
                .findFirst()
                .orElseThrow(Problems::notFound);
        findObjection(request, match, requester, parties).ifPresent(objection -> {
            throw new ProblemException(409, REFUSED, "Admission refused", objection);
        });
    }

    private Optional<String> findObjection(
            AdmissionRequest request, RemoteMatch match, OrganizationId requester, Parties parties) {
        Epoch epoch = self.epoch();
        if (CardRestrictions.forAuthor(session, request.query().card(), now, Set.of())
                .pause(epoch, parties)) {
            return Optional.of("The patient does not share her card at the requester with a party of this card.");
        }
        if (epoch.sharing().equals(Optional.of(SharingTerm.CONSENT)) && !(request.confirmed() && request.consent())) {
            return Optional.of("A person must attest the patient's consent.");
        }
        if (!request.confirmed()) {
            return Optional.of("A person must confirm that the card belongs to the patient.")
                    .filter(_ -> !match.certain() || wasRemoved(request, requester));
        }
        ResourceRepository resources = new ResourceRepository(session);
        return resources.ofCard(request.card(), "Patient").stream()
                .map(patient -> PatientIdentityComparator.compare(
                        resources.tree(patient), request.query().demographics().patient()))
                .filter(IdentityDecision::contradicts)
                .findFirst()
                .map(decision -> "The Patients contradict each other. " + decision.describeDiscrepancies()
                        + " Correct the wrong Patient, or ask a party for a handover.");
    }

    /** A removal stands until the patient registers with the provider again. */
    private boolean wasRemoved(AdmissionRequest request, OrganizationId requester) {
        if (requester.equals(self.id())) {
            return new SiteCardTable(session)
                    .find(request.query().site().orElseThrow(), request.card())
                    .isPresent();
        }
        long registered = new PartyHistory(self, session, request.query().card()).openingHeight();
        return new PartyHistory(self, session, request.card())
                .lastStepOf(requester)
                .filter(step -> step.height() >= registered && !step.is(HandoverCause.Kind.RESCUE))
                .isPresent();
    }

    private PlannedHandover handover(AdmissionRequest request, OrganizationId requester, Parties parties) {
        Epoch epoch = self.epoch();
        CardId own = request.query().card();
        PeerDisclosurePolicy policy = new PeerDisclosurePolicy(self, session, now);
        Set<CardId> linked = new LinkedCardFinder(session).of(request.card());
        List<OrganizationId> added = new ArrayList<>(List.of(requester));
        new OfficeFinder(epoch, session)
                        .officesOf(
                                new Participant(requester, request.query().site()),
                                epoch.members(
                                        new CardTable(session).parties(own).orElseThrow()))
                        .stream()
                        .filter(office -> linked.stream().noneMatch(card -> policy.isRestrictedFor(card, office)))
                        .forEach(added::add);
        return new PlannedHandover(
                new Handover(epoch.members(epoch.withReaders(parties, added)), true),
                new HandoverCause(HandoverCause.Kind.ADMISSION, Optional.of(own)),
                reason(request, requester));
    }

    private static String reason(AdmissionRequest request, OrganizationId requester) {
        return "%s treats the patient%s"
                .formatted(
                        new Participant(requester, request.query().site()),
                        request.consent() ? ", and attests her consent" : "");
    }
}

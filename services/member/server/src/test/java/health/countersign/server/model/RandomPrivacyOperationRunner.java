package health.countersign.server.model;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Handover;
import health.countersign.domain.OrganizationId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.GuardianConsent;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.server.model.ReadAccessReferenceModel.Card;
import health.countersign.server.model.ReadAccessReferenceModel.Result;
import health.countersign.store.content.Content;
import health.countersign.store.entry.EntryTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Applies a patient's random privacy choices to both the real implementation and the reference model, and tries to
 * write and share her record afterward. Each operation returns its description for failure messages.
 */
record RandomPrivacyOperationRunner(RandomOperationRunner base) {

    String next() {
        List<Card> open =
                base.model().cards.stream().filter(card -> !card.erased).toList();
        if (open.isEmpty()) {
            return base.next();
        }
        Card card = base.pick(open);
        String organization = base.pick(ConsortiumDriver.ORGANIZATIONS);
        int dice = base.random().nextInt(100);
        if (dice < 30) {
            return dice < 22 ? toggleExclusion(card, organization) : toggleOptOut(card);
        }
        if (dice < 52) {
            return dice < 44 ? toggleNaming(card, organization) : toggleGuardian(card);
        }
        return dice < 62 ? handOver(card, organization) : writeResult(card, dice < 88);
    }

    private String toggleExclusion(Card card, String candidate) {
        String organization = card.excluded.isEmpty() ? candidate : base.pick(card.excluded);
        boolean active = !card.excluded.contains(organization);
        String outcome = write(card, RestrictionFixtures.exclusion(status(active), organization), organization);
        assertThat(outcome)
                .as("a patient can always restrict sharing, and reverse that")
                .isEmpty();
        toggle(card.excluded, organization);
        return "%s of %s on %s".formatted(active ? "exclusion" : "end of exclusion", organization, card);
    }

    private String toggleOptOut(Card card) {
        card.optedOut = !card.optedOut;
        assertThat(write(card, RestrictionFixtures.optOut(status(card.optedOut)), ""))
                .isEmpty();
        return "%s on %s".formatted(card.optedOut ? "opt-out" : "end of opt-out", card);
    }

    private String toggleNaming(Card card, String organization) {
        boolean active = !card.named.contains(organization);
        String outcome = write(card, RestrictionFixtures.naming(status(active), organization, "R"), organization);
        requireOutcome(card, outcome, active && card.restricts(organization));
        if (outcome.isEmpty()) {
            toggle(card.named, organization);
        }
        return "%s %s on %s %s".formatted(active ? "names" : "stops naming", organization, card, outcome);
    }

    private String toggleGuardian(Card card) {
        card.guardianAllowed = !card.guardianAllowed;
        Content.Entry naming = RestrictionFixtures.naming(status(card.guardianAllowed), ConsortiumDriver.GUARDIAN, "R");
        assertThat(write(
                        card,
                        RandomOperationRunner.replace(naming, MemberReferenceResolver.SYSTEM, GuardianConsent.SYSTEM),
                        ""))
                .isEmpty();
        return "guardian on %s: %s".formatted(card, status(card.guardianAllowed));
    }

    /** Hands the card over to all organizations except one. */
    private String handOver(Card card, String leftOut) {
        List<String> parties = ConsortiumDriver.ORGANIZATIONS.stream()
                .filter(party -> !party.equals(leftOut))
                .toList();
        String author = base.pick(card.parties);
        Submission handover = CardHandoverRequestParser.submission(
                base.driver().consortium().member(author).self(),
                card.id,
                "",
                new Handover(parties.stream().map(OrganizationId::new).toList(), true));
        String outcome = base.driver().tryCommit(author, handover);
        requireOutcome(
                card,
                outcome,
                parties.stream()
                        .anyMatch(party ->
                                card.excluded.contains(party) || (card.optedOut && !card.parties.contains(party))));
        if (outcome.isEmpty()) {
            base.model().handOver(card, parties, true);
        }
        return "%s hands %s to %s %s".formatted(author, card.label, parties, outcome);
    }

    private String writeResult(Card card, boolean restricted) {
        Result result = new Result("result" + base.model().results.size(), card, base.pick(card.parties));
        result.restricted = restricted;
        Content.Entry entry = new Content.Entry(
                "Observation", result.id, Bytes.of(FhirJsonCodec.bytes(RandomOperationRunner.observation(result))));
        String outcome = base.driver().tryCommit(result.author, InMemoryConsortium.change(card.id, entry));
        requireOutcome(card, outcome, card.parties.stream().anyMatch(card::restricts));
        if (outcome.isEmpty()) {
            base.model().results.add(result);
        }
        return "%s writes %s, restricted: %s %s".formatted(result.author, result, restricted, outcome);
    }

    /**
     * Asserts that a change was rejected if the card's own restrictions forbid it. Otherwise, it may be rejected only
     * if the card has been linked, because the card may then have copies of another card's restrictions.
     */
    private void requireOutcome(Card card, String outcome, boolean forbidden) {
        if (forbidden || base.model().everLinked(card).size() == 1) {
            assertThat(outcome.isEmpty())
                    .as("change of %s is accepted: %s", card, outcome)
                    .isEqualTo(!forbidden);
        }
        assertThat(outcome).isIn("", "sharing-paused", "restriction-violated");
    }

    /** Writes a Consent at a party other than the given one. Returns the error code, or an empty string. */
    private String write(Card card, Content.Entry template, String notAt) {
        String author = base.pick(
                card.parties.stream().filter(party -> !party.equals(notAt)).toList());
        Content.Entry consent = RandomOperationRunner.replace(template, "Patient/p1", "Patient/" + card.patientId);
        Optional<ChangeId> version = base.driver()
                .consortium()
                .member(author)
                .read(session -> new EntryTable(session).current(card.id, Optional.of("Consent"), consent.id()))
                .map(EntryTable.EntryVersion::change);
        return base.driver()
                .tryCommit(author, InMemoryConsortium.change(card.id, Map.of(consent.name(), version), consent));
    }

    private static void toggle(Set<String> set, String element) {
        if (!set.remove(element)) {
            set.add(element);
        }
    }

    private static String status(boolean active) {
        return active ? "active" : "inactive";
    }
}

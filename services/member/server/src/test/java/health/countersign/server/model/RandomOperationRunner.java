package health.countersign.server.model;

import static health.countersign.server.model.ConsortiumDriver.ORGANIZATIONS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Handover;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.emergency.EmergencyAccessGrant;
import health.countersign.member.erasure.LinkedCardErasureService;
import health.countersign.member.link.LinkedCardPartyChangePropagator;
import health.countersign.member.link.SamePatientDecisionPlanner;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.ProblemException;
import health.countersign.server.model.ReadAccessReferenceModel.Card;
import health.countersign.server.model.ReadAccessReferenceModel.Link;
import health.countersign.server.model.ReadAccessReferenceModel.Result;
import health.countersign.store.content.Content;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.SamePatientDecision;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Applies random operations, such as links and erasures, to both the real implementation and the reference model. Each
 * operation returns its description for failure messages.
 */
record RandomOperationRunner(Random random, ReadAccessReferenceModel model, ConsortiumDriver driver) {
    private static final String PERSON = "\"gender\":\"%s\",\"birthDate\":\"%s\",\"name\":[{\"family\":\"%s\"}]";
    private static final Map<String, String> DEMOGRAPHICS = Map.of(
            "Ines", PERSON.formatted("female", "1967-05-14", "Valtari"),
            "Omar", PERSON.formatted("male", "1994-10-02", "Brekke"));

    /**
     * Creates three cards for one patient and two for another. Later operations can link each card to the next one. A
     * link between the third and fourth cards would wrongly join the two patients.
     */
    void register() {
        for (String person : List.of("Ines", "Ines", "Ines", "Omar", "Omar")) {
            Card card = new Card(person + model.cards.size(), person);
            card.parties.addAll(randomParties());
            Parties parties =
                    Parties.of(card.parties.stream().map(OrganizationId::new).toList());
            driver.commit(pick(card.parties), InMemoryConsortium.opening(card.id, parties, patient(card)));
            if (!model.cards.isEmpty()) {
                model.links.add(new Link(model.cards.get(model.cards.size() - 1), card));
            }
            model.cards.add(card);
            writeResult(card);
        }
    }

    /** Applies one operation. {@link RandomPrivacyOperationRunner} covers the records that have a restriction. */
    String next() {
        List<Card> open = model.cards.stream()
                .filter(card -> !card.erased && isUnrestricted(card))
                .toList();
        int dice = random.nextInt(100);
        if (open.isEmpty() || dice < 10) {
            return reimport(pick(model.cards));
        }
        Card card = pick(open);
        if (dice < 45) {
            Link link = pick(model.links);
            return isUnrestricted(link.one) && isUnrestricted(link.other)
                    ? decide(link, dice < 38 ? SamePatientDecision.SAME : SamePatientDecision.DIFFERENT)
                    : writeResult(card);
        }
        if (dice < 63) {
            return dice < 59 ? toggleConsent(card) : openInEmergency(card);
        }
        if (dice < 79) {
            return dice < 73 ? handOver(card) : erase(card, dice < 77 ? Section.MEDICAL : Section.IDENTITY);
        }
        return writeResult(card);
    }

    private boolean isUnrestricted(Card card) {
        return model.everLinked(card).stream()
                .allMatch(each -> driver.restrictions(each.id).all().isEmpty());
    }

    private String writeResult(Card card) {
        Result result = new Result("result" + model.results.size(), card, pick(card.parties));
        assertThat(driver.sendBundle(result.author, List.of(observation(result))))
                .as("new care is accepted")
                .isEqualTo(1);
        model.results.add(result);
        return result.author + " writes " + result;
    }

    private String decide(Link link, SamePatientDecision decision) {
        String organization = pick(
                link.one.parties.stream().filter(link.other.parties::contains).toList());
        MemberNode node = driver.consortium().member(organization);
        String step = "%s decides %s about %s and %s".formatted(organization, decision, link.one, link.other);
        try {
            node.read(session -> new SamePatientDecisionPlanner(node.self(), session)
                            .decide(link.one.id, link.other.id, decision))
                    .forEach(change -> driver.commit(organization, change));
        } catch (ProblemException refused) {
            assertThat(refused.problem().code()).isIn("card-erased", "link-needs-another-party");
            return step + ": " + refused.problem().code();
        }
        if (decision == SamePatientDecision.SAME) {
            link.statedBy.add(organization);
        } else {
            link.statedBy.clear();
        }
        return step;
    }

    private String toggleConsent(Card card) {
        String reader = card.consentReaders.isEmpty() ? outsider(card) : pick(card.consentReaders);
        boolean active = !card.consentReaders.remove(reader) && card.consentReaders.add(reader);
        String author = pick(card.parties);
        Content.Entry template = InMemoryConsortium.consent(active ? "active" : "inactive", reader);
        Content.Entry consent = replace(template, "Patient/p1", "Patient/" + card.patientId);
        Optional<ChangeId> base = driver.consortium()
                .member(author)
                .read(session -> new EntryTable(session).current(card.id, Optional.of("Consent"), consent.id()))
                .map(EntryTable.EntryVersion::change);
        driver.commit(author, InMemoryConsortium.change(card.id, Map.of(consent.name(), base), consent));
        return "%s %s the consent for %s on %s".formatted(author, active ? "gives" : "ends", reader, card);
    }

    /** Grants emergency access to an organization that is not a party of the card. */
    private String openInEmergency(Card card) {
        String reader = outsider(card);
        EmergencyAccessGrant emergency =
                new EmergencyAccessGrant(new OrganizationId(reader), "unconscious", InMemoryConsortium.NOW);
        driver.commit(pick(card.parties), emergency.submission(card.id, card.patientId));
        card.emergencyReaders.add(reader);
        return reader + " opens " + card + " in an emergency";
    }

    private String handOver(Card card) {
        String author = pick(card.parties);
        MemberNode node = driver.consortium().member(author);
        List<String> parties = randomParties();
        boolean history = random.nextBoolean();
        String step = "%s hands %s to %s, history %s".formatted(author, card, parties, history);
        byte[] body =
                JsonObject.of("parties", parties, "history", history).encode().getBytes(UTF_8);
        Submission own = CardHandoverRequestParser.read(node.self(), card.id, body);
        List<Submission> linked =
                node.read(session -> new LinkedCardPartyChangePropagator(node.self(), session).of(own));
        for (Submission handover :
                Stream.concat(Stream.of(own), linked.stream()).toList()) {
            Card target = model.card(handover.card());
            assertThat(model.linked(card)).as("cards that are handed over").contains(target);
            if (target.parties.contains(author)) {
                driver.commit(author, handover);
                applyHandover(target, handover.handover().orElseThrow(), parties, history);
            }
        }
        return step;
    }

    private void applyHandover(Card card, Handover handover, List<String> requested, boolean history) {
        List<String> next =
                handover.parties().stream().map(OrganizationId::value).toList();
        assertThat(next)
                .containsAll(requested)
                .allMatch(party -> requested.contains(party) || card.parties.contains(party));
        model.handOver(card, next, history);
    }

    private String erase(Card card, Section section) {
        String author = pick(card.parties);
        MemberNode node = driver.consortium().member(author);
        Set<Card> person = model.linked(card);
        LinkedCardErasureService.ErasureProposals erasureProposals = node.write(session ->
                new LinkedCardErasureService(node.self(), session).propose(card.id, section, InMemoryConsortium.NOW));
        List<Card> erased = erasureProposals.erasures().stream()
                .map(erasure -> model.card(erasure.card()))
                .toList();
        assertThat(person).as("cards that may be erased").containsAll(erased);
        if (!erased.containsAll(person)) {
            assertThat(erasureProposals.report().toString())
                    .as("report of an erasure of %s that covers only %s", person, erased)
                    .containsAnyOf("not-erased", "linked-card-unavailable", "link-unconfirmed");
        }
        erasureProposals.erasures().forEach(erasure -> driver.commit(MemberNode.decode(erasure)));
        model.results(Set.copyOf(erased)).forEach(result -> result.erased = true);
        erased.forEach(each -> each.erased = section == Section.IDENTITY);
        return "%s erases %s of %s, and then %s".formatted(author, section, erased, reimport(pick(erased)));
    }

    /** Resends everything that one organization ever wrote about a card, as a nightly export does. */
    private String reimport(Card card) {
        List<Result> all =
                model.results.stream().filter(result -> result.card == card).toList();
        String sender = pick(all).author;
        if (!card.erased && (!card.parties.contains(sender) || !isUnrestricted(card))) {
            return sender + " no longer exports " + card;
        }
        List<JsonNode> export = new ArrayList<>(List.of(patient(card).resource()));
        all.stream()
                .filter(result -> result.author.equals(sender))
                .map(RandomOperationRunner::observation)
                .forEach(export::add);
        driver.sendBundle(sender, export);
        return sender + " imports " + card + " again";
    }

    private static Content.Entry patient(Card card) {
        String identifier = "\"identifier\":[{\"system\":\"urn:example:%1$s\",\"value\":\"MRN-%1$s\"}],";
        return InMemoryConsortium.entry(
                "Patient", card.patientId, identifier.formatted(card.label) + DEMOGRAPHICS.get(card.person));
    }

    static JsonNode observation(Result result) {
        Content.Entry entry =
                InMemoryConsortium.entry("Observation", result.id, """
                "status":"final","code":{"text":"%s"},"subject":{"reference":"Patient/%s"}\
                """.formatted(result.label, result.card.patientId));
        return (result.restricted ? RestrictionFixtures.labeled("R", entry) : entry).resource();
    }

    static Content.Entry replace(Content.Entry entry, String text, String replacement) {
        String body = new String(entry.body().array(), UTF_8).replace(text, replacement);
        return new Content.Entry(entry.type(), entry.id(), Bytes.of(body.getBytes(UTF_8)));
    }

    /**
     * Returns two of the three organizations at random. A card needs two parties, because a change needs an author and
     * a reviewer.
     */
    private List<String> randomParties() {
        Set<String> parties = new TreeSet<>(ORGANIZATIONS);
        parties.remove(pick(ORGANIZATIONS));
        return List.copyOf(parties);
    }

    /**
     * Returns an organization that is not a party of the card. If all organizations are parties, returns the first one.
     */
    private String outsider(Card card) {
        return ORGANIZATIONS.stream()
                .filter(organization -> !card.parties.contains(organization))
                .findFirst()
                .orElse(ORGANIZATIONS.get(0));
    }

    <T> T pick(Collection<T> choices) {
        return List.copyOf(choices).get(random.nextInt(choices.size()));
    }
}

package health.countersign.ledger;

import static health.countersign.ledger.LedgerConsortiumFixture.BILLING;
import static health.countersign.ledger.LedgerConsortiumFixture.CLINIC;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_A;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_B;
import static health.countersign.ledger.LedgerConsortiumFixture.INSURER;
import static health.countersign.ledger.LedgerConsortiumFixture.PHARMACY;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.Relationship;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import health.countersign.domain.TouchKey;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Builds valid and forged changes for each rule of {@code relationships}, for the tests of all verifiers. */
public final class RelationshipLaneFixture {
    private static final Relationship INSURED = new Relationship(HOSPITAL_A, Optional.of(INSURER));
    private static final Relationship RIVAL = new Relationship(HOSPITAL_B, Optional.of(INSURER));
    private static final TouchKey CLAIM = new TouchKey("a".repeat(32));
    private static final TouchKey OLDER_CLAIM = new TouchKey("b".repeat(32));
    private static final TouchKey PATIENT = new TouchKey("c".repeat(32));

    private final CardId card;
    private final TestLaneBuilder lane;
    private final Map<ChangeId, String> flaws = new LinkedHashMap<>();

    /** Creates a fixture for a card of lane 1. The lane must have only its genesis. */
    public RelationshipLaneFixture(CardId card, TestLaneBuilder lane) {
        this.card = card;
        this.lane = lane;
    }

    /** Adds each change in a batch of its own, and returns the codes of the forged changes, in ledger order. */
    public Map<ChangeId, String> addHistory() {
        Header opening = lane.epoch().opening(card, Parties.ALL, HOSPITAL_A);
        lane.add(lane.epoch().endorsed(opening));
        addChangesBeforeTheFeature();
        lane.enter(lane.epoch().amend().agreed());
        addSignatureCases();
        addFormCases();
        addBaseCases();
        addSectionKeyCases();
        lane.add(lane.epoch().endorsed(lane.epoch().handover(opening, CLINIC, BILLING, CLINIC, HOSPITAL_A)));
        addFormerPartyCases();
        lane.enter(lane.epoch().amend().without(HOSPITAL_B).agreed());
        claim(BILLING, RIVAL).approvedBy(INSURER).accept();
        claim(INSURER, RIVAL).approvedBy(CLINIC).accept();
        claim(BILLING, RIVAL).approvedBy(HOSPITAL_B, INSURER).reject("answers");
        return flaws;
    }

    private void addChangesBeforeTheFeature() {
        Set<Role> all = Set.of(Role.BILLING, Role.INSURANCE, Role.MEDICAL);
        SectionAccessRules identity =
                lane.epoch().epoch().document().terms(Section.IDENTITY).orElseThrow();
        SectionAccessRules terms = new SectionAccessRules(Set.of(Role.BILLING), all, identity.policy());
        String[] features = RestrictedLaneFixture.featuresBeforeRelationships().toArray(String[]::new);
        lane.enter(lane.epoch().amend().features(features).agreed());
        lane.enter(lane.epoch()
                .amend()
                .features(features)
                .terms(Section.BILLING, terms)
                .terms(Section.INSURANCE, terms)
                .agreed());
        new Draft(HOSPITAL_A, Section.IDENTITY, PATIENT)
                .approvedBy(CLINIC, BILLING)
                .accept();
        new Draft(HOSPITAL_A, Section.BILLING, OLDER_CLAIM, structural("keys|billing"))
                .touching(selfPay(HOSPITAL_B).touchKey(card))
                .approvedBy(CLINIC, BILLING)
                .accept();
        claim(BILLING, INSURED).approvedBy(HOSPITAL_A, INSURER).reject("form");
    }

    private void addSignatureCases() {
        claim(BILLING, INSURED).touching(CLAIM).approvedBy(HOSPITAL_A, INSURER).accept();
        claim(HOSPITAL_B, RIVAL).approvedBy(INSURER).accept();
        claim(CLINIC, selfPay(CLINIC)).approvedBy(HOSPITAL_A).accept();
        claim(BILLING, INSURED)
                .readBy(BILLING, INSURER)
                .approvedBy(HOSPITAL_A, INSURER)
                .accept();
        claim(BILLING, INSURED).approvedBy(HOSPITAL_A, INSURER, CLINIC).reject("answers");
        claim(CLINIC, INSURED).approvedBy(INSURER).reject("quorum");
        claim(BILLING, INSURED).approvedBy(HOSPITAL_A).reject("quorum");
        claim(CLINIC, selfPay(CLINIC)).readBy(BILLING, CLINIC).reject("quorum");
        claim(CLINIC, selfPay(CLINIC)).reject("quorum");
    }

    private void addFormCases() {
        for (TouchKey key : List.of(INSURED.touchKey(card), structural("card"), structural("erasure|consent"))) {
            claim(HOSPITAL_B, RIVAL).touching(key).approvedBy(INSURER).reject("form");
        }
        Draft withoutKey = claim(HOSPITAL_B, RIVAL).touching(PATIENT).approvedBy(INSURER);
        withoutKey.keys.remove(RIVAL.touchKey(card));
        withoutKey.reject("form");
        claim(CLINIC, new Relationship(CLINIC, Optional.of(PHARMACY)))
                .approvedBy(BILLING)
                .reject("form");
        new Draft(BILLING, Section.BILLING, OLDER_CLAIM)
                .approvedBy(CLINIC, INSURER)
                .reject("form");
        new Draft(BILLING, Section.INSURANCE, structural("keys|insurance"))
                .readBy(BILLING, INSURER)
                .approvedBy(CLINIC, INSURER)
                .reject("form");
        new Draft(CLINIC, Section.IDENTITY, INSURED.touchKey(card))
                .approvedBy(HOSPITAL_B, BILLING)
                .reject("form");
        CardId directory = CardId.directoryOf(CLINIC);
        lane.add(lane.epoch().endorsed(lane.epoch().opening(directory, Parties.ALL, CLINIC)));
        RelationshipLaneFixture ofClinic = new RelationshipLaneFixture(directory, lane);
        ofClinic.claim(HOSPITAL_B, RIVAL).approvedBy(INSURER).reject("author");
        flaws.putAll(ofClinic.flaws);
    }

    private void addBaseCases() {
        claim(HOSPITAL_B, RIVAL).touching(CLAIM).approvedBy(INSURER).reject("relationship");
        claim(HOSPITAL_A, selfPay(HOSPITAL_A))
                .touching(CLAIM)
                .approvedBy(CLINIC)
                .reject("relationship");
        claim(HOSPITAL_B, RIVAL).touching(OLDER_CLAIM).approvedBy(INSURER).reject("relationship");
        claim(HOSPITAL_A, INSURED).touching(PATIENT).approvedBy(INSURER).reject("relationship");
        new Draft(CLINIC, Section.IDENTITY, CLAIM)
                .approvedBy(HOSPITAL_B, BILLING)
                .reject("relationship");
        claim(BILLING, INSURED)
                .touching(CLAIM, OLDER_CLAIM)
                .approvedBy(HOSPITAL_A, INSURER)
                .accept();
    }

    private void addSectionKeyCases() {
        Draft response = claim(INSURER, INSURED).approvedBy(HOSPITAL_A);
        response.fields.put("section", Section.INSURANCE.wire());
        response.accept();
        Draft erasure = new Draft(BILLING, Section.INSURANCE, structural("erasure|insurance"));
        erasure.fields.putAll(Map.of("v", 2L, "erasure", Map.of("card", false, "others", List.of())));
        erasure.approvedBy(CLINIC, HOSPITAL_A, HOSPITAL_B, INSURER).accept();
        Draft coverage = new Draft(BILLING, Section.INSURANCE, new TouchKey("d".repeat(32)));
        coverage.approvedBy(CLINIC, INSURER).reject("section-keys");
        coverage.touching(structural("keys|insurance")).accept();
    }

    private void addFormerPartyCases() {
        claim(INSURER, INSURED).touching(CLAIM).approvedBy(HOSPITAL_A).accept();
        claim(HOSPITAL_B, RIVAL).approvedBy(INSURER).accept();
        claim(HOSPITAL_B, selfPay(HOSPITAL_B)).approvedBy(CLINIC).reject("relationship");
        claim(HOSPITAL_B, new Relationship(HOSPITAL_B, Optional.of(CLINIC)))
                .approvedBy(CLINIC)
                .reject("relationship");
        claim(CLINIC, selfPay(CLINIC)).approvedBy(HOSPITAL_B).reject("answers");
    }

    private static Relationship selfPay(OrganizationId provider) {
        return new Relationship(provider, Optional.empty());
    }

    private TouchKey structural(String name) {
        return TouchKey.structural(card, name);
    }

    /** Returns a billing change whose audience is its author, the provider and the payer. */
    private Draft claim(OrganizationId author, Relationship relationship) {
        Draft draft = new Draft(author, Section.BILLING, relationship.touchKey(card));
        Map<String, Object> sides = new HashMap<>();
        sides.put("provider", relationship.provider().value());
        sides.put("payer", relationship.payer().map(OrganizationId::value).orElse(null));
        draft.fields.putAll(Map.of("v", 4L, "relationship", sides));
        return draft.readBy(
                Stream.concat(Stream.of(author), relationship.sides().stream()).toArray(OrganizationId[]::new));
    }

    /** A change that is based on the card's current state. */
    private final class Draft {
        private final OrganizationId author;
        private final Map<String, Object> fields = new HashMap<>();
        private final SortedSet<TouchKey> keys = new TreeSet<>();
        private List<OrganizationId> approvers = List.of();

        Draft(OrganizationId author, Section section, TouchKey... touched) {
            this.author = author;
            fields.put("section", section.wire());
            keys.addAll(List.of(touched));
        }

        Draft touching(TouchKey... touched) {
            keys.addAll(List.of(touched));
            return this;
        }

        Draft readBy(OrganizationId... members) {
            Map<String, Object> audience = new HashMap<>(RestrictedLaneFixture.audience());
            audience.put("level", "N");
            audience.put(
                    "members",
                    Stream.of(members)
                            .map(OrganizationId::value)
                            .distinct()
                            .sorted()
                            .toList());
            fields.put("audience", audience);
            fields.putIfAbsent("v", 3L);
            return this;
        }

        Draft approvedBy(OrganizationId... members) {
            approvers = Stream.of(members).sorted().toList();
            return this;
        }

        void accept() {
            lane.add(signed());
        }

        void reject(String code) {
            EndorsedChange change = signed();
            RestrictedLaneFixture.addUnchecked(lane, change);
            flaws.put(change.id(), code);
        }

        private EndorsedChange signed() {
            TestEpoch epoch = lane.epoch();
            Parties parties = lane.state().parties(card).orElseThrow();
            Map<String, Object> tree = epoch.addition(card, parties, author).tree();
            tree.putAll(fields);
            tree.put("touches", keys.stream().map(this::touch).toList());
            Proposal proposal = epoch.proposal(Header.of(tree));
            List<Approval> approvals =
                    approvers.stream().map(id -> epoch.approval(proposal, id)).toList();
            return new EndorsedChange(proposal, approvals, List.of());
        }

        private List<String> touch(TouchKey key) {
            Optional<ChangeId> base = lane.state().current(card, key);
            return Arrays.asList(key.hex(), base.map(ChangeId::hex).orElse(null));
        }
    }
}

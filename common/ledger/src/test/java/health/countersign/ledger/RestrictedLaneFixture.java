package health.countersign.ledger;

import static health.countersign.ledger.LedgerConsortiumFixture.CLINIC;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_A;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_B;
import static health.countersign.ledger.TestEpoch.FIRST;

import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.ReviewScope;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import health.countersign.domain.SharingRestriction;
import health.countersign.domain.TouchKey;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;

/** Builds changes with version 3 headers, for the tests of all verifiers. The author is always hospital-a. */
public record RestrictedLaneFixture(CardId card) {
    /** Version 3 of the consortium, with a consent section and all protocol features. */
    public static final TestEpoch WITH_FEATURE = withConsentSection(TestEpoch.SECOND);

    /** Version 3 of the consortium, with a consent section but without the protocol feature {@code restrictions}. */
    public static final TestEpoch WITHOUT_FEATURE = withConsentSection(FIRST.next(FIRST.amend()
            .features("attachments", "consent", "erasure", "groups", "handover", "numbers")
            .agreed()));

    /** The touch key of the Consent that {@link #exclusion} writes. */
    public static final String CONSENT_KEY = "c".repeat(32);

    private static TestEpoch withConsentSection(TestEpoch before) {
        return before.next(before.amend()
                .features(before.epoch().features().toArray(String[]::new))
                .terms(
                        Section.CONSENT,
                        before.epoch().document().terms(Section.IDENTITY).orElseThrow())
                .agreed());
    }

    /** Advances a lane from the founding to the given epoch. */
    public static TestLaneBuilder advance(TestLaneBuilder lane, TestEpoch epoch) {
        epoch.epoch().amendments().forEach(lane::enter);
        return lane;
    }

    /** Adds the changes that start the medical and consent sections of the card. */
    public TestLaneBuilder startSections(TestLaneBuilder lane) {
        for (Section section : List.of(Section.MEDICAL, Section.CONSENT)) {
            String keys = TouchKey.structural(card, TouchKey.keys(section)).hex();
            lane.add(change(Map.of("section", section.wire(), "touches", List.of(Arrays.asList(keys, null)))));
        }
        return lane;
    }

    /** Returns all protocol features except {@code relationships}, with which every claim needs a version 4 header. */
    static List<String> featuresBeforeRelationships() {
        return ProtocolFeature.supportedNames().stream()
                .filter(name -> !name.equals(ProtocolFeature.RELATIONSHIPS.wire()))
                .toList();
    }

    /**
     * Adds a billing section that only billing offices write, and a restricted claim that the hospital wrote, to a lane
     * of {@link #WITHOUT_FEATURE}.
     */
    public TestLaneBuilder addHospitalClaim(TestLaneBuilder lane) {
        return addHospitalClaim(lane, featuresBeforeRelationships());
    }

    private TestLaneBuilder addHospitalClaim(TestLaneBuilder lane, List<String> features) {
        SectionAccessRules medical =
                WITH_FEATURE.epoch().document().terms(Section.MEDICAL).orElseThrow();
        SectionAccessRules billing =
                new SectionAccessRules(Set.of(Role.BILLING), Set.of(Role.BILLING, Role.MEDICAL), medical.policy());
        lane.enter(lane.epoch()
                .amend()
                .features(features.toArray(String[]::new))
                .terms(Section.BILLING, billing)
                .agreed());
        String keys = TouchKey.structural(card, TouchKey.keys(Section.BILLING)).hex();
        return lane.add(claim(lane, "N", keys));
    }

    /**
     * Adds two confidential claims to a lane of {@link #WITHOUT_FEATURE}. The second one lacks a reader's approval.
     *
     * @param enabled whether to enable the protocol feature {@code confidential-claims}
     */
    public TestLaneBuilder addConfidentialClaims(TestLaneBuilder lane, boolean enabled) {
        addHospitalClaim(
                lane,
                featuresBeforeRelationships().stream()
                        .filter(name -> enabled || !name.equals(ProtocolFeature.CONFIDENTIAL_CLAIMS.wire()))
                        .toList());
        return addUnchecked(
                lane, claim(lane, "R", "d".repeat(32)), withHeaderApprovalsOnly(claim(lane, "V", "e".repeat(32))));
    }

    /**
     * Adds a billing change at the level N that no reader has approved to a lane of {@link #WITHOUT_FEATURE}.
     *
     * @param checks whether to enable the protocol feature {@code checks}, which makes the change invalid
     */
    public TestLaneBuilder addUnreadPayment(TestLaneBuilder lane, boolean checks) {
        addHospitalClaim(
                lane,
                featuresBeforeRelationships().stream()
                        .filter(name -> checks || !name.equals(ProtocolFeature.CHECKS.wire()))
                        .toList());
        return addUnchecked(lane, withHeaderApprovalsOnly(claim(lane, "N", "e".repeat(32))));
    }

    /**
     * Adds a valid check and a valid change by its payee. Three invalid changes follow: one that the payer has not
     * approved, a check that another member opens for the payer, and a check with too many parties.
     *
     * @param sameLane any card of the lane
     */
    public static TestLaneBuilder addChecks(TestLaneBuilder lane, CardId sameLane) {
        TestEpoch epoch = lane.epoch();
        int lanes = epoch.epoch().document().lanes();
        List<CardId> checks = LongStream.range(0, 1_000)
                .mapToObj(number -> CardId.checkOf(LedgerConsortiumFixture.INSURER, new UUID(0, number)))
                .filter(check -> check.lane(lanes) == sameLane.lane(lanes))
                .toList();
        OrganizationId office = LedgerConsortiumFixture.BILLING;
        Parties parties = Parties.of(List.of(LedgerConsortiumFixture.INSURER, office, HOSPITAL_A));
        lane.add(epoch.endorsed(epoch.opening(checks.get(0), parties, LedgerConsortiumFixture.INSURER)));
        lane.add(epoch.endorsed(epoch.addition(checks.get(0), parties, office)));
        Proposal withoutPayer = epoch.proposal(epoch.addition(checks.get(0), parties, HOSPITAL_A));
        return addUnchecked(
                lane,
                new EndorsedChange(withoutPayer, List.of(epoch.approval(withoutPayer, office)), List.of()),
                epoch.endorsed(epoch.opening(checks.get(1), parties, HOSPITAL_A)),
                epoch.endorsed(epoch.opening(checks.get(2), Parties.ALL, LedgerConsortiumFixture.INSURER)));
    }

    private EndorsedChange claim(TestLaneBuilder lane, String level, String touch) {
        Map<String, Object> audience = new HashMap<>(audience());
        audience.put("level", level);
        String policy = lane.epoch()
                .epoch()
                .document()
                .terms(Section.BILLING)
                .orElseThrow()
                .policy()
                .text();
        Map<String, Object> tree =
                lane.epoch().addition(card, Parties.ALL, HOSPITAL_A).tree();
        tree.putAll(Map.of("v", 3L, "section", "billing", "audience", audience));
        tree.putAll(Map.of("policy", policy, "touches", List.of(Arrays.asList(touch, null))));
        return lane.epoch().endorsed(Header.of(tree));
    }

    /** Keeps only the approvals of the parties outside the audience, which satisfy the section's policy. */
    public static EndorsedChange withHeaderApprovalsOnly(EndorsedChange change) {
        List<Approval> approvals = change.approvals().stream()
                .filter(approval -> approval.basis() == ReviewScope.HEADER)
                .toList();
        return new EndorsedChange(change.proposal(), approvals, List.of());
    }

    /** Returns a very restricted change that the clinic can read, and hospital-b cannot. */
    public EndorsedChange restricted() {
        return change(Map.of("v", 3L, "section", "medical", "audience", audience()));
    }

    /** Returns the {@code audience} field of {@link #restricted}. */
    public static Map<String, Object> audience() {
        String key = Digest.of(new byte[] {3}).hex();
        return Map.of("level", "V", "members", List.of(CLINIC.value(), HOSPITAL_A.value()), "key", key, "index", key);
    }

    /** Returns a change that excludes hospital-b indefinitely. */
    public EndorsedChange exclusion() {
        Map<String, Object> restriction = Map.of(
                "touch",
                CONSENT_KEY,
                "excluded",
                List.of(HOSPITAL_B.value()),
                "from",
                0L,
                "until",
                SharingRestriction.NO_END.toEpochMilli());
        return change(Map.of(
                "v",
                3L,
                "section",
                "consent",
                "touches",
                List.of(Arrays.asList(CONSENT_KEY, null)),
                "restrictions",
                List.of(restriction)));
    }

    /** Returns a restricted change whose only approval has the given basis. */
    public EndorsedChange approvedOnlyBy(OrganizationId organization, ReviewScope basis) {
        EndorsedChange change = restricted();
        byte[] signed = Approval.signedBytes(change.header().consortium(), change.id(), organization, basis, List.of());
        Approval approval = new Approval(
                change.id(),
                organization,
                basis,
                List.of(),
                FIRST.key(organization, "approval").sign(signed));
        return new EndorsedChange(change.proposal(), List.of(approval), List.of());
    }

    /** Returns an approved change whose header has the given fields instead of the default ones. */
    public EndorsedChange change(Map<String, Object> fields) {
        Map<String, Object> tree =
                WITH_FEATURE.addition(card, Parties.ALL, HOSPITAL_A).tree();
        tree.putAll(fields);
        Section section = Section.of((String) tree.get("section"));
        tree.put(
                "policy",
                WITH_FEATURE
                        .epoch()
                        .document()
                        .terms(section)
                        .orElseThrow()
                        .policy()
                        .text());
        return WITH_FEATURE.endorsed(Header.of(tree));
    }

    /** Adds each change in a sealed batch of its own, which need not be valid. */
    public static TestLaneBuilder addUnchecked(TestLaneBuilder lane, EndorsedChange... changes) {
        for (EndorsedChange change : changes) {
            lane.add(lane.epoch().seal(lane.epoch().draft(lane.batch(change))));
        }
        return lane;
    }
}

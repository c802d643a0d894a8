package health.countersign.fhirapi.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhirapi.plan.BundlePlan;
import health.countersign.fhirapi.plan.BundlePlanner;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.fhirapi.plan.RequestedResourceWrite;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.link.ConsentCopyPlanner;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.member.submit.ErasedDataCheckMode;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.CallerRole;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.RequestSpan;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.GuardianConsent;
import health.countersign.rules.resource.GuardianRestrictionMark;
import health.countersign.store.content.Content;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks which restrictions a guardian can change, at any organization and on any of the patient's cards. */
@Tag("campaign")
class GuardianRestrictionTest extends LinkedCardsFixture {
    private static final String WRITTEN = "written";
    private static final String ID = "0b0e7a52-5f0c-4b7e-9d59-1c2f3a4b5c6d";
    private static final Set<String> SCOPES = Set.of("patient/*.cruds");

    private CardId first;
    private CardId second;

    /** A user at an organization. */
    private record User(String organization, boolean isGuardian) {}

    private final User patient = new User(A, false);
    private final User guardian = new User(A, true);
    private final User guardianElsewhere = new User(B, true);

    @BeforeEach
    void linkTwoCards() {
        first = open(parties(A, B), ILSE);
        second = open(parties(A, B), ILSE);
        link(A, first, second);
    }

    @Test
    void guardianCannotEndShortenOrClaimThePatientsRestriction() {
        assertThat(put(patient, first, exclusion())).isEqualTo(WRITTEN);
        ObjectNode shortened = exclusion();
        shortened.withObject("/provision/period").put("end", "2020-01-01");
        ObjectNode claimed = GuardianRestrictionMark.apply(exclusion(), true);

        for (User user : List.of(guardian, guardianElsewhere)) {
            for (ObjectNode next : List.of(ended(exclusion()), shortened, claimed)) {
                assertThat(put(user, first, next)).startsWith("403");
            }
        }
        assertThat(put(patient, first, ended(exclusion()))).isEqualTo(WRITTEN);
    }

    @Test
    void guardianEndsAGuardiansRestrictionAtAnotherOrganization() {
        assertThat(put(guardian, first, exclusion())).isEqualTo(WRITTEN);
        copyConsents();

        assertThat(put(guardianElsewhere, first, ended(consentOn(first)))).isEqualTo(WRITTEN);
        assertThat(consentOn(first).has("extension")).isFalse();
    }

    @Test
    void restrictionBecomesThePatientsWhenSheChangesIt() {
        put(guardian, first, exclusion());

        assertThat(put(patient, first, limited(consentOn(first)))).isEqualTo(WRITTEN);
        assertThat(put(guardian, first, ended(exclusion()))).startsWith("403");
    }

    @Test
    void markIsInvalidAfterAnOlderServiceHasChangedTheTerms() {
        put(guardian, first, exclusion());
        update(A, first, entry(limited(consentOn(first))));

        assertThat(put(guardian, first, ended(exclusion()))).startsWith("403");
    }

    @Test
    void restrictionIsProtectedWhileItIsPending() {
        ObjectNode own = exclusion();
        own.putObject("patient").put("reference", "Patient/p1");
        consortium.deliver(consortium.member(A).sign(InMemoryConsortium.change(first, entry(own))));

        assertThat(put(guardian, first, ended(exclusion()))).startsWith("403");
    }

    @Test
    void guardianCannotBypassTheRestrictionOnALinkedCard() {
        put(patient, first, exclusion());
        ObjectNode permit = exclusion().put("id", UUID.randomUUID().toString());
        permit.withObject("/provision").put("type", "permit");
        assertThat(put(guardian, second, permit)).as("before the copy exists").startsWith("409");

        copyConsents();

        assertThat(put(guardian, second, ended(consentOn(second)))).startsWith("403");
        ObjectNode unlinked = (ObjectNode) linkEntry(second, "").resource();
        assertThat(put(guardian, first, unlinked.without("link"))).startsWith("403");
        assertThat(put(guardian, first, demographics().put("birthDate", "1990-01-01")))
                .startsWith("403");
        ObjectNode reachable = demographics();
        reachable.putArray("telecom").addObject().put("system", "phone").put("value", "555-0100");
        assertThat(put(guardian, first, reachable)).isEqualTo(WRITTEN);
    }

    @Test
    void guardianKeepsARestrictionThatItEditsOnALinkedCard() {
        put(guardian, first, exclusion());
        copyConsents();

        assertThat(put(guardian, second, limited(consentOn(second)))).isEqualTo(WRITTEN);
        copyConsents();

        assertThat(consentOn(first).at("/provision/period/end").asText()).isEqualTo("2099-01-01");
        assertThat(put(guardian, first, ended(consentOn(first)))).isEqualTo(WRITTEN);
    }

    @Test
    void derivedConsentBelongsToWhoeverRecordedItsSource() {
        assertThat(put(guardian, first, nested(exclusion()))).isEqualTo(WRITTEN);
        copyConsents();
        assertThat(put(guardianElsewhere, first, ended(nested(exclusion())))).isEqualTo(WRITTEN);
        copyConsents();
        assertThat(consentOn(second).path("status").asText()).isEqualTo("inactive");

        put(patient, first, nested(exclusion()));
        copyConsents();

        assertThat(put(guardian, first, ended(nested(exclusion())))).startsWith("403");
        assertThat(put(guardian, second, ended(consentOn(second)))).startsWith("403");
    }

    @Test
    void copyOfADerivedConsentIsRestoredWhileItsSourceApplies() {
        put(patient, first, nested(exclusion()));
        copyConsents();
        assertThat(put(patient, second, ended(consentOn(second)))).isEqualTo(WRITTEN);

        copyConsents();

        assertThat(consentOn(second).path("status").asText()).isEqualTo("active");
    }

    @Test
    void guardianWhomThePatientRefusesReadsNoneOfHerCards() {
        ObjectNode refusal = exclusion();
        ((ObjectNode) refusal.at("/provision/actor/0/reference/identifier"))
                .put("system", GuardianConsent.SYSTEM)
                .put("value", "mother");
        assertThat(put(guardian, first, refusal)).startsWith("403");
        assertThat(readsPatient(guardianElsewhere, second)).isTrue();

        assertThat(put(patient, first, refusal)).isEqualTo(WRITTEN);

        assertThat(readsPatient(guardianElsewhere, first)).isFalse();
        assertThat(readsPatient(guardianElsewhere, second)).isFalse();
        assertThat(readsPatient(patient, second)).isTrue();
    }

    @Test
    void onlyLinkedPatientsAreTheSamePerson() {
        CardId stranger = open(parties(A, B), TOBIAS);
        link(A, first, stranger);

        assertThat(Stream.of(first, second, stranger)
                        .map(card -> read(
                                A,
                                session ->
                                        new LinkedCardFinder(session).isSamePerson(patientId(card), patientId(first)))))
                .containsExactly(true, true, false);
    }

    private static ObjectNode exclusion() {
        return ((ObjectNode) RestrictionFixtures.exclusion("active", CLINIC).resource()).put("id", ID);
    }

    private static ObjectNode nested(ObjectNode consent) {
        JsonNode denial = consent.get("provision");
        consent.putObject("provision").putArray("provision").add(denial);
        return consent;
    }

    private boolean readsPatient(User user, CardId card) {
        return read(user.organization(), session -> {
            ResourceRepository resources = new ResourceRepository(session);
            return ResourceAccessPolicy.of(resources, sender(user).caller(), SmartScopeOperation.READ)
                    .allows(resources.onCard(card, Optional.of("Patient"), "p1").orElseThrow());
        });
    }

    private static ObjectNode ended(ObjectNode consent) {
        return consent.put("status", "inactive");
    }

    private static ObjectNode limited(ObjectNode consent) {
        consent.withObject("/provision/period").put("end", "2099-01-01");
        return consent;
    }

    private static Content.Entry entry(ObjectNode resource) {
        return new Content.Entry("Consent", resource.path("id").asText(), Bytes.of(FhirJsonCodec.bytes(resource)));
    }

    private ObjectNode consentOn(CardId card) {
        return read(A, session -> (ObjectNode) FhirJsonCodec.read(
                new EntryTable(session).current(card, "Consent").get(0).body()));
    }

    private static ObjectNode demographics() {
        return (ObjectNode) InMemoryConsortium.entry("Patient", "p1", ILSE).resource();
    }

    private void copyConsents() {
        for (String organization : List.of(A, B, A, B)) {
            read(
                            organization,
                            session -> new ConsentCopyPlanner(self(organization), session)
                                    .requiredChanges(first, InMemoryConsortium.NOW))
                    .forEach(change -> writeApproved(organization, change));
        }
    }

    /** Sends a PUT and commits its change. Returns {@code written}, or the status of the response. */
    private String put(User user, CardId card, ObjectNode stored) {
        String type = stored.path("resourceType").asText();
        BundlePlan plan = read(user.organization(), session -> {
            Optional<String> existing = new ResourceRepository(session)
                    .onCard(card, Optional.of(type), stored.path("id").asText())
                    .map(CurrentResourceVersion::name);
            String id = existing.orElse(stored.path("id").asText());
            ObjectNode sent = stored.deepCopy().put("id", id);
            if (type.equals("Consent")) {
                sent.putObject("patient").put("reference", "Patient/" + patientId(card));
            }
            BundleRequest request = BundleRequest.single(
                    sender(user),
                    "PUT",
                    type + "/" + id,
                    Optional.empty(),
                    existing.map(name -> "*"),
                    FhirJsonCodec.bytes(sent));
            return new BundlePlanner(session, request, any -> true, self(user.organization())).plan();
        });
        plan.writes()
                .values()
                .forEach(write ->
                        writeApproved(user.organization(), RequestedResourceWrite.submission(List.of(write), "")));
        return plan.decisions()
                .get(0)
                .response()
                .map(response -> response.at("/response/status").asText() + response.at("/response/outcome"))
                .orElse(WRITTEN);
    }

    private Sender sender(User user) {
        OrganizationId organization = new OrganizationId(user.organization());
        Optional<String> id = Optional.of(patientId(first));
        Caller caller = user.isGuardian()
                ? new Caller(
                        organization,
                        SCOPES,
                        "mother",
                        Optional.empty(),
                        id.map(Set::of),
                        CallerRole.GUARDIAN,
                        Optional.empty(),
                        Instant.now())
                : new Caller(organization, SCOPES, "ilse", id, Instant.now());
        return new Sender(
                caller,
                "https://records.example.org/fhir",
                Optional.empty(),
                0,
                Optional.empty(),
                "",
                Sender.Handling.STRICT,
                false,
                ErasedDataCheckMode.EXISTING,
                Optional.empty(),
                RequestSpan.NONE,
                Cancellation.NEVER);
    }
}

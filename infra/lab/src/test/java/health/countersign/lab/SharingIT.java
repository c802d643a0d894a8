package health.countersign.lab;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.processes.LongRunning;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows a patient through a running consortium that has chosen the sharing term {@code treatment}. */
class SharingIT {
    private static final String HOSPITAL = "hospital-a";
    private static final String PARTNER = "hospital-b";
    private static final String CLINIC = "clinic";
    private static final String OFFICE = "billing-office";
    private static final String PLAN = "insurer";

    @TempDir
    private Path directory;

    @AutoClose
    private CliFixture cli;

    private String patient;
    private String card;

    @BeforeEach
    void registerPatient() throws IOException {
        cli = CliFixture.startNetwork(directory);
        amend("--sharing", "treatment");
        patient = register(HOSPITAL);
        card = get(HOSPITAL, "/v1/cards?patient=" + patient)
                .getJsonArray("cards")
                .getString(0);
        assertThat(parties()).containsExactly(OFFICE, HOSPITAL, PARTNER);
    }

    @Test
    void secondProviderGetsTheAllergyAndPlanStaysWhileItCovers() throws Exception {
        write(HOSPITAL, allergy());
        String atClinic = register(CLINIC);
        eventually(() -> assertThat(get(CLINIC, "/fhir/AllergyIntolerance?patient=" + atClinic)
                        .encode())
                .contains("Penicillin"));

        write(OFFICE, claim());
        eventually(() ->
                assertThat(get(PLAN, "/fhir/Claim?patient=" + patient).encode()).contains("C-1"));
        assertThat(parties()).containsExactly(OFFICE, CLINIC, HOSPITAL, PARTNER, PLAN);

        write(PLAN, endedCoverage());
        eventually(() -> assertThat(parties()).containsExactly(OFFICE, CLINIC, HOSPITAL, PARTNER));
        assertBothVerifiersAcceptPack();
        assertNewSiteLacksTheCard();
        assertSiteAcceptsPlanAndOfficeAcceptsSite();
    }

    private void assertSiteAcceptsPlanAndOfficeAcceptsSite() {
        String profile = "{'extension':[{'url':'https://countersign.health/profile',"
                + "'extension':[{'url':'%s','valueString':'%s'}]}]}";
        String entry = "/fhir/Organization/hosted-site-south";
        write(HOSPITAL, get(HOSPITAL, entry).mergeIn(json(profile.formatted("npi", "1234567893"))));
        write(
                PLAN,
                json(profile.formatted("payerId", "55555"))
                        .put("resourceType", "Organization")
                        .put("id", "profile-insurer")
                        .put("name", "Profile"));

        eventually(() -> cli.run("profile", "accept", PLAN, "--site", "south", "--as", HOSPITAL)
                .ok());
        eventually(() -> cli.run("profile", "accept", HOSPITAL + "/south", "--as", OFFICE)
                .ok());

        assertThat(get(HOSPITAL, entry).encode()).contains("55555", "1234567893");
        assertThat(get(OFFICE, "/fhir/Organization/profile-" + OFFICE).encode())
                .contains(HOSPITAL + "/south", "1234567893");
        cli.run("profile", "accept", PLAN, "--site", "suoth", "--as", HOSPITAL).is(1, "there is no site");
    }

    private void assertNewSiteLacksTheCard() {
        cli.run("site", "add", "south", "--name", "South Orthopedics", "--as", HOSPITAL)
                .ok();
        cli.run("site", "add", "south", "--name", "Southern Eye Care", "--as", HOSPITAL)
                .is(1, "exists as 'South Orthopedics'");
        String token = cli.run("token", HOSPITAL, "--site", "south").ok().text().strip();

        assertThat(cli.run("card", card, "--as", HOSPITAL, "--token", token).text())
                .doesNotContain("Penicillin");
        assertThat(cli.run("card", card, "--as", HOSPITAL).ok().text()).contains("Penicillin");
    }

    @Test
    @LongRunning
    void cardAcceptsWritesAfterItsOnlyPartnerWasExpelled() throws Exception {
        amend("--remove", PARTNER);

        write(HOSPITAL, allergy());

        assertThat(parties()).containsExactly(OFFICE, CLINIC, HOSPITAL);
        assertBothVerifiersAcceptPack();
    }

    private void amend(String... options) {
        long next = versions().getFirst() + 1;
        String fingerprint = cli.run(Stream.concat(Stream.of("consortium", "amend"), Stream.of(options))
                        .toArray(String[]::new))
                .ok()
                .fingerprint();
        String file =
                cli.clients().files().directory().resolve("amendment.json").toString();
        Stream.of(HOSPITAL, CLINIC, OFFICE, PLAN)
                .forEach(signer -> cli.run("consortium", "agree", file, "--as", signer, "--fingerprint", fingerprint)
                        .ok());
        eventually(() -> assertThat(versions()).containsOnly(next));
    }

    private List<Long> versions() {
        return new JsonObject(cli.run("status", "--json").ok().text())
                .getJsonArray("lanes").stream()
                        .map(lane -> ((JsonObject) lane).getLong("version"))
                        .toList();
    }

    private void assertBothVerifiersAcceptPack() throws Exception {
        Path pack = directory.resolve("card.zip");
        cli.run("export", "--card", card, "--out", pack.toString()).ok();
        assertThat(PackInspector.verify(pack, cli.clients().files()).lines()).contains("verified");
    }

    private String register(String provider) {
        String id = UUID.randomUUID().toString();
        write(provider, json("""
                {resourceType: 'Patient', id: ?, name: [{family: 'Ashgrove', given: ['Ines']}], birthDate: '1966-03-27',
                 identifier: [{system: 'http://hl7.org/fhir/sid/us-ssn', value: '412345678'}]}""", id));
        return id;
    }

    private JsonObject allergy() {
        String system = "http://terminology.hl7.org/CodeSystem/allergyintolerance-clinical";
        return json("""
                {resourceType: 'AllergyIntolerance', patient: {reference: ?}, code: {text: 'Penicillin'},
                 clinicalStatus: {coding: [{system: ?, code: 'active'}]}}""", "Patient/" + patient, system);
    }

    private JsonObject claim() {
        JsonObject visit = json(
                "{resourceType: 'Encounter', id: ?, status: 'finished', class: {code: 'AMB'}, subject: {reference: ?},"
                        + " period: {start: '2026-04-02', end: '2026-04-02'}}",
                UUID.randomUUID().toString(),
                "Patient/" + patient);
        write(HOSPITAL, visit);
        String subject = "Patient/" + patient;
        String encounter = "Encounter/" + visit.getString("id");
        return json("""
                {resourceType: 'Claim', identifier: [{system: 'urn:example:claims', value: 'C-1'}], status: 'active',
                 use: 'claim', type: {text: 'professional'}, priority: {text: 'normal'}, created: '2026-04-10',
                 patient: {reference: ?}, provider: {display: 'Hospital A'}, insurer: {identifier: {value: '70001'}},
                 insurance: [{sequence: 1, focal: true, coverage: {identifier: {value: 'M1001'}}}],
                 item: [{sequence: 1, productOrService: {text: 'Office visit'}, servicedDate: '2026-04-02',
                         encounter: [{reference: ?}], net: {value: 180, currency: 'USD'}}],
                 total: {value: 180, currency: 'USD'}}""", subject, encounter);
    }

    private JsonObject endedCoverage() {
        until(() -> get(PLAN, "/fhir/Patient?_id=" + patient).encode().contains("Ashgrove"));
        return json("""
                {resourceType: 'Coverage', status: 'active', subscriberId: 'M1001', beneficiary: {reference: ?},
                 payor: [{identifier: {value: '70001'}}],
                 period: {start: '2026-01-01', end: '2026-04-30'}}""", "Patient/" + patient);
    }

    private List<Object> parties() {
        return get(HOSPITAL, "/v1/cards/" + card).getJsonArray("parties").stream()
                .toList();
    }

    private void write(String author, JsonObject resource) {
        ConsortiumFixtures.succeeded(FhirTransactions.write(cli.clients(), author, resource));
    }

    private JsonObject get(String member, String path) {
        return ConsortiumFixtures.succeeded(cli.clients()
                        .members()
                        .of(new OrganizationId(member))
                        .get(path)
                        .await())
                .json();
    }
}

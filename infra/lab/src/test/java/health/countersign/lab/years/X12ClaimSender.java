package health.countersign.lab.years;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.client.Change;
import health.countersign.lab.X12Text;
import health.countersign.lab.years.MemberApiDriver.Card;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Files;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.commons.io.function.Uncheck;

/** Bills one patient's visits in 837 files, which it sends to a gateway with the command line of an earlier release. */
final class X12ClaimSender {
    private static final String CLAIM = """
            BHT*0019*00*B77*20260310*1745*CH~
            NM1*41*2*LAKESIDE*****46*LAKESIDE~PER*IC*DESK*TE*5550100100~NM1*40*2*COUNTERSIGN*****46*COUNTERSIGN~
            HL*1**20*1~NM1*85*2*LAKESIDE FAMILY PRACTICE*****XX*1234567893~
            N3*12 SHORE ROAD~N4*MADISON*WI*537030001~REF*EI*390000001~
            HL*2*1*22*0~SBR*P*18*******CI~NM1*IL*1*EXAMPLE*ANN****MI*W1~N3*4 BIRCH LANE~N4*MADISON*WI*53703~
            DMG*D8*19750403*F~NM1*PR*2*PRAIRIE*****PI*60054~
            CLM*%1$s-%2$d*100***11:B:1*Y*A*Y*Y~REF*EA*MRN-%1$s~HI*ABK:J069~
            LX*1~SV1*HC:99213*100*UN*1***1~DTP*472*D8*202602%2$02d~
            """;

    private final EarlierRelease release;
    private final MemberApiDriver service;
    private final URI gateway;
    private final Card card;
    private final List<String> files = new ArrayList<>();

    X12ClaimSender(EarlierRelease release, MemberApiDriver service, URI gateway) {
        this.release = release;
        this.service = service;
        this.gateway = gateway;
        String patient = UUID.randomUUID().toString();
        JsonObject resource = json("""
                {resourceType: 'Patient', id: ?, identifier: [{system: 'urn:example:mrn', value: ?}],
                 name: [{family: 'Example', given: ['Ann']}], birthDate: '1975-04-03'}
                """, patient, "MRN-" + service.id());
        card = service.open(patient, Change.of("registered").entry(resource.toBuffer()));
    }

    /** Writes the claim for the next day of the month, and returns that day. */
    int writeClaim() {
        int day = files.size() + 1;
        String file = "claim-%d.837".formatted(day);
        String interchange = X12Text.interchange("837", CLAIM.formatted(service.id(), day));
        Uncheck.get(() -> Files.writeString(service.directory().resolve(file), interchange));
        files.add(file);
        return day;
    }

    /** Records a visit. Until then, the claim for that day waits in the gateway's journal. */
    void recordVisit(int day) {
        String time = date(day) + "T10:00:00Z";
        JsonObject visit = json("""
                {resourceType: 'Encounter', id: ?, status: 'finished', class: {code: 'AMB'}, subject: {reference: ?},
                 period: {start: ?, end: ?},
                 serviceProvider: {identifier: {system: 'http://hl7.org/fhir/sid/us-npi', value: '1234567893'}}}
                """, UUID.randomUUID().toString(), "Patient/" + card.patient(), time, time);
        service.commit(card, Change.of("seen").entry(visit.toBuffer()));
    }

    /** Bills a new visit, and waits for its Claim. All earlier files are sent again too. */
    void billNextVisit() {
        int day = writeClaim();
        recordVisit(day);
        release.succeed(
                service.directory(),
                "submit --url %s --token %s --no-wait %s".formatted(gateway, service.token(), String.join(" ", files)));
        eventually(() ->
                assertThat(findClaims(service)).map(X12ClaimSender::billedDate).contains(date(day)));
    }

    int claimCount() {
        return files.size();
    }

    /** Asserts that each file has become one Claim with one version. */
    void assertStoredOnce(MemberApiDriver reader) {
        List<JsonObject> claims = until(() -> findClaims(reader), found -> found.size() >= claimCount());
        assertThat(claims).map(X12ClaimSender::billedDate).hasSize(claimCount()).doesNotHaveDuplicates();
        claims.forEach(reader::assertSingleVersion);
    }

    private List<JsonObject> findClaims(MemberApiDriver reader) {
        return reader.search("Claim", "patient=" + card.patient());
    }

    private static String billedDate(JsonObject claim) {
        return textAt(claim, "/billablePeriod/start");
    }

    private static String date(int day) {
        return LocalDate.of(2026, 2, day).toString();
    }
}

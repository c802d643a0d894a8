package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.lab.canary.CanaryConsortium.INSURER;
import static health.countersign.lab.canary.CanaryConsortium.OFFICE;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.lab.X12Text;
import health.countersign.lab.leak.CanaryScanner;
import health.countersign.lab.leak.LiveFiles;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Bills the care of one patient with X12 files. */
record X12Billing(CanaryPatient patient) {
    private static final String PAYER = "NM1*PR*2*PRAIRIE MUTUAL*****PI*60054~";

    /** Records the patient's insurance, under the word {@code member-id}. */
    void insure() {
        CanaryConsortium consortium = patient.consortium();
        JsonObject coverage = CanaryPatient.resource(
                "Coverage",
                "{status: 'active', subscriberId: ?, beneficiary: ?, payor: [{identifier: {value: '60054'}}]}",
                patient.word("member-id"),
                CanaryPatient.reference(patient.resource()));
        patient.awaitAt(INSURER, patient.resource());
        consortium.staff(INSURER).require("PUT", "/fhir/" + CanaryPatient.path(coverage), coverage);
        Stream.of(AUTHOR, OFFICE).forEach(member -> patient.awaitAt(member, coverage));
    }

    /** Sends a 270 to the billing office's gateway. */
    void checkEligibility() {
        String inquiry = X12Text.interchange("270", """
                BHT*0022*13*Q1*20260401*0800~HL*1**20*1~%sHL*2*1*21*1~NM1*1P*2*LAKESIDE*****XX*%s~
                HL*3*2*22*0~TRN*1*T1*9410000731~NM1*IL*1*%s~%sEQ*30~
                """.formatted(
                        PAYER, CanaryPatient.NPI, subscriber(), demographics().replace("*F~", "~")));
        assertThat(patient.consortium().staffAtGateway(OFFICE).require("POST", "/v1/eligibility", inquiry))
                .contains("EB*1");
    }

    /** Sends an 837 over 200 dollars, and waits until the payer's gateway has written it to its folder. */
    void bill(OrganizationId biller, String number, LocalDate day, String diagnosis) {
        String claim = X12Text.interchange("837", """
                BHT*0019*00*B1*20260410*0900*CH~NM1*41*2*LAKESIDE*****46*LAKESIDE~PER*IC*DESK*TE*5550100100~
                NM1*40*2*COUNTERSIGN*****46*COUNTERSIGN~HL*1**20*1~NM1*85*2*LAKESIDE*****XX*%s~
                N3*12 SHORE ROAD~N4*MADISON*WI*537030001~REF*EI*390000001~HL*2*1*22*0~SBR*P*18*******CI~
                NM1*IL*1*%s~N3*4 BIRCH LANE~N4*MADISON*WI*53703~%s%s
                CLM*%s*200***11:B:1*Y*A*Y*Y~HI*ABK:%s~LX*1~SV1*HC:99214*200*UN*1***1~DTP*472*D8*%s~
                """.formatted(
                        CanaryPatient.NPI, subscriber(), demographics(), PAYER, number, diagnosis, compact(day)));
        deliver(biller, "/v1/claims", claim);
        awaitFile(INSURER, number);
    }

    /**
     * Sends the payer's 835 for a claim, and waits until the biller's gateway has written it to its folder.
     *
     * @param offset the reference of an earlier overpayment that the payer withholds from this check
     */
    void remit(OrganizationId biller, String number, String payerNumber, Optional<String> offset) {
        String claim =
                "CLP*%s*1*200*150**12*%s*11*1~CAS*CO*45*50~NM1*QC*1*%s~".formatted(number, payerNumber, subscriber());
        String adjustment = offset.map(reference -> "PLB*%s*20261231*WO:%s*15~".formatted(CanaryPatient.NPI, reference))
                .orElse("");
        BigDecimal paid = BigDecimal.valueOf(offset.isPresent() ? 135 : 150);
        String check = patient.word(checkName(number));
        deliver(INSURER, "/v1/remittances", X12Text.remittance(check, paid, CanaryPatient.NPI, claim + adjustment));
        awaitFile(biller, payerNumber);
    }

    /** Returns the name of the word that serves as the number of the check for a claim. */
    static String checkName(String number) {
        return "check " + number;
    }

    private void deliver(OrganizationId sender, String route, String file) {
        ApiCaller gateway = patient.consortium().staffAtGateway(sender);
        JsonObject report = gateway.post(route, file);
        assertThat(report.getJsonArray("claims")).as(report.encode()).hasSize(1);
        CanaryPatient.awaitDelivered(() -> gateway.get("/v1/messages/" + textAt(report, "/claims/0/message")));
    }

    void awaitFile(OrganizationId member, String text) {
        Path folder = patient.consortium().files().organization(member);
        CanaryScanner scanner = new CanaryScanner(List.of(text));
        eventually(() -> assertThat(filesWith(scanner, folder))
                .as("X12 files of %s", member)
                .isNotEmpty());
    }

    /** Returns the files with a marker in the X12 folder of an organization. */
    static Set<Path> filesWith(CanaryScanner scanner, Path organization) throws IOException {
        Set<Path> found = new HashSet<>();
        for (Path file : LiveFiles.list(organization.resolve(CanaryConsortium.X12_FOLDER), Long.MAX_VALUE)) {
            scanner.find(LiveFiles.read(file)).ifPresent(marker -> found.add(file));
        }
        return found;
    }

    private String subscriber() {
        return "%s*%s****MI*%s"
                .formatted(patient.word("family-name"), patient.word("given-name"), patient.word("member-id"));
    }

    private String demographics() {
        return "DMG*D8*%s*F~".formatted(compact(patient.birthDate()));
    }

    private static String compact(LocalDate day) {
        return day.format(DateTimeFormatter.BASIC_ISO_DATE);
    }
}

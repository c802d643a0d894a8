package health.countersign.gateway.x12.payer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.x12.ExampleClaimFiles;
import health.countersign.gateway.x12.PatientClaimHistory;
import health.countersign.gateway.x12.syntax.Envelope.Kind;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import org.apache.commons.io.function.Uncheck;

/** Claims as a payer's gateway loads them, and the payer's files about them. */
final class PayerFixtures {
    static final String PAID_LINES = """
            SVC*HC:99212:25*150*80**1*HC:99213:25~DTM*472*20260309~CAS*CO*45*50~CAS*PR*3*20~REF*6R*LINE-A~AMT*B6*100~
            SVC*HC:J1100*35.5*0**2~DTM*472*20260309~CAS*CO*16*35.5~LQ*HE*M119~
            """;

    private PayerFixtures() {}

    /** Returns the first Claim of an 837 file. */
    static ObjectNode claim(String file) {
        return received(ExampleClaimFiles.claims(file).get(0));
    }

    static ObjectNode received(ObjectNode resource) {
        resource.putObject("meta").put("versionId", "1").put("lastUpdated", "2026-03-20T10:00:00Z");
        resource.putObject("patient").put("reference", "Patient/p");
        return resource;
    }

    static ObjectNode replacing(ObjectNode claim, JsonNode prior) {
        ObjectNode related = claim.putArray("related").addObject();
        related.withObject("/claim")
                .put("reference", "Claim/" + prior.path("id").asText());
        related.withObject("/relationship/coding/0").put("code", "prior");
        return claim;
    }

    static ObjectNode patient(String family, String given, String birthDate) {
        return json("""
                {"id": "p", "name": [{"family": "%s", "given": ["%s"]}], "birthDate": "%s"}
                """.formatted(family, given, birthDate));
    }

    static List<PayerClaim> load(List<ObjectNode> claims, List<ObjectNode> responses) {
        PatientClaimHistory history = new PatientClaimHistory(claims, responses);
        return claims.stream()
                .map(claim -> new PayerClaim(claim, patient("Muñoz", "Elena", "1975-04-03"), true, history))
                .toList();
    }

    static String remittance(String amount, String claims) {
        return ExampleClaimFiles.interchange(Kind.REMITTANCE, """
                BPR*I*%s*C*ACH*CCP*01*011000015*DA*55501234*1391000001**01*021000021*DA*77709876*20260321~
                TRN*1*EFT-7*1391000001~N1*PR*PRAIRIE MUTUAL INSURANCE~N3*1 STATE ST~N4*MADISON*WI*53703~
                PER*BL*EDI DESK*TE*5550100200~N1*PE*LAKESIDE FAMILY PRACTICE*XX*1234567893~LX*1~%s
                """.formatted(amount, claims));
    }

    /** Returns the start of a claim's loop in an 835. */
    static String clp(String status, String charge, String paid) {
        return "CLP*P-1001*%s*%s*%s**12*ICN-1~".formatted(status, charge, paid);
    }

    static String status(String submission, String lowerLevels) {
        return ExampleClaimFiles.interchange(Kind.STATUS, """
                BHT*0085*08*77*20260315*0900*TH~HL*1**20*1~NM1*PR*2*PRAIRIE MUTUAL*****PI*60054~TRN*1*77~
                DTP*050*D8*20260315~DTP*009*D8*20260315~HL*2*1*21*1~NM1*41*2*LAKESIDE*****46*COUNTERSIGN~TRN*2*%s~%s
                """.formatted(submission, lowerLevels));
    }

    static PayerFile read(String file) {
        return PayerFile.read(Buffer.buffer(file), ExampleClaimFiles.SETTINGS);
    }

    /** Maps the first message that the gateway stores for a file. */
    static ClaimResponseMapper map(String file, List<PayerClaim> candidates) {
        Buffer stored = read(file).messages().get(0).content();
        return ResponseRecorder.map(PayerResponseHandler.single(stored), candidates, PendingResponses.NONE);
    }

    static ObjectNode response(String file, List<PayerClaim> candidates) {
        return received(map(file, candidates).response());
    }

    static ObjectNode json(String text) {
        return (ObjectNode) Uncheck.get(() -> FhirServer.JSON.readTree(text));
    }
}

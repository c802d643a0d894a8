package health.countersign.lab.simulation;

import static java.time.format.DateTimeFormatter.BASIC_ISO_DATE;

import java.time.LocalDate;
import java.util.Collection;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the segments between ST and SE of the offices' 837 files and the payers' 835 files. */
final class X12Files {

    private static final String CLAIM = """
            BHT*0019*00*B%s*%s*1745*CH~
            NM1*41*2*LAKESIDE*****46*LAKESIDE~PER*IC*DESK*TE*5550100100~NM1*40*2*COUNTERSIGN*****46*COUNTERSIGN~
            HL*1**20*1~NM1*85*2*%s*****XX*%s~N3*12 SHORE ROAD~N4*MADISON*WI*537030001~REF*EI*390000001~
            HL*2*1*22*0~SBR*%s*18*******CI~NM1*IL*1*%s~N3*4 BIRCH LANE~N4*MADISON*WI*53703~DMG*D8*%s*F~
            NM1*PR*2*%s*****PI*%s~CLM*%s*%s***11:B:%s*Y*A*Y*Y~%sREF*EA*%s~NTE*ADD*VISIT %s~HI*ABK:J069~
            """;

    private static final String CHECK = """
            BPR*%s************%s~TRN*1*%s*1%s~N1*PR*%s~N3*1 STATE ST~N4*MADISON*WI*53703~REF*2U*%s~
            PER*BL*EDI DESK*TE*5550100200~N1*PE*%s*XX*%s~
            """;

    private X12Files() {}

    /**
     * Returns an 837P.
     *
     * @param frequency 1 for an original, 7 for a replacement, 8 for a void
     * @param earlier the id of the replaced or voided Claim, or an empty string
     */
    static String claim(Claim claim, int frequency, String earlier, LocalDate today) {
        Person person = claim.visit.person;
        String heading = CLAIM.formatted(
                BASIC_ISO_DATE.format(today),
                BASIC_ISO_DATE.format(today),
                claim.provider(),
                claim.provider().npi,
                claim.isSecondary() ? "S" : "P",
                person.x12Name(claim.payer),
                BASIC_ISO_DATE.format(person.birthDate),
                claim.payer,
                claim.payer.id,
                claim.visit.number,
                Cents.format(claim.charge()),
                frequency,
                authorization(claim, false) + (earlier.isEmpty() ? "" : "REF*F8*" + earlier + "~"),
                claim.encounter.card().recordNumber(),
                claim.encounter.reference());
        return heading
                + (claim.isSecondary() ? primaryPayer(claim) : "")
                + IntStream.range(0, claim.services.size())
                        .mapToObj(index -> serviceLine(claim, index, today))
                        .collect(Collectors.joining());
    }

    /** The office states the number for the whole claim, but on each line if the request was urgent. */
    private static String authorization(Claim claim, boolean isInLine) {
        return claim.authorization()
                .filter(each -> each.isUrgent() == isInLine)
                .map(each -> "REF*G1*" + each.number() + "~")
                .orElse("");
    }

    private static String primaryPayer(Claim claim) {
        Payer primary = claim.visit.person.primaryPayer;
        return "SBR*P*18*******CI~AMT*D*%s~OI***Y***Y~NM1*IL*1*%s~NM1*PR*2*%s*****PI*%s~"
                .formatted(
                        Cents.format(Cents.sum(claim.priorDecisions, Decision.Line::paid)),
                        claim.visit.person.x12Name(primary),
                        primary,
                        primary.id);
    }

    private static String serviceLine(Claim claim, int index, LocalDate today) {
        Claim.Service service = claim.services.get(index);
        String line = "LX*%d~SV1*HC:%s*%s*UN*1***1~DTP*472*D8*%s~%sREF*6R*L%1$d~"
                .formatted(
                        index + 1,
                        service.code(),
                        Cents.format(service.charge()),
                        BASIC_ISO_DATE.format(claim.visit.day),
                        authorization(claim, true));
        if (!claim.isSecondary()) {
            return line;
        }
        Decision.Line prior = claim.priorDecisions.get(index);
        return line
                + "SVD*%s*%s*HC:%s**1~%sDTP*573*D8*%s~"
                        .formatted(
                                claim.visit.person.primaryPayer.id,
                                Cents.format(prior.paid()),
                                service.code(),
                                join(prior.adjustments(), each -> cas(each.code(), each.amount())),
                                BASIC_ISO_DATE.format(today));
    }

    /** Returns an 835. */
    static String remittance(Check check) {
        String heading = CHECK.formatted(
                check.total() > 0 ? "I*" + Cents.format(check.total()) + "*C*CHK" : "H*0*C*NON",
                BASIC_ISO_DATE.format(check.date()),
                check.number(),
                check.payer().taxId,
                check.payer(),
                check.payer().id,
                check.payee(),
                check.payee().npi);
        String adjustments = join(
                check.adjustments(),
                each -> "*%s:%s*%s".formatted(each.reason(), each.reference(), Cents.format(each.withheld())));
        return heading
                + (check.lines().isEmpty() ? "" : "LX*1~" + join(check.lines(), X12Files::claimPayment))
                + (adjustments.isEmpty() ? "" : "PLB*" + check.payee().npi + "*20261231" + adjustments + "~");
    }

    private static String claimPayment(Check.Line line) {
        Decision decision = line.decision();
        String clp = "CLP*%s*%s*%s*%s*%s*12*%s*11*%d~"
                .formatted(
                        decision.number(),
                        line.status(),
                        Cents.format(line.sign() * decision.charge()),
                        Cents.format(line.amount()),
                        line.isReversal() ? "" : Cents.format(decision.patientShare()),
                        decision.controlNumber(),
                        decision.claim().isReplacement ? 7 : 1);
        String name =
                "NM1*QC*1*" + decision.claim().visit.person.x12Name(decision.payer()) + "~" + claimId(decision.claim());
        return decision.isItemized()
                ? clp + name + join(decision.lines(), each -> servicePayment(decision.claim(), each, line.sign()))
                : clp
                        + join(
                                decision.adjustments().entrySet(),
                                each -> cas(each.getKey(), line.sign() * each.getValue()))
                        + name;
    }

    /** Only its id tells a claim from an equal predecessor. A claim that was keyed in by hand has lost that id. */
    private static String claimId(Claim claim) {
        return claim.repeatsPredecessor && !claim.lineNumbers.isEmpty() ? "REF*D9*" + claim.id + "~" : "";
    }

    private static String servicePayment(Claim claim, Decision.Line line, long sign) {
        return "SVC*HC:%s*%s*%s~DTM*472*%s~%s%s"
                .formatted(
                        line.service().code(),
                        Cents.format(sign * line.service().charge()),
                        Cents.format(sign * line.paid()),
                        BASIC_ISO_DATE.format(claim.visit.day),
                        join(line.adjustments(), each -> cas(each.code(), sign * each.amount())),
                        claim.lineNumbers.isEmpty()
                                ? ""
                                : "REF*6R*" + claim.lineNumbers.get(claim.services.indexOf(line.service())) + "~");
    }

    private static String cas(String code, long amount) {
        return "CAS*" + code + "*" + Cents.format(amount) + "~";
    }

    private static <T> String join(Collection<T> items, Function<T, String> segments) {
        return items.stream().map(segments).collect(Collectors.joining());
    }
}

package health.countersign.gateway.x12;

import static health.countersign.gateway.x12.ExampleClaimFiles.INSTITUTIONAL;
import static health.countersign.gateway.x12.ExampleClaimFiles.PROFESSIONAL;
import static health.countersign.gateway.x12.ExampleClaimFiles.SETTINGS;
import static health.countersign.gateway.x12.ExampleClaimFiles.read;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageState;
import health.countersign.gateway.journal.ParsedIncomingMessage;
import health.countersign.gateway.journal.SensitiveMessageDetails;
import health.countersign.gateway.journal.UndeliveredReason;
import health.countersign.processes.Pyx12Extension;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClaimFileTest {
    @RegisterExtension
    static final Pyx12Extension PYX12 = new Pyx12Extension();

    private static final Instant AT = Instant.parse("2026-03-11T09:30:00Z");

    @Test
    void professionalClaimPreservesIdentifiersCodesAndPrecision() {
        JsonNode claim = claims(read(PROFESSIONAL)).get(0);

        assertThat(claim.path("identifier").findValuesAsText("value"))
                .containsExactly("P-1001", "000004711", "BATCH-0310");
        assertThat(claim.path("total")).hasToString("{\"value\":185.50,\"currency\":\"USD\"}");
        assertThat(claim.path("diagnosis").findValuesAsText("code")).containsExactly("J06.9", "principal", "R05.1");
        assertThat(claim.at("/item/0").findValuesAsText("code")).containsExactly("11", "99213", "25");
        assertThat(claim.at("/item/0/diagnosisSequence")).hasToString("[1,2]");
        assertThat(claim.at("/item/1").toString()).contains("HCPCSReleaseCodeSets", "63323016501", "2026-03-09");
        assertThat(claim.at("/careTeam/0/provider/display").asText()).isEqualTo("ADA OKAFOR");
        assertThat(claim.at("/insurance/0/preAuthRef/0").asText()).isEqualTo("AUTH-77");
    }

    @Test
    void doesNotMistakeOtherPayerOrSubscriberForClaimOrPatient() {
        Parsed837Claim sent = read(PROFESSIONAL).claims().get(1);
        JsonNode claim = Claim837Mapper.of(sent);

        assertThat(claim.at("/insurer/display").asText()).isEqualTo("PRAIRIE MUTUAL");
        assertThat(claim.path("insurance").findValuesAsText("sequence")).containsExactly("2", "1");
        assertThat(claim.has("careTeam")).isFalse();
        assertThat(ClaimPatientMatcher.identifiers(sent)).containsExactly("MRN-1002", "P-1002");
        assertThat(sent.patient().birthDate().orElseThrow()).hasToString("2018-07-21");
    }

    @Test
    void anInstitutionalClaimHasItsStayAndItsRevenueCodes() {
        JsonNode claim = claims(read(INSTITUTIONAL)).get(0);

        assertThat(claim.path("billablePeriod")).hasToString("{\"start\":\"2026-03-02\",\"end\":\"2026-03-05\"}");
        assertThat(claim.path("item").findValuesAsText("code")).containsExactly("0120", "0120", "0360", "44970");
        assertThat(claim.at("/diagnosis/0").findValuesAsText("code")).containsExactly("K35.80", "principal", "y");
        assertThat(claim.at("/procedure/0").toString()).contains("0DTJ4ZZ", "2026-03-02");
        assertThat(claim.path("supportingInfo").toString()).contains("\"343\"", "\"0111\"", "{\"value\":3}");
    }

    static Stream<Named<byte[]>> sameFile() {
        String plain = PROFESSIONAL.replace("\n", "");
        return Stream.of(
                named("one line", plain.getBytes(UTF_8)),
                named("CR LF", PROFESSIONAL.replace("\n", "\r\n").getBytes(UTF_8)),
                named("CR LF ends segments", PROFESSIONAL.replace("~\n", "\r\n").getBytes(UTF_8)),
                named("CR ends segments", PROFESSIONAL.replace("~\n", "\r").getBytes(UTF_8)),
                named("wrapped at 80", plain.replaceAll(".{80}", "$0\r\n").getBytes(UTF_8)),
                named("wrapped at 105", plain.replaceAll(".{105}", "$0\n").getBytes(UTF_8)),
                named(
                        "other delimiters",
                        plain.replace('*', '|')
                                .replace(':', '>')
                                .replace('~', '\'')
                                .getBytes(UTF_8)),
                named(
                        "control characters",
                        plain.replace('*', '\u001d')
                                .replace(':', '\u001f')
                                .replace('~', '\u001c')
                                .getBytes(UTF_8)),
                named("a letter in ISA11", PROFESSIONAL.replace("*^*", "*U*").getBytes(UTF_8)),
                named(
                        "ISA without padding",
                        PROFESSIONAL.replaceAll(" +\\*", "*").getBytes(UTF_8)),
                named("space all around", ("\n " + PROFESSIONAL.replace("\n", " \n\n  ") + "\u001a").getBytes(UTF_8)),
                named(
                        "no last terminator",
                        plain.substring(0, plain.length() - 1).getBytes(UTF_8)),
                named("byte order mark", ("\ufeff" + PROFESSIONAL).getBytes(UTF_8)),
                named("UTF-16", PROFESSIONAL.getBytes(UTF_16)),
                named("UTF-16 without a mark", PROFESSIONAL.getBytes(UTF_16LE)),
                named("Latin-1", PROFESSIONAL.getBytes(ISO_8859_1)));
    }

    @ParameterizedTest
    @MethodSource("sameFile")
    void parsesSameClaimsRegardlessOfEncodingAndDelimiters(byte[] saved) {
        ClaimFile file = ClaimFile.read(Buffer.buffer(saved), SETTINGS);

        assertThat(file.problems()).isEmpty();
        assertThat(claims(file)).isEqualTo(claims(read(PROFESSIONAL)));
        assertThat(file.messages().stream()
                        .<JsonNode>map(each -> Claim837Mapper.of(ClaimFile.singleClaim(each.content()))))
                .containsExactlyElementsOf(claims(file));
        assertThat(file.claims().get(0).patientName().get(3)).isEqualTo("MUÑOZ");
    }

    @Test
    void aFileMayHoldSeveralInterchangesEachWithItsDelimiters() {
        ClaimFile file = read(PROFESSIONAL + INSTITUTIONAL.replace('*', '|'));

        assertThat(file.messages()).extracting(ParsedIncomingMessage::type).containsExactly("837P", "837P", "837I");
        assertThat(validated(report(file).acknowledgment())).contains("AK9*A*1*1*1", "AK9|A|1|1|1");
    }

    @Test
    void rejectsClaimWithWrongTotalAndAcceptsTheOther() {
        ClaimFileSubmissionReport report = report(read(PROFESSIONAL.replace("P-1001*185.50", "P-1001*185.51")));

        assertThat(validated(report.acknowledgment()))
                .containsSequence("AK1*HC*4711*005010X222A1", "AK2*837*0001*005010X222A1", "IK5*A", "AK9*A*1*1*1");
        assertThat(validated(report.status()))
                .containsSubsequence(
                        "TRN*2*BATCH-0310",
                        "QTY*90*1",
                        "QTY*AA*1",
                        "AMT*YU*90",
                        "AMT*YY*185.51",
                        "TRN*2*P-1001",
                        "STC*A7:400*20260311*U*185.51********items-do-not-add-up - The total charge (CLM02) is 185.51,"
                                + " but the service lines add up to 185.50.",
                        "NM1*QC*1*LINDQVIST*TOVE****MI*W400500600",
                        "STC*A1:19*20260311*WQ*90");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "*35.50*|*35,50*|Service line 2: SV102 is '35,50', which is not a valid number",
                "*35.50*|*35.505*|more than two decimal places",
                "D8*20260309|D8*20260230|Service line 1: DTP*472 is '20260230', which is not a valid CCYYMMDD date",
                "D8*20260309|RD8*20260309-20260301|ends before it begins",
                "DTP*472|DTP*471|DTP*472 (service date) is missing",
                "***1:2|***1:3|diagnosis number '3' in SV107, but the claim lists 2 diagnoses",
                "HC:99213:25|99213|SV101 contains a code qualifier but no procedure code",
                "19750403|04/03/75|DMG02 is '04/03/75'",
                "XX*1234567893|24*390000001|NM1*85 (billing provider) has no NPI",
                "1745*CH|1745*RP|BHT06 is 'RP'",
                "*0*P*:|*0*T*:|ISA15 is T",
                "*0*P*:|*0*t*:|ISA15 is T",
                "*0*P*:|*0*I*:|otherwise not P"
            })
    void reportsWhyClaimIsInvalid(String right, String wrong, String reason) {
        ClaimFile file = read(PROFESSIONAL.replace(right, wrong));

        assertThat(file.messages().get(0).rejection().orElseThrow().text()).contains(reason);
        assertThat(ExampleClaimFiles.segments(report(file).status()))
                .anyMatch(segment -> segment.matches("STC\\*A[37].*\\*U\\*.*"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SE*58|SE*56|IK5*R*4|SE01 gives a count of '56', but the actual count is 58",
                "SE*58*0001|SE*58*0002|IK5*R*3|SE02 is '0002'",
                "GE*1*|GE*2*|AK9*R*1*1*0*5|GE01 gives a count of '2'",
                "GE*1*4711|GE*1*4710|AK9*R*1*1*0*4|GE02 is '4710'",
                "HL*4*3|HL*4*2|IK3*HL*36*2000*7|The hierarchical level (HL) at segment 36 has the wrong parent",
                "HL*4*3*23|HL*4*3*24|IK3*HL*36*2000*7|The hierarchical level (HL) at segment 36"
                        + " has an unsupported level code",
                "ST*837|ST*270|IK5*R*1|only 837 is supported",
                "X222A1|X224A2|IK5*R*I6|005010X224A2"
            })
    void brokenEnvelopeIsRejectedIn999AndStored(String right, String wrong, String segment, String problem) {
        ClaimFile file = read(PROFESSIONAL.replace(right, wrong));

        assertThat(file.problems()).singleElement().asString().contains(problem);
        assertThat(file.messages())
                .singleElement()
                .matches(stored -> stored.rejection().isPresent());
        assertThat(validated(report(file).acknowledgment())).contains(segment);
        assertThat(report(file).status()).isEmpty();
    }

    @Test
    void reportsWrongTotalEvenInBrokenEnvelope() {
        ClaimFile file = read(PROFESSIONAL.replace("SE*58", "SE*5").replace("P-1002*90", "P-1002*500"));

        assertThat(file.problems()).hasSize(2).last().asString().startsWith("Claim P-1002: items-do-not-add-up");
    }

    @Test
    void statusHasTheTotalsOfEachProvider() {
        assertThat(validated(report(read(INSTITUTIONAL)).status()))
                .containsSequence("TRN*1*0", "STC*A1:19:PR**WQ*9400", "QTY*QA*1", "AMT*YU*9400");
    }

    @Test
    void storedClaimIsAValid837() {
        assertThat(validated(read(INSTITUTIONAL).messages().get(0).content().toString()))
                .filteredOn(segment -> segment.startsWith("CLM"))
                .containsExactly("CLM*I-2001*9400***11:A:1**A*Y*Y");
    }

    @Test
    void controlNumbersMayDifferInLeadingZeros() {
        assertThat(read(PROFESSIONAL.replace("GE*1*4711", "GE*1*004711").replace("IEA*1*000004711", "IEA*1*4711"))
                        .problems())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"FROM 10:30 TO 11:15", "NOTE: SEE ABOVE", "4 CM^2", "A:B^C:D^E"})
    void separatorInFreeTextCutsNothing(String text) {
        ClaimFile file = read(PROFESSIONAL
                .replace("REF*G1*AUTH-77", "NTE*ADD*" + text)
                .replace("HC:J1100", "HC:J1100:::::" + text)
                .replace("LAKESIDE FAMILY PRACTICE", text));

        JsonNode claim =
                Claim837Mapper.of(ClaimFile.singleClaim(file.messages().get(0).content()));

        assertThat(Stream.of("/supportingInfo/0/valueString", "/item/1/productOrService/text", "/provider/display")
                        .map(path -> claim.at(path).asText()))
                .containsOnly(text);
        assertThat(claim.at("/provider/identifier/value").asText()).isEqualTo("1234567893");
    }

    @Test
    void reportsIncompleteInterchange() {
        assertThat(read("").problems().get(0)).contains("The file does not begin with an ISA");
        assertThat(read(PROFESSIONAL.substring(0, 900)).problems().get(0)).contains("may be truncated");
        assertThat(read(PROFESSIONAL + "CLM*1~").problems().get(0)).contains("data after the IEA");
        assertThat(read(PROFESSIONAL.replace("SE*58*0001~", "")).problems().get(0))
                .contains("SE");
        assertThat(read(PROFESSIONAL.replace("IEA*1*000004711", "IEA*1*000004712"))
                        .problems()
                        .get(0))
                .contains("IEA02");
    }

    @Test
    @Tag("campaign")
    void randomCorruptionNeverBreaksParsingOrReporting() {
        Random random = new Random(837);
        for (int round = 0; round < 1_000; round++) {
            char[] text = (round % 2 == 0 ? PROFESSIONAL : INSTITUTIONAL).toCharArray();
            for (int damage = 0; damage < 2; damage++) {
                text[random.nextInt(text.length)] = "*:~^ \n0A-.\u00e9\u0007".charAt(random.nextInt(12));
            }
            ClaimFile file = read(new String(text));

            assertThat(file.messages()).isNotEmpty();
            // A 999 repeats the ids and control numbers in ISA, GS and ST, so it can only be as valid as they are.
            String intact = round % 2 == 0 ? PROFESSIONAL : INSTITUTIONAL;
            if (new String(text).startsWith(intact.substring(0, intact.indexOf("BHT")))) {
                PYX12.add(report(file).acknowledgment());
            }
            assertThat(report(file).json().path("claims")).hasSameSizeAs(file.claims());
        }
    }

    @Test
    void statusComesFromTheErrorCodeAndNotFromTheText() {
        assertThat(statusOfWaitingClaims("Nobody has this identifier.", Set.of("patient-unknown")))
                .contains("STC*A1:26:QC*");
        assertThat(statusOfWaitingClaims("The note reads patient-unknown: call us.", Set.of()))
                .doesNotContain("A1:26");
    }

    @Test
    void statusUsesTheCodeInTheTextIfAnOlderJournalStoredNoCodes() {
        assertThat(statusOfWaitingClaims("visit-unknown: The patient has no visit.", null))
                .contains("STC*A1:187*");
    }

    @Test
    void statusSaysThatALongReasonIsCut() {
        assertThat(PYX12.add(statusOfWaitingClaims("x".repeat(300), Set.of())))
                .contains("x... (text cut, see the report");
    }

    private static String statusOfWaitingClaims(String reason, Set<String> codes) {
        ClaimFile file = read(PROFESSIONAL);
        SensitiveMessageDetails details = new SensitiveMessageDetails(
                "837P", List.of(), List.of(), reason, codes, List.of(), List.of(), List.of(), List.of(), List.of());
        JournalEntry waiting = new JournalEntry(
                1, "ab".repeat(16), X12ClaimHandler.NAME, MessageState.WAITING, AT, AT, 1, Optional.of(details));
        return new ClaimFileSubmissionReport(
                        file, Collections.nCopies(file.messages().size(), waiting), ZoneOffset.UTC)
                .status();
    }

    private static List<JsonNode> claims(ClaimFile file) {
        return file.claims().stream().<JsonNode>map(Claim837Mapper::of).toList();
    }

    /** Returns the submission report for a file whose claims have been stored but not yet delivered. */
    private static ClaimFileSubmissionReport report(ClaimFile file) {
        List<JournalEntry> messages = file.messages().stream()
                .map(incomingMessage -> new JournalEntry(
                        1,
                        "ab".repeat(16),
                        X12ClaimHandler.NAME,
                        incomingMessage.rejection().isPresent() ? MessageState.REJECTED : MessageState.QUEUED,
                        AT,
                        AT,
                        0,
                        Optional.of(new SensitiveMessageDetails(
                                incomingMessage.type(),
                                incomingMessage.numbers(),
                                List.of(),
                                incomingMessage
                                        .rejection()
                                        .orElse(UndeliveredReason.NONE)
                                        .text(),
                                incomingMessage
                                        .rejection()
                                        .orElse(UndeliveredReason.NONE)
                                        .codes(),
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of()))))
                .toList();
        return new ClaimFileSubmissionReport(file, messages, ZoneOffset.UTC);
    }

    private static List<String> validated(String file) {
        return ExampleClaimFiles.segments(PYX12.add(file));
    }
}

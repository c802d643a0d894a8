package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.ClaimResponseReader;
import health.countersign.accounts.claim.X12Extension;
import health.countersign.gateway.x12.ElementParser.DateRange;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import health.countersign.gateway.x12.syntax.X12Exception;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Maps one claim from an X12 837 file to a FHIR Claim. The result does not yet contain the references to the Patient
 * and the Encounters.
 */
public final class Claim837Mapper {
    public static final String NPI = "http://hl7.org/fhir/sid/us-npi";
    static final String HL7 = "http://terminology.hl7.org/CodeSystem/";
    public static final String OWN = X12Extension.BASE;

    /**
     * The prefix of the FHIR identifier system for claim numbers. The full system URI is this prefix followed by the id
     * of the organization that assigned the number.
     */
    static final String CLAIM_NUMBER = OWN + "claim/";

    /** The code system for the status of a claim in a 277CA (STC01), such as {@code A7:33:IL}. */
    public static final String CLAIM_STATUS = OWN + "claim-status";

    static final String FILE_NUMBER = ClaimResponseReader.X12_INTERCHANGE;

    /** The claim frequency code (CLM05-3) of a new, complete claim. */
    public static final String ORIGINAL = "1";

    /** The claim frequency code (CLM05-3) of a claim that replaces an earlier one. */
    public static final String REPLACEMENT = "7";

    public static final String VOID = "8";

    public static final String CPT = "http://www.ama-assn.org/go/cpt";
    public static final String HCPCS = "https://www.cms.gov/Medicare/Coding/HCPCSReleaseCodeSets";

    private static final int MAX_LINES = 999;
    private static final int MAX_DAYS = 366;
    public static final String PAYER_ORDER = "PSTABCDEFGH";
    public static final Map<String, String> ROLES = Map.of(
            "82", "Rendering provider",
            "71", "Attending provider",
            "72", "Operating physician",
            "ZZ", "Other operating physician",
            "DN", "Referring provider",
            "DQ", "Supervising provider");

    private final Parsed837Claim source;
    private final ObjectNode claim = JsonNodeFactory.instance.objectNode();
    private final List<Segment> team = new ArrayList<>();

    private Claim837Mapper(Parsed837Claim source) {
        this.source = source;
    }

    /** Maps a claim. Throws an {@link X12Exception} for the first missing or invalid value. */
    public static ObjectNode of(Parsed837Claim source) {
        Claim837Mapper mapper = new Claim837Mapper(source);
        mapper.mapHeader();
        mapper.mapTotal();
        mapper.mapParties();
        ClaimDiagnosisAndInfoMapper.add(source, mapper.claim);
        mapper.insurance();
        mapper.mapItems();
        ClaimCircumstanceMapper.add(source, mapper.claim);
        SupplementalSegmentMapper.add(source, mapper.claim);
        return mapper.claim;
    }

    /**
     * Returns the dates of the visit that a service line charges for. In an institutional claim (837I), these are the
     * claim's statement dates. In a professional claim (837P), they are the line's own service dates.
     */
    static DateRange visitDates(Parsed837Claim source, Loop line) {
        DateRange days = source.isInstitutional()
                ? ElementParser.days(
                        ElementParser.required(source.claimLevel().first("DTP", "434"), "DTP*434 (statement dates)"))
                : ElementParser.days(ElementParser.required(line.first("DTP", "472"), "DTP*472 (service date)"));
        if (days.from().plusDays(MAX_DAYS).isBefore(days.to())) {
            throw X12Exception.invalid("The date range %s is longer than one year.".formatted(days));
        }
        return days;
    }

    static String frequency(Parsed837Claim source) {
        return source.clm().get(5, 3);
    }

    private void mapHeader() {
        ElementParser.text(source.clm(), 1);
        if (source.lines().isEmpty() || source.lines().size() > MAX_LINES) {
            throw X12Exception.invalid("A claim must have 1 to %d service lines (LX), but this one has %d."
                    .formatted(MAX_LINES, source.lines().size()));
        }
        if (!source.bht().get(6).equals("CH")) {
            throw X12Exception.invalid("BHT06 is '%s', but only CH (chargeable) is supported."
                    .formatted(source.bht().get(6)));
        }
        claim.put("resourceType", "Claim").put("id", source.id().toString());
        Segment provider = ElementParser.required(source.billingProvider(), "NM1*85 (billing provider)");
        String sender = source.interchange().sender();
        addIdentifier(CLAIM_NUMBER, provider.get(9), source.number());
        addIdentifier(FILE_NUMBER, sender, source.interchange().number());
        addIdentifier(OWN + "batch/", sender, source.bht().get(3));
        addIdentifier(
                OWN + "clearinghouse/",
                sender,
                source.claimLevel().first("REF", "D9").get(2));
        claim.put("status", "active").put("use", "claim");
        claim.set("type", concept(HL7 + "claim-type", source.isInstitutional() ? "institutional" : "professional"));
        claim.put("created", ElementParser.day(source.bht().get(4), "BHT04").toString());
        claim.set("priority", concept(HL7 + "processpriority", "normal"));
    }

    private void addIdentifier(String system, String assigner, String value) {
        if (!value.isEmpty()) {
            claim.withArray("identifier")
                    .addObject()
                    .put("system", system + assigner.replaceAll("[^A-Za-z0-9._-]", "_"))
                    .put("value", value);
        }
    }

    private void mapParties() {
        ElementParser.required(source.patientName(), "NM1*IL or NM1*QC (patient)");
        if (!source.billingProvider().get(8).equals("XX")
                || source.billingProvider().get(9).isEmpty()) {
            throw X12Exception.invalid(
                    "NM1*85 (billing provider) has no NPI: NM108 must be XX, and NM109 must contain the NPI.");
        }
        claim.set("provider", party(source.billingProvider()));
        claim.set("insurer", payer(source.subscriber()));
        if (source.claimLevel().first("NM1", "77").exists()) {
            claim.set("facility", party(source.claimLevel().first("NM1", "77")));
        }
        source.claimLevel().split("NM1").stream()
                .filter(Claim837Mapper::isClinician)
                .forEach(this::addCareTeamMember);
    }

    /**
     * Adds the provider to the Claim's care team unless it is already listed. Returns the provider's {@code
     * careTeam.sequence}.
     */
    private int addCareTeamMember(Loop clinician) {
        Segment name = clinician.first("NM1");
        if (!team.contains(name)) {
            team.add(name);
            ObjectNode member = claim.withArray("careTeam").addObject().put("sequence", team.size());
            member.set("provider", party(name));
            member.putObject("role").put("text", ROLES.get(name.get(1)));
            String specialty = clinician.first("PRV").get(3);
            if (!specialty.isEmpty()) {
                member.set("qualification", concept("http://nucc.org/provider-taxonomy", specialty));
            }
        }
        return team.indexOf(name) + 1;
    }

    private static boolean isClinician(Loop party) {
        return ROLES.containsKey(party.first("NM1").get(1));
    }

    /** Returns a reference to the payer of a subscriber's loop, with the address that the 835 needs. */
    private static ObjectNode payer(Loop subscriber) {
        Loop loop = subscriber.party("PR");
        ObjectNode payer = party(ElementParser.required(loop.first("NM1"), "NM1*PR (payer)"));
        PayerAddress.of(loop).ifPresent(address -> address.addTo(payer));
        return payer;
    }

    private static ObjectNode party(Segment name) {
        ObjectNode party = JsonNodeFactory.instance.objectNode();
        if (!name.get(9).isEmpty()) {
            party.putObject("identifier")
                    .put("system", name.get(8).equals("XX") ? NPI : OWN + "id/" + name.get(8))
                    .put("value", name.get(9));
        }
        String display = Stream.of(4, 5, 3, 7)
                .map(name::get)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
        if (display.isEmpty() && party.isEmpty()) {
            throw X12Exception.invalid("NM1*%s has neither a name nor an identifier.".formatted(name.get(1)));
        }
        return display.isEmpty() ? party : party.put("display", display);
    }

    private void insurance() {
        if (source.otherPayers().size() >= PAYER_ORDER.length()) {
            throw X12Exception.invalid("A claim can name at most 10 other payers (loop 2320).");
        }
        ObjectNode focal = insurance(source.subscriber(), true);
        source.claimLevel()
                .all("REF")
                .filter(ref -> ref.get(1).equals("G1") && !ref.get(2).isEmpty())
                .forEach(ref -> focal.withArray("preAuthRef").add(ref.get(2)));
        for (Loop other : source.otherPayers()) {
            ObjectNode insurance = insurance(other, false);
            X12Extension.PAYER.addTo(insurance).set("valueReference", payer(other));
            PriorAdjudicationMapper.of(source, other, claim).ifPresent(response -> {
                String id = "payer-" + claim.path("insurance").size();
                claim.withArray("contained").add(response.put("id", id).<ObjectNode>set("insurer", payer(other)));
                insurance.putObject("claimResponse").put("reference", "#" + id);
            });
        }
    }

    private ObjectNode insurance(Loop loop, boolean isFocal) {
        ArrayNode all = claim.withArray("insurance");
        String responsibility = loop.first("SBR").get(1);
        int order = responsibility.length() == 1 ? PAYER_ORDER.indexOf(responsibility) : -1;
        ObjectNode insurance = all.addObject();
        insurance.put("sequence", order < 0 ? all.size() : order + 1).put("focal", isFocal);
        ObjectNode coverage = insurance.putObject("coverage");
        String member = loop.first("NM1", "IL").get(9);
        if (!member.isEmpty()) {
            coverage.putObject("identifier").put("value", member);
        }
        coverage.put(
                "display", ElementParser.text(ElementParser.required(loop.first("NM1", "PR"), "NM1*PR (payer)"), 3));
        return insurance;
    }

    private void mapTotal() {
        BigDecimal sum = mapLines((line, sequence) -> charge(line)).stream().reduce(BigDecimal.ZERO, BigDecimal::add);
        BigDecimal total = ElementParser.amount(source.clm(), 2);
        if (total.compareTo(sum) != 0) {
            throw new X12Exception(
                    "items-do-not-add-up",
                    "The total charge (CLM02) is %s, but the service lines add up to %s."
                            .formatted(total.toPlainString(), sum.toPlainString()));
        }
        claim.set("total", money(total));
    }

    /**
     * Applies a function to each service line of the claim. If the function fails for a line, the number of that line
     * is added to the error.
     */
    private <T> List<T> mapLines(BiFunction<Loop, Integer, T> reader) {
        List<T> all = new ArrayList<>();
        for (Loop line : source.lines()) {
            try {
                all.add(reader.apply(line.before("SVD"), all.size() + 1));
            } catch (X12Exception invalid) {
                throw X12Exception.invalid("Service line %d: %s".formatted(all.size() + 1, invalid.getMessage()));
            }
        }
        return all;
    }

    private Segment service(Loop line) {
        String tag = source.isInstitutional() ? "SV2" : "SV1";
        if (line.all(tag).count() != 1) {
            throw X12Exception.invalid("Expected exactly one " + tag + " segment.");
        }
        return line.first(tag);
    }

    private BigDecimal charge(Loop line) {
        return ElementParser.amount(service(line), source.isInstitutional() ? 3 : 2);
    }

    private void mapItems() {
        claim.putArray("item").addAll(mapLines(this::item));
        List<LocalDate> days = source.lines().stream()
                .map(line -> visitDates(source, line))
                .flatMap(visit -> Stream.of(visit.from(), visit.to()))
                .sorted(Comparator.naturalOrder())
                .toList();
        claim.set("billablePeriod", period(new DateRange(days.get(0), days.get(days.size() - 1))));
    }

    private ObjectNode item(Loop line, int sequence) {
        ObjectNode item = JsonNodeFactory.instance.objectNode().put("sequence", sequence);
        Segment service = service(line);
        int first = source.isInstitutional() ? 2 : 1;
        if (source.isInstitutional()) {
            item.set(
                    "revenue", concept("https://www.nubc.org/CodeSystem/RevenueCodes", ElementParser.text(service, 1)));
        } else {
            mapProfessionalLine(service, item);
        }
        mapProduct(service, first, line.first("LIN"), item);
        Segment drug = line.first("CTP");
        if (item.has("detail") && !drug.get(5, 1).isEmpty()) {
            ElementParser.ifValid(() -> ElementParser.number(drug, 4))
                    .ifPresent(value -> item.withObject("/detail/0/quantity")
                            .put("unit", drug.get(5, 1))
                            .set("value", DecimalNode.valueOf(value)));
        }
        Segment date = line.first("DTP", "472");
        DateRange days = date.exists() ? ElementParser.days(date) : visitDates(source, line);
        setDateOrPeriod(item, "serviced", days);
        line.split("NM1").stream()
                .filter(Claim837Mapper::isClinician)
                .forEach(clinician -> item.withArray("careTeamSequence").add(addCareTeamMember(clinician)));
        ObjectNode quantity = item.putObject("quantity").put("unit", ElementParser.text(service, first + 2));
        quantity.set("value", DecimalNode.valueOf(ElementParser.number(service, first + 3)));
        String control = line.first("REF", "6R").get(2);
        if (!control.isEmpty()) {
            X12Extension.LINE.addTo(item).put("valueString", control);
        }
        return item.set("net", money(charge(line)));
    }

    private void mapProfessionalLine(Segment service, ObjectNode item) {
        String place = service.get(5).isEmpty() ? source.clm().get(5, 1) : service.get(5);
        if (!place.isEmpty()) {
            item.set(
                    "locationCodeableConcept",
                    concept(
                            "https://www.cms.gov/Medicare/Coding/place-of-service-codes/Place_of_Service_Code_Set",
                            place));
        }
        int diagnoses = claim.path("diagnosis").size();
        for (String pointer : service.components(7)) {
            if (pointer.matches("0?[1-9]|1[0-2]") && Integer.parseInt(pointer) <= diagnoses) {
                item.withArray("diagnosisSequence").add(Integer.parseInt(pointer));
            } else if (!pointer.isEmpty()) {
                throw X12Exception.invalid(
                        "A service line refers to diagnosis number '%s' in SV107, but the claim lists %d diagnoses."
                                .formatted(pointer, diagnoses));
            }
        }
    }

    /**
     * Sets {@code productOrService} of a Claim item from an X12 service line. In an institutional claim, the line can
     * have a revenue code and no procedure code.
     */
    private void mapProduct(Segment service, int element, Segment drug, ObjectNode item) {
        String qualifier = service.get(element, 1);
        String code = service.get(element, 2);
        if (code.isEmpty() && !(source.isInstitutional() && qualifier.isEmpty())) {
            throw X12Exception.invalid(
                    "The element " + service.name(element) + " contains a code qualifier but no procedure code.");
        }
        ObjectNode product = code.isEmpty() ? item.get("revenue").deepCopy() : concept(system(qualifier, code), code);
        if (drug.get(2).equals("N4") && !drug.get(3).isEmpty()) {
            item.withArray("detail")
                    .addObject()
                    .put("sequence", 1)
                    .set("productOrService", concept("http://hl7.org/fhir/sid/ndc", drug.get(3)));
        }
        if (!service.rest(element, 7).isEmpty()) {
            product.put("text", service.rest(element, 7));
        }
        item.set("productOrService", product);
        IntStream.rangeClosed(3, 6)
                .mapToObj(component -> service.get(element, component))
                .filter(modifier -> !modifier.isEmpty())
                .forEach(modifier -> item.withArray("modifier").add(concept(system("HC", modifier), modifier)));
    }

    /**
     * Returns the FHIR code system of a procedure code. The X12 qualifier alone is not enough, because X12 uses the
     * same qualifier for CPT (HCPCS Level I) and HCPCS Level II. The method distinguishes the two by the code's first
     * character: Level II codes start with a letter.
     */
    private static String system(String qualifier, String code) {
        if (!Set.of("HC", "CJ").contains(qualifier)) {
            return OWN + "service/" + qualifier;
        }
        return Character.isDigit(code.charAt(0)) ? CPT : HCPCS;
    }

    private ObjectNode money(BigDecimal value) {
        return AdjudicationMapper.of(source.provider()).money(value);
    }

    /**
     * Sets a FHIR choice element such as {@code serviced[x]}. It becomes a date for a single day, and a Period for
     * several days.
     */
    static void setDateOrPeriod(ObjectNode holder, String field, DateRange days) {
        if (days.from().equals(days.to())) {
            holder.put(field + "Date", days.from().toString());
        } else {
            holder.set(field + "Period", period(days));
        }
    }

    private static ObjectNode period(DateRange days) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("start", days.from().toString())
                .put("end", days.to().toString());
    }

    public static ObjectNode concept(String system, String code) {
        ObjectNode concept = JsonNodeFactory.instance.objectNode();
        concept.putArray("coding").addObject().put("system", system).put("code", code);
        return concept;
    }
}

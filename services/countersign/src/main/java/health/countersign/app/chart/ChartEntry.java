package health.countersign.app.chart;

import static health.countersign.app.chart.FhirValueFormatter.day;
import static health.countersign.app.chart.FhirValueFormatter.each;
import static health.countersign.app.chart.FhirValueFormatter.first;
import static health.countersign.app.chart.FhirValueFormatter.format;
import static health.countersign.app.chart.FhirValueFormatter.join;
import static health.countersign.app.chart.FhirValueFormatter.money;
import static health.countersign.app.chart.FhirValueFormatter.prefixed;
import static health.countersign.app.chart.FhirValueFormatter.text;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.platform.operations.WallClock;
import health.countersign.rules.resource.SecurityLabels;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One entry of a card, with accessors for its display title, its date and the details that a reader needs at a glance.
 *
 * @param card the id of the card that contains the entry
 * @param node the entry as the service returns it, including its resource
 */
record ChartEntry(String card, JsonNode node) {
    private static final Pattern SPACE = Pattern.compile(" ");
    /** The FHIR elements that can hold the date of an entry, in order of preference. */
    private static final String DATE_FIELDS =
            "effectiveDateTime effectivePeriod onsetDateTime authoredOn occurrenceDateTime "
                    + "performedDateTime performedPeriod period started recordedDate created date issued dateTime";

    /** JSON pointers to the FHIR elements that can supply the display title of an entry, in order of preference. */
    private static final String TITLE_POINTERS =
            "/medicationCodeableConcept /vaccineCode /code /item/0/productOrService "
                    + "/suppliedItem/itemCodeableConcept /ingredient/0/itemCodeableConcept /medicationReference "
                    + "/type /type/0 /category/0";

    /**
     * The status codes that must be displayed with an entry, because a reader would misinterpret the entry without its
     * status.
     */
    private static final List<String> NOTABLE_STATUSES =
            List.of(("on-hold stopped cancelled not-done not-taken draft intended "
                            + "preliminary refuted unconfirmed provisional differential resolved inactive remission")
                    .split(" "));

    String type() {
        return text(node, "type");
    }

    /**
     * Returns a key made of the card id, resource type and resource id. It is unique across all of the patient's cards.
     */
    String key() {
        return "%s %s/%s".formatted(card, type(), text(node, "id"));
    }

    JsonNode resource() {
        return node.path("resource");
    }

    /**
     * Returns the lookup key (see {@link #key}) of the entry that a FHIR reference points to.
     *
     * @param field the field that holds the reference, in the form Type/id, URL or urn:uuid:id
     * @param type the resource type to assume for a urn:uuid reference, which does not name one
     */
    String target(String field, String type) {
        String reference = text(resource().path(field), "reference").replaceFirst("/_history/.*", "");
        return card + " " + reference.replace("urn:uuid:", type + "/").replaceFirst(".*/(.*/)", "$1");
    }

    private String code(String field) {
        return text(resource().path(field).at("/coding/0"), "code");
    }

    /** Returns the entry's date or time as a sortable string, or an empty string if it has none. */
    String date() {
        return first(SPACE.splitAsStream(DATE_FIELDS)
                .map(resource()::path)
                .map(value -> first(value.asText(""), text(value, "start")))
                .toArray(String[]::new));
    }

    boolean isEnteredInError() {
        return List.of(text(resource(), "status"), code("verificationStatus")).contains("entered-in-error");
    }

    /**
     * Returns whether a medication, problem or allergy is active today. An entry that has neither a status nor an end
     * date is treated as active.
     */
    boolean isCurrent() {
        JsonNode doses = resource().path(resource().has("dosage") ? "dosage" : "dosageInstruction");
        return List.of("", "active", "on-hold", "unknown").contains(text(resource(), "status"))
                && !code("clinicalStatus").matches("inactive|remission|resolved")
                && !code("verificationStatus").equals("refuted")
                && resource().propertyStream().noneMatch(field -> field.getKey().startsWith("abatement"))
                && !hasEnded(resource().path("effectivePeriod"))
                && (doses.isEmpty()
                        || !FhirValueFormatter.all(doses)
                                .allMatch(dose -> hasEnded(dose.at("/timing/repeat/boundsPeriod"))));
    }

    /**
     * Returns whether the period has ended. The end date is inclusive: the period lasts through the whole day, month or
     * year that the end date names.
     */
    private static boolean hasEnded(JsonNode period) {
        String end = text(period, "end").replaceFirst("T.*", "");
        LocalDate today = LocalDate.ofInstant(WallClock.system().instant(), ZoneId.systemDefault());
        return end.matches("\\d{4}(-\\d\\d){0,2}")
                && end.compareTo(today.toString().substring(0, end.length())) < 0;
    }

    /** Returns the qualifiers that change the meaning of the entry, such as "not done". */
    String caveat() {
        Stream<String> states =
                Stream.of(text(resource(), "status"), code("verificationStatus"), code("clinicalStatus"));
        String forbidden = resource().path("doNotPerform").asBoolean() ? "NOT TO BE GIVEN OR DONE" : "";
        return join(
                ", ",
                SecurityLabels.of(resource())
                        .map(level -> "LABELED " + level.name().replace('_', ' '))
                        .orElse(""),
                forbidden,
                join(
                        ", ",
                        states.filter(NOTABLE_STATUSES::contains)
                                .map(FhirValueFormatter::code)
                                .toList()));
    }

    /** Returns the display name of the entry's resource type. */
    String kind() {
        return FhirValueFormatter.label("type.", type(), type());
    }

    /**
     * Returns a key for grouping Observations of the same test. The key is the Observation's code, or its title if it
     * has no code.
     */
    String testKey() {
        return code("code").isEmpty() ? title() : resource().at("/code/coding/0/system") + code("code");
    }

    /**
     * Returns the display title of the entry. If the entry has no suitable title, returns the name of its resource
     * type.
     */
    String title() {
        JsonNode described = FhirValueFormatter.all(resource().path("contained"))
                .filter(each -> ("#" + text(each, "id"))
                        .equals(resource().at("/medicationReference/reference").asText()))
                .findFirst()
                .orElse(resource());
        Stream<String> names =
                SPACE.splitAsStream(TITLE_POINTERS).map(described::at).map(FhirValueFormatter::name);
        return first(
                FhirValueFormatter.patientName(resource()), first(names.toArray(String[]::new)), code("code"), kind());
    }

    /** Returns the details that are displayed next to the title. */
    String detail() {
        JsonNode resource = resource();
        boolean isOngoing = type().equals("Condition") || type().startsWith("Medication");
        return join(
                " · ",
                caveat(),
                abnormalFlag(resource),
                first(value(resource), format(resource.path("dataAbsentReason"))),
                format(resource.path("dosageInstruction")),
                format(resource.path("dosage")),
                join("; ", each(resource.path("reaction"), reaction -> format(reaction.path("manifestation")))),
                prefixed("risk: ", text(resource, "criticality")),
                first(
                        money(resource.path("total")),
                        money(resource.at("/payment/amount")),
                        money(resource.path("amount"))),
                prefixed(isOngoing ? "since " : "", day(date())),
                prefixed("until ", day(text(resource, "abatementDateTime"))),
                text(resource.path("requester"), "display"),
                prefixed("usual ", format(resource.at("/referenceRange/0"))));
    }

    /** Formats the value of an Observation or of one of its components. */
    private static String value(JsonNode resource) {
        List<String> found = resource.properties().stream()
                .filter(field -> field.getKey().matches("value[A-Z].*"))
                .map(field -> format(field.getValue()))
                .toList();
        List<String> parts = each(resource.path("component"), part -> format(part.path("code")) + " " + value(part));
        return join(", ", found.isEmpty() ? parts : found);
    }

    /**
     * Returns a flag that marks the value of an Observation, or of one of its components, as high or low. Returns an
     * empty string if no flag applies. The flag comes from the laboratory's interpretation if there is one, and
     * otherwise from comparing the value with the reference range.
     */
    static String abnormalFlag(JsonNode result) {
        JsonNode found = result.path("valueQuantity");
        String high = isGreater(found, result.at("/referenceRange/0/high")) ? "H" : "";
        String low = isGreater(result.at("/referenceRange/0/low"), found) ? "L" : "";
        String sign = first(result.at("/interpretation/0/coding/0/code").asText(), high, low);
        return first(
                FhirValueFormatter.label("sign.", sign, ""),
                first(each(result.path("component"), ChartEntry::abnormalFlag).toArray(String[]::new)));
    }

    private static boolean isGreater(JsonNode one, JsonNode other) {
        JsonNode value = one.path("value");
        JsonNode limit = other.path("value");
        return value.isNumber() && limit.isNumber() && value.decimalValue().compareTo(limit.decimalValue()) > 0;
    }
}

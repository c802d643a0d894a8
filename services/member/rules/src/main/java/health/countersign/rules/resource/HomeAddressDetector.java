package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FieldPath;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes a person's home in a resource of a directory type. Only authors and readers apply these checks. They are
 * not review rules, so stored directories that have homes remain valid.
 */
public final class HomeAddressDetector {

    private static final String LOCATION = "Location";
    private static final FieldPath TYPE = FieldPath.of("type.coding");
    private static final FieldPath PHYSICAL_TYPE = FieldPath.of("physicalType.coding.code");
    private static final FieldPath ADDRESS = FieldPath.of("address");
    private static final FieldPath NAME = FieldPath.of("name");
    private static final FieldPath TYPE_TEXT = FieldPath.of("type.text");
    private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final Pattern HOME_NAME = Pattern.compile("(patients?|private)?(home|residence)");

    /** HL7's code for a patient's residence, and SNOMED CT's code for a home. */
    private static final Set<String> HOME_TYPES = Set.of("PTRES", "264362003");

    private static final Set<String> HOME_PLACES_OF_SERVICE = Set.of("12");

    /** HL7's codes for nursing facilities, and SNOMED CT's codes for a nursing home and a hospice. */
    private static final Set<String> FACILITY_TYPES = Set.of("NCCF", "SNF", "42665001", "284546000");

    /** Assisted living, skilled nursing, nursing, custodial care and hospice facilities. */
    private static final Set<String> FACILITY_PLACES_OF_SERVICE = Set.of("13", "31", "32", "33", "34");

    private static final String HOUSE = "ho";
    private static final int ZIP_LENGTH = 5;

    private HomeAddressDetector() {}

    /** Returns whether a resource is a Location that describes itself as a home. */
    public static boolean isHome(JsonNode resource) {
        return resource.path("resourceType").asText().equals(LOCATION)
                && !isClassOfPlaces(resource)
                && (((hasHomeAddress(resource) || isHouse(resource)) && !isCareFacility(resource))
                        || hasHomeType(resource)
                        || Stream.concat(NAME.all(resource), TYPE_TEXT.all(resource))
                                .anyMatch(text ->
                                        HOME_NAME.matcher(normalize(text)).matches()));
    }

    /** Returns whether a resource is a nursing home, a hospice or a similar provider at which patients live. */
    public static boolean isCareFacility(JsonNode resource) {
        return TYPE.all(resource).anyMatch(coding -> hasCode(coding, FACILITY_TYPES, FACILITY_PLACES_OF_SERVICE));
    }

    /** Returns whether a Location stands for any place of a kind, such as "the patient's home", and locates none. */
    public static boolean isClassOfPlaces(JsonNode location) {
        return location.path("mode").asText().equals("kind")
                && Stream.of("address", "position", "telecom").noneMatch(location::has);
    }

    /** Returns whether one of a resource's types is a code for a home. */
    public static boolean hasHomeType(JsonNode resource) {
        return TYPE.all(resource).anyMatch(coding -> hasCode(coding, HOME_TYPES, HOME_PLACES_OF_SERVICE));
    }

    /** Returns whether one of a resource's addresses has the use {@code home}. */
    public static boolean hasHomeAddress(JsonNode resource) {
        return ADDRESS.all(resource)
                .anyMatch(address -> address.path("use").asText().equals("home"));
    }

    /** Returns the references to the places of a visit that took place at the patient's home. */
    public static Stream<String> homesVisited(JsonNode encounter) {
        boolean isHomeHealth = encounter.at("/class/code").asText().equals("HH");
        return FieldPath.each(encounter.path("location"))
                .filter(stay -> isHomeHealth || isHouse(stay))
                .map(stay -> stay.at("/location/reference").asText());
    }

    /** Returns keys for a resource's addresses. Two addresses of one building have a key in common. */
    public static Stream<String> addressKeys(JsonNode resource) {
        return ADDRESS.all(resource).flatMap(address -> {
            String street = normalize(address.at("/line/0"));
            String zip = normalize(address.path("postalCode"));
            String city = normalize(address.path("city"));
            Stream<String> places = zip.isEmpty() && city.isEmpty()
                    ? Stream.of("")
                    : Stream.of(zip.substring(0, Math.min(zip.length(), ZIP_LENGTH)), city)
                            .filter(place -> !place.isEmpty());
            return Stream.concat(
                    street.isEmpty() ? Stream.empty() : places.map(place -> street + " " + place),
                    Stream.of(normalize(address.path("text"))).filter(text -> !text.isEmpty()));
        });
    }

    private static boolean isHouse(JsonNode place) {
        return PHYSICAL_TYPE.all(place).map(JsonNode::asText).anyMatch(HOUSE::equals);
    }

    private static boolean hasCode(JsonNode coding, Set<String> types, Set<String> placesOfService) {
        String code = coding.path("code").asText();
        String system = normalize(coding.path("system"));
        return types.contains(code)
                || (placesOfService.contains(code)
                        && (system.contains("placeofservice") || system.contains("serviceplace")));
    }

    private static String normalize(JsonNode text) {
        return SEPARATORS.matcher(text.asText()).replaceAll("").toLowerCase(Locale.ROOT);
    }
}

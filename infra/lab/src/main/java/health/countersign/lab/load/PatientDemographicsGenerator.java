package health.countersign.lab.load;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.LocalDate;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * Invents the demographics of a copied Patient, so that the copies are different people. The names come from small
 * pools, so some people share a name, as they do in a real hospital.
 */
record PatientDemographicsGenerator(RandomGenerator random) {
    private static final int MAX_DAYS_EARLIER = 730;
    private static final int POSTAL_CODES = 200;
    private static final Pattern FULL_DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

    private static final List<String> FEMALE_NAMES = words("""
            Mary Patricia Jennifer Linda Elizabeth Barbara Susan Jessica Karen Sarah Lisa Nancy Sandra Ashley Emily
            Kimberly Margaret Donna Michelle Carol Amanda Melissa Deborah Stephanie Rebecca Laura Cynthia Amy Angela
            Olivia Sofia Fatima Priya Mei Rosa Grace Hannah Teresa Gloria Naomi""");
    private static final List<String> MALE_NAMES = words("""
            James Robert John Michael David William Richard Joseph Thomas Charles Daniel Matthew Anthony Mark Steven
            Andrew Paul Joshua Kenneth Kevin Brian George Timothy Ronald Jason Edward Jeffrey Ryan Jacob Gary Carlos
            Ahmed Wei Luis Samuel Patrick Henry Omar Victor Isaac""");
    private static final List<String> FAMILY_NAMES = words("""
            Smith Johnson Williams Brown Jones Garcia Miller Davis Rodriguez Martinez Hernandez Lopez Gonzalez Wilson
            Anderson Thomas Taylor Moore Jackson Martin Lee Perez Thompson White Harris Sanchez Clark Ramirez Lewis
            Robinson Walker Young Allen King Wright Scott Torres Nguyen Hill Flores Green Adams Nelson Baker Hall
            Rivera Campbell Mitchell Carter Roberts Gomez Phillips Evans Turner Diaz Parker Cruz Edwards Collins Reyes
            Stewart Morris Morales Murphy Cook Rogers Gutierrez Ortiz Morgan Cooper Peterson Bailey Reed Kelly Howard
            Ramos Kim Cox Ward Richardson Watson Brooks Chavez Wood Bennett Gray Mendoza Ruiz Hughes Price Alvarez
            Castillo Sanders Patel Myers Long Ross Foster Jimenez Chen""");

    /**
     * Replaces the Patient's names, phone numbers and addresses. A full birth date moves up to two years into the past,
     * so that it still precedes all of the patient's care.
     */
    void replaceIn(ObjectNode patient) {
        boolean female = patient.path("gender").asText().equals("female");
        patient.putArray("name")
                .addObject()
                .put("use", "official")
                .put("family", pick(FAMILY_NAMES))
                .putArray("given")
                .add(pick(female ? FEMALE_NAMES : MALE_NAMES));
        patient.putArray("telecom")
                .addObject()
                .put("system", "phone")
                .put("value", "555-" + random.nextInt(200, 1000) + "-" + random.nextInt(1000, 10_000));
        patient.putArray("address")
                .addObject()
                .put("postalCode", "0" + (1000 + random.nextInt(POSTAL_CODES)))
                .putArray("line")
                .add(random.nextInt(1, 1000) + " " + pick(FAMILY_NAMES) + " Street");
        String born = patient.path("birthDate").asText();
        if (FULL_DATE.matcher(born).matches()) {
            LocalDate earlier = LocalDate.parse(born).minusDays(random.nextLong(1, MAX_DAYS_EARLIER + 1));
            patient.put("birthDate", earlier.toString());
        }
    }

    private String pick(List<String> pool) {
        return pool.get(random.nextInt(pool.size()));
    }

    private static List<String> words(String text) {
        return List.of(text.split("\\s+", -1));
    }
}

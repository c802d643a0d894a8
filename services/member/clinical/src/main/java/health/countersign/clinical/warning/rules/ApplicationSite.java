package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.concat;
import static health.countersign.chart.reading.Texts.join;
import static health.countersign.chart.reading.Texts.texts;
import static health.countersign.fhir.value.FhirJson.many;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The place where a medication acts. Eye drops do not duplicate tablets of the same substance. */
enum ApplicationSite {
    EYE("ophthalmic|eyes?|ocular|intravitreal|augen\\w*|54485002|c38287"),
    EAR("otic|ears?|auricular|ohren\\w*|10547007|c38192"),
    NOSE("nasal|intranasal|nose|nasen\\w*|46713006|c38284"),
    LUNGS("inhal\\w+|nebuli\\w+|respiratory|447694001|18679011000001101|c38216"),
    VAGINA("vaginal|intrauterine|16857009|c38313"),
    MOUTH("mouthwash|rinse|dental|toothpaste|oral gel"),
    SKIN("topical|cutaneous|cream|ointment|oint|lotion|shampoo|(?<!transdermal )gel(?! cap)"
            + "|salbe|creme|6064005|c38304"),
    WHOLE_BODY("oral|orally|mouth|po|tab(let)?s?|cap(sule)?s?|\\w*tabletten?|inject\\w+|infusion|intravenous|iv"
            + "|intramuscular|im|subcutaneous|sublingual|transdermal|rectal|26643006|47625008|78421000|34206005"
            + "|c38288|c38276|c28161|c38299"),
    UNKNOWN("(?!)");

    private final Pattern words;

    /** Creates a site from its words, and from the codes of its routes in SNOMED CT and the NCI Thesaurus. */
    ApplicationSite(String words) {
        this.words = Pattern.compile("\\b(" + words + ")\\b", Pattern.CASE_INSENSITIVE);
    }

    /** Returns the site of the route, or else of the product's name and dose form. */
    static ApplicationSite of(List<JsonNode> dosages, String product) {
        ApplicationSite byRoute = find(join(" ", texts(dosages, ApplicationSite::wordsOfRoute)));
        ApplicationSite byForm = find(product);
        // The route of an eye ointment is often "topical", and that of an inhaler or a mouthwash "oral".
        boolean isVague = byRoute == UNKNOWN
                || (byRoute == SKIN && byForm != WHOLE_BODY && byForm != UNKNOWN)
                || (byRoute == WHOLE_BODY && (byForm == LUNGS || byForm == MOUTH));
        return isVague ? byForm : byRoute;
    }

    boolean mayEqual(ApplicationSite other) {
        return this == other || this == UNKNOWN || other == UNKNOWN;
    }

    private static ApplicationSite find(String description) {
        return Stream.of(values())
                .filter(site -> site.words.matcher(description).find())
                .findFirst()
                .orElse(UNKNOWN);
    }

    private static String wordsOfRoute(JsonNode dosage) {
        return join(
                " ",
                concat(
                        List.of(text(dosage, "route", "text")),
                        texts(
                                many(dosage, "route", "coding"),
                                coding -> text(coding, "code") + " " + text(coding, "display"))));
    }
}

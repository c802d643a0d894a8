package health.countersign.gateway.cda;

import static health.countersign.gateway.write.FhirJsonBuilder.concept;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** The FHIR URIs of the code systems that CDA names by OID. */
final class CodeSystems {
    static final String HL7 = "http://terminology.hl7.org/CodeSystem/";
    static final String SNOMED = "http://snomed.info/sct";
    static final String LOINC = "http://loinc.org";
    static final String NULL_FLAVOR = HL7 + "v3-NullFlavor";

    /** Identifier systems stay OIDs, because the HL7 v2 gateway writes an assigning authority's OID in this form. */
    static final String SSN = "urn:oid:2.16.840.1.113883.4.1";

    static final String NPI = "urn:oid:2.16.840.1.113883.4.6";

    private static final String HL7_ARC = "2.16.840.1.113883.";
    private static final Pattern OID = Pattern.compile("[0-2](\\.(0|[1-9]\\d*+)){1,60}");
    private static final Pattern UUID_ROOT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** The URIs by the part of the OID that follows HL7's own arc. */
    private static final Map<String, String> URIS = Map.ofEntries(
            Map.entry("4.9", "http://fdasis.nlm.nih.gov"),
            Map.entry("5.4", HL7 + "v3-ActCode"),
            Map.entry("5.8", HL7 + "v3-ActReason"),
            Map.entry("5.83", HL7 + "v3-ObservationInterpretation"),
            Map.entry("5.112", HL7 + "v3-RouteOfAdministration"),
            Map.entry("5.1008", NULL_FLAVOR),
            Map.entry("6.1", LOINC),
            Map.entry("6.3", "http://hl7.org/fhir/sid/icd-10"),
            Map.entry("6.4", "http://www.cms.gov/Medicare/Coding/ICD10"),
            Map.entry("6.12", "http://www.ama-assn.org/go/cpt"),
            Map.entry("6.59", "http://hl7.org/fhir/sid/cvx"),
            Map.entry("6.69", "http://hl7.org/fhir/sid/ndc"),
            Map.entry("6.73", "http://www.whocc.no/atc"),
            Map.entry("6.88", "http://www.nlm.nih.gov/research/umls/rxnorm"),
            Map.entry("6.90", "http://hl7.org/fhir/sid/icd-10-cm"),
            Map.entry("6.96", SNOMED),
            Map.entry("6.103", "http://hl7.org/fhir/sid/icd-9-cm"),
            Map.entry("6.104", "http://hl7.org/fhir/sid/icd-9-cm"),
            Map.entry("12.292", "http://hl7.org/fhir/sid/cvx"),
            Map.entry("3.26.1.1", "http://ncicb.nci.nih.gov/xml/owl/EVS/Thesaurus.owl"));

    private CodeSystems() {}

    /** Returns the URI for an OID or a UUID, or an empty string if the root is neither. */
    static String uri(String root) {
        if (OID.matcher(root).matches()) {
            return URIS.getOrDefault(
                    root.startsWith(HL7_ARC) ? root.substring(HL7_ARC.length()) : "", "urn:oid:" + root);
        }
        return UUID_ROOT.matcher(root).matches() ? "urn:uuid:" + root.toLowerCase(Locale.ROOT) : "";
    }

    /** Returns whether a root is the registry of US Social Security, tax, driver's license or provider numbers. */
    static boolean isRegistry(String root) {
        return root.startsWith(HL7_ARC) && root.substring(HL7_ARC.length()).matches("4\\.([1246]|3(\\.\\d+)?)");
    }

    /** Returns a CodeableConcept with one SNOMED CT code and the text to show for it. */
    static ObjectNode snomed(String code, String text) {
        return concept(SNOMED, code).put("text", text);
    }
}

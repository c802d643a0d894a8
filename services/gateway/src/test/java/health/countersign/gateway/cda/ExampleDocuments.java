package health.countersign.gateway.cda;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.write.ResourceUpdate;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Document;

/** Builds small C-CDA documents about the test patient Anna Weber. */
public final class ExampleDocuments {
    public static final String NEGATED = "negationInd='true'";

    private ExampleDocuments() {}

    /** Returns a document with further header elements, and one section with the given content. */
    public static String document(String header, String section) {
        return """
                <ClinicalDocument xmlns="urn:hl7-org:v3" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
                    xmlns:sdtc="urn:hl7-org:sdtc">
                  %s
                  <id root="2.999.5" extension="D1"/>
                  <code code="34133-9" codeSystem="2.16.840.1.113883.6.1"/>
                  <title>Résumé</title>
                  <effectiveTime value="20260301120000-0500"/>
                  <recordTarget><patientRole>
                    <id root="2.999.1" extension="P1"/>
                    <patient>
                      <name><given>Anna</given><family>Weber</family></name>
                      <administrativeGenderCode code="F"/><birthTime value="19800203"/>
                    </patient>
                  </patientRole></recordTarget>
                  <component><structuredBody><component><section>%s</section></component></structuredBody></component>
                </ClinicalDocument>""".formatted(header, section);
    }

    /** Parses a document, or wraps a section in one. The patient gets an identifier, which some samples lack. */
    static Document parseSample(Path file) throws Exception {
        String xml = XmlDecoder.decode(Files.readAllBytes(file)).replaceAll("<\\?.*?\\?>", "");
        String whole = (xml.contains("<ClinicalDocument") ? xml : document("", xml))
                .replaceFirst("<patientRole[^>]*>", "$0<id root='2.999.2' extension='P2'/>");
        return DocumentBuilderFactory.newDefaultNSInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(whole.getBytes(UTF_8)));
    }

    /** Returns the resource that an update creates, with a valid reference in place of each temporary one. */
    static ObjectNode created(ResourceUpdate update) {
        ObjectNode resource = update.create();
        resource.findParents("reference").forEach(parent -> ((ObjectNode) parent).put("reference", "urn:oid:2.999"));
        return resource;
    }

    /** Returns a clinical statement that declares a C-CDA entry template. */
    public static String act(String element, int template, String attributes, String content) {
        return "<%s %s><templateId root='2.16.840.1.113883.10.20.22.4.%d'/>%s</%s>"
                .formatted(element, attributes, template, content, element);
    }

    public static String entry(String element, int template, String attributes, String content) {
        return "<entry>" + act(element, template, attributes, content) + "</entry>";
    }

    public static String related(String act) {
        return "<entryRelationship>" + act + "</entryRelationship>";
    }

    public static String snomed(String element, String code, String display) {
        return "<%s code='%s' codeSystem='2.16.840.1.113883.6.96' displayName='%s'/>".formatted(element, code, display);
    }

    public static String problem(String attributes, String code, String display) {
        return entry("act", 3, "", related(act("observation", 4, attributes, snomed("value", code, display))));
    }

    public static String allergy(String attributes, String substance) {
        return entry(
                "act",
                30,
                "",
                "<statusCode code='active'/>"
                        + related(act(
                                "observation",
                                7,
                                attributes,
                                snomed("value", "419199007", "Allergy")
                                        + "<participant><participantRole><playingEntity>" + substance
                                        + "</playingEntity></participantRole></participant>")));
    }

    public static String substance(int template, String attributes, String content) {
        return entry(
                "substanceAdministration",
                template,
                attributes,
                content + "<consumable><manufacturedProduct><manufacturedMaterial>" + snomed("code", "1", "Product")
                        + "</manufacturedMaterial></manufacturedProduct></consumable>");
    }

    /** Returns an {@code effectiveTime}. An empty end has a null flavor. */
    public static String period(String start, String end) {
        return "<effectiveTime><low value='%s'/><high %s/></effectiveTime>"
                .formatted(start, end.isEmpty() ? "nullFlavor='UNK'" : "value='" + end + "'");
    }

    public static String status(String code) {
        return "<statusCode code='" + code + "'/>";
    }

    public static String id(String extension) {
        return "<id root='2.999.8' extension='" + extension + "'/>";
    }

    public static String reaction(String code, String display) {
        return related(act("observation", 9, "", snomed("value", code, display)));
    }

    public static String medication(String drug, String content) {
        return substance(16, "", content).replace(snomed("code", "1", "Product"), snomed("code", drug, drug));
    }

    /** Returns an allergy in a concern act, with further content in its observation. */
    public static String allergy(String attributes, String substance, String content) {
        return allergy(attributes, snomed("code", substance, substance))
                .replace("<participant>", content + "<participant>");
    }

    public static String measurement(int template, String loinc, String value) {
        return "<component>"
                + act(
                        "observation",
                        template,
                        "",
                        "<code code='" + loinc + "' codeSystem='2.16.840.1.113883.6.1'/>"
                                + "<statusCode code='completed'/>" + value)
                + "</component>";
    }
}

package health.countersign.clinical.summary;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Builds the Composition of a summary, including its narrative. */
final class SummaryCompositionBuilder {
    static final String PROFILE = "http://hl7.org/fhir/uv/ips/StructureDefinition/Composition-uv-ips";

    private static final String LOINC = "http://loinc.org";
    private static final String TITLE = "International Patient Summary";

    /** Matches the characters that XML does not allow, even in escaped form. */
    private static final Pattern NOT_XML = Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\uFFFE\\uFFFF]");

    private final ObjectNode composition = JsonNodeFactory.instance.objectNode();

    /**
     * Starts a Composition.
     *
     * @param subject the reference to the Patient
     * @param author the reference to the Organization whose server assembles the summary
     * @param remarks paragraphs about the whole document
     */
    SummaryCompositionBuilder(String id, Instant date, String subject, String author, List<String> remarks) {
        composition.put("resourceType", "Composition").put("id", id).put("language", "en");
        narrative(composition, "<h1>" + TITLE + "</h1>" + paragraphs(remarks));
        composition.put("status", "final");
        code(composition, "type", LOINC, "60591-5");
        composition.putObject("subject").put("reference", subject);
        composition.put("date", date.toString());
        composition.putArray("author").addObject().put("reference", author);
        composition.put("title", TITLE);
    }

    /** Labels the document with the highest confidentiality code of its entries. */
    void confidentiality(String code) {
        composition.put("confidentiality", code);
    }

    void add(SectionContent content) {
        ObjectNode section = composition
                .withArray("section")
                .addObject()
                .put("title", content.section().title());
        code(section, "code", LOINC, content.section().loinc());
        if (content.lines().isEmpty()) {
            String empty = "No information is available. This does not mean that the patient has none.";
            narrative(section, paragraphs(content.notes()) + paragraphs(List.of(empty)));
            code(
                    section,
                    "emptyReason",
                    "http://terminology.hl7.org/CodeSystem/list-empty-reason",
                    content.withheld() ? "withheld" : "unavailable");
            return;
        }
        narrative(section, paragraphs(content.notes()) + table(content.lines()));
        content.entries().stream()
                .filter(entry -> SummarySection.allowsAsEntry(entry.type()))
                .forEach(entry ->
                        section.withArray("entry").addObject().put("reference", SummaryEntrySet.nameOf(entry)));
    }

    ObjectNode build() {
        return composition;
    }

    private static String table(List<SectionContent.Line> lines) {
        return lines.stream()
                .map(line -> "<tr><td>%s</td><td>%s</td></tr>"
                        .formatted(escape(line.text()), escape(String.join(", ", line.authors()))))
                .collect(Collectors.joining(
                        "",
                        "<table><thead><tr><th>Entry</th><th>Recorded by</th></tr></thead><tbody>",
                        "</tbody></table>"));
    }

    private static String paragraphs(List<String> texts) {
        return texts.stream().map(text -> "<p>" + escape(text) + "</p>").collect(Collectors.joining());
    }

    private static String escape(String text) {
        return NOT_XML.matcher(text)
                .replaceAll("\uFFFD")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
    }

    private static void narrative(ObjectNode parent, String xhtml) {
        parent.putObject("text")
                .put("status", "generated")
                .put(
                        "div",
                        "<div xmlns=\"http://www.w3.org/1999/xhtml\" lang=\"en\" xml:lang=\"en\">" + xhtml + "</div>");
    }

    private static void code(ObjectNode parent, String field, String system, String code) {
        parent.putObject(field)
                .putArray("coding")
                .addObject()
                .put("system", system)
                .put("code", code);
    }
}

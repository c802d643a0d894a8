package health.countersign.gateway.cda;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.reading.Group;
import health.countersign.chart.reading.Reading;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.ResourceReader;
import health.countersign.gateway.write.ResourceUpdate;
import health.countersign.processes.SampleDataLocator;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** Reads the narrative of real documents without the gateway's code, and compares it with what a chart shows. */
class SampleNarrativeTest {
    private static final String TEMPLATES = "2\\.16\\.840\\.1\\.113883\\.10\\.20\\.22\\.4\\.(4|7|16)";
    private static final String MARKER = "2.999.99";

    private final List<String> hidden = new ArrayList<>();
    private int calledCurrent;
    private int ended;

    @Test
    void noEntryIsShownAsEndedWhileItsRowCallsItCurrent() throws Exception {
        try (Stream<Path> files = Files.walk(SampleDataLocator.folder("ccda"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".xml"))
                    .sorted()
                    .toList()) {
                check(file);
            }
        }
        assertThat(hidden)
                .as("of %d entries that are called current, with %d ended", calledCurrent, ended)
                .isEmpty();
        assertThat(calledCurrent).isGreaterThan(50);
        assertThat(ended).isGreaterThan(10);
    }

    private void check(Path file) throws Exception {
        Document sample = ExampleDocuments.parseSample(file);
        List<Element> entries = descendants(sample.getDocumentElement(), "templateId")
                .filter(template -> template.getAttribute("root").matches(TEMPLATES))
                .map(template -> (Element) template.getParentNode())
                .distinct()
                .toList();
        for (int i = 0; i < entries.size(); i++) {
            Element id = sample.createElementNS(entries.get(i).getNamespaceURI(), "id");
            id.setAttribute("root", MARKER);
            id.setAttribute("extension", String.valueOf(i));
            entries.get(i).insertBefore(id, entries.get(i).getFirstChild());
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        TransformerFactory.newDefaultInstance()
                .newTransformer()
                .transform(new DOMSource(sample), new StreamResult(bytes));
        for (ResourceUpdate update : CdaTranslation.of(bytes.toByteArray(), Optional.of(ZoneOffset.UTC), "hospital-a")
                .entries()) {
            ObjectNode resource = update.create();
            if (resource.at("/identifier/0/system").asText().endsWith(MARKER)) {
                compare(
                        file,
                        resource,
                        entries.get(resource.at("/identifier/0/value").asInt()));
            }
        }
    }

    /** A row describes the day of its document. An end that was still ahead on that day contradicts nothing. */
    private void compare(Path file, ObjectNode resource, Element entry) {
        String created = descendants(entry.getOwnerDocument().getDocumentElement(), "effectiveTime")
                .findFirst()
                .orElseThrow()
                .getAttribute("value");
        Instant day = LocalDate.parse(created.substring(0, 8), DateTimeFormatter.BASIC_ISO_DATE)
                .atTime(12, 0)
                .toInstant(ZoneOffset.UTC);
        Reading reading = ResourceReader.read(resource, ReadingContext.of(Clock.fixed(day, ZoneOffset.UTC)));
        boolean current = rows(entry).stream().anyMatch(SampleNarrativeTest::callsCurrent);
        calledCurrent += current ? 1 : 0;
        ended += reading.group() == Group.PAST ? 1 : 0;
        if (current && reading.group() == Group.PAST) {
            hidden.add(file.getFileName() + ": " + resource.path("resourceType").asText() + " " + reading.title());
        }
    }

    /** Returns the rows to which an entry refers, or else those that have its code or its name. */
    private static List<Element> rows(Element entry) {
        Element section = ancestors(entry)
                .filter(outer -> outer.getLocalName().equals("section"))
                .findFirst()
                .orElseThrow();
        List<Element> rows = Stream.concat(descendants(section, "tr"), descendants(section, "item"))
                .filter(row -> descendants(row, "item").findAny().isEmpty())
                .toList();
        Set<String> targets = descendants(entry, "reference")
                .map(reference -> reference.getAttribute("value").replace("#", ""))
                .filter(target -> !target.isEmpty())
                .collect(Collectors.toSet());
        List<Element> referenced = rows.stream()
                .filter(row -> Stream.concat(Stream.of(row), descendants(row, "*"))
                        .anyMatch(part -> targets.contains(part.getAttribute("ID"))))
                .toList();
        List<String> names = Stream.of("manufacturedMaterial", "playingEntity")
                .flatMap(holder -> descendants(entry, holder))
                .flatMap(holder -> descendants(holder, "code"))
                .findFirst()
                .or(() -> descendants(entry, "value").findFirst())
                .stream()
                .flatMap(code -> Stream.of(code.getAttribute("code"), code.getAttribute("displayName")))
                .filter(name -> !name.isBlank())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
        return referenced.isEmpty()
                ? rows.stream()
                        .filter(row -> names.stream().anyMatch(text(row)::contains))
                        .toList()
                : referenced;
    }

    /** Returns whether a cell of the row, or the paragraph above its list, calls it active. */
    private static boolean callsCurrent(Element row) {
        return descendants(row, "td").anyMatch(cell -> text(cell).matches("active|current|ongoing"))
                || ancestors(row)
                        .filter(outer -> outer.getLocalName().equals("list"))
                        .flatMap(list -> Stream.iterate(
                                        list.getPreviousSibling(), Objects::nonNull, Node::getPreviousSibling)
                                .filter(Element.class::isInstance)
                                .limit(1))
                        .anyMatch(heading -> text(heading).matches("(active|current) \\w+"));
    }

    private static String text(Node node) {
        return node.getTextContent().replaceAll("\\s+", " ").strip().toLowerCase(Locale.ROOT);
    }

    private static Stream<Element> ancestors(Element element) {
        return Stream.iterate(element.getParentNode(), Element.class::isInstance, Node::getParentNode)
                .map(Element.class::cast);
    }

    private static Stream<Element> descendants(Element element, String name) {
        NodeList found = element.getElementsByTagNameNS("*", name);
        return IntStream.range(0, found.getLength()).mapToObj(i -> (Element) found.item(i));
    }
}

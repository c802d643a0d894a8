package health.countersign.gateway.cda;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.StructureValidator;
import health.countersign.processes.SampleDataLocator;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * Replaces one value of a sample document at a time, at each distinct path. The new value must appear in a resource, or
 * the report must name its element. An odd value must neither fail the translation nor make a resource invalid.
 */
@Tag("campaign")
class ElementAccountingTest {
    private static final String MARKER = "1937";
    private static final List<String> ODD_VALUES = List.of("-1e99", " a\u00a0 b|\u2028,$ ", "201502301261-9999");
    private static final Pattern IGNORED =
            Pattern.compile(".*/(templateId|typeId|realmCode|section/(id|code|text))(/.*)?");

    private final List<String> failures = new ArrayList<>();
    private final Set<String> tried = new HashSet<>();
    private Transformer serializer;

    @Test
    void everyValueIsMappedOrReportedAndNoneFailsTheDocument() throws Exception {
        serializer = TransformerFactory.newDefaultInstance().newTransformer();
        try (Stream<Path> files = Files.walk(SampleDataLocator.folder("ccda"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".xml"))
                    .sorted()
                    .toList()) {
                checkDocument(ExampleDocuments.parseSample(file));
            }
        }
        assertThat(tried).hasSizeGreaterThan(1_000);
        assertThat(failures).isEmpty();
    }

    /** Checks the header and each entry separately, so that the warning about one cannot cover another. */
    private void checkDocument(Document sample) throws TransformerException {
        Element root = sample.getDocumentElement();
        List<Element> entries = subtree(root)
                .filter(element -> element.getLocalName().equals("entry"))
                .toList();
        List<Node> sections = entries.stream().map(Node::getParentNode).toList();
        subtree(root)
                .filter(element -> path(element).matches(".*/section/(entry|text)"))
                .toList()
                .forEach(element -> element.getParentNode().removeChild(element));
        checkValues(root);
        children(root)
                .filter(child -> child instanceof Element
                        && !child.getLocalName().matches("recordTarget|component|effectiveTime"))
                .toList()
                .forEach(root::removeChild);
        for (int i = 0; i < entries.size(); i++) {
            sections.get(i).appendChild(entries.get(i));
            checkValues(entries.get(i));
            sections.get(i).removeChild(entries.get(i));
        }
    }

    private void checkValues(Element part) throws TransformerException {
        String kinds = translate(part).mapped().entrySet().stream()
                .filter(kind -> kind.getValue() > 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(","));
        for (Element element : subtree(part)
                .filter(each -> !IGNORED.matcher(path(each)).matches())
                .toList()) {
            for (Node value : values(element)) {
                String name = kinds + path(element) + "@" + value.getNodeName();
                if (tried.add(name)) {
                    checkValue(name, element, value);
                }
            }
        }
    }

    private void checkValue(String name, Element element, Node value) throws TransformerException {
        String original = value.getNodeValue();
        int before = countMarkers(translate(element));
        value.setNodeValue(MARKER);
        CdaTranslation marked = translate(element);
        if (countMarkers(marked) <= before && !isReported(marked, path(element) + "/")) {
            failures.add("dropped silently: " + name);
        }
        for (String odd : ODD_VALUES) {
            value.setNodeValue(odd);
            CdaTranslation translation = translate(element);
            if (translation.leftOut().toString().contains("FHIR does not allow")
                    || resources(translation)
                            .anyMatch(resource ->
                                    !StructureValidator.r4().check(resource).isEmpty())) {
                failures.add("invalid with " + odd + ": " + name);
            }
        }
        value.setNodeValue(original);
    }

    private static boolean isReported(CdaTranslation translation, String path) {
        return Stream.concat(
                        translation.leftOut().stream().map(BodyMapper.LeftOutEntry::location),
                        translation.warnings().stream()
                                .flatMap(warning -> warning.startsWith("/")
                                        ? Stream.of(warning.substring(0, warning.indexOf(':')))
                                        : Stream.of(warning.substring(warning.indexOf(':') + 2)
                                                        .split(", ", -1))
                                                .map(each -> "/" + each)))
                .anyMatch(named -> path.contains(named.replaceAll("\\[.*?]| \\(\\d+\\)", "") + "/"));
    }

    /** Counts the marker in the resources and in the readable copy, but not in the original or its hash. */
    private static int countMarkers(CdaTranslation translation) {
        String copy =
                translation.document().create().at("/content/1/attachment/data").asText();
        String json = resources(translation)
                .map(resource -> {
                    resource.findParents("data").forEach(attachment -> ((ObjectNode) attachment).remove("data"));
                    return resource.toString().replaceAll("[0-9a-f-]{36,}", "");
                })
                .collect(Collectors.joining());
        return (json + copy + new String(Base64.getDecoder().decode(copy), UTF_8)).split(MARKER, -1).length;
    }

    private static Stream<ObjectNode> resources(CdaTranslation translation) {
        return Stream.concat(Stream.of(translation.patient(), translation.document()), translation.entries().stream())
                .map(ExampleDocuments::created);
    }

    private CdaTranslation translate(Element part) throws TransformerException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        serializer.transform(new DOMSource(part.getOwnerDocument()), new StreamResult(bytes));
        return CdaTranslation.of(bytes.toByteArray(), Optional.of(ZoneId.of("UTC")), "hospital-a");
    }

    private static List<Node> values(Element element) {
        return Stream.concat(
                        Stream.of("code", "value", "extension", element.hasAttribute("value") ? "unit" : "")
                                .filter(element::hasAttribute)
                                .map(element::getAttributeNode),
                        children(element)
                                .filter(child -> child.getNodeType() == Node.TEXT_NODE
                                        && !child.getNodeValue().isBlank()))
                .toList();
    }

    private static Stream<Node> children(Element element) {
        return Stream.iterate(element.getFirstChild(), Objects::nonNull, Node::getNextSibling);
    }

    private static Stream<Element> subtree(Element element) {
        return Stream.concat(
                Stream.of(element),
                children(element).filter(Element.class::isInstance).flatMap(child -> subtree((Element) child)));
    }

    private static String path(Node node) {
        return node instanceof Element ? path(node.getParentNode()) + "/" + node.getLocalName() : "";
    }
}

package health.countersign.gateway.cda;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the populated elements of a document that no resource contains. An element counts as mapped only if a mapper
 * has read it and its values appear in the resources that were built from it, or if a mapper has marked it as expressed
 * in another form. A mapper that overlooks an element or discards a value therefore causes a warning.
 */
final class UnmappedElementFinder {
    private static final int MAX_PATHS = 100;
    private static final int MAX_PATH_LENGTH = 200;
    private static final String ENTRY_TEMPLATES = "2.16.840.1.113883.10.20.22.4.";
    private static final Pattern SEPARATOR = Pattern.compile("[\\s\\h]+");

    /** The elements that only declare conformance. Keep these three lists equal to the manual's. */
    private static final Set<String> STRUCTURAL = Set.of("templateId", "typeId", "realmCode");

    private static final Set<String> SECTION_LABELS = Set.of("id", "code");

    /** The values of {@code code} that only repeat which template an act follows. */
    private static final Set<String> TEMPLATE_CODES = Set.of(
            "ASSERTION",
            "CONC",
            "SEV",
            "33999-4",
            "82606-5",
            "48765-2",
            "48767-8",
            "76662-6",
            "409073007",
            "29308-4",
            "282291009",
            "55607006",
            "75326-9",
            "64572001",
            "75323-6",
            "46680005",
            "74728-7");

    private final CdaTypeMapper types;
    private final Map<CdaElement, Scope> scopes = new HashMap<>();
    private final List<CdaElement> found = new ArrayList<>();
    private final Set<CdaElement> leftOut = new HashSet<>();
    private final Map<String, Map<String, Integer>> countsByLabel = new TreeMap<>();

    /** A part of the document, with all words of the resources that were built from it. */
    private record Scope(String label, Set<String> words) {}

    /** The outermost unmapped elements within an element, and whether anything else in it is accounted for. */
    private record Findings(List<CdaElement> unmapped, boolean partlyMapped) {}

    UnmappedElementFinder(CdaTypeMapper types) {
        this.types = types;
    }

    /**
     * Registers a resource that was built from an element.
     *
     * @param label the name under which the element's warnings are grouped
     */
    void addResource(CdaElement source, String label, JsonNode resource) {
        collectWords(
                resource,
                scopes.computeIfAbsent(source, key -> new Scope(label, new HashSet<>()))
                        .words());
    }

    /** Registers an entry that is reported as a whole. */
    void addLeftOut(CdaElement entry) {
        leftOut.add(entry);
    }

    /** Returns one warning for each label. Call it once, after all mapping. The root must have a resource. */
    List<String> warnings(CdaElement root) {
        visit(root, scopes.get(root), false, false);
        return countsByLabel.entrySet().stream()
                .map(group ->
                        "Only the original has these elements of " + group.getKey() + ": " + describe(group.getValue()))
                .toList();
    }

    /** Returns the unmapped elements that {@link #warnings} has counted. */
    List<CdaElement> found() {
        return found;
    }

    private static String describe(Map<String, Integer> counts) {
        return counts.entrySet().stream()
                        .limit(MAX_PATHS)
                        .map(path -> path.getKey() + " (" + path.getValue() + ")")
                        .collect(Collectors.joining(", "))
                + (counts.size() > MAX_PATHS ? " and " + (counts.size() - MAX_PATHS) + " more" : "");
    }

    private Findings visit(CdaElement element, Scope outer, boolean outerTextRead, boolean outerLeftOut) {
        if (isIgnored(element)) {
            return new Findings(List.of(), false);
        }
        boolean opensScope = scopes.containsKey(element);
        Scope scope = scopes.getOrDefault(element, outer);
        boolean reported = leftOut.contains(element) || (outerLeftOut && !opensScope);
        boolean textRead = outerTextRead || element.isTextRead();
        boolean read = element.isAttributeRead() || (textRead && element.hasOwnText());
        List<String> values = reported || element.isMarkedMapped() ? List.of() : values(element);
        boolean lost = !values.isEmpty() && !(read && values.stream().allMatch(value -> contains(scope, value)));
        boolean partlyMapped = opensScope || reported || element.isMarkedMapped() || (!values.isEmpty() && !lost);
        List<CdaElement> unmapped = new ArrayList<>(lost ? List.of(element) : List.of());
        for (CdaElement child : element.children()) {
            Findings findings = visit(child, scope, textRead, reported);
            unmapped.addAll(findings.unmapped());
            partlyMapped |= findings.partlyMapped();
        }
        if (partlyMapped) {
            found.addAll(unmapped);
            unmapped.forEach(each -> countsByLabel
                    .computeIfAbsent(scope.label(), key -> new TreeMap<>())
                    .merge(path(each), 1, Integer::sum));
            return new Findings(List.of(), true);
        }
        // The target of a relationship tells the reader more than the relationship does.
        return new Findings(
                unmapped.isEmpty() || element.name().equals("entryRelationship") ? unmapped : List.of(element), false);
    }

    private static boolean isIgnored(CdaElement element) {
        return STRUCTURAL.contains(element.name())
                || (element.parent().name().equals("section") && SECTION_LABELS.contains(element.name()));
    }

    /** Returns the element's own values. An element that has only a null flavor has none. */
    private static List<String> values(CdaElement element) {
        String code = element.attribute("code");
        boolean meaningless = switch (element.name()) {
            case "reference" -> element.attribute("value").startsWith("#");
            case "statusCode" -> code.equals("completed");
            case "code" -> TEMPLATE_CODES.contains(code);
            case "translation" ->
                TEMPLATE_CODES.contains(code) && element.parent().name().equals("code");
            default -> false;
        };
        String value = element.attribute("value");
        String unit = value.isEmpty() || element.attribute("unit").equals("1") ? "" : element.attribute("unit");
        return Stream.of(
                        CdaTypeMapper.firstText(code, element.attribute("displayName")),
                        value,
                        unit,
                        CdaTypeMapper.identifier(element).path("value").asText(),
                        element.hasOwnText() ? element.text() : "")
                .filter(text -> !meaningless && !text.isEmpty())
                .toList();
    }

    private boolean contains(Scope scope, String value) {
        return SEPARATOR.splitAsStream(value).allMatch(scope.words()::contains)
                || types.parseTime(value).filter(scope.words()::contains).isPresent()
                || (CdaTypeMapper.isNumber(value) && scope.words().contains(new BigDecimal(value).toString()));
    }

    private static void collectWords(JsonNode node, Set<String> words) {
        SEPARATOR.splitAsStream(node.asText()).forEach(words::add);
        node.forEach(child -> collectWords(child, words));
    }

    /** Returns the path from the enclosing scope. It has no positions, so that equal findings can be counted. */
    private String path(CdaElement element) {
        String template = element.all("templateId")
                .map(id -> id.attribute("root"))
                .filter(root -> root.startsWith(ENTRY_TEMPLATES))
                .map(root -> "[template " + root.substring(ENTRY_TEMPLATES.length()) + "]")
                .findFirst()
                .orElse("");
        boolean top = !element.parent().exists()
                || scopes.containsKey(element.parent())
                || element.name().equals("section");
        String path = (top ? "" : path(element.parent()) + "/") + element.name() + template;
        return path.length() > MAX_PATH_LENGTH ? "…" + path.substring(path.length() - MAX_PATH_LENGTH) : path;
    }
}

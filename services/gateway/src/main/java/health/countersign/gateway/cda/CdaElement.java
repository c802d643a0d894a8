package health.countersign.gateway.cda;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An element of a parsed CDA document. Elements and attributes are addressed by their local names. Navigation never
 * fails: a path that matches nothing leads to {@link #MISSING}, which has no attributes, children or text. An element
 * records whether a mapper has read it, for {@link UnmappedElementFinder}.
 */
final class CdaElement {
    static final CdaElement MISSING = new CdaElement("", Map.of(), new StringBuilder());

    /** The maximum number of characters that {@link #text} returns. */
    static final int MAX_TEXT_LENGTH = 10_000;

    private static final Set<String> VALUE_ATTRIBUTES = Set.of("code", "value", "root", "displayName");
    private static final Pattern WHITESPACE = Pattern.compile("[\\s\\h]+");

    private final String name;
    private final Map<String, String> attributes;
    private final List<CdaElement> children = new ArrayList<>(0);
    private final Map<String, List<CdaElement>> childrenByName = new HashMap<>();

    /** The text of the whole document. This element's text is the range from {@code start} to {@code end}. */
    private final StringBuilder documentText;

    private final int start;
    private int end;
    private int position;
    private CdaElement parent = MISSING;
    private boolean hasOwnText;
    private boolean attributeRead;
    private boolean textRead;
    private boolean mapped;

    /** Creates an element whose text begins at the current end of {@code documentText}. */
    CdaElement(String name, Map<String, String> attributes, StringBuilder documentText) {
        this.name = name;
        this.attributes = attributes;
        this.documentText = documentText;
        this.start = documentText.length();
    }

    void append(CdaElement child) {
        List<CdaElement> sameName = childrenByName.computeIfAbsent(child.name, key -> new ArrayList<>(1));
        sameName.add(child);
        children.add(child);
        child.position = sameName.size();
        child.parent = this;
    }

    /** Ends this element's text at the current end of the document's text. */
    void close() {
        end = documentText.length();
    }

    String name() {
        return name;
    }

    boolean exists() {
        return !name.isEmpty();
    }

    CdaElement parent() {
        return exists() ? parent : MISSING;
    }

    /** Returns the ancestors, starting with the parent. */
    Stream<CdaElement> ancestors() {
        return Stream.iterate(parent(), CdaElement::exists, CdaElement::parent);
    }

    /** Returns this element and all its descendants. */
    Stream<CdaElement> subtree() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(CdaElement::subtree));
    }

    List<CdaElement> children() {
        return children;
    }

    /** Returns the element at a path such as {@code effectiveTime/low}, taking the first match at each step. */
    CdaElement first(String path) {
        CdaElement found = this;
        for (String step : path.split("/", -1)) {
            List<CdaElement> matches = found.childrenByName.getOrDefault(step, List.of());
            found = matches.isEmpty() ? MISSING : matches.get(0);
        }
        return found;
    }

    /** Returns all elements at a path. */
    Stream<CdaElement> all(String path) {
        Stream<CdaElement> found = Stream.of(this);
        for (String step : path.split("/", -1)) {
            found = found.flatMap(element -> element.childrenByName.getOrDefault(step, List.of()).stream());
        }
        return found;
    }

    /** Returns the value of an attribute, or an empty string. */
    String attribute(String attribute) {
        attributeRead |= VALUE_ATTRIBUTES.contains(attribute);
        return attributes.getOrDefault(attribute, "");
    }

    /** Returns the entry of a table for this element's code, which then counts as mapped, or else the fallback. */
    String lookUp(Map<String, String> table, String fallback) {
        Optional<String> found = table.entrySet().stream()
                .filter(entry -> entry.getKey().equalsIgnoreCase(attribute("code")))
                .map(Map.Entry::getValue)
                .findFirst();
        mapped |= found.isPresent();
        return found.orElse(fallback);
    }

    /** Records that a resource expresses this element's own value in another form, and returns this element. */
    CdaElement markMapped() {
        mapped = true;
        return this;
    }

    void markOwnText() {
        hasOwnText = true;
    }

    /** Returns whether the element has text outside its children. */
    boolean hasOwnText() {
        return hasOwnText;
    }

    boolean isMarkedMapped() {
        return mapped;
    }

    boolean isAttributeRead() {
        return attributeRead;
    }

    boolean isTextRead() {
        return textRead;
    }

    /** Returns the {@code code} attribute of the element at a path. */
    String code(String path) {
        return first(path).attribute("code");
    }

    /** Returns whether the element declares the C-CDA entry template with the given last number, in any version. */
    boolean hasTemplate(int number) {
        return hasTemplate("2.16.840.1.113883.10.20.22.4." + number);
    }

    boolean hasTemplate(String root) {
        return all("templateId").anyMatch(template -> template.attribute("root").equals(root));
    }

    boolean isNegated() {
        return Stream.of("negationInd", "actionNegationInd", "valueNegationInd")
                .map(this::attribute)
                .anyMatch(value -> value.equalsIgnoreCase("true") || value.equals("1"));
    }

    /** Returns the text of the element and its descendants on one line. A shortened text ends with an ellipsis. */
    String text() {
        textRead = true;
        int cut = Math.min(end, start + MAX_TEXT_LENGTH);
        if (cut < end && Character.isLowSurrogate(documentText.charAt(cut))) {
            cut--;
        }
        return WHITESPACE
                        .matcher(documentText.substring(start, cut))
                        .replaceAll(" ")
                        .strip()
                + (cut < end ? "…" : "");
    }

    /** Returns the whole text, with a line for each paragraph, list item and table row, and a tab after each cell. */
    String lines() {
        return documentText.substring(start, end);
    }

    /** Returns the offset at which the element's text begins in the text of the document. */
    int start() {
        return start;
    }

    /** Returns the length of {@link #lines}, without copying the text. */
    int length() {
        return end - start;
    }

    /** Returns the nearest ancestor with a name, or {@link #MISSING}. */
    CdaElement enclosing(String ancestor) {
        return ancestors()
                .filter(outer -> outer.name.equals(ancestor))
                .findFirst()
                .orElse(MISSING);
    }

    /** Returns the element's XPath. */
    String location() {
        return parent().exists()
                ? parent.location() + "/" + name
                        + (parent.childrenByName.get(name).size() > 1 ? "[" + position + "]" : "")
                : "/" + name;
    }
}

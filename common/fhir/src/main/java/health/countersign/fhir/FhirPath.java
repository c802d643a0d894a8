package health.countersign.fhir;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.util.RawValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parsed FHIRPath expression that selects the elements to which a patch applies. Only a subset of FHIRPath is
 * supported: names, {@code [0]}, {@code first()}, {@code last()}, {@code ofType()}, {@code extension('url')}, and
 * {@code where()}. A {@code where()} clause supports {@code =}, {@code !=}, {@code exists()}, {@code empty()}, {@code
 * and} and {@code or}.
 *
 * @param parent a function that evaluates the part before the final element name, such as {@code Patient.name} in
 *     {@code Patient.name.family}. If the path does not end with a name, the function evaluates the whole path
 * @param name the final element name; empty if the path does not end with a name
 */
record FhirPath(UnaryOperator<List<FhirPathElement>> parent, Optional<String> name) {
    private static final int MAX_LENGTH = 1_000;
    private static final Pattern TOKEN =
            Pattern.compile("'(?:[^'\\\\]++|\\\\.)*+'|`\\w+`|@[\\w:+.-]+|-?\\d+(?:\\.\\d+)?|\\$?\\w+|!=|\\S");
    private static final Pattern NAME = Pattern.compile("`?([A-Za-z]\\w{0,63})`?");

    /**
     * Parses an expression.
     *
     * @throws PatchException if it is invalid or uses unsupported FHIRPath features
     */
    static FhirPath of(String text) {
        if (text.length() > MAX_LENGTH) {
            throw PatchException.malformed(
                    "The FHIRPath expression exceeds the limit of " + MAX_LENGTH + " characters.");
        }
        Parser parser =
                new Parser(TOKEN.matcher(text).results().map(MatchResult::group).toList());
        FhirPath path = parser.path();
        if (!parser.tokens.isEmpty()) {
            throw unsupported();
        }
        return path;
    }

    List<FhirPathElement> evaluate(FhirPathElement element) {
        return evaluateAll(List.of(element));
    }

    private List<FhirPathElement> evaluateAll(List<FhirPathElement> elements) {
        List<FhirPathElement> parents = parent.apply(elements);
        return name.map(child -> children(parents, child)).orElse(parents);
    }

    /**
     * Returns the child elements with this name. Fails if FHIR defines no element with this name for any of the
     * parents. Without this check, a misspelled name would look like an absent element.
     */
    private static List<FhirPathElement> children(List<FhirPathElement> parents, String name) {
        if (!parents.isEmpty()
                && parents.stream().allMatch(parent -> parent.keys(name).isEmpty())) {
            throw PatchException.notApplicable(
                    "FHIR does not define an element '" + name + "' at this position in the path.");
        }
        return parents.stream()
                .flatMap(parent -> parent.children(name).stream())
                .toList();
    }

    private FhirPath then(UnaryOperator<List<FhirPathElement>> step) {
        return new FhirPath(elements -> step.apply(evaluateAll(elements)), Optional.empty());
    }

    private FhirPath where(Predicate<FhirPathElement> condition) {
        return then(elements -> elements.stream().filter(condition).toList());
    }

    private FhirPath child(String child) {
        return new FhirPath(this::evaluateAll, Optional.of(child));
    }

    private FhirPath item(int index) {
        return then(elements -> elements.stream().skip(index).limit(1).toList());
    }

    private static PatchException unsupported() {
        return PatchException.malformed(
                "This FHIRPath expression is invalid or unsupported. Use only element names, [0], first(),"
                        + " last(), ofType(), extension('url'), and where() with the operators =, !=, exists(),"
                        + " empty(), 'and' and 'or'.");
    }

    /** A recursive descent parser for paths. */
    private static final class Parser {
        private static final Set<String> TESTS = Set.of("exists", "empty");

        private final List<String> tokens;

        Parser(List<String> tokens) {
            this.tokens = new ArrayList<>(tokens);
        }

        private FhirPath path() {
            FhirPath path = new FhirPath(UnaryOperator.identity(), Optional.empty());
            if (!accept("$this")) {
                path = step(path);
            }
            while (peek(0).equals("[") || (peek(0).equals(".") && !TESTS.contains(peek(1)))) {
                path = next().equals("[") ? path.item(index()) : step(path);
            }
            return path;
        }

        private FhirPath step(FhirPath path) {
            String name = name();
            if (!accept("(")) {
                return Character.isUpperCase(name.charAt(0))
                        ? path.then(elements -> requireType(elements, name))
                        : path.child(name);
            }
            FhirPath result = switch (name) {
                case "first" -> path.item(0);
                case "last" ->
                    path.then(elements -> elements.subList(Math.max(0, elements.size() - 1), elements.size()));
                case "where" -> path.where(orExpression());
                case "ofType", "as" -> path.where(ofType(name()));
                case "extension" -> path.child(name).where(withUrl(literal()));
                default -> throw unsupported();
            };
            expect(")");
            return result;
        }

        private static List<FhirPathElement> requireType(List<FhirPathElement> elements, String type) {
            if (!elements.stream().allMatch(ofType(type))) {
                throw PatchException.notApplicable(
                        "The path expects the type '" + type + "', but the resource has a different type.");
            }
            return elements;
        }

        private static Predicate<FhirPathElement> ofType(String type) {
            return element -> element.is(type);
        }

        private static Predicate<FhirPathElement> withUrl(Predicate<FhirPathElement> url) {
            return extension -> extension.children("url").stream().anyMatch(url);
        }

        private Predicate<FhirPathElement> orExpression() {
            Predicate<FhirPathElement> condition = andExpression();
            return accept("or") ? condition.or(orExpression()) : condition;
        }

        private Predicate<FhirPathElement> andExpression() {
            Predicate<FhirPathElement> condition = condition();
            return accept("and") ? condition.and(andExpression()) : condition;
        }

        /**
         * Parses one condition of a {@code where()} clause. As in FHIRPath, a list of several values never equals a
         * literal. If the value is absent, both {@code =} and {@code !=} fail to match.
         */
        private Predicate<FhirPathElement> condition() {
            FhirPath path = path();
            if (accept(".")) {
                boolean empty = next().equals("empty");
                expect("(");
                expect(")");
                return element -> path.evaluate(element).isEmpty() == empty;
            }
            boolean equal = !accept("!=");
            if (equal) {
                expect("=");
            }
            Predicate<FhirPathElement> literal = literal();
            return element -> {
                List<FhirPathElement> found = path.evaluate(element);
                return !found.isEmpty() && (found.size() == 1 && literal.test(found.get(0))) == equal;
            };
        }

        /** Parses a literal and returns a predicate that matches elements with that value. */
        private Predicate<FhirPathElement> literal() {
            String token = next();
            JsonNodeFactory nodes = JsonNodeFactory.instance;
            JsonNode value;
            if (token.length() > 1 && token.startsWith("'")) {
                value = nodes.textNode(token.substring(1, token.length() - 1).replaceAll("\\\\(['\"`/\\\\])", "$1"));
            } else if (token.startsWith("@")) {
                value = nodes.textNode(token.substring(1));
            } else if (token.equals("true") || token.equals("false")) {
                value = nodes.booleanNode(token.equals("true"));
            } else if (token.matches("-?\\d+(\\.\\d+)?")) {
                value = nodes.rawValueNode(new RawValue(token));
            } else {
                throw unsupported();
            }
            return element -> element.value().json() != null
                    && LosslessJson.isEquivalent(value, element.value().json());
        }

        private int index() {
            String token = next();
            if (!token.matches("\\d{1,9}")) {
                throw unsupported();
            }
            expect("]");
            return Integer.parseInt(token);
        }

        private String name() {
            Matcher name = NAME.matcher(next());
            if (!name.matches()) {
                throw unsupported();
            }
            return name.group(1);
        }

        private String peek(int ahead) {
            return ahead < tokens.size() ? tokens.get(ahead) : "";
        }

        private String next() {
            if (tokens.isEmpty()) {
                throw unsupported();
            }
            return tokens.remove(0);
        }

        private boolean accept(String token) {
            return peek(0).equals(token) && next().equals(token);
        }

        private void expect(String token) {
            if (!accept(token)) {
                throw unsupported();
            }
        }
    }
}

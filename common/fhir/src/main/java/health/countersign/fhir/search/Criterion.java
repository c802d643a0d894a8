package health.countersign.fhir.search;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A search parameter with a list of alternative values. A resource meets the criterion if it matches at least one of
 * the values.
 *
 * @param modifier the text after the colon in the parameter name; empty if there is none
 * @param values the values, written as in a FHIR search URL
 * @param ignoresSeparators whether a value also matches a name that differs in spaces, dashes or apostrophes
 */
public record Criterion(SearchParameter parameter, String modifier, List<String> values, boolean ignoresSeparators)
        implements SearchParameterFilter {
    private static final String MISSING = "missing";
    private static final Map<SearchParamType, Set<String>> MODIFIERS =
            Map.of(SearchParamType.TOKEN, Set.of("not"), SearchParamType.STRING, Set.of("exact", "contains", "text"));

    public Criterion {
        values = List.copyOf(values);
    }

    /**
     * Parses a search parameter. Returns empty if the type has no parameter with that name.
     *
     * @param key the name with its modifier, such as {@code name:exact}
     * @throws SearchException if the modifier or a value is not supported
     */
    public static Optional<Criterion> of(String type, String key, String value) {
        String[] parts = key.split(":", 2);
        return SearchParameterRegistry.r4().find(type, parts[0]).map(parameter -> {
            Criterion criterion = new Criterion(
                    parameter, parts.length > 1 ? parts[1] : "", SearchValueSyntax.alternatives(value), false);
            criterion.check();
            // Search values must have the form of the indexed values. PostgreSQL also rejects NUL in a query.
            return criterion.withValues(
                    criterion.values.stream().map(IndexedSearchValues::sanitize).toList());
        });
    }

    private void check() {
        if (values.stream().anyMatch(String::isBlank)) {
            throw new SearchException("The search parameter '" + parameter.name() + "' has an empty value.");
        }
        if (modifier.equals(MISSING)) {
            if (!Set.of("true", "false").containsAll(values)) {
                throw new SearchException("The value for ':missing' must be true or false.");
            }
        } else if (!modifier.isEmpty() && !isModifierSupported()) {
            throw new SearchException("The search parameter '" + parameter.name()
                    + "' does not support this modifier (the part of its name after the colon).");
        } else if (parameter.kind() == SearchParamType.DATE) {
            values.forEach(DateCondition::of);
        } else if (parameter.kind() == SearchParamType.QUANTITY) {
            values.forEach(QuantityCondition::of);
        }
    }

    private boolean isModifierSupported() {
        return MODIFIERS.getOrDefault(parameter.kind(), Set.of()).contains(modifier)
                || (parameter.kind() == SearchParamType.REFERENCE
                        && SearchParameterRegistry.r4().types().contains(modifier));
    }

    public boolean matches(IndexedSearchValues found) {
        String name = parameter.name();
        if (isMissing()) {
            return values.contains(String.valueOf(!found.has(name)));
        }
        boolean matched = values.stream().anyMatch(value -> found.anyMatch(name, matcherFor(value)));
        return modifier.equals("not") != matched;
    }

    private Predicate<String> matcherFor(String value) {
        return switch (parameter.kind()) {
            case TOKEN -> token(value);
            case STRING -> string(SearchValueSyntax.unescape(value));
            case DATE -> {
                DateCondition condition = DateCondition.of(value);
                yield found -> condition.matches(DateInterval.decode(found));
            }
            case QUANTITY -> {
                QuantityCondition condition = QuantityCondition.of(value);
                yield found -> condition.matches(QuantityInterval.decode(found));
            }
            case REFERENCE -> reference(IndexedSearchValues.reference(SearchValueSyntax.unescape(value)));
            case URI -> IndexedSearchValues.toStored(SearchValueSyntax.unescape(value))::equals;
        };
    }

    /** Matches a reference by its text. A bare id also matches a relative reference of any type that has that id. */
    private Predicate<String> reference(String value) {
        if (value.contains("/")) {
            return value::equals;
        }
        return found -> {
            int slash = found.indexOf('/');
            return found.substring(slash + 1).equals(value)
                    && (modifier.isEmpty() || slash < 0 || found.startsWith(modifier + "/"));
        };
    }

    /** Matches {@code code}, {@code system|code}, {@code |code} (no system) or {@code system|} (any code). */
    private static Predicate<String> token(String value) {
        List<String> parts = SearchValueSyntax.split(value, '|');
        UnaryOperator<String> plain = part -> IndexedSearchValues.toStored(SearchValueSyntax.unescape(part));
        if (parts.size() == 1) {
            String code = plain.apply(value);
            return found -> found.startsWith(code)
                    && (found.length() == code.length() || found.charAt(code.length()) == IndexedSearchValues.TAB);
        }
        String system = plain.apply(parts.get(0));
        String code = plain.apply(String.join("|", parts.subList(1, parts.size())));
        if (code.isEmpty()) {
            return found -> found.endsWith(IndexedSearchValues.TAB + system);
        }
        // Also match the code without its system, because FHIR elements of type "code" are indexed without a system.
        return Set.of(code, IndexedSearchValues.token(system, code))::contains;
    }

    private Predicate<String> string(String value) {
        String folded = SearchValueSyntax.fold(value);
        return switch (modifier) {
            case "exact" -> value::equals;
            case "contains" -> found -> SearchValueSyntax.fold(found).contains(folded);
            default -> prefix(folded);
        };
    }

    /** Matches the beginning of a string. With {@code :text}, it also matches from the beginning of a later word. */
    private Predicate<String> prefix(String folded) {
        Optional<String> joined = joined(folded);
        Predicate<String> matches = text -> text.startsWith(folded)
                || (joined.isPresent() && SearchValueSyntax.join(text).startsWith(joined.get()));
        return found -> {
            String whole = SearchValueSyntax.fold(found);
            return matches.test(whole)
                    || (modifier.equals("text")
                            && SearchValueSyntax.fromLaterWords(whole).anyMatch(matches));
        };
    }

    /**
     * Returns a copy of this criterion that searches for the given values instead. For example, a caller can replace
     * references with the form in which they are stored.
     */
    public Criterion withValues(List<String> others) {
        return new Criterion(parameter, modifier, others, ignoresSeparators);
    }

    @Override
    public Criterion ignoringNameSeparators(String type) {
        return GlobalIndexKeyBuilder.isPersonName(type, parameter) && (modifier.isEmpty() || modifier.equals("text"))
                ? new Criterion(parameter, modifier, values, true)
                : this;
    }

    /**
     * Returns a folded search value without its separators, or empty if the value must match as written. A value that
     * ends with a separator matches as written, because "O'" must not find every name that starts with O.
     */
    Optional<String> joined(String folded) {
        return ignoresSeparators && !SearchValueSyntax.endsWithSeparator(folded)
                ? Optional.of(SearchValueSyntax.join(folded))
                : Optional.empty();
    }

    /**
     * Returns whether this criterion has the {@code :missing} modifier, which only tests for the presence of a value.
     */
    public boolean isMissing() {
        return modifier.equals(MISSING);
    }
}

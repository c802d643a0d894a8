package health.countersign.platform.auth;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A SMART App Launch scope for FHIR resources, in the syntax of version 1 ({@code system/Observation.read}) or version
 * 2 ({@code system/Observation.rs?category=laboratory}).
 *
 * @param type a resource type, or {@code *} for all types
 * @param query the search parameters that a resource must match; empty if the scope covers all resources of the type
 */
public record SmartScope(FhirPermissionExtent access, String type, Set<SmartScopeOperation> permissions, String query) {
    /**
     * The syntax of a SMART scope. Each permission letter is optional, but their order is fixed. Only version 2 has
     * search parameters.
     */
    private static final Pattern SYNTAX = Pattern.compile("(patient|user|system)/(\\*|[A-Z][A-Za-z]*)\\."
            + "(?:(read|write|\\*)|((?=[cruds])c?r?u?d?s?)(?:\\?(.+))?)");

    /** The type of a scope that covers all resource types. */
    public static final String ANY = "*";

    public SmartScope {
        permissions = Set.copyOf(permissions);
    }

    /** Parses a scope. Returns empty if it is not a SMART scope for FHIR resources. */
    public static Optional<SmartScope> parse(String scope) {
        Matcher matcher = SYNTAX.matcher(scope);
        return matcher.matches()
                ? Optional.of(new SmartScope(
                        matcher.group(1).equals("patient") ? FhirPermissionExtent.PATIENT : FhirPermissionExtent.ALL,
                        matcher.group(2),
                        permissions(Objects.requireNonNullElse(matcher.group(3), matcher.group(4))),
                        Objects.requireNonNullElse(matcher.group(5), "")))
                : Optional.empty();
    }

    private static Set<SmartScopeOperation> permissions(String text) {
        return switch (text) {
            case "read" -> EnumSet.of(SmartScopeOperation.READ, SmartScopeOperation.SEARCH);
            case "write" ->
                EnumSet.of(SmartScopeOperation.CREATE, SmartScopeOperation.UPDATE, SmartScopeOperation.DELETE);
            case ANY -> EnumSet.allOf(SmartScopeOperation.class);
            default ->
                Arrays.stream(SmartScopeOperation.values())
                        .filter(permission -> permission.isIn(text))
                        .collect(Collectors.toSet());
        };
    }

    /** Returns whether this scope applies to a resource type. Pass {@link #ANY} to ask about all types. */
    public boolean covers(String requestedType) {
        return type.equals(ANY) || type.equals(requestedType);
    }
}

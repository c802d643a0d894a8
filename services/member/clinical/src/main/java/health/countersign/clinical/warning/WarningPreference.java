package health.countersign.clinical.warning;

import java.util.function.Predicate;

/** The clinical warnings that a client wants in the response to a write ({@code Prefer: clinical-warnings=...}). */
enum WarningPreference {
    /** The warnings from all entries that the caller may read. This is the default. */
    ALL,
    /** Only texts that quote no restricted entry, for a client that stores them or passes them on. */
    UNRESTRICTED,
    /** No check, for an import whose response nobody reads for warnings. */
    NONE;

    /** Returns the preference of a request, given a test for an option of its {@code Prefer} header. */
    public static WarningPreference of(Predicate<String> prefers) {
        if (prefers.test("clinical-warnings=none")) {
            return NONE;
        }
        return prefers.test("clinical-warnings=unrestricted") ? UNRESTRICTED : ALL;
    }
}

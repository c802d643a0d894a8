package health.countersign.gateway.cda;

import health.countersign.fhir.value.ConfidentialityCodes;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the confidentiality codes of a document and its sections as the security labels {@code R} and {@code V}. */
record ConfidentialityReader(CdaTypeMapper types) {
    /** The codes for normal, moderate, low and unrestricted confidentiality. */
    private static final Set<String> UNRESTRICTED = Set.of("", "N", "M", "L", "U");

    /** Returns the highest label of an element and its ancestors. */
    Optional<String> inherited(CdaElement element) {
        return highest(Stream.concat(Stream.of(element), element.ancestors()));
    }

    /** Returns the highest label of the elements. An unknown code counts as restricted. */
    Optional<String> highest(Stream<CdaElement> elements) {
        return elements.flatMap(element -> element.all("confidentialityCode"))
                .flatMap(code -> label(code).stream())
                .max(Comparator.comparing(ConfidentialityCodes.VERY_RESTRICTED::equals));
    }

    private Optional<String> label(CdaElement element) {
        String code = element.markMapped().attribute("code").toUpperCase(Locale.ROOT);
        if (UNRESTRICTED.contains(code)) {
            return Optional.empty();
        }
        if (code.equals(ConfidentialityCodes.RESTRICTED) || code.equals(ConfidentialityCodes.VERY_RESTRICTED)) {
            return Optional.of(code);
        }
        types.warn(element, "The confidentiality code is unknown, so it was treated as restricted.");
        return Optional.of(ConfidentialityCodes.RESTRICTED);
    }
}

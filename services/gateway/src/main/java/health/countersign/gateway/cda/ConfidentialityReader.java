package health.countersign.gateway.cda;

import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.gateway.journal.MessageWarning;
import java.util.Comparator;
import java.util.List;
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

    /** Returns the highest label of a document and its sections. */
    Optional<String> ofOriginal(CdaElement root, List<CdaElement> sections) {
        return highest(Stream.concat(wholeDocument(root), sections.stream()));
    }

    /** Returns the warning for a document that is restricted as a whole, including its allergies and medications. */
    Optional<MessageWarning> warning(CdaElement root) {
        return highest(wholeDocument(root))
                .map(code -> MessageWarning.attention("The whole document is marked " + code + ", so its original and"
                        + " all of its entries are restricted and withheld from the other organizations. This includes"
                        + " any allergies and medications. Only the Patient is shared."));
    }

    private static Stream<CdaElement> wholeDocument(CdaElement root) {
        return Stream.of(root, root.first("component/structuredBody"), root.first("component/nonXMLBody"));
    }

    /** Returns the highest label of the elements. An unknown code counts as restricted. */
    private Optional<String> highest(Stream<CdaElement> elements) {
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

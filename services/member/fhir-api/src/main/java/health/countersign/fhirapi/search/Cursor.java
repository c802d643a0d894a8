package health.countersign.fhirapi.search;

import health.countersign.fhir.search.SearchException;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** The position at which a page ended, given as the sort keys of its last resource. */
record Cursor(List<String> keys) {
    Cursor {
        keys = List.copyOf(keys);
    }

    static Cursor read(String text) {
        try {
            String keys = new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8);
            return new Cursor(List.of(keys.split("\n", -1)));
        } catch (IllegalArgumentException e) {
            throw new SearchException("The cursor is invalid. Use it exactly as given in the link to the next page.");
        }
    }

    static ProblemException wrongSearch() {
        return Problems.malformed(
                "The '_cursor' parameter belongs to a different search. Use the link to the next page unchanged.");
    }

    @Override
    public String toString() {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(String.join("\n", keys).getBytes(StandardCharsets.UTF_8));
    }
}

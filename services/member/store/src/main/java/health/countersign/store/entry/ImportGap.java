package health.countersign.store.entry;

import health.countersign.domain.Digest;

/**
 * A clinical entry that this organization tried to import, and that was not stored.
 *
 * @param id a hash that identifies the entry in its source
 * @param origin a hash of the entry's content, or of the id of the gateway message that contained the entry
 * @param type the FHIR resource type, or an empty string if it is unknown or must not be revealed
 * @param title a description for the organization's staff, which may be empty. A long title is truncated.
 * @param confidential whether the entry is or may be restricted
 */
public record ImportGap(Digest id, Digest origin, String type, String title, boolean confidential) {
    private static final int MAX_TITLE_LENGTH = 500;

    public ImportGap {
        type = type.matches("[A-Za-z]{1,64}") ? type : "";
        title = title.replaceAll("\\p{Cntrl}", " ");
        if (title.codePointCount(0, title.length()) > MAX_TITLE_LENGTH) {
            title = title.substring(0, title.offsetByCodePoints(0, MAX_TITLE_LENGTH - 1)) + "…";
        }
    }

    /** Returns a copy with another title. */
    public ImportGap withTitle(String other) {
        return new ImportGap(id, origin, type, other, confidential);
    }
}

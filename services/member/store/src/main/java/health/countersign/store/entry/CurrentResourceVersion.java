package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.fhir.search.Criterion;
import health.countersign.fhir.search.IndexedSearchValues;
import health.countersign.fhir.search.SearchParameter;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.store.engine.SqlSession;

/**
 * The current version of an entry as a FHIR resource.
 *
 * @param version identifies this version by the proposal that wrote it
 * @param name the FHIR logical id that clients see. It is unique among this store's entries of the same type.
 * @param id the id that the entry's author wrote on the card
 * @param changed the time at which this version arrived at this organization, in epoch milliseconds
 */
public record CurrentResourceVersion(
        Version version, String type, String name, CardId card, String id, long changed, IndexedSearchValues search) {
    /** The columns that {@link #rows} reads, from the table {@code resources} with the alias {@code r}. */
    public static final String COLUMNS = "r.ord, r.place, r.type, r.name, r.card, r.id, r.changed, r.search";

    /**
     * Identifies a version of an entry by the proposal that wrote it.
     *
     * @param ord the proposal's sequence number, in order of arrival at this store
     * @param place the entry's index in that proposal
     */
    public record Version(long ord, int place) implements Comparable<Version> {
        /** Returns this version as a string. Sorting these strings gives the same order as sorting the versions. */
        public String text() {
            return "%019d %04d".formatted(ord, place);
        }

        @Override
        public int compareTo(Version other) {
            int order = Long.compare(ord, other.ord);
            return order == 0 ? Integer.compare(place, other.place) : order;
        }
    }

    /** Returns the id that identifies this resource at every organization. */
    public String globalId() {
        return FhirIdAndSearchIndex.globalId(card, type, id);
    }

    /** Returns the reference by which entries of other cards refer to this resource. */
    public String globalReference() {
        return type + "/" + globalId();
    }

    /** Returns whether this resource is an entry of a provider directory. */
    public boolean isInDirectory() {
        return card.isDirectory() && DirectoryContentPolicy.allowsType(type);
    }

    /** Returns whether the resource matches a search criterion. */
    public boolean matches(Criterion criterion) {
        return criterion.matches(values(criterion.parameter()));
    }

    /**
     * Returns this resource's key for sorting by a search parameter. If the parameter has several values, the smallest
     * is used. The key is an empty string if there is no value.
     */
    public String sortKey(SearchParameter parameter) {
        return values(parameter).minSortKey(parameter);
    }

    private IndexedSearchValues values(SearchParameter parameter) {
        return parameter.isCommon() ? IndexedSearchValues.ofMetadata(name, changed) : search;
    }

    /** Returns the mapper for rows that start with {@link #COLUMNS}. The FHIR ids depend on the session's site. */
    public static SqlSession.RowMapper<CurrentResourceVersion> rows(SqlSession session) {
        return row -> {
            String type = row.getString(3);
            CardId card = new CardId(row.getString(5));
            String id = row.getString(6);
            return new CurrentResourceVersion(
                    new Version(row.getLong(1), row.getInt(2)),
                    type,
                    SiteEntryNames.shown(session.site(), row.getString(4))
                            .orElseGet(() -> FhirIdAndSearchIndex.globalId(card, type, id)),
                    card,
                    id,
                    row.getLong(7),
                    new IndexedSearchValues(row.getString(8)));
        };
    }
}

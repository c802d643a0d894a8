package health.countersign.clinical.term;

import health.countersign.chart.reading.CodedTerm;
import health.countersign.platform.auth.Caller;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;
import java.util.Optional;

/**
 * An immutable list of the terms of one kind, with the most used first. It may be outdated, so each term is confirmed
 * in the store before it is suggested.
 */
record TermIndex(List<IndexedTerm> terms) {
    /** The number of patients who must share a term. A text that only one patient has may describe that patient. */
    static final int MIN_PATIENTS = 2;

    static final int MAX_SUGGESTIONS = 10;
    private static final int MAX_CONFIRMATIONS = 50;

    /**
     * A term in use.
     *
     * @param unit the usual unit, or an empty string
     * @param examples entries of different patients that used the term when the index was built
     */
    record IndexedTerm(CodedTerm term, String searchKey, String unit, List<Version> examples) {}

    /** A term to suggest, with its usual unit as a UCUM code. */
    record Suggestion(CodedTerm term, Optional<String> unit) {}

    /** Returns the most used terms that match a query. */
    List<Suggestion> suggest(TermQuery query, ResourceRepository resources, Caller caller) {
        TermUseReader reader = new TermUseReader(resources, caller, query.kind());
        return terms.stream()
                .filter(indexed -> query.matches(indexed.searchKey()))
                .limit(MAX_CONFIRMATIONS)
                .map(indexed -> confirm(indexed, resources, reader))
                .flatMap(Optional::stream)
                .limit(MAX_SUGGESTIONS)
                .toList();
    }

    private static Optional<Suggestion> confirm(
            IndexedTerm indexed, ResourceRepository resources, TermUseReader reader) {
        List<String> units = indexed.examples().stream()
                .map(resources::current)
                .flatMap(Optional::stream)
                .map(reader::read)
                .filter(use -> use.terms().contains(indexed.term()))
                .limit(MIN_PATIENTS)
                .map(TermUseReader.Use::unit)
                .toList();
        Optional<String> unit = Optional.of(indexed.unit()).filter(usual -> !usual.isEmpty() && units.contains(usual));
        return units.size() < MIN_PATIENTS ? Optional.empty() : Optional.of(new Suggestion(indexed.term(), unit));
    }
}

package health.countersign.app.submit;

import health.countersign.app.records.SourceEntry;
import java.util.OptionalLong;

/** Resolves a reference in an entry of the input files. */
@FunctionalInterface
interface TargetFinder {
    /** Returns the number of the resource that the reference points to, or empty if it is unknown or ambiguous. */
    OptionalLong find(SourceEntry from, String reference);
}

package health.countersign.domain;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** What the first version of the format does not have. It may be written once an {@link Amendment} names it. */
public enum Form {
    /** Entries that name files, which are kept outside the event log. */
    ATTACHMENTS,
    /** Changes that name {@link Additions#readers}. */
    CONSENT,
    /** Changes that are an {@link Erasure}. */
    ERASURE,
    /** Changes that stand only together: {@link Additions#group}. */
    GROUPS,
    /** Changes that give a card other parties: {@link Handover}. */
    HANDOVER,
    /** Batches give each change its {@link CardNumber}; then they must. */
    NUMBERS;

    private final String wire = name().toLowerCase(Locale.ROOT);

    /** The names of all that this program reads and writes, ascending. */
    public static List<String> known() {
        return Stream.of(values()).map(Form::wire).sorted().toList();
    }

    public String wire() {
        return wire;
    }
}

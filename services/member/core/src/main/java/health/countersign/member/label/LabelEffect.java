package health.countersign.member.label;

import health.countersign.store.content.Content;
import java.util.List;
import java.util.Optional;

/**
 * The consequences of labels for one entry that a request writes.
 *
 * @param replacement the entry to write instead, for example with a label
 * @param contained whether the entry must not be written, because restricted entries contain a copy of it
 * @param companions the stored entries that must be updated together with this one
 * @param notices the messages for the sender
 */
public record LabelEffect(
        Optional<Content.Entry> replacement,
        boolean contained,
        List<CompanionUpdate> companions,
        List<LabelNotice> notices) {

    public static final LabelEffect NONE = new LabelEffect(Optional.empty(), false, List.of(), List.of());
}

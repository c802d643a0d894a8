package health.countersign.app.proof;

import health.countersign.app.proof.CardVerdict.Violation;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.domain.Section;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Verifies one card's file in a pack. Each line of the file holds the content of one change. The change must be valid
 * and belong to the card, and the content must match the hash in the change's signed header.
 */
final class PackCardVerifier {
    private final CardId card;
    private final Map<ChangeId, ChangeEvidence> changes = new LinkedHashMap<>();
    private final Set<ChangeId> seen = new HashSet<>();
    private final List<Violation> flaws = new ArrayList<>();
    private final Set<Digest> attachments = new HashSet<>();
    private final Map<ChangeId, DisclosedContent> retained = new HashMap<>();
    private long line;
    private long validContents;

    /**
     * Creates a verifier for one card.
     *
     * @param validChanges the card's valid changes, in lane order
     */
    PackCardVerifier(CardId card, List<ChangeEvidence> validChanges) {
        this.card = card;
        Map<Section, ChangeEvidence> erasures = new EnumMap<>(Section.class);
        validChanges.forEach(change -> change.header().erases().forEach(section -> erasures.put(section, change)));
        for (ChangeEvidence change : validChanges) {
            ChangeEvidence erasure = erasures.get(change.header().section());
            changes.put(change.id(), erasure == null ? change : change.withErasure(erasure));
        }
    }

    CardVerdict verify(PackReader pack, PackLineReader lines) throws IOException {
        for (Optional<byte[]> next = lines.next(); next.isPresent(); next = lines.next()) {
            line++;
            verify(pack, next.get());
        }
        return new CardVerdict(
                card,
                validContents,
                flaws,
                List.copyOf(changes.values()),
                AttachmentVerdict.of(pack, card, attachments));
    }

    /** Returns the valid contents in the order of their changes. They are retained only if the pack has a Bundle. */
    List<DisclosedContent> retainedContents() {
        return changes.keySet().stream()
                .filter(retained::containsKey)
                .map(retained::get)
                .toList();
    }

    private void verify(PackReader pack, byte[] json) {
        Optional<DisclosedContent> read = PackFormat.parseCanonical(
                        json, PackFormat.CONTENT_LIMITS, DisclosedContent::of)
                .filter(content -> content.masked().isEmpty() || pack.allowsMaskedEntries());
        if (read.isEmpty()) {
            addFlaw(Optional.empty(), "content-unreadable", "the line is not valid change content in canonical JSON");
            return;
        }
        ChangeId change = read.get().change();
        ChangeEvidence evidence = changes.get(change);
        if (evidence == null) {
            addFlaw(Optional.of(change), "content-unknown", "the card has no valid change with this id");
        } else if (!seen.add(change)) {
            addFlaw(Optional.of(change), "content-repeated", "the pack contains this change's content more than once");
        } else if (!read.get().commitment().equals(evidence.header().commitment())) {
            addFlaw(Optional.of(change), "commitment", "the content does not match the change's commitment");
        } else {
            validContents++;
            read.get().attachments().forEach(attachment -> attachments.add(attachment.plain()));
            changes.put(change, evidence.withContent());
            if (!pack.bundles().isEmpty()) {
                retained.put(change, read.get());
            }
        }
    }

    private void addFlaw(Optional<ChangeId> change, String code, String sentence) {
        flaws.add(new Violation(line, change.map(ChangeId::hex), code, sentence));
    }
}

package health.countersign.gateway.journal;

import java.util.List;

/** Adds the search keys that release 0.4.0 and earlier did not store, a few messages at a time. Not thread-safe. */
record SearchKeyUpgrade(MessageRepository messages, NoteRepository notes) {
    private static final String PROGRESS = "search keys added";
    private static final String DONE = "all";
    private static final int PAGE_SIZE = 50;

    boolean isDone() {
        return notes.find(PROGRESS).filter(DONE::equals).isPresent();
    }

    /** Indexes the next messages, and returns whether more remain. Call it in a transaction. */
    boolean step() {
        if (isDone()) {
            return false;
        }
        List<JournalEntry> page =
                messages.stored(notes.find(PROGRESS).map(Long::parseLong).orElse(0L), PAGE_SIZE);
        page.forEach(messages::index);
        boolean more = page.size() == PAGE_SIZE;
        notes.save(PROGRESS, more ? String.valueOf(page.get(PAGE_SIZE - 1).position()) : DONE);
        return more;
    }
}

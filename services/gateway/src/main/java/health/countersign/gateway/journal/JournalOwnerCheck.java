package health.countersign.gateway.journal;

import health.countersign.domain.Participant;
import health.countersign.domain.SiteId;
import io.vertx.core.Future;
import java.util.EnumSet;

/** Ties a journal to one site, so that a changed setting cannot show or deliver its messages to another. */
public record JournalOwnerCheck(Journal journal) {
    private static final String NOTE = "site";

    /** Fails unless the journal belongs to the participant. A site takes over a journal only while it is empty. */
    public Future<Void> require(Participant self) {
        return journal.note(NOTE).compose(owner -> {
            if (owner.equals(self.site().map(SiteId::value))) {
                return Future.succeededFuture();
            }
            return owner.map(site -> refuse("the site " + site, self)).orElseGet(() -> takeOver(self));
        });
    }

    private Future<Void> takeOver(Participant site) {
        return journal.count(EnumSet.allOf(MessageState.class), true)
                .compose(messages -> messages == 0
                        ? journal.note(NOTE, site.value())
                        : refuse(site.member().value(), site));
    }

    private static Future<Void> refuse(String owner, Participant self) {
        return Future.failedFuture(new JournalException(
                "the journal belongs to %s, but this gateway serves %s; correct 'site' or 'journal.directory'"
                        .formatted(owner, self),
                null));
    }
}

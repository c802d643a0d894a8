package health.countersign.member.submit;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import health.countersign.member.profile.SiteDirectory;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.RefusalInterpreter;
import health.countersign.rules.resource.Site;
import health.countersign.rules.resource.SiteAdmission;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.SiteCardTable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Attributes the changes of a request to the caller's site, and checks that the site may make them. Without a site, it
 * removes the tags that a caller has copied from a site's entries.
 */
public record SiteAttributor(Optional<Site> site) {
    /** The attributor for the member's own changes. */
    public static final SiteAttributor NONE = new SiteAttributor(Optional.empty());

    /** Returns the changes with the tags that they must have, or fails if the site may not make one of them. */
    public List<Submission> apply(SqlSession session, List<Submission> group, Instant now) {
        requireAllowed(session, group, now);
        group.forEach(submission -> requireKnownSites(session, submission, now));
        group.forEach(SiteAttributor::requireNoAdmission);
        return group.stream().map(this::tag).toList();
    }

    /** Fails if the site may not make a change. Call it before any check whose failure would describe the card. */
    void requireAllowed(SqlSession session, List<Submission> group, Instant now) {
        site.ifPresent(own -> new SiteWriteGuard(session, own.id(), now).require(group));
    }

    /** Fails with 404 if there is a site, and a change is not one of its own. */
    void requireAuthorOf(SqlSession session, ChangeId change) {
        if (site.isPresent() && !new SiteCardTable(session).siteOf(change).equals(site.map(Site::id))) {
            throw Problems.notFound();
        }
    }

    /** The service signs its own admissions without this check, once it has checked the match. */
    private static void requireNoAdmission(Submission submission) {
        if (submission.entries().size() == 1
                && SiteAdmission.of(submission.resources().getFirst()).isPresent()) {
            throw Problems.forbidden("Only the service can admit a site. Register the patient at the site instead.");
        }
    }

    /** A mistyped id would exclude nobody. */
    private static void requireKnownSites(SqlSession session, Submission submission, Instant now) {
        if (submission.section() != Section.CONSENT) {
            return;
        }
        submission.resources().stream()
                .flatMap(consent -> RefusalInterpreter.sitesRefusedAfter(consent, now).stream())
                .filter(excluded -> new SiteDirectory(session).find(excluded).isEmpty())
                .findFirst()
                .ifPresent(unknown -> {
                    throw new ProblemException(
                            422,
                            "site-invalid",
                            "Invalid site",
                            "The Consent names the site %s, which %s does not list."
                                    .formatted(unknown, unknown.host()));
                });
    }

    /** Returns whether the signed entries differ from those of a submission. */
    boolean changes(Submission submission) {
        return site.isPresent() || submission.resources().stream().anyMatch(SiteTag::isIn);
    }

    private Submission tag(Submission submission) {
        if (!changes(submission)) {
            return submission;
        }
        return submission.withEntries(submission.entries().stream()
                .map(entry -> new Content.Entry(entry.type(), entry.id(), SiteTag.replace(entry.body(), site)))
                .toList());
    }
}

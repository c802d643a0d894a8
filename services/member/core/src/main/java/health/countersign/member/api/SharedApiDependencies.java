package health.countersign.member.api;

import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.rules.resource.Site;
import java.time.InstantSource;
import java.util.Optional;

/** The dependencies that the REST API and the FHIR API of an organization share. */
public record SharedApiDependencies(
        LocalMember self,
        StoreExecutor store,
        SubmissionComponents pipeline,
        ChangeUpdateNotifier waiters,
        InstantSource clock,
        ProposalStatusRenderer reports,
        AttachmentFileService files,
        AccessAuditor auditor) {

    /** Returns the dependencies for a site's requests, which read only its rows and write in its name. */
    public SharedApiDependencies forSite(Site site) {
        return new SharedApiDependencies(
                self,
                store.forSite(Optional.of(site.id())),
                new SubmissionComponents(
                        pipeline.citations().forSite(Optional.of(site.id())),
                        pipeline.submitter().forSite(site)),
                waiters,
                clock,
                reports,
                files,
                auditor);
    }
}

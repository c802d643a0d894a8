package health.countersign.member.api;

import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.member.runtime.StoreExecutor;
import java.time.InstantSource;

/** The dependencies that the REST API and the FHIR API of an organization share. */
public record SharedApiDependencies(
        LocalMember self,
        StoreExecutor store,
        SubmissionComponents pipeline,
        ChangeUpdateNotifier waiters,
        InstantSource clock,
        ProposalStatusRenderer reports,
        AttachmentFileService files,
        AccessAuditor auditor) {}

package health.countersign.member.api;

import health.countersign.member.attachment.AttachmentFiles;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.ChangeWaiters;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.view.ProposalReport;
import java.time.InstantSource;

/** The dependencies that the REST API and the FHIR API of an organization share. */
public record ApiContext(
        LocalMember self,
        StoreExecutor store,
        SubmissionPipeline pipeline,
        ChangeWaiters waiters,
        InstantSource clock,
        ProposalReport reports,
        AttachmentFiles files,
        AccessAuditor auditor) {}

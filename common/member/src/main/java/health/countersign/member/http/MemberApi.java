package health.countersign.member.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.ledger.Ledger;
import health.countersign.member.amend.AmendmentHandler;
import health.countersign.member.attachment.AttachmentFiles;
import health.countersign.member.cite.ClaimCitations;
import health.countersign.member.emergency.EmergencyElsewhere;
import health.countersign.member.identity.ChangeWaiters;
import health.countersign.member.identity.MemberIdentity;
import health.countersign.member.identity.StoreExecutor;
import health.countersign.member.reads.ReadsElsewhere;
import health.countersign.member.submit.Submitter;
import health.countersign.member.view.FindingTexts;
import health.countersign.member.view.ProposalReport;
import health.countersign.platform.http.ApiDocument;
import health.countersign.platform.http.ApiPage;
import io.vertx.ext.web.Router;
import java.time.InstantSource;

/** All endpoints of an organization's service, for callers whose token is already checked. */
public final class MemberApi {
    private static final ApiPage PAGE = new ApiPage(document());

    private final SubmitApi submit;
    private final WithdrawalApi withdrawal;
    private final ReadApi read;
    private final TraceApi trace;
    private final NamelessReadsApi namelessReads;
    private final CitationApi cite;
    private final VisitApi visits;
    private final ProofApi prove;
    private final AmendmentApi amendments;
    private final EpochApi epochs;
    private final ErasureApi erasures;
    private final EmergencyApi emergencies;
    private final AttachmentApi attachments;

    /** What submissions go through. */
    public record SubmissionPipeline(ClaimCitations citations, Submitter submitter) {}

    /** What the services of other organizations are asked. */
    public record Elsewhere(ReadsElsewhere reads, EmergencyElsewhere emergencies) {}

    /** What the endpoints lead to. */
    public record Dependencies(
            MemberIdentity self,
            StoreExecutor work,
            SubmissionPipeline way,
            Elsewhere elsewhere,
            ChangeWaiters arrivals,
            Ledger ledger,
            InstantSource clock,
            FindingTexts sentences,
            AmendmentHandler amendments,
            Certificates certificates,
            AttachmentFiles files) {}

    public MemberApi(Dependencies inside) {
        MemberIdentity self = inside.self();
        StoreExecutor work = inside.work();
        InstantSource clock = inside.clock();
        ReadRecorder recorder = new ReadRecorder(work, clock);
        this.submit = new SubmitApi(self, work, inside.way(), new Idempotency(work, clock), recorder);
        this.withdrawal = new WithdrawalApi(self, work, inside.way().submitter(), inside.arrivals(), clock, recorder);
        this.read = new ReadApi(self, work, inside.arrivals(), clock, inside.sentences(), recorder);
        this.trace = new TraceApi(self, work, new ProposalReport(self, inside.sentences()), recorder);
        this.namelessReads = new NamelessReadsApi(self, work, inside.elsewhere().reads(), recorder);
        this.cite = new CitationApi(self, work, inside.arrivals(), clock, recorder);
        this.visits = new VisitApi(self, work, inside.way().citations(), recorder);
        this.prove = new ProofApi(self, work, inside.ledger(), recorder);
        this.amendments = new AmendmentApi(inside, recorder);
        this.epochs = new EpochApi(self, work, inside.amendments());
        this.erasures = new ErasureApi(inside, recorder);
        this.emergencies = new EmergencyApi(inside, recorder);
        this.attachments = new AttachmentApi(self, work, inside.files());
    }

    /** The OpenAPI document of all endpoints. */
    public static ObjectNode document() {
        return ApiDocument.beside(MemberApi.class, "schemas.yaml", "reports.yaml", "consortium.yaml");
    }

    /** Adds that document, and the page that shows it. */
    public static void mountPage(Router router) {
        PAGE.mount(router);
    }

    /** Adds what is open to callers without a token. */
    public void mountOpen(Router router) {
        prove.mountOpen(router);
        amendments.mountOpen(router);
        TraceApi.mountOpen(router);
    }

    public void mount(Router router) {
        submit.mount(router);
        withdrawal.mount(router);
        read.mount(router);
        trace.mount(router);
        namelessReads.mount(router);
        cite.mount(router);
        visits.mount(router);
        prove.mount(router);
        amendments.mount(router);
        epochs.mount(router);
        erasures.mount(router);
        emergencies.mount(router);
        attachments.mount(router);
    }
}

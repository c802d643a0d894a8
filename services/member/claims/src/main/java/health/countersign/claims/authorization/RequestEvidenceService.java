package health.countersign.claims.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.OrganizationId;
import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.member.billing.BilledCare;
import health.countersign.member.billing.ConfidentialCare;
import health.countersign.member.billing.RequestEvidenceCheck;
import health.countersign.member.card.EvidenceEntryCodec;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.content.Content;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Stores the request Bundle of a prior authorization in a change that only the requester and the payer can decrypt, and
 * reads it back.
 */
public record RequestEvidenceService(LocalMember self, StoreExecutor store, AttachmentFileService files) {
    /** The size in bytes above which a Bundle is stored in an attachment file. */
    public static final int MAX_INLINE_BYTES = 128 * 1024;

    /**
     * Returns the changes of the evidence and of the Claim, which the caller must submit as one atomic group. A label
     * anywhere in the Bundle makes the Claim confidential. The future fails with status 501 if the Bundle needs a file
     * and this service has no file storage.
     *
     * @param claim a submission of only the request's Claim, which has been compared with the restricted entries
     * @param bundle the received bytes; the caller must limit them to {@link AttachmentReference#MAX_BYTES}
     */
    public Future<List<Submission>> attach(Submission claim, byte[] bundle, JsonNode parsedBundle) {
        if (bundle.length <= MAX_INLINE_BYTES) {
            return store.compute(() -> group(withLabelsOf(parsedBundle, claim), bundle));
        }
        if (!files.hasStorage()) {
            return Future.failedFuture(new ProblemException(
                    501,
                    "attachments-not-kept",
                    "Attachment storage not configured",
                    "This service has no attachment storage; its operator must set 'store.attachments'. Until then, a"
                            + " request Bundle is limited to " + MAX_INLINE_BYTES + " bytes."));
        }
        return files.store(bundle, claim.card().value())
                .compose(file -> store.compute(() -> groupWith(
                        EvidenceEntryCodec.encodeFile(claim.resources().get(0), file),
                        withLabelsOf(parsedBundle, claim))));
    }

    /** Returns the atomic group for a Claim and a Bundle of at most {@link #MAX_INLINE_BYTES}. */
    public static List<Submission> group(Submission claim, byte[] bundle) {
        return groupWith(EvidenceEntryCodec.encodeInline(claim.resources().get(0), bundle), claim);
    }

    private static List<Submission> groupWith(Content.Entry evidence, Submission claim) {
        OrganizationId payer = new OrganizationId(
                claim.resources().get(0).at("/insurer/identifier/value").asText());
        ConfidentialCare care = new ConfidentialCare(RequestEvidenceCheck.LEVEL, Set.of(payer), true);
        return List.of(
                Submission.of(
                                claim.card(),
                                "evidence of a prior authorization",
                                evidence,
                                claim.deadline(),
                                Optional.empty())
                        .withCare(new BilledCare(List.of(), Map.of(evidence.name(), care))),
                claim);
    }

    private static Submission withLabelsOf(JsonNode bundle, Submission claim) {
        Map<String, ConfidentialCare> confidential = new HashMap<>(claim.care().confidential());
        SecurityLabels.anywhereIn(bundle)
                .map(level -> new ConfidentialCare(level, Set.of(), true))
                .ifPresent(care -> confidential.merge(claim.entries().get(0).name(), care, ConfidentialCare::merge));
        return claim.withCare(new BilledCare(claim.citations(), confidential));
    }

    /** Returns the Bundle's exact bytes. The future fails with status 503 while a lost file is fetched again. */
    public Future<byte[]> read(RequestEvidence evidence) {
        return store.compute(evidence::file)
                .compose(file -> file.map(files::readAll).orElseGet(() -> store.compute(evidence::inlineBytes)));
    }
}

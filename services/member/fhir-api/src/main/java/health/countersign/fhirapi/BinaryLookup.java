package health.countersign.fhirapi;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.domain.OrganizationId;
import health.countersign.member.access.AuthoredEntry;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.EvidenceEntryCodec;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.AttachmentTable;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.FileDeletionCandidateTable;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.proposal.ProposalTable;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the files that a caller is allowed to read as a FHIR Binary. These are the attachments of resources on cards,
 * and uploads that no resource references yet.
 */
record BinaryLookup(SqlSession session, Caller caller) {
    static final String TYPE = "Binary";
    static final String OCTET_STREAM = "application/octet-stream";

    private static final Pattern MEDIA_TYPE = Pattern.compile("[\\w.+-]{1,100}/[\\w.+-]{1,100}(;[ -~]{0,200})?");

    /**
     * A stored file that is served as a FHIR Binary.
     *
     * @param cards the cards whose entries reference the file; empty while it is only an upload
     */
    record Binary(AttachmentReference attachment, String contentType, List<CardId> cards) {
        String path() {
            return TYPE + "/" + attachment.file();
        }
    }

    /** Returns the media type if it is safe to use in a header, and otherwise {@code application/octet-stream}. */
    static String contentType(String declared) {
        return declared != null && MEDIA_TYPE.matcher(declared).matches() ? declared : OCTET_STREAM;
    }

    Optional<Binary> find(Digest file) {
        ResourceAccessPolicy access =
                ResourceAccessPolicy.of(new ResourceRepository(session), caller, SmartScopeOperation.READ);
        List<AttachmentTable.Row> rows = new AttachmentTable(session)
                .committed(file).stream().filter(row -> !row.card().isCheck()).toList();
        for (AttachmentTable.Row row : rows) {
            EntryTable.EntryVersion entry =
                    new EntryTable(session).at(row.change(), row.position()).orElseThrow();
            OrganizationId author = new ProposalTable(session)
                    .summary(row.change())
                    .orElseThrow()
                    .author();
            AuthoredEntry holder = new AuthoredEntry(row.card(), entry.type(), entry.id(), author, entry.body());
            // Except for evidence, an entry without a current version was labeled later, and is now withheld.
            boolean isCurrent = new ResourceRepository(session)
                    .onCard(row.card(), Optional.of(entry.type()), entry.id())
                    .isPresent();
            boolean isReadable = isCurrent
                    ? access.allows(holder) || (access.allows(TYPE, row.card()) && access.isVisible(holder))
                    : EvidenceEntryCodec.isEvidence(entry.type(), entry.id()) && access.allows(holder);
            if (isReadable) {
                return Optional.of(
                        new Binary(row.attachment(), contentType(entry, row.attachment()), List.of(row.card())));
            }
        }
        return new FileDeletionCandidateTable(session)
                .findUpload(file)
                .filter(upload -> upload.sender().equals(caller.subject())
                        || (rows.isEmpty()
                                && caller.site().isEmpty()
                                && caller.access(SmartScopeOperation.READ, TYPE) == FhirPermissionExtent.ALL))
                .map(upload -> new Binary(upload.attachment(), upload.contentType(), List.of()));
    }

    private static String contentType(EntryTable.EntryVersion entry, AttachmentReference attachment) {
        JsonNode resource = FhirJsonCodec.read(entry.body());
        return contentType(Stream.of("_url", "_data")
                .flatMap(field -> resource.findParents(field).stream()
                        .filter(holder -> holder.get(field)
                                .at("/extension/0/valueString")
                                .asText()
                                .equals(attachment.text())))
                .findFirst()
                .map(holder -> holder.path("contentType").asText())
                .orElse(OCTET_STREAM));
    }
}

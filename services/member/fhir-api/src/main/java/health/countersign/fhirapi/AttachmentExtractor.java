package health.countersign.fhirapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Digest;
import health.countersign.domain.MalformedException;
import health.countersign.fhirapi.BinaryLookup.Binary;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.plan.BundleRequest.Entry;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.fhirapi.plan.BundleResponseEntryBuilder;
import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.platform.log.EventLog;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Moves the attachments of a FHIR write request into the file store, before the request is processed further. In each
 * resource, the attachment data is replaced by a reference to the stored file.
 */
record AttachmentExtractor(StoreExecutor store, AttachmentFileService files, BinaryUploadService uploads) {
    private static final Pattern FILE = Pattern.compile("[0-9a-f]{64}");

    /**
     * The maximum size of a resource in bytes. A larger resource would not fit in a Kafka record unless it compresses
     * well, because a resource is base64-encoded twice on its way into the record.
     */
    private static final int MAX_RESOURCE_BYTES = EventLog.MAX_RECORD_BYTES / 16 * 9;

    /**
     * A Bundle whose attachments have been moved to the file store. The method of each Binary entry is changed to GET,
     * so that the later write phase does not store the Binary on a card.
     *
     * @param responses the response for each Binary entry, by the entry's index in the Bundle
     */
    record Extraction(BundleRequest bundle, Map<Integer, ObjectNode> responses) {}

    /**
     * Parses a Binary's id, which is the hash that identifies the stored file. Returns empty if the id is not a valid
     * hash.
     */
    static Optional<Digest> file(String id) {
        return Optional.of(id).filter(FILE.asMatchPredicate()).map(Digest::new);
    }

    Future<Extraction> extract(BundleRequest bundle) {
        List<Entry> entries = new ArrayList<>(bundle.entries());
        List<Integer> indexes = IntStream.range(0, entries.size())
                .filter(index -> entries.get(index).resource().isPresent())
                .boxed()
                .toList();
        Map<Integer, ObjectNode> responses = new HashMap<>();
        Map<String, Binary> bundled = new HashMap<>();
        Predicate<Integer> binary = index -> entries.get(index).type().equals(BinaryLookup.TYPE);
        return SequentialFutures.each(
                        indexes.stream().filter(binary).toList(),
                        index -> upload(bundle, index, bundled).map(response -> {
                            entries.set(index, entries.get(index).asRead());
                            return responses.put(index, response);
                        }))
                .compose(v -> store.compute(() -> indexes.stream()
                        .filter(index -> mayHaveFiles(bundle, entries.get(index), bundled))
                        .toList()))
                .compose(candidates -> SequentialFutures.each(
                        candidates,
                        index -> extract(bundle, entries.get(index), bundled).map(entry -> entries.set(index, entry))))
                .map(v -> new Extraction(bundle.with(entries), responses));
    }

    private Future<ObjectNode> upload(BundleRequest bundle, int index, Map<String, Binary> bundled) {
        Entry entry = bundle.entries().get(index);
        Caller caller = bundle.sender().caller();
        return store.compute(() -> {
                    uploads.require(caller);
                    return FhirJsonCodec.read(entry.body());
                })
                .compose(resource -> uploads.upload(caller, resource, bundle.fingerprint()))
                .map(binary -> {
                    Stream.of(entry.fullUrl(), BinaryLookup.TYPE + "/" + entry.sentId())
                            .filter(name -> !name.isEmpty())
                            .forEach(name -> bundled.put(name, binary));
                    return BinaryUploadService.created(binary, bundle.sender().baseUrl());
                })
                .recover(failure -> {
                    Problem problem = Problems.of(failure, 500);
                    if (problem.status() == 500) {
                        return Future.failedFuture(failure);
                    }
                    return bundle.isTransaction()
                            ? Future.failedFuture(OperationOutcomeIssue.inBundle(problem, List.of(index))
                                    .exception())
                            : Future.succeededFuture(BundleResponseEntryBuilder.refused(problem));
                });
    }

    /**
     * Returns whether a Bundle entry might have attachments to extract. This quick check avoids parsing most resources.
     * It returns false if the caller is not allowed to write the entry, so that no files are stored for such an entry.
     */
    private static boolean mayHaveFiles(BundleRequest bundle, Entry entry, Map<String, Binary> bundled) {
        String text = new String(entry.resource().orElse(new byte[0]), StandardCharsets.ISO_8859_1);
        return (text.length() > InlineAttachmentFinder.MAX_INLINE_BYTES
                        || text.contains(BinaryLookup.TYPE)
                        || text.contains(AttachmentReference.URL)
                        || (!bundled.isEmpty() && !text.isEmpty()))
                && Stream.of(SmartScopeOperation.CREATE, SmartScopeOperation.UPDATE)
                        .anyMatch(permission -> bundle.sender().caller().partialAccess(permission, entry.type())
                                != FhirPermissionExtent.NONE);
    }

    /**
     * Moves the attachments of one Bundle entry to the file store. An entry with invalid JSON is left unchanged, and a
     * later step rejects it.
     */
    private Future<Entry> extract(BundleRequest bundle, Entry entry, Map<String, Binary> bundled) {
        return store.read(session -> link(session, bundle.sender(), entry.body(), bundled))
                .compose(this::requireFiles)
                .compose(linked -> store.compute(() -> InlineAttachmentFinder.find(linked, FhirJsonCodec.read(linked)))
                        .compose(fields -> moveInlineData(linked, fields, bundle.fingerprint())))
                .map(entry::with)
                .recover(failure -> {
                    if (failure instanceof ProblemException e) {
                        return Future.succeededFuture(entry.refused(e.problem()));
                    }
                    return failure instanceof MalformedException
                            ? Future.succeededFuture(entry)
                            : Future.failedFuture(failure);
                });
    }

    /**
     * Finds each URL in a resource that points to a Binary, and adds a reference to that Binary's stored file. An
     * unknown Binary is an error, unless the request asks for lenient handling. Imports ask for lenient handling,
     * because imported resources can refer to Binaries on other servers.
     */
    private static byte[] link(SqlSession session, Sender sender, byte[] resource, Map<String, Binary> bundled) {
        Function<Digest, Optional<Binary>> lookup = file -> {
            Optional<Binary> found = new BinaryLookup(session, sender.caller()).find(file);
            if (found.isEmpty() && !sender.lenient()) {
                throw unknown(file);
            }
            return found;
        };
        return new StoredFileExtensionWriter(sender.baseUrl(), bundled, lookup)
                .edits(FhirJsonCodec.read(resource))
                .apply(resource);
    }

    /**
     * Fails unless this server stores every attachment file that the resource references. If a file were missing, the
     * other members would wait for it forever.
     */
    private Future<byte[]> requireFiles(byte[] resource) {
        return SequentialFutures.each(
                        AttachmentReference.findAll(resource),
                        attachmentField -> files.has(
                                        attachmentField.attachment().file())
                                .compose(stored -> stored
                                        ? Future.succeededFuture()
                                        : Future.failedFuture(unknown(
                                                attachmentField.attachment().file()))))
                .map(resource);
    }

    private static ProblemException unknown(Digest file) {
        return new ProblemException(
                422,
                "binary-unknown",
                "Unknown Binary",
                "Binary/" + file + " was not found on this server. An uploaded Binary is deleted after one day unless a"
                        + " resource references it. Upload it again.");
    }

    private Future<byte[]> moveInlineData(
            byte[] resource, List<InlineAttachmentFinder.DataField> fields, String request) {
        Optional<Problem> unavailable = uploads.unavailableReason();
        if (fields.isEmpty() || unavailable.isPresent()) {
            return fields.isEmpty() || resource.length <= MAX_RESOURCE_BYTES
                    ? Future.succeededFuture(resource)
                    : Future.failedFuture(unavailable.orElseThrow().exception());
        }
        return SequentialFutures.map(fields, field -> files.store(field.bytes().array(), request))
                .map(stored -> InlineAttachmentFinder.replace(resource, fields, stored));
    }
}

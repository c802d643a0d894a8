package health.countersign.fhirapi.bulk;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.store.bulk.ExportJob;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/** The list of the files of a completed export (Bulk Data 2.0.0, 2.4.3.4). */
public final class ExportManifest {
    private final ExportJob job;
    private final ExportPlan plan;

    ExportManifest(ExportJob job, ExportPlan plan) {
        this.job = job;
        this.plan = plan;
    }

    /** Returns the URL at which a job's status is available. The URLs of its files start with it. */
    public static String statusUrl(String baseUrl, String job) {
        return baseUrl + "/_export/" + job;
    }

    /** Returns the time at which the job and its files cease to be available. */
    public Instant expires() {
        return Instant.ofEpochMilli(job.started()).plus(ExportService.LIFETIME);
    }

    /** Returns the manifest as JSON. The files have no {@code count}, because they are produced on download. */
    public ObjectNode json(String baseUrl) {
        ObjectNode manifest = JsonNodeFactory.instance
                .objectNode()
                .put("transactionTime", Instant.ofEpochMilli(job.started()).toString())
                .put("request", baseUrl + "/" + job.kickOff().request())
                .put("requiresAccessToken", true);
        ArrayNode output = manifest.putArray("output");
        // A full export replaces the client's copy, so its manifest has no list of deletions.
        ArrayNode deleted = ExportRequest.of(job).since() == ExportRequest.BEGINNING
                ? manifest.arrayNode()
                : manifest.putArray("deleted");
        Map<String, ArrayNode> otherLists =
                Map.of(DeletedFileReader.TYPE, deleted, ExportFileReader.OUTCOMES, manifest.putArray("error"));
        files().forEach((name, type) -> otherLists
                .getOrDefault(type, output)
                .addObject()
                .put("type", type)
                .put("url", statusUrl(baseUrl, job.id()) + "/" + name));
        return manifest;
    }

    /** Returns the resource type of each file, by file name. */
    Map<String, String> files() {
        Map<String, String> files = new LinkedHashMap<>();
        job.kickOff().types().stream()
                .filter(plan.types()::contains)
                .forEach(type -> files.put(type + ".ndjson", type));
        if (job.kickOff().warnings().isPresent() || plan.warnings().isPresent() || plan.hasCardWarnings()) {
            files.put(ExportFileReader.OUTCOMES + ".ndjson", ExportFileReader.OUTCOMES);
        }
        if (plan.hasDeletions()) {
            files.put("deleted.ndjson", DeletedFileReader.TYPE);
        }
        return files;
    }
}

package health.countersign.lab.canary;

import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Sends a probe, and searches the response, its further pages, and the files of a bulk export that it starts. */
record ResponseSearch(Findings findings, AttachmentKeys attachments) {
    private static final Pattern NEXT_PAGE =
            Pattern.compile("<([^>]+)>; *rel=\"?next|\"relation\":\"next\",\"url\":\"([^\"]+)\"");
    private static final Pattern EXPORT_FILE = Pattern.compile("\"url\":\"([^\"]+)\"");

    /** Returns the status of the first response, or that of the manifest for an export. */
    int search(Reader reader, RouteProbe probe, Map<String, String> ids) {
        Consumer<HttpResponse<byte[]>> search = response -> {
            boolean isFile = probe.route().path().contains("/attachments/") && response.statusCode() == 200;
            byte[] body = isFile ? attachments.decrypt(ids.get("file"), response.body()) : response.body();
            Exposure exposure = reader.isGuardian() ? Exposure.GUARDIAN : probe.exposure();
            String surface = probe + " as " + reader.role();
            Exposure ofBody =
                    isFile ? attachments.exposure(reader.organization(), ids.get("file"), exposure) : exposure;
            findings.search(reader.organization(), ofBody, surface, body);
            findings.search(
                    reader.organization(),
                    exposure,
                    surface,
                    response.headers().map().toString().getBytes(UTF_8));
        };
        String method = probe.route().method();
        if (probe.route().path().endsWith("$export")) {
            return export(
                    reader.api(),
                    reader.api().send(method, probe.path(ids), probe.body(ids), "prefer", "respond-async"),
                    search);
        }
        HttpResponse<byte[]> first = reader.api().send(method, probe.path(ids), probe.body(ids));
        search.accept(first);
        Set<String> visited = new HashSet<>();
        Optional<String> next = nextPage(first);
        while (next.isPresent() && visited.add(next.get())) {
            HttpResponse<byte[]> page = reader.api().send("GET", next.get(), "");
            search.accept(page);
            next = nextPage(page);
        }
        return first.statusCode();
    }

    /** Returns the address of the next page. An empty page is the last, although a feed links to its future pages. */
    private static Optional<String> nextPage(HttpResponse<byte[]> page) {
        String text = page.headers().allValues("link") + new String(page.body(), UTF_8);
        if (page.statusCode() != 200 || !text.contains("next")) {
            return Optional.empty();
        }
        return NEXT_PAGE
                .matcher(text)
                .results()
                .findFirst()
                .map(link -> page.uri()
                        .resolve(Objects.requireNonNullElse(link.group(1), link.group(2)))
                        .toString());
    }

    private static int export(ApiCaller api, HttpResponse<byte[]> kickOff, Consumer<HttpResponse<byte[]>> search) {
        search.accept(kickOff);
        if (kickOff.statusCode() != 202) {
            return kickOff.statusCode();
        }
        String status = kickOff.headers().firstValue("content-location").orElseThrow();
        HttpResponse<byte[]> manifest = until(() -> api.send("GET", status, ""), reply -> reply.statusCode() != 202);
        search.accept(manifest);
        EXPORT_FILE.matcher(new String(manifest.body(), UTF_8)).results().forEach(url -> {
            HttpResponse<byte[]> file = api.send("GET", url.group(1), "");
            assertThat(file.statusCode()).as(url.group(1)).isEqualTo(200);
            search.accept(file);
        });
        api.send("DELETE", status, "");
        return manifest.statusCode();
    }
}

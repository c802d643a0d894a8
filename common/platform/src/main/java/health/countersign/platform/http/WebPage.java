package health.countersign.platform.http;

import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of a page that people open in a browser: its own, and those that all pages share. */
public final class WebPage {
    private static final String SHARED = "/health/countersign/platform/http/page/";
    private static final List<String> SHARED_FILES = List.of("colors.css", "access.js", "element.js", "icon.svg");
    private static final String START = "index.html";

    private final Map<String, WebFile> files;

    private WebPage(Map<String, WebFile> files) {
        this.files = Map.copyOf(files);
    }

    /**
     * Reads the files once.
     *
     * @param folder on the classpath, such as {@code /dashboard/}
     * @param names of the files there; {@code index.html} is always one
     */
    public static WebPage read(String folder, List<String> names) {
        return new WebPage(Stream.concat(
                        SHARED_FILES.stream().map(name -> SHARED + name),
                        Stream.concat(Stream.of(START), names.stream()).map(name -> folder + name))
                .collect(Collectors.toMap(path -> path.substring(path.lastIndexOf('/') + 1), WebFile::read)));
    }

    /**
     * The same page, whose scripts may also ask another server.
     *
     * @param origin such as {@code https://login.example}
     */
    public WebPage asking(String origin) {
        return new WebPage(files.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, file -> file.getValue().asking(origin))));
    }

    /** Of all files. */
    public Set<String> names() {
        return files.keySet();
    }

    /** Sends the file with this name, {@code index.html} if it is empty; 404 if there is none. */
    public void send(RoutingContext context, String name) {
        Optional.ofNullable(files.get(name.isEmpty() ? START : name))
                .orElseThrow(Problems::notFound)
                .send(context);
    }
}

package health.countersign.platform.http;

import io.vertx.ext.web.RoutingContext;
import java.io.File;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;

/** The static files of a web page, including those that all pages share. */
public final class WebPage {
    private static final String SHARED = "/health/countersign/platform/http/page/";
    private static final List<String> SHARED_FILES = List.of("colors.css", "access.js", "element.js", "icon.svg");
    private static final String INDEX = "index.html";

    private final Map<String, WebFile> files;

    private WebPage(Map<String, WebFile> files) {
        this.files = Map.copyOf(files);
    }

    /**
     * Loads all files of a folder and of its subfolders into memory.
     *
     * @param folder the classpath folder that contains {@code index.html}, such as {@code /dashboard/}
     */
    public static WebPage read(String folder) {
        Map<String, WebFile> files = new HashMap<>();
        SHARED_FILES.forEach(name -> files.put(name, WebFile.read(SHARED + name)));
        Uncheck.get(() -> listFiles(folder)).forEach(name -> files.put(name, WebFile.read(folder + name)));
        return new WebPage(files);
    }

    /** Returns the paths of the files in the jar or directory that provides the folder, relative to the folder. */
    private static List<String> listFiles(String folder) throws IOException {
        URL index = IOUtils.resourceToURL(folder + INDEX);
        if (index.openConnection() instanceof JarURLConnection connection) {
            String prefix = folder.substring(1);
            connection.setUseCaches(false);
            try (JarFile jar = connection.getJarFile()) {
                return jar.stream()
                        .filter(entry -> !entry.isDirectory() && entry.getName().startsWith(prefix))
                        .map(entry -> entry.getName().substring(prefix.length()))
                        .toList();
            }
        }
        Path root = Path.of(URI.create(index.toString())).getParent();
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.filter(Files::isRegularFile)
                    .map(path -> root.relativize(path).toString().replace(File.separatorChar, '/'))
                    .toList();
        }
    }

    /**
     * Returns a copy of this page that also serves the given file. The file can come from a {@link WebJarReader}, for
     * example.
     */
    public WebPage with(String name, WebFile file) {
        Map<String, WebFile> all = new HashMap<>(files);
        all.put(name, file);
        return new WebPage(all);
    }

    /**
     * Returns a copy of the page whose scripts may also connect to another server.
     *
     * @param origin the server's origin, such as {@code https://login.example}
     */
    public WebPage allowOrigin(String origin) {
        return new WebPage(files.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, file -> file.getValue().allowOrigin(origin))));
    }

    /** Returns all files by name. */
    public Map<String, WebFile> files() {
        return files;
    }

    /** Sends the named file, or {@code index.html} if the name is empty. Fails with 404 if there is no such file. */
    public void send(RoutingContext context, String name) {
        Optional.ofNullable(files.get(name.isEmpty() ? INDEX : name))
                .orElseThrow(Problems::notFound)
                .send(context);
    }
}

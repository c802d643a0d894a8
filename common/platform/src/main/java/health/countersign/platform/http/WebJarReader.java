package health.countersign.platform.http;

import io.vertx.core.buffer.Buffer;
import java.io.StringReader;
import java.util.Properties;
import org.apache.commons.io.function.Uncheck;

/**
 * Reads the files of a JavaScript library that is packaged as a WebJar. WebJars are Maven dependencies, so they
 * automatically appear in the software bill of materials.
 */
public final class WebJarReader {
    /**
     * The code that is prepended to a CommonJS script so that the script can run in a browser. It defines {@code
     * module} and {@code global}. It also sets {@code process} to undefined. Otherwise the script could conclude that
     * it is running in Node.js, and try to load other modules.
     */
    private static final String COMMON_JS_PROLOGUE =
            "const module = { exports: {} }, global = {}, process = undefined;\n";

    private static final String COMMON_JS_EPILOGUE = "\nexport default module.exports;\n";

    private final String folder;

    private WebJarReader(String folder) {
        this.folder = folder;
    }

    /** Returns the library with these Maven coordinates, in the version that is on the class path. */
    public static WebJarReader of(String group, String artifact) {
        String text = WebFile.read("/META-INF/maven/%s/%s/pom.properties".formatted(group, artifact))
                .bytes()
                .toString();
        Properties properties = new Properties();
        Uncheck.run(() -> properties.load(new StringReader(text)));
        return new WebJarReader(
                "/META-INF/resources/webjars/%s/%s/".formatted(artifact, properties.getProperty("version")));
    }

    /** Reads a file of the library, such as {@code dist/library.js}. */
    public WebFile read(String path) {
        return WebFile.read(folder + path);
    }

    /**
     * Reads a CommonJS script and converts it to an ES module. The module's default export is the script's {@code
     * module.exports}.
     */
    public WebFile readAsModule(String path) {
        WebFile script = read(path);
        Buffer module =
                Buffer.buffer(COMMON_JS_PROLOGUE).appendBuffer(script.bytes()).appendString(COMMON_JS_EPILOGUE);
        return WebFile.of(path, module);
    }
}

package health.countersign.page;

import health.countersign.platform.http.Problems;
import health.countersign.platform.http.WebFile;
import health.countersign.platform.http.WebJarReader;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serves the files of pdf.js, with which the record page draws PDF documents. They take more than 2 MB, so each is read
 * when it is first requested.
 */
final class PdfViewerFiles {
    /** Substitutes for the 14 standard fonts, which a PDF need not embed (ISO 32000-1, section 9.6.2.2). */
    private static final List<String> STANDARD_FONTS = List.of(
            "FoxitDingbats.pfb",
            "FoxitFixed.pfb",
            "FoxitFixedBold.pfb",
            "FoxitFixedBoldItalic.pfb",
            "FoxitFixedItalic.pfb",
            "FoxitSerif.pfb",
            "FoxitSerifBold.pfb",
            "FoxitSerifBoldItalic.pfb",
            "FoxitSerifItalic.pfb",
            "FoxitSymbol.pfb",
            "LiberationSans-Bold.ttf",
            "LiberationSans-BoldItalic.ttf",
            "LiberationSans-Italic.ttf",
            "LiberationSans-Regular.ttf");

    /** The legacy build runs in all supported browsers. The page's content security policy rules out WebAssembly. */
    private static final Map<String, String> SCRIPTS = Map.of(
            "pdf.js", "legacy/build/pdf.min.mjs",
            "pdf.worker.js", "legacy/build/pdf.worker.min.mjs",
            "jbig2_nowasm_fallback.js", "wasm/jbig2_nowasm_fallback.js",
            "openjpeg_nowasm_fallback.js", "wasm/openjpeg_nowasm_fallback.js");

    private static final Map<String, WebFile> LOADED = new ConcurrentHashMap<>();

    private PdfViewerFiles() {}

    /** Sends the file that the path parameter {@code file} names, or fails with 404. This method may block. */
    static void send(RoutingContext context) {
        String name = context.pathParam("file");
        String path = STANDARD_FONTS.contains(name) ? "standard_fonts/" + name : SCRIPTS.get(name);
        if (path == null) {
            throw Problems.notFound();
        }
        LOADED.computeIfAbsent(path, PdfViewerFiles::read).send(context);
    }

    private static WebFile read(String path) {
        return WebJarReader.of("org.webjars.npm", "pdfjs-dist").read(path);
    }
}

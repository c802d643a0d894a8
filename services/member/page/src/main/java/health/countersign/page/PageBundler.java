package health.countersign.page;

import health.countersign.platform.http.WebFile;
import io.vertx.core.buffer.Buffer;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Joins a page's JavaScript modules into one file and its style sheets into another, because a browser spends most of
 * the load time on requests (ADR 66). The code is not minified, so auditors can read it.
 *
 * <p>Each module becomes an asynchronous function that runs when the module is first imported. The browser itself loads
 * the modules that are not in the bundle, such as libraries.
 */
final class PageBundler {
    private static final Pattern STATIC_IMPORT =
            Pattern.compile("(?m)^import (\\{[^}]*}|\\* as \\w+|\\w+) from '(\\.[^']+)';");
    private static final Pattern DYNAMIC_IMPORT = Pattern.compile("\\bimport\\('(\\.[^']+)'\\)");
    private static final Pattern EXPORT = Pattern.compile("(?m)^export ((?:const|class|(?:async )?function) (\\w+))");
    private static final Pattern UNSUPPORTED = Pattern.compile("(?m)^(import|export) .*");
    private static final Pattern STYLE_IMPORT = Pattern.compile("(?m)^@import '([^']+)';");

    private static final String MODULE = """
            $modules.set('%s', async ($importers) => {
            %s
            return { %s };
            });

            """;

    private static final String LOADER = """
            const $modules = new Map();
            const $exports = new Map();

            function $import(name, importers = []) {
              if (importers.includes(name)) throw new Error(`Circular import: ${[...importers, name].join(' > ')}`);
              if (!$modules.has(name)) return import(`./${name}`);
              if (!$exports.has(name)) $exports.set(name, $modules.get(name)([...importers, name]));
              return $exports.get(name);
            }

            """;

    private PageBundler() {}

    /**
     * Returns a module that contains all JavaScript files of the page and runs the entry module.
     *
     * @throws IllegalArgumentException if a module has a form of import or export that the bundler does not support
     */
    static WebFile scripts(Map<String, WebFile> files, String entry) {
        StringBuilder bundle = new StringBuilder(LOADER);
        new TreeMap<>(files).forEach((name, file) -> {
            if (name.endsWith(".js")) {
                bundle.append(module(name, file.bytes().toString()));
            }
        });
        bundle.append("await $import('%s');\n".formatted(entry));
        return WebFile.of(entry, Buffer.buffer(bundle.toString()));
    }

    /** Returns a style sheet in which each {@code @import} rule is replaced by the page's file of that name. */
    static WebFile styles(Map<String, WebFile> files, String entry) {
        Function<String, String> text = name -> files.get(name).bytes().toString();
        return WebFile.of(
                entry, Buffer.buffer(replace(STYLE_IMPORT, text.apply(entry), rule -> text.apply(rule.group(1)))));
    }

    private static String module(String name, String source) {
        URI address = URI.create(name);
        List<String> exports = new ArrayList<>();
        String code = replace(
                STATIC_IMPORT,
                source,
                statement -> "const %s = await $import('%s', $importers);"
                        .formatted(binding(statement.group(1)), address.resolve(statement.group(2))));
        code = replace(DYNAMIC_IMPORT, code, call -> "$import('%s')".formatted(address.resolve(call.group(1))));
        code = replace(EXPORT, code, declaration -> {
            exports.add(declaration.group(2));
            return declaration.group(1);
        });
        Matcher unsupported = UNSUPPORTED.matcher(code);
        if (unsupported.find()) {
            throw new IllegalArgumentException("cannot bundle %s; use a form that ADR 66 lists instead of: %s"
                    .formatted(name, unsupported.group()));
        }
        code = code.replace("import.meta.url", "new URL('%s', import.meta.url).href".formatted(name));
        return MODULE.formatted(name, code, String.join(", ", exports));
    }

    /** Converts the clause of an import statement to the pattern of a variable declaration. */
    private static String binding(String clause) {
        if (clause.startsWith("{")) {
            return clause.replace(" as ", ": ");
        }
        return clause.startsWith("*") ? clause.substring("* as ".length()) : "{ default: " + clause + " }";
    }

    private static String replace(Pattern pattern, String text, Function<MatchResult, String> replacement) {
        return pattern.matcher(text).replaceAll(match -> Matcher.quoteReplacement(replacement.apply(match)));
    }
}

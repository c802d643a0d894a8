package health.countersign.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.platform.http.WebFile;
import health.countersign.processes.ProcessFailedException;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that Node runs a bundle as it runs the separate modules. */
class PageBundlerTest {
    private static final String LIBRARY = "export default 'library';";
    private static final Map<String, String> MODULES =
            Map.of("app.js", """
            import { count, Name as Renamed } from './parts/counter.js';
            import * as all from './parts/counter.js';
            import {
              twice,
            } from './twice.js';
            import library from './library.js';
            console.log(count(), all.count(), twice(), Renamed.name, library, '$1');
            console.log(await (await import('./parts/lazy.js')).describe());
            """, "twice.js", """
            import { count } from './parts/counter.js';
            export const twice = () => 2 * count();
            """, "parts/counter.js", """
            let calls = 0;
            export function count() { return ++calls; }
            export class Name {}
            """, "parts/lazy.js", """
            import { twice } from '../twice.js';
            console.log('runs late');
            export async function describe() { return `${twice()} ${new URL('./data.txt', import.meta.url)}`; }
            """);

    @TempDir
    private Path directory;

    @Test
    void bundleBehavesLikeSeparateModules() throws IOException {
        String separate = run(MODULES);
        for (String name : MODULES.keySet()) {
            Files.delete(directory.resolve(name));
        }

        assertThat(separate).startsWith("1 2 6 Name library $1\nruns late\n8 ").contains("/parts/data.txt");
        assertThat(run(bundle(MODULES))).isEqualTo(separate);
    }

    @Test
    void reportsCircularImport() {
        Map<String, String> circular =
                Map.of("app.js", "import { a } from './other.js';", "other.js", "import { b } from './app.js';");

        assertThatThrownBy(() -> run(bundle(circular)))
                .isInstanceOf(ProcessFailedException.class)
                .hasMessageContaining("Circular import: app.js > other.js > app.js");
    }

    @ParameterizedTest
    @ValueSource(strings = {"export let a = 1;", "export default 1;", "export { a };", "import './a.js';"})
    void rejectsUnsupportedStatement(String statement) {
        assertThatThrownBy(() -> bundle(Map.of("app.js", statement)))
                .hasMessageContaining("app.js")
                .hasMessageContaining(statement);
    }

    private static Map<String, String> bundle(Map<String, String> modules) {
        Map<String, WebFile> files = modules.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, module -> WebFile.of(module.getKey(), Buffer.buffer(module.getValue()))));
        return Map.of("app.js", PageBundler.scripts(files, "app.js").bytes().toString());
    }

    private String run(Map<String, String> modules) throws IOException {
        Files.createDirectories(directory.resolve("parts"));
        Files.writeString(directory.resolve("library.js"), LIBRARY);
        for (Map.Entry<String, String> module : modules.entrySet()) {
            Files.writeString(directory.resolve(module.getKey()), module.getValue());
        }
        return NodeJsModuleRunner.copyTo(directory, List.of()).run("app.js", List.of());
    }
}

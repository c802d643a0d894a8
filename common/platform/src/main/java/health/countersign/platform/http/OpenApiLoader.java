package health.countersign.platform.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;

/** Assembles the OpenAPI document of a service's {@code /v1} API from its own files and the shared components. */
public final class OpenApiLoader {
    private static final YAMLMapper YAML = new YAMLMapper();

    private OpenApiLoader() {}

    /**
     * Loads an OpenAPI document by merging the classpath resources {@code openapi.yaml} and {@code components.yaml}.
     *
     * @param api a class in the package that contains the resources
     * @param schemas the names of additional schema files in that package
     */
    public static ObjectNode load(Class<?> api, String... schemas) {
        ObjectNode components = read(OpenApiLoader.class, "components.yaml");
        read(api, "components.yaml")
                .properties()
                .forEach(kind -> components.withObjectProperty(kind.getKey()).setAll((ObjectNode) kind.getValue()));
        for (String file : schemas) {
            components.withObjectProperty("schemas").setAll(read(api, file));
        }
        return read(api, "openapi.yaml").set("components", components);
    }

    private static ObjectNode read(Class<?> anchor, String file) {
        return (ObjectNode) Uncheck.get(() -> YAML.readTree(IOUtils.toByteArray(anchor.getResource(file))));
    }
}

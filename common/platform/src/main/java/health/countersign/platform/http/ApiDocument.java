package health.countersign.platform.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;

/** The OpenAPI document of a service's {@code /v1}, put together from its files and from what all services share. */
public final class ApiDocument {
    private static final YAMLMapper YAML = new YAMLMapper();

    private ApiDocument() {}

    /**
     * The whole document: {@code openapi.yaml} and {@code components.yaml}, which lie beside a class.
     *
     * @param schemas names of files beside them that have more schemas
     */
    public static ObjectNode beside(Class<?> api, String... schemas) {
        ObjectNode components = read(ApiDocument.class, "components.yaml");
        read(api, "components.yaml")
                .properties()
                .forEach(kind -> components.withObjectProperty(kind.getKey()).setAll((ObjectNode) kind.getValue()));
        for (String file : schemas) {
            components.withObjectProperty("schemas").setAll(read(api, file));
        }
        return read(api, "openapi.yaml").set("components", components);
    }

    private static ObjectNode read(Class<?> beside, String file) {
        return (ObjectNode) Uncheck.get(() -> YAML.readTree(IOUtils.toByteArray(beside.getResource(file))));
    }
}

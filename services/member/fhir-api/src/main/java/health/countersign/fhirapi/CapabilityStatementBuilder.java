package health.countersign.fhirapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Section;
import health.countersign.fhir.search.SearchParamType;
import health.countersign.fhir.search.SearchParameter;
import health.countersign.fhir.search.SearchParameterRegistry;
import health.countersign.fhirapi.audit.AuditEventRenderer;
import health.countersign.member.billing.LimitedWriterCheck;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.auth.SmartConfiguration;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.rules.resource.ResourceSectionTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Builds the server's CapabilityStatement. The resource types and search parameters come from the same tables that the
 * request handlers use.
 */
record CapabilityStatementBuilder(LocalMember self, FhirSettings settings) {
    private static final List<String> READ_INTERACTIONS = List.of("read", "vread", "history-instance", "search-type");

    private static final List<String> WRITE_INTERACTIONS = List.of("create", "update", "patch");

    /**
     * The resource types that have no reference to a patient. A resource of such a type can be written only as part of
     * a Bundle in which another resource references it, unless it goes to the provider directory.
     */
    private static final Set<String> BUNDLE_ONLY_TYPES = Set.of(
            "Practitioner",
            "PractitionerRole",
            "Organization",
            "Location",
            "HealthcareService",
            "Endpoint",
            "Medication",
            "Substance",
            "Questionnaire");

    /**
     * The URL of the extension that lists the OAuth endpoints, for clients that do not support {@code
     * /.well-known/smart-configuration}.
     */
    private static final String OAUTH_URIS = "http://fhir-registry.smarthealthit.org/StructureDefinition/oauth-uris";

    /** The date on which the supported resource types or search parameters last changed. */
    private static final String DATE = "2026-12-29";

    private static final String OPERATIONS = "http://hl7.org/fhir/OperationDefinition/";
    private static final String PAS_OPERATIONS = "http://hl7.org/fhir/us/davinci-pas/OperationDefinition/";
    private static final String BULK_DATA = "http://hl7.org/fhir/uv/bulkdata/";

    /**
     * The parameters that control a search's result, such as {@code _count}. Each name maps to the parameter's FHIR
     * type.
     */
    private static final Map<String, String> RESULT_PARAMETERS = new TreeMap<>(Map.of(
            "_count",
            "number",
            "_sort",
            "string",
            "_include",
            "string",
            "_revinclude",
            "string",
            "_summary",
            "token",
            "_elements",
            "string",
            "_total",
            "token",
            "_has",
            "special"));

    /**
     * The {@code _revinclude} value for Provenance. Every organization's server supports it, regardless of which
     * sections that organization is allowed to read.
     */
    private static final String PROVENANCE_INCLUDE = "Provenance:target";

    /**
     * Builds the CapabilityStatement.
     *
     * @param smart the SMART endpoints at which apps get tokens; empty if they are not configured
     */
    ObjectNode statement(String baseUrl, Optional<SmartConfiguration> smart) {
        ObjectNode statement = JsonNodeFactory.instance.objectNode();
        statement.put("resourceType", "CapabilityStatement");
        statement.put("status", "active").put("date", DATE).put("kind", "instance");
        statement.putObject("software").put("name", "Countersign");
        statement
                .putObject("implementation")
                .put("description", "Shared medical records at " + self.id())
                .put("url", baseUrl);
        statement.put("fhirVersion", "4.0.1");
        statement.putArray("format").add("json").add("application/fhir+json");
        statement.putArray("patchFormat").add("application/json-patch+json").add("application/fhir+json");
        ObjectNode rest = statement.putArray("rest").addObject().put("mode", "server");
        String checked = settings.validation() == ResourceValidationLevel.BASE
                ? "On write, resources are validated against the complete FHIR base definitions."
                : "On write, resources are validated for FHIR structure only.";
        rest.put("documentation", checked + " Searches support chained parameters and reverse chaining (_has).");
        rest.set("security", security(smart));
        ArrayNode resources = rest.putArray("resource");
        ResourceSectionTable.r4().types().stream().sorted().forEach(type -> {
            List<String> interactions = interactions(type);
            if (!interactions.isEmpty()) {
                resources.add(resource(type, interactions));
            }
        });
        resources.add(auditEvent());
        ArrayNode bundles = rest.putArray("interaction");
        bundles.addObject().put("code", "batch");
        bundles.addObject().put("code", "transaction").put("documentation", "A transaction is limited to one patient.");
        ArrayNode parameters = rest.putArray("searchParam");
        RESULT_PARAMETERS.forEach(
                (name, type) -> parameters.addObject().put("name", name).put("type", type));
        ArrayNode binaryInteractions =
                resources.addObject().put("type", BinaryLookup.TYPE).putArray("interaction");
        Stream.of("read", "create")
                .forEach(code -> binaryInteractions.addObject().put("code", code));
        declareGuides(statement, rest);
        return statement;
    }

    /** Declares the implementation guides that the settings turn on. */
    private void declareGuides(ObjectNode statement, ObjectNode rest) {
        if (settings.usCore()) {
            statement.withArrayProperty("instantiates").add(UsCoreProfiles.SERVER);
        }
        if (settings.bulkExport()) {
            statement.withArrayProperty("instantiates").add(BULK_DATA + "CapabilityStatement/bulk-data");
            exportOperation(rest.withArrayProperty("operation"), "export");
            rest.withArrayProperty("resource").add(group());
        }
    }

    private static ObjectNode group() {
        ObjectNode resource = JsonNodeFactory.instance
                .objectNode()
                .put("type", "Group")
                .put("documentation", "This organization's own lists of patients. A search omits their members.");
        ArrayNode interactions = resource.putArray("interaction");
        Stream.of("read", "search-type", "create", "update", "delete")
                .forEach(code -> interactions.addObject().put("code", code));
        resource.put("updateCreate", true);
        ArrayNode parameters = resource.putArray("searchParam");
        parameter(parameters, "_id", SearchParamType.TOKEN);
        parameter(parameters, "identifier", SearchParamType.TOKEN);
        exportOperation(resource.putArray("operation"), "group-export");
        return resource;
    }

    private static void exportOperation(ArrayNode operations, String definition) {
        operations.addObject().put("name", "export").put("definition", BULK_DATA + "OperationDefinition/" + definition);
    }

    private static ObjectNode auditEvent() {
        ObjectNode resource = JsonNodeFactory.instance
                .objectNode()
                .put("type", AuditEventRenderer.TYPE)
                .put("documentation", "This organization's audit log. Requires audit:read or an AuditEvent scope.");
        ArrayNode interactions = resource.putArray("interaction");
        Stream.of("read", "search-type")
                .forEach(code -> interactions.addObject().put("code", code));
        ArrayNode parameters = resource.putArray("searchParam");
        parameter(parameters, "agent", SearchParamType.REFERENCE);
        parameter(parameters, "altid", SearchParamType.TOKEN);
        parameter(parameters, "date", SearchParamType.DATE);
        parameter(parameters, "patient", SearchParamType.REFERENCE);
        return resource;
    }

    private static ObjectNode security(Optional<SmartConfiguration> smart) {
        ObjectNode security = JsonNodeFactory.instance.objectNode();
        smart.map(SmartConfiguration::smart).ifPresent(endpoints -> {
            ArrayNode addresses = security.putArray("extension")
                    .addObject()
                    .put("url", OAUTH_URIS)
                    .putArray("extension");
            endpoints
                    .authorizationEndpoint()
                    .ifPresent(
                            uri -> addresses.addObject().put("url", "authorize").put("valueUri", uri.toString()));
            addresses
                    .addObject()
                    .put("url", "token")
                    .put("valueUri", endpoints.tokenEndpoint().toString());
        });
        security.put("cors", true)
                .putArray("service")
                .addObject()
                .putArray("coding")
                .addObject()
                .put("system", "http://terminology.hl7.org/CodeSystem/restful-security-service")
                .put("code", "SMART-on-FHIR");
        return security;
    }

    private List<String> interactions(String type) {
        List<String> interactions = new ArrayList<>();
        Section section = ResourceSectionTable.r4().sectionOf(type);
        if (self.reads(section)) {
            interactions.addAll(READ_INTERACTIONS);
        }
        boolean goesToDirectory = DirectoryContentPolicy.allowsType(type) && self.reads(section);
        if (goesToDirectory
                || (new LimitedWriterCheck(self.epoch(), self.id()).mayWrite(type)
                        && !BUNDLE_ONLY_TYPES.contains(type))) {
            interactions.addAll(WRITE_INTERACTIONS);
        }
        return interactions;
    }

    private ObjectNode resource(String type, List<String> interactions) {
        ObjectNode resource = JsonNodeFactory.instance.objectNode().put("type", type);
        if (settings.usCore()) {
            UsCoreProfiles.of(type)
                    .forEach(url ->
                            resource.withArrayProperty("supportedProfile").add(url));
        }
        ArrayNode codes = resource.putArray("interaction");
        interactions.forEach(code -> codes.addObject().put("code", code));
        resource.put("versioning", "versioned").put("readHistory", true);
        if (interactions.containsAll(WRITE_INTERACTIONS)) {
            resource.put("updateCreate", true).put("conditionalCreate", true).put("conditionalUpdate", true);
        }
        resource.put("conditionalRead", "not-match").put("conditionalDelete", "not-supported");
        includes(resource, type);
        ArrayNode parameters = resource.putArray("searchParam");
        parameter(parameters, "_id", SearchParamType.TOKEN);
        parameter(parameters, "_lastUpdated", SearchParamType.DATE);
        SearchParameterRegistry.r4().of(type).values().stream()
                .sorted(Comparator.comparing(SearchParameter::name))
                .forEach(parameter -> parameter(parameters, parameter.name(), parameter.kind()));
        addOperations(resource.putArray("operation"), type);
        return resource;
    }

    private void addOperations(ArrayNode operations, String type) {
        operation(operations, "Resource", "validate");
        operation(operations, "Resource", "meta");
        if (type.equals("Patient")) {
            operation(operations, type, "everything");
            operation(operations, type, "match");
            if (settings.bulkExport()) {
                exportOperation(operations, "patient-export");
            }
            operations
                    .addObject()
                    .put("name", "summary")
                    .put("definition", "http://hl7.org/fhir/uv/ips/OperationDefinition/summary");
        } else if (type.equals("Observation")) {
            operation(operations, type, "lastn");
        } else if (type.equals("CoverageEligibilityRequest")) {
            operation(operations, type, "submit");
        } else if (type.equals("Claim")) {
            if (interactions(type).containsAll(WRITE_INTERACTIONS)) {
                operations.addObject().put("name", "submit").put("definition", PAS_OPERATIONS + "Claim-submit");
            }
            operations.addObject().put("name", "inquire").put("definition", PAS_OPERATIONS + "Claim-inquiry");
        }
    }

    private static void operation(ArrayNode operations, String type, String name) {
        operations.addObject().put("name", name).put("definition", OPERATIONS + type + "-" + name);
    }

    private void includes(ObjectNode resource, String type) {
        List<String> references = SearchParameterRegistry.r4().of(type).values().stream()
                .filter(parameter -> parameter.kind() == SearchParamType.REFERENCE)
                .map(SearchParameter::name)
                .sorted()
                .toList();
        if (!references.isEmpty()) {
            ArrayNode includes = resource.putArray("searchInclude");
            references.forEach(name -> includes.add(type + ":" + name));
        }
        ArrayNode reverse = resource.putArray("searchRevInclude");
        SearchParameterRegistry.r4().types().stream()
                .filter(source -> self.reads(ResourceSectionTable.r4().sectionOf(source)))
                .flatMap(source -> SearchParameterRegistry.r4().of(source).values().stream()
                        .filter(parameter -> parameter.canTarget(type))
                        .map(parameter -> source + ":" + parameter.name()))
                .filter(include -> !include.equals(PROVENANCE_INCLUDE))
                .sorted()
                .forEach(reverse::add);
        reverse.add(PROVENANCE_INCLUDE);
    }

    private static void parameter(ArrayNode parameters, String name, SearchParamType kind) {
        parameters.addObject().put("name", name).put("type", kind.code());
    }
}

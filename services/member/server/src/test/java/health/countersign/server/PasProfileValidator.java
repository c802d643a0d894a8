package health.countersign.server;

import ca.uhn.fhir.context.FhirContext;
import ca.uhn.fhir.context.support.DefaultProfileValidationSupport;
import ca.uhn.fhir.validation.FhirValidator;
import ca.uhn.fhir.validation.ResultSeverityEnum;
import ca.uhn.fhir.validation.ValidationOptions;
import health.countersign.processes.SampleDataLocator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.hl7.fhir.common.hapi.validation.support.CommonCodeSystemsTerminologyService;
import org.hl7.fhir.common.hapi.validation.support.InMemoryTerminologyServerValidationSupport;
import org.hl7.fhir.common.hapi.validation.support.PrePopulatedValidationSupport;
import org.hl7.fhir.common.hapi.validation.support.ValidationSupportChain;
import org.hl7.fhir.common.hapi.validation.validator.FhirInstanceValidator;
import org.hl7.fhir.instance.model.api.IBaseResource;
import org.hl7.fhir.r4.model.StructureDefinition;
import org.hl7.fhir.utilities.http.ManagedWebAccess;
import org.hl7.fhir.utilities.http.ManagedWebAccess.WebAccessPolicy;

/** HAPI's validator with the profiles of Da Vinci PAS and US Core, without network access or terminology checks. */
public final class PasProfileValidator {
    public static final String PROFILES = "http://hl7.org/fhir/us/davinci-pas/StructureDefinition/";
    public static final String RESPONSE = PROFILES + "profile-pas-response-bundle";
    public static final String INQUIRY_RESPONSE = PROFILES + "profile-pas-inquiry-response-bundle";

    private final FhirContext context = FhirContext.forR4Cached();
    private final PrePopulatedValidationSupport definitions = new PrePopulatedValidationSupport(context);
    private final FhirValidator validator;

    /**
     * Loads the definitions, which takes many seconds. Skips the test if the samples are missing.
     *
     * @param packages further FHIR packages ({@code .tgz})
     */
    public PasProfileValidator(Path... packages) throws IOException {
        Path folder = SampleDataLocator.folder("prior-authorization/definitions");
        ManagedWebAccess.setAccessPolicy(WebAccessPolicy.PROHIBITED);
        load(folder.resolve("davinci-pas-2.2.1.tgz"));
        load(folder.resolve("us-core-7.0.0.tgz"));
        for (Path archive : packages) {
            load(archive);
        }
        FhirInstanceValidator rules = new FhirInstanceValidator(new ValidationSupportChain(
                new DefaultProfileValidationSupport(context),
                definitions,
                new InMemoryTerminologyServerValidationSupport(context),
                new CommonCodeSystemsTerminologyService(context)));
        rules.setNoTerminologyChecks(true);
        rules.setAnyExtensionsAllowed(true);
        validator = context.newValidator().registerValidatorModule(rules);
    }

    private void load(Path archive) throws IOException {
        try (TarArchiveInputStream files =
                new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(archive)))) {
            for (TarArchiveEntry file = files.getNextEntry(); file != null; file = files.getNextEntry()) {
                if (file.getName().matches(".*package/(StructureDefinition|ValueSet|CodeSystem)-[^/]*\\.json")) {
                    add(context.newJsonParser()
                            .parseResource(new String(files.readAllBytes(), StandardCharsets.UTF_8)));
                }
            }
        }
    }

    private void add(IBaseResource resource) {
        if (resource instanceof StructureDefinition profile) {
            // This slice refers to an R5 extension that is unavailable offline.
            profile.getSnapshot()
                    .getElement()
                    .removeIf(element -> element.getId().startsWith("Claim.extension:encounter"));
        }
        definitions.addResource(resource);
    }

    /** Returns the errors of a resource against its base definition, its declared profiles and the given profiles. */
    public List<String> errors(String json, String... profiles) {
        ValidationOptions options = new ValidationOptions();
        Stream.of(profiles).forEach(options::addProfile);
        return validator.validateWithResult(json, options).getMessages().stream()
                .filter(message -> message.getSeverity().compareTo(ResultSeverityEnum.ERROR) >= 0)
                .map(message -> message.getLocationString() + ": " + message.getMessage())
                .toList();
    }
}

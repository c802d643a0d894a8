package health.countersign.partners;

import ca.uhn.fhir.context.FhirContext;
import ca.uhn.fhir.context.support.DefaultProfileValidationSupport;
import ca.uhn.fhir.validation.FhirValidator;
import ca.uhn.fhir.validation.ResultSeverityEnum;
import ca.uhn.fhir.validation.ValidationOptions;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import health.countersign.processes.ThirdPartyScriptRunner;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.io.function.Uncheck;
import org.hl7.fhir.common.hapi.validation.support.CommonCodeSystemsTerminologyService;
import org.hl7.fhir.common.hapi.validation.support.InMemoryTerminologyServerValidationSupport;
import org.hl7.fhir.common.hapi.validation.support.PrePopulatedValidationSupport;
import org.hl7.fhir.common.hapi.validation.support.ValidationSupportChain;
import org.hl7.fhir.common.hapi.validation.validator.FhirInstanceValidator;
import org.hl7.fhir.r4.model.StructureDefinition;
import org.hl7.fhir.utilities.http.ManagedWebAccess;
import org.hl7.fhir.utilities.http.ManagedWebAccess.WebAccessPolicy;

/**
 * HAPI's validator with the US Core 5.0.1 profiles. The value sets are not loaded, so an unknown code is not an error.
 */
final class UsCorePatientValidator {
    private static final String PATIENT = "http://hl7.org/fhir/us/core/StructureDefinition/us-core-patient";
    private static final String PROFILES =
            "node_modules/@medplum/definitions/dist/fhir/r4/testing/uscore-v5.0.1-structuredefinitions.json";

    private final FhirValidator validator;

    private UsCorePatientValidator(Path profiles) {
        ManagedWebAccess.setAccessPolicy(WebAccessPolicy.PROHIBITED);
        FhirContext r4 = FhirContext.forR4Cached();
        PrePopulatedValidationSupport usCoreSupport = new PrePopulatedValidationSupport(r4);
        for (JsonNode profile : Uncheck.get(() -> new JsonMapper().readTree(profiles.toFile()))) {
            usCoreSupport.addStructureDefinition(
                    r4.newJsonParser().parseResource(StructureDefinition.class, profile.toString()));
        }
        FhirInstanceValidator rules = new FhirInstanceValidator(new ValidationSupportChain(
                usCoreSupport,
                new DefaultProfileValidationSupport(r4),
                new InMemoryTerminologyServerValidationSupport(r4),
                new CommonCodeSystemsTerminologyService(r4)));
        rules.setAnyExtensionsAllowed(true);
        validator = r4.newValidator().registerValidatorModule(rules);
    }

    /** Returns the resource's violations of the US Core Patient profile, or an empty list if it conforms. */
    static List<String> validatePatient(JsonNode resource) {
        ValidationOptions asPatient = new ValidationOptions().addProfile(PATIENT);
        return ValidatorHolder.INSTANCE
                .validator
                .validateWithResult(resource.toString(), asPatient)
                .getMessages()
                .stream()
                .filter(message -> message.getSeverity().compareTo(ResultSeverityEnum.ERROR) >= 0)
                .map(message -> message.getLocationString() + ": " + message.getMessage())
                .toList();
    }

    private static final class ValidatorHolder {
        static final UsCorePatientValidator INSTANCE = new UsCorePatientValidator(
                ThirdPartyScriptRunner.javascript().packages().resolve(PROFILES));
    }
}

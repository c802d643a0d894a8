package health.countersign.hapi;

import ca.uhn.fhir.context.FhirContext;
import ca.uhn.fhir.context.support.DefaultProfileValidationSupport;
import ca.uhn.fhir.validation.FhirValidator;
import ca.uhn.fhir.validation.SingleValidationMessage;
import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.ValidationIssue;
import health.countersign.fhir.ValidationIssue.Severity;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.hl7.fhir.common.hapi.validation.support.CommonCodeSystemsTerminologyService;
import org.hl7.fhir.common.hapi.validation.support.InMemoryTerminologyServerValidationSupport;
import org.hl7.fhir.common.hapi.validation.support.ValidationSupportChain;
import org.hl7.fhir.common.hapi.validation.validator.FhirInstanceValidator;
import org.hl7.fhir.utilities.http.ManagedWebAccess;
import org.hl7.fhir.utilities.http.ManagedWebAccess.WebAccessPolicy;

/** HAPI's validator with its bundled definitions and codes, and with network access disabled. */
final class HapiValidator {
    private static final int MAX_ISSUES = 100;
    private static final int ATTEMPTS = 3;
    /**
     * Matches a conditional reference such as {@code Practitioner?identifier=a|b}. These references are replaced before
     * validation, because HAPI would need an HTTP client to resolve them.
     */
    private static final Pattern CONDITIONAL_REFERENCE =
            Pattern.compile("\"reference\":\"([A-Za-z]{1,64})\\?(?:[^\"\\\\]|\\\\.)*+\"");

    private final FhirValidator validator;

    private HapiValidator() {
        XmlParserLimits.raise();
        ManagedWebAccess.setAccessPolicy(WebAccessPolicy.PROHIBITED);
        FhirContext context = FhirContext.forR4Cached();
        FhirInstanceValidator rules = new FhirInstanceValidator(new ValidationSupportChain(
                new DefaultProfileValidationSupport(context),
                new InMemoryTerminologyServerValidationSupport(context),
                new CommonCodeSystemsTerminologyService(context)));
        rules.setErrorForUnknownProfiles(false);
        rules.setAnyExtensionsAllowed(true);
        validator = context.newValidator().registerValidatorModule(rules);
    }

    /** Returns the shared, thread-safe instance. The first call loads the definitions. */
    static HapiValidator r4() {
        return ValidatorHolder.R4;
    }

    /** Returns up to 100 issues, most severe first. It takes tens of milliseconds, and seconds on the first call. */
    List<ValidationIssue> check(JsonNode resource) {
        String json = CONDITIONAL_REFERENCE.matcher(resource.toString()).replaceAll("\"reference\":\"$1/search\"");
        return retryOnRegexTimeout(() -> validator.validateWithResult(json).getMessages()).stream()
                .map(HapiValidator::issue)
                .sorted(Comparator.comparing(ValidationIssue::severity))
                .limit(MAX_ISSUES)
                .toList();
    }

    /**
     * Runs a validation, and retries it if a regular expression timed out. HAPI reports a value as invalid if a regex
     * match takes more than half a second of wall-clock time. The retry is needed because a JVM pause can trigger that
     * timeout even for a valid value.
     */
    static List<SingleValidationMessage> retryOnRegexTimeout(Supplier<List<SingleValidationMessage>> validation) {
        List<SingleValidationMessage> messages = validation.get();
        Predicate<SingleValidationMessage> timeout = each -> each.getMessage().contains("Regex evaluation timed out");
        for (int attempt = 1; attempt < ATTEMPTS && messages.stream().anyMatch(timeout); attempt++) {
            messages = validation.get();
        }
        return messages;
    }

    private static ValidationIssue issue(SingleValidationMessage message) {
        Severity severity = Severity.valueOf(message.getSeverity().name());
        return new ValidationIssue(severity, message.getLocationString(), "invalid", message.getMessage());
    }

    private static final class ValidatorHolder {
        static final HapiValidator R4 = new HapiValidator();
    }
}

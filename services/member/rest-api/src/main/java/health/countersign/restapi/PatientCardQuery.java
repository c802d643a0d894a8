package health.countersign.restapi;

import health.countersign.platform.http.Problems;
import health.countersign.store.entry.PatientIdOrIdentifierKey;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A search for a person's cards: by {@code ?identifier=value}, by {@code ?identifier=system|value} as in FHIR, or by
 * the logical id of a Patient, {@code ?patient=id}.
 *
 * @param query the search as a URL query parameter
 */
record PatientCardQuery(PatientIdOrIdentifierKey person, String query) {
    private static final String IDENTIFIER = "identifier";
    private static final String PATIENT = "patient";

    /** Parses the search parameter of a request. Returns empty if the request has none. */
    static Optional<PatientCardQuery> of(RoutingContext context) {
        Optional<PatientCardQuery> identifier =
                parameter(context, IDENTIFIER).map(text -> of(IDENTIFIER, text, identifier(text)));
        Optional<PatientCardQuery> patient =
                parameter(context, PATIENT).map(text -> of(PATIENT, text, PatientIdOrIdentifierKey.ofId(text)));
        if (identifier.isPresent() && patient.isPresent()) {
            throw Problems.malformed("Use either 'identifier' or 'patient', not both.");
        }
        return identifier.or(() -> patient);
    }

    private static Optional<String> parameter(RoutingContext context, String name) {
        Optional<String> text = Optional.ofNullable(context.request().getParam(name));
        if (text.filter(value -> value.isEmpty() || value.endsWith("|")).isPresent()) {
            throw Problems.malformed("The parameter '%s' has no value.".formatted(name));
        }
        return text;
    }

    private static PatientIdOrIdentifierKey identifier(String text) {
        int end = text.indexOf('|');
        return end < 0
                ? PatientIdOrIdentifierKey.ofIdentifier(text)
                : PatientIdOrIdentifierKey.ofIdentifier(text.substring(0, end), text.substring(end + 1));
    }

    private static PatientCardQuery of(String name, String text, PatientIdOrIdentifierKey person) {
        return new PatientCardQuery(person, name + "=" + URLEncoder.encode(text, StandardCharsets.UTF_8));
    }
}

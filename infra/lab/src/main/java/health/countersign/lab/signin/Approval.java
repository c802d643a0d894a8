package health.countersign.lab.signin;

import health.countersign.lab.signin.Grant.AppGrant;
import java.util.List;
import java.util.Optional;

/** An app's request that waits for the user's decision, with the people from whom the user can choose. */
record Approval(AppRequest request, List<Person> patients, List<Person> practitioners) {
    /** The value of the form field {@code user} with which the chosen patient signs in. */
    static final String PATIENT = "patient";

    /** The form value for signing in as a guardian of the selected patient. */
    static final String GUARDIAN = "guardian";
    /** The value of the form field {@code user} with which the user of this machine signs in. */
    static final String STAFF = "staff";

    /**
     * Returns whether the patient is offered as the user. Otherwise, the user of this machine is offered. That user has
     * no FHIR resource, so a token with only {@code patient/} scopes would be audited as the patient's own.
     */
    boolean offersPatientAsUser() {
        return request.needsPatient() && !request.needsStaff();
    }

    /** Returns the grant for the submitted form, or throws {@link OAuthException} if a choice was not on offer. */
    AppGrant grant(RequestParameters form) {
        Optional<Person> patient = request.needsPatient()
                ? Optional.of(find(patients, "Patient/" + form.required("patient")))
                : Optional.empty();
        String defaultUser = offersPatientAsUser() ? PATIENT : STAFF;
        String chosen = form.optional("user").orElse(defaultUser);
        Person user;
        if (chosen.equals(defaultUser)) {
            user = patient.filter(any -> offersPatientAsUser()).orElseGet(Person::localUser);
        } else {
            user = chosen.equals(GUARDIAN) && offersPatientAsUser() ? Person.guardian() : find(practitioners, chosen);
        }
        return new AppGrant(request, request.scopesGrantedBy(user), user, patient.map(Person::subject));
    }

    private static Person find(List<Person> offered, String reference) {
        return offered.stream()
                .filter(person -> person.reference().equals(Optional.of(reference)))
                .findFirst()
                .orElseThrow(() ->
                        new OAuthException("invalid_request", "'%s' is not one of the choices.".formatted(reference)));
    }
}

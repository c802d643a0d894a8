package health.countersign.lab.signin;

import static org.apache.commons.text.StringEscapeUtils.escapeHtml4;

import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.stream.Collectors;

/** Renders the page on which a user chooses a patient and allows or denies an app's request. */
final class ApprovalPage {
    private static final String POLICY =
            "default-src 'none'; style-src 'self'; base-uri 'none'; frame-ancestors 'none'";
    private static final String TEMPLATE = """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>Allow access · Countersign</title>
            <link rel="stylesheet" href="/colors.css">
            <link rel="stylesheet" href="/approval.css">
            <main>
            <h1>Allow %s to access records at <span class="nowrap">%s</span>?</h1>
            <p class="quiet">This sign-in is for local evaluation, so it asks for no password.</p>
            <h2>Requested scopes</h2>
            <ul>%s</ul>
            <form id="search" method="post" action="/authorize/search">%s</form>
            <form method="post" action="/authorize/decision">%s
            %s
            <label>Sign in as <select name="user">%s</select></label>
            <p><button class="primary" name="decision" value="allow">Allow</button>
            <button name="decision" value="deny" formnovalidate>Deny</button></p>
            </form>
            </main>
            </html>
            """;
    private static final String PATIENTS_TEMPLATE = """
            <fieldset><legend>Patient</legend>
            <p class="search"><input form="search" type="search" name="name" aria-label="Patient name" value="%s">
            <button form="search">Search</button></p>
            %s<p class="quiet">%s</p>
            </fieldset>
            """;

    private ApprovalPage() {}

    /**
     * Sends the page.
     *
     * @param key the key under which the approval is stored, which also protects the forms against forged requests
     * @param search the text by which the patients were found
     */
    static void send(RoutingContext context, String key, Approval approval, String search) {
        AppRequest request = approval.request();
        String keyField = "<input type=\"hidden\" name=\"approval\" value=\"%s\">".formatted(key);
        context.response()
                .putHeader("content-type", "text/html; charset=utf-8")
                .putHeader("content-security-policy", POLICY)
                .putHeader("referrer-policy", "no-referrer")
                .end(TEMPLATE.formatted(
                        escapeHtml4(request.client()),
                        request.organization().value(),
                        scopes(request),
                        keyField,
                        keyField,
                        request.needsPatient() ? patients(approval.patients(), search) : "",
                        users(approval)));
    }

    private static String scopes(AppRequest request) {
        List<String> grantable = request.grantableScopes();
        return request.scopes().stream()
                .map(scope -> "<li><code>%s</code>%s</li>"
                        .formatted(escapeHtml4(scope), grantable.contains(scope) ? "" : " (will not be granted)"))
                .collect(Collectors.joining());
    }

    private static String patients(List<Person> patients, String search) {
        String choices = patients.stream()
                .map(patient -> "<label><input type=\"radio\" name=\"patient\" value=\"%s\" required> %s%s</label>"
                        .formatted(escapeHtml4(patient.subject()), escapeHtml4(patient.name()), birthDate(patient)))
                .collect(Collectors.joining("\n"));
        String limit = patients.size() < PersonLookup.MAX_RESULTS
                ? ""
                : "Only the first %d patients are shown. Search by name to find others.".formatted(patients.size());
        return PATIENTS_TEMPLATE.formatted(
                escapeHtml4(search), choices, patients.isEmpty() ? "No patients found." : limit);
    }

    private static String birthDate(Person patient) {
        return patient.birthDate().isEmpty()
                ? ""
                : ", <span class=\"nowrap\">born %s</span>".formatted(escapeHtml4(patient.birthDate()));
    }

    private static String users(Approval approval) {
        String first = approval.offersPatientAsUser()
                ? option(Approval.PATIENT, "The patient") + option(Approval.GUARDIAN, "A guardian of the patient")
                : option(Approval.STAFF, Person.localUser().name() + " (staff, without fhirUser)");
        return approval.practitioners().stream()
                .map(each -> option(each.reference().orElseThrow(), each.name() + " (practitioner)"))
                .collect(Collectors.joining("", first, ""));
    }

    private static String option(String value, String label) {
        return "<option value=\"%s\">%s</option>".formatted(escapeHtml4(value), escapeHtml4(label));
    }
}

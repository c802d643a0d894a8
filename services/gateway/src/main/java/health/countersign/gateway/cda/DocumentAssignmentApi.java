package health.countersign.gateway.cda;

import health.countersign.domain.OrganizationId;
import health.countersign.fhir.identity.PatientIdentityComparator;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.delivery.MessageReceiver;
import health.countersign.gateway.delivery.UnavailableException;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.JournalException;
import health.countersign.gateway.write.ResourceUpdate;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** The route with which a person assigns a document without a usable patient identifier to a stored patient. */
public record DocumentAssignmentApi(OrganizationId self, MessageReceiver receiver, FhirServer fhir) {
    /** The request of the user {@code by}. {@code confirmed} accepts differences in the demographics. */
    private record Assignment(String patient, boolean confirmed, String by) {}

    /** Adds the route. Call it after mounting the handler that checks tokens. */
    public void mount(Router router) {
        router.post("/v1/messages/:id/assign")
                .handler(context -> handle(context)
                        .compose(response -> response.send(context))
                        .onFailure(failure -> context.fail(toProblem(failure))));
    }

    private static Throwable toProblem(Throwable failure) {
        if (failure instanceof UnavailableException) {
            return Problems.unavailable("The patient could not be looked up. " + failure.getMessage());
        }
        return failure instanceof JournalException
                ? Problems.unavailable("The gateway " + failure.getMessage() + ".")
                : failure;
    }

    private Future<ApiResponse> handle(RoutingContext context) {
        String by = BearerAuthHandler.ownCaller(context, "cards:write", self).subject();
        String patient = context.request().getParam("patient", "");
        String confirm = context.request().getParam("confirm", "false");
        if (!patient.matches("[A-Za-z0-9.-]{1,64}") || !confirm.matches("true|false")) {
            throw Problems.malformed(
                    "The parameter 'patient' must be the id of a Patient, and 'confirm' must be true or false.");
        }
        return receiver.journal()
                .find(context.pathParam("id"))
                .map(found -> found.orElseThrow(Problems::notFound))
                .compose(message -> assign(message, new Assignment(patient, confirm.equals("true"), by)))
                .map(queued -> ApiResponse.json(
                        202,
                        new JsonObject()
                                .put("id", queued.id())
                                .put("state", queued.state().wire())
                                .toBuffer()));
    }

    private Future<JournalEntry> assign(JournalEntry message, Assignment assignment) {
        CdaDocumentHandler format = receiver.format(message.format())
                .filter(handler -> handler instanceof CdaDocumentHandler && message.isAssignable())
                .map(CdaDocumentHandler.class::cast)
                .orElseThrow(DocumentAssignmentApi::notAssignable);
        return receiver.journal()
                .content(message)
                .map(content -> content.orElseThrow(DocumentAssignmentApi::notAssignable))
                .compose(content -> receiver.vertx()
                        .executeBlocking(() -> format.translate(content), false)
                        .compose(translation -> queue(message, content, translation, assignment)));
    }

    private Future<JournalEntry> queue(
            JournalEntry message, Buffer content, CdaTranslation translation, Assignment assignment) {
        return new AssignedPatientFinder(fhir, self.value())
                .find(assignment.patient())
                .map(found -> found.orElseThrow(() -> new ProblemException(
                        422,
                        "patient-not-assignable",
                        "Patient not found",
                        "No Patient has this id, or none of its identifiers leads to it. If the patient has several"
                                + " records, choose the one that your organization created.")))
                .compose(patient -> receiver.assign(
                        message,
                        CdaDocumentHandler.describe(content, translation.withPatient(patient)),
                        assignment.patient(),
                        checkDemographics(patient, translation, assignment),
                        assignment.by()))
                .map(queued -> queued.orElseThrow(DocumentAssignmentApi::notAssignable));
    }

    /** Returns whether the document contradicts the Patient. Throws if it does and the user has not confirmed. */
    private static boolean checkDemographics(ResourceUpdate patient, CdaTranslation document, Assignment assignment) {
        String differences = PatientIdentityComparator.compare(
                        patient.create(), document.patient().create())
                .describeDiscrepancies();
        if (!differences.isEmpty() && !assignment.confirmed()) {
            throw new ProblemException(
                    409,
                    "patient-differs",
                    "The document may be about another person",
                    differences + " Compare the document with the record. If both are about the same person, repeat the"
                            + " request and confirm the assignment.");
        }
        return !differences.isEmpty();
    }

    private static ProblemException notAssignable() {
        return new ProblemException(
                409,
                "not-assignable",
                "Nothing to assign",
                "Only a C-CDA document that was refused because its patient could not be identified can be assigned.");
    }
}

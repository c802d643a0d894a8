package health.countersign.restapi;

import health.countersign.domain.Section;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Problems;
import io.vertx.ext.web.RoutingContext;

/** Decides who may request emergency access, or search for a patient in an emergency. */
record EmergencyCallerPolicy(LocalMember self) {

    /** Returns the caller, who is a user of this organization or another member's service. Fails with 403 otherwise. */
    Caller require(RoutingContext context) {
        Caller caller = BearerAuthHandler.caller(context, requiredScope(BearerAuthHandler.caller(context)));
        if (!self.document().reads(caller.organization(), Section.MEDICAL)) {
            throw Problems.forbidden("Only organizations with read access to the medical section may request emergency"
                    + " access or send patient queries.");
        }
        return caller;
    }

    boolean isOwn(Caller caller) {
        return caller.organization().equals(self.id());
    }

    private String requiredScope(Caller caller) {
        return isOwn(caller) ? ApiScopes.REQUEST_EMERGENCY : ApiScopes.EMERGENCY;
    }
}

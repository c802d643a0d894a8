package health.countersign.lab.leak;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.lab.leak.CommittedChanges.Change;
import health.countersign.lab.leak.TestCaller.Kind;
import io.vertx.core.http.HttpMethod;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.ToIntFunction;

/**
 * The access control test cases for one organization's service. Each case gives the expected response for one
 * combination of caller, card section and HTTP route. Because the cases are written by hand, a route could be missed.
 * The test therefore also checks that the cases cover every route of the running service.
 */
public final class MemberAccessMatrix {
    private static final String CARD = "/v1/cards/%s";
    private static final String CITED = CARD + "/changes/%s/citation?entry=0&fields=";
    private static final String REFERRED = CARD + "/citation?reference=%s&fields=";
    private static final String CONTENT = "content";
    private static final String LEAVES = "type,id,code,period,encounter,patient";

    /** The paths of the API documentation, which is public and contains no personal data. */
    static final List<String> OPEN = List.of(
            "/openapi.json",
            "/docs",
            "/docs/start.js",
            "/docs/readable.css",
            "/docs/swagger-ui.css",
            "/docs/swagger-ui-bundle.js");

    /** The paths of the patient record web page, which serves no personal data without a token. */
    private static final List<String> PAGE = List.of(
            "/",
            "/record",
            "/record/",
            "/record/settings.json",
            "/record/:file",
            "/record/pdfjs/:file",
            "/record/:folder/:file");

    private final OrganizationId service;
    private final URI address;
    private final CanaryRegistry canaries;
    private final CommittedChanges committedChanges;
    private final List<TestCaller> callers;
    private final Map<String, Runnable> rows = new LinkedHashMap<>();
    private final List<AccessMatrixCase> cases = new ArrayList<>();

    public MemberAccessMatrix(
            OrganizationId service,
            URI address,
            CanaryRegistry canaries,
            CommittedChanges committedChanges,
            List<TestCaller> callers) {
        this.service = service;
        this.address = address;
        this.canaries = canaries;
        this.committedChanges = committedChanges;
        this.callers = callers;
        rows.put("* *", () -> {}); // The handlers for limits, tracing and sites pass a member's requests on.
        rows.put("* /v1/", () -> {}); // This route only checks the access token.
        addPublicFiles();
        rows.put("POST /v1/cards", () -> expectOwn(HttpMethod.POST, "/v1/cards", 400));
        rows.put("POST /v1/cards/:card/changes", () -> expectOnCards("/changes", HttpMethod.POST, parties -> 400));
        rows.put("POST /v1/cards/:card/parties", () -> expectOnCards("/parties", HttpMethod.POST, parties -> 400));
        rows.put("GET /v1/catalogue", () -> expectOwn(HttpMethod.GET, "/v1/catalogue", 200));
        rows.put("GET /v1/cards", () -> expectOwn(HttpMethod.GET, "/v1/cards?limit=999", 200));
        rows.put("GET /v1/cards/:card", () -> expectOnCards("", HttpMethod.GET, this::partyStatus));
        rows.put("GET /v1/cards/:card/history", () -> expectOnCards("/history", HttpMethod.GET, this::partyStatus));
        rows.put("GET /v1/consortium", () -> expectPublic("/v1/consortium"));
        rows.put("GET /v1/cards/:card/proposals", () -> expectOnCards("/proposals", HttpMethod.GET, this::partyStatus));
        rows.put("GET /v1/cards/:card/proof", () -> expectOnCards("/proof", HttpMethod.GET, this::partyStatus));
        rows.put("GET /v1/cards/:card/lane", () -> expectOnCards("/lane", HttpMethod.GET, this::partyStatus));
        rows.put("GET /v1/cards/:card/changes/:change/proof", () -> proofs("proof"));
        rows.put("GET /v1/cards/:card/changes/:change/cited-care", () -> proofs("cited-care"));

        addAuditLog();
        addProposals();
        addErasures();
        addEmergencyReview();
        addAdmissions();
        addConsortium();
        addCitations();
        addChart();
        addWorkLists();
        addChecks();
        addCdsHooks();
        rows.putAll(FhirAccessMatrixRows.rows(
                (method, path, status) -> callers.forEach(caller -> add(caller, method, path, status)),
                this::expectOwn,
                section -> canaries.reads(service, section, Parties.ALL)));
    }

    private void addPublicFiles() {
        for (String path : OPEN) {
            rows.put("GET " + path, () -> expectPublic(path));
        }
        for (String route : PAGE) {
            String path = route.replace(":folder/:file", "chart/banner.js")
                    .replace("pdfjs/:file", "pdfjs/pdf.js")
                    .replace(":file", "app.js");
            rows.put("GET " + route, () -> expectPublic(path));
        }
    }

    /** The CDS Hooks service accepts no access token. */
    private void addCdsHooks() {
        rows.put("* /cds-services/", () -> {}); // This route only handles CORS.
        rows.put(
                "GET /cds-services",
                () -> callers.forEach(caller -> add(caller, HttpMethod.GET, "/cds-services", 401)));
        rows.put(
                "POST /cds-services/:id",
                () -> callers.forEach(caller -> add(caller, HttpMethod.POST, "/cds-services/patient-view", 401)));
    }

    private void addChecks() {
        String check = "/v1/checks/00000000-0000-4000-8000-000000000001";
        String assignment = check + "/lines/1/assignment";
        rows.put("GET /v1/checks", () -> expectOwn(HttpMethod.GET, "/v1/checks", 200));
        rows.put("GET /v1/unmatched-amounts", () -> expectOwn(HttpMethod.GET, "/v1/unmatched-amounts", 200));
        rows.put("GET /v1/checks/:id", () -> expectOwn(HttpMethod.GET, check, 404));
        rows.put("PUT /v1/checks/:id", () -> expectOwn(HttpMethod.PUT, check, 415));
        rows.put("POST /v1/checks/:id/lines/:line/assignment", () -> expectOwn(HttpMethod.POST, assignment, 404));
        rows.put("DELETE /v1/checks/:id/lines/:line/assignment", () -> expectOwn(HttpMethod.DELETE, assignment, 404));
    }

    private void addChart() {
        for (String path : List.of("/chart", "/warnings")) {
            rows.put("GET /v1/cards/:card" + path, () -> expectOnCards(path, HttpMethod.GET, this::partyStatus));
            rows.put("POST /v1/cards/:card" + path, () -> expectOnCards(path, HttpMethod.POST, parties -> 400));
        }
        rows.put(
                "GET /v1/cards/:card/chart/history",
                () -> expectOnCards("/chart/history", HttpMethod.GET, this::partyStatus));
        rows.put("POST /v1/readings", () -> expectOwn(HttpMethod.POST, "/v1/readings", 400));
    }

    private void addWorkLists() {
        int claims = canaries.reads(service, Section.BILLING, Parties.ALL) ? 200 : 403;
        int visits = canaries.reads(service, Section.MEDICAL, Parties.ALL) ? claims : 403;
        rows.put("GET /v1/receivables", () -> expectOwn(HttpMethod.GET, "/v1/receivables", claims));
        List.of("/v1/authorizations", "/v1/authorizations/report")
                .forEach(path -> rows.put("GET " + path, () -> expectOwn(HttpMethod.GET, path, claims)));
        rows.put(
                "GET /v1/cards/:card/authorizations",
                () -> expectOnCards("/authorizations", HttpMethod.GET, this::partyStatus));
        rows.put("GET /v1/cards/:card/accounts", () -> expectOnCards("/accounts", HttpMethod.GET, this::partyStatus));
        int terms = canaries.reads(service, Section.MEDICAL, Parties.ALL) ? 400 : 403;
        rows.put("POST /v1/terms/search", () -> expectOwn(HttpMethod.POST, "/v1/terms/search", terms));
        rows.put("GET /v1/unbilled-visits", () -> expectOwn(HttpMethod.GET, "/v1/unbilled-visits", visits));
        String pairs = "/v1/possible-duplicates";
        rows.put("GET " + pairs, () -> expectOwn(HttpMethod.GET, pairs, 200));
        rows.put("POST " + pairs + "/decisions", () -> expectOwn(HttpMethod.POST, pairs + "/decisions", 400));
        rows.put("GET /v1/failed-changes", () -> expectOwn(HttpMethod.GET, "/v1/failed-changes", 200));
        for (String path : List.of("/import-gaps", "/import-gaps/dismissal")) {
            rows.put("POST /v1/cards/:card" + path, () -> expectOnCards(path, HttpMethod.POST, parties -> 400));
        }
        for (String path : List.of(
                "/v1/message-gaps", "/v1/message-erasures", "/v1/message-search-keys", "/v1/message-warnings")) {
            rows.put("POST " + path, () -> expectOwn(HttpMethod.POST, path, 400));
        }
        // The consortium under test runs no gateway.
        String messages = "/v1/gateway/messages";
        rows.put("GET " + messages, () -> expectOwn(HttpMethod.GET, messages, 404));
        rows.put("GET " + messages + "/:id", () -> expectOwn(HttpMethod.GET, messages + "/0", 404));
        rows.put("DELETE " + messages + "/:id", () -> expectOwn(HttpMethod.DELETE, messages + "/0", 404));
        rows.put("GET " + messages + "/:id/content", () -> expectOwn(HttpMethod.GET, messages + "/0/content", 404));
        rows.put("GET " + messages + "/:id/patients", () -> expectOwn(HttpMethod.GET, messages + "/0/patients", 404));
        rows.put("POST " + messages + "/:id/resend", () -> expectOwn(HttpMethod.POST, messages + "/0/resend", 404));
        rows.put("POST " + messages + "/:id/review", () -> expectOwn(HttpMethod.POST, messages + "/0/review", 404));
        rows.put(
                "POST " + messages + "/:id/assign",
                () -> expectOwn(HttpMethod.POST, messages + "/0/assign?patient=0", 404));
    }

    private void addCitations() {
        rows.put("GET /v1/cards/:card/changes/:change/citation", this::changeCitations);
        rows.put("GET /v1/cards/:card/citation", this::referenceCitations);
        rows.put("POST /v1/cards/:card/citations", () -> emptyPost("/citations"));
        rows.put("POST /v1/cards/:card/claim-checks", () -> emptyPost("/claim-checks"));
        rows.put("GET /v1/cards/:card/visits", this::visits);
    }

    private void addConsortium() {
        String amendments = "/v1/consortium/amendments";
        rows.put("GET " + amendments, () -> expectPublic(amendments));
        rows.put("* /v1/consortium/status", () -> {}); // This route only handles CORS, so it has no test cases.
        for (String path : List.of("/v1/consortium/status", "/v1/consortium/epochs", "/v1/consortium/transactions")) {
            rows.put("GET " + path, () -> expectOwn(HttpMethod.GET, path, 200));
        }
        for (String path : List.of(amendments, amendments + "/preview", "/v1/consortium/epochs/seals")) {
            rows.put("POST " + path, () -> expectOwn(HttpMethod.POST, path, 400));
        }
    }

    private void addErasures() {
        rows.put("POST /v1/cards/:card/emergency", this::emergency);
        rows.put("POST /v1/cards/:card/emergency/end", this::emergencyEnd);
        rows.put(
                "POST /v1/patient-queries", () -> expectOwn(HttpMethod.POST, "/v1/patient-queries", emergencyStatus()));
        rows.put("POST /v1/cards/:card/erasures", () -> expectOnCards("/erasures", HttpMethod.POST, parties -> 400));
        rows.put(
                "GET /v1/attachments/:file",
                () -> expectOwn(HttpMethod.GET, "/v1/attachments/" + "ab".repeat(32), 403));
        rows.put(
                "GET /v1/proposals/:change/escrow-files",
                () -> expectOwn(HttpMethod.GET, "/v1/proposals/" + "ab".repeat(32) + "/escrow-files", 403));
        rows.put("GET /v1/missing-data", () -> expectOwn(HttpMethod.GET, "/v1/missing-data", 200));
        rows.put(
                "POST /v1/missing-data/:card/acknowledgment",
                () -> expectOwn(HttpMethod.POST, "/v1/missing-data/" + UUID.randomUUID() + "/acknowledgment", 404));
        // The empty body is valid here, but a party may not erase only its own copy.
        rows.put(
                "POST /v1/cards/:card/own-copy/erasure",
                () -> expectOnCards(
                        "/own-copy/erasure",
                        HttpMethod.POST,
                        parties -> canaries.isParty(service, parties) ? 409 : 404));
        rows.put("GET /v1/erasures", () -> expectOwn(HttpMethod.GET, "/v1/erasures", 200));
        rows.put(
                "POST /v1/erasures/:change/answer",
                () -> expectOwn(HttpMethod.POST, "/v1/erasures/" + "ab".repeat(32) + "/answer", 400));
    }

    private void addEmergencyReview() {
        String list = "/v1/emergencies";
        rows.put(
                "GET /v1/cards/:card/emergencies",
                () -> expectOnCards("/emergencies", HttpMethod.GET, this::partyStatus));
        rows.put("GET " + list, () -> expectOwn(HttpMethod.GET, list, 200));
        rows.put("GET " + list + "/:number", () -> expectOwn(HttpMethod.GET, list + "/0", 404));
        rows.put("POST " + list + "/:number/review", () -> expectOwn(HttpMethod.POST, list + "/0/review", 400));
    }

    /** The consortium under test has no sharing term, and no caller has the scope for admissions. */
    private void addAdmissions() {
        String report = "/v1/reads/unfollowed-admissions";
        rows.put("POST /v1/patient-lookups", () -> expectOwn(HttpMethod.POST, "/v1/patient-lookups", 403));
        rows.put("POST /v1/cards/:card/admissions", () -> expectOnCards("/admissions", HttpMethod.POST, _ -> 403));
        rows.put("POST /v1/cards/:card/lookups", () -> expectOnCards("/lookups", HttpMethod.POST, _ -> 400));
        rows.put("GET /v1/unrelated-parties", () -> expectOwn(HttpMethod.GET, "/v1/unrelated-parties", 409));
        rows.put("GET " + report, () -> expectOwn(HttpMethod.GET, report, 200));
    }

    private void emergencyEnd() {
        int status = emergencyStatus() == 403 ? 403 : 404;
        expectOwn(HttpMethod.POST, CARD.formatted(UUID.randomUUID()) + "/emergency/end", status);
    }

    private void emergency() {
        expectOnCards("/emergency", HttpMethod.POST, parties -> emergencyStatus());
    }

    /**
     * Returns the status to expect for an emergency access request with an empty body. An organization that may not
     * read the medical section gets 403. Any other organization gets 400, because the body is invalid.
     */
    private int emergencyStatus() {
        return canaries.reads(service, Section.MEDICAL, Parties.ALL) ? 400 : 403;
    }

    private void addAuditLog() {
        rows.put("GET /v1/cards/:card/reads", () -> expectOnCards("/reads", HttpMethod.GET, this::partyStatus));
        rows.put("GET /v1/cards/:card/reads/:organization", this::anonymizedReads);
        rows.put("GET /v1/reads/unclaimed", () -> expectOwn(HttpMethod.GET, "/v1/reads/unclaimed", 200));
        rows.put("GET /v1/cards/:card/holders", () -> expectOnCards("/holders", HttpMethod.GET, this::partyStatus));
        rows.put("POST /v1/message-reads", () -> expectOwn(HttpMethod.POST, "/v1/message-reads", 400));
    }

    private void addProposals() {
        rows.put("GET /v1/proposals/:change", this::proposals);
        rows.put(
                "DELETE /v1/proposals/:change",
                () -> expectOwn(HttpMethod.DELETE, "/v1/proposals/" + "ab".repeat(32), 404));
        rows.put(
                "GET /v1/proposals/:change/signatures",
                () -> expectOwn(HttpMethod.GET, "/v1/proposals/" + "ab".repeat(32) + "/signatures", 404));
        rows.put(
                "GET /v1/cards/:card/changed",
                () -> expectOwn(
                        HttpMethod.GET, CARD.formatted("00000000-0000-4000-8000-000000000001") + "/changed", 400));
        rows.put("* /v1/trace/:anything", () -> {}); // This route only handles CORS, so it has no test cases.
        rows.put("GET /v1/trace/:anything", this::traces);
    }

    /** Asserts that the matrix has expected responses for every route of the service, then runs all test cases. */
    public void check(RouteTable table, AccessMatrixRunner matrixRunner) {
        assertThat(new HashSet<>(table.routes()))
                .as("routes of %s: what is new here needs its row above", service)
                .isEqualTo(rows.keySet());
        assertThat(table.routes()).filteredOn("* *"::equals).hasSize(3);
        rows.values().forEach(Runnable::run);
        matrixRunner.all(cases);
    }

    private void expectPublic(String path) {
        callers.forEach(caller -> add(caller, HttpMethod.GET, path, 200));
    }

    /** Adds the cases for an endpoint that only the organization's own users may call. */
    private void expectOwn(HttpMethod method, String path, int status) {
        for (TestCaller caller : callers) {
            boolean member =
                    caller.kind() == Kind.MEMBER && caller.organization().equals(service);
            add(caller, method, path, member ? status : caller.isAuthenticated() ? 403 : 401);
        }
    }

    /**
     * Adds the test cases for a card endpoint that is restricted to the organization's own users. If several cards have
     * the same parties, only one of the cards is tested.
     */
    private void expectOnCards(String suffix, HttpMethod method, ToIntFunction<Parties> status) {
        cardsByParties()
                .forEach((parties, card) ->
                        expectOwn(method, CARD.formatted(card) + suffix, status.applyAsInt(parties)));
    }

    private Map<Parties, String> cardsByParties() {
        Map<Parties, String> kinds = new HashMap<>();
        committedChanges.cards().forEach((card, parties) -> kinds.putIfAbsent(parties, card));
        return kinds;
    }

    private int partyStatus(Parties parties) {
        return canaries.isParty(service, parties) ? 200 : 404;
    }

    /**
     * Adds the test cases for the anonymized log of who read a card. Two kinds of caller may fetch the log: this
     * organization's patients, and the services of the other organizations that share the card. All other users of this
     * organization are denied access.
     */
    private void anonymizedReads() {
        cardsByParties().forEach((parties, card) -> {
            String path = CARD.formatted(card) + "/reads/" + service;
            callers.forEach(caller -> add(caller, HttpMethod.GET, path, anonymizedReads(caller, parties)));
        });
    }

    private int anonymizedReads(TestCaller caller, Parties parties) {
        if (!caller.isAuthenticated()) {
            return 401;
        }
        if (caller.kind() == Kind.SCOPELESS || caller.organization().equals(service)) {
            return 403;
        }
        return canaries.isParty(service, parties) && canaries.isParty(caller.organization(), parties) ? 200 : 404;
    }

    private void proposals() {
        for (Change change : committedChanges.samples()) {
            expectOwn(HttpMethod.GET, "/v1/proposals/" + change.id(), partyStatus(change.parties()));
        }
    }

    /**
     * Adds the test cases for {@code /v1/trace}, which looks up changes by id. An organization that does not share the
     * card gets an empty list, as if the id did not exist.
     *
     * <p>The cases look up only ids that this organization is allowed to know. Even a failed lookup writes the id to
     * the audit log, where the test would report a confidential id as a leak.
     */
    private void traces() {
        for (Change change : committedChanges.samples()) {
            expectOwn(HttpMethod.GET, "/v1/trace/" + change.id(), 200);
            if (canaries.reads(service, change.section(), change.parties())) {
                expectOwn(HttpMethod.GET, "/v1/trace/" + change.entry().replace("/", "%2F"), 200);
            }
        }
    }

    private void proofs(String route) {
        for (Change change : committedChanges.samples()) {
            String path = (CARD + "/changes/%s/%s").formatted(change.card(), change.id(), route);
            expectOwn(HttpMethod.GET, path, partyStatus(change.parties()));
        }
    }

    /**
     * Adds the test cases for citation requests that name a change id. A citation consists of selected fields of a
     * resource, with proof that they were committed. Users of other organizations may send these requests too. A
     * service that lacks the change's content must return 404.
     */
    private void changeCitations() {
        for (Change change : committedChanges.samples()) {
            String path = CITED.formatted(change.card(), change.id()) + CONTENT;
            callers.forEach(caller -> add(caller, HttpMethod.GET, path, citationStatus(change, caller, true, 404)));
        }
    }

    /**
     * Adds the test cases for requesting a citation: selected fields of a resource, with proof that they were
     * committed. These requests name the resource by FHIR reference, such as {@code Encounter/123}. A service that
     * lacks the change's content cannot check the reference and must return 409.
     */
    private void referenceCitations() {
        for (Change change : committedChanges.samples()) {
            String path = REFERRED.formatted(change.card(), change.entry());
            for (TestCaller caller : callers) {
                add(caller, HttpMethod.GET, path + CONTENT, citationStatus(change, caller, true, 409));
                add(caller, HttpMethod.GET, path + LEAVES, citationStatus(change, caller, false, 409));
            }
        }
    }

    /** Adds the test cases for an empty batch. {@code CitationIT} compares a batch's results with single requests. */
    private void emptyPost(String route) {
        String path = CARD.formatted(committedChanges.samples().get(0).card()) + route;
        for (TestCaller caller : callers) {
            int authenticated = caller.kind() == Kind.SCOPELESS ? 403 : 400;
            add(caller, HttpMethod.POST, path, caller.isAuthenticated() ? authenticated : 401);
        }
    }

    /**
     * Adds the test cases for listing a patient's visits. A request must meet both of these conditions to succeed:
     *
     * <ul>
     *   <li>The caller must be allowed to request selected fields from the card's medical section.
     *   <li>If the caller is from another organization, the service under test must have read access to that section.
     * </ul>
     */
    private void visits() {
        cardsByParties().forEach((parties, card) -> {
            String path = CARD.formatted(card) + "/visits?from=1900-01-01&author=" + service;
            callers.forEach(caller -> add(caller, HttpMethod.GET, path, visits(caller, parties)));
        });
    }

    private int visits(TestCaller caller, Parties parties) {
        if (!caller.isAuthenticated() || caller.kind() == Kind.SCOPELESS) {
            return caller.isAuthenticated() ? 403 : 401;
        }
        if (!canaries.isParty(service, parties) || !canaries.isParty(caller.organization(), parties)) {
            return 404;
        }
        boolean answers = canaries.reads(service, Section.MEDICAL, parties)
                || caller.organization().equals(service);
        return answers && canaries.mayCite(caller.organization(), Section.MEDICAL, parties) ? 200 : 403;
    }

    private int citationStatus(Change change, TestCaller caller, boolean content, int absent) {
        if (!caller.isAuthenticated() || caller.kind() == Kind.SCOPELESS) {
            return caller.isAuthenticated() ? 403 : 401;
        }
        Parties parties = change.parties();
        if (!canaries.isParty(service, parties) || !canaries.isParty(caller.organization(), parties)) {
            return 404;
        }
        if (!canaries.mayCite(caller.organization(), change.section(), parties)) {
            return 403;
        }
        // A claim is never cited. Only a service's own users get its content, by change id, for an export.
        boolean exports = absent == 404 && caller.organization().equals(service);
        if (!canaries.reads(service, change.section(), parties)
                || (change.section().holdsClaims() && !exports)) {
            return absent;
        }
        // The requests name no billed visit, so a caller that cannot read the section gets only Encounters.
        boolean needsSection = content || !change.entry().startsWith("Encounter/");
        return needsSection && !canaries.reads(caller.organization(), change.section(), parties) ? 403 : 200;
    }

    private void add(TestCaller caller, HttpMethod method, String path, int status) {
        cases.add(new AccessMatrixCase(caller, method, address + path, status));
    }
}

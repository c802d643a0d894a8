package health.countersign.claims.pas;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.authorization.Authorization;
import health.countersign.accounts.authorization.AuthorizationBook;
import health.countersign.accounts.authorization.AuthorizationEntry;
import health.countersign.accounts.authorization.AuthorizationResources;
import health.countersign.accounts.authorization.DeadlinePolicy;
import health.countersign.claims.authorization.PatientAuthorizations;
import health.countersign.claims.authorization.RequestEvidence;
import health.countersign.claims.authorization.RequestEvidenceFinder;
import health.countersign.domain.CardId;
import health.countersign.fhirapi.response.FhirResourceRenderer;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Builds the responses of the PAS operations for one caller, from one snapshot of the store. */
final class PasReader {
    private static final String RESPONSE_PROFILE = "profile-pas-response-bundle";
    private static final String INQUIRY_PROFILE = "profile-pas-inquiry-response-bundle";

    private final LocalMember self;
    private final ResourceRepository resources;
    private final ResourceAccessPolicy access;
    private final FhirResourceRenderer renderer;
    private final String baseUrl;

    /** A value, with the cards in whose audit logs its disclosure must be recorded. */
    public record Result<T>(T value, Set<CardId> cards) {}

    /**
     * The response to a committed request.
     *
     * @param location the URL of the stored Claim's version
     */
    public record Submitted(Result<byte[]> response, String location, boolean awaitsDecision) {}

    public PasReader(LocalMember self, SqlSession session, Caller caller, String baseUrl) {
        this.self = self;
        this.resources = new ResourceRepository(session);
        this.access = ResourceAccessPolicy.of(resources, caller, SmartScopeOperation.READ);
        this.renderer = new FhirResourceRenderer(resources, access);
        this.baseUrl = baseUrl;
    }

    Submitted respondTo(OwnRequest request, PasBundle bundle) {
        CurrentResourceVersion claim = resources
                .onCard(request.card(), Optional.of("Claim"), request.id())
                .orElseThrow(Problems::notFound);
        PatientAuthorizations all = PatientAuthorizations.of(self, access, claim.card());
        Authorization authorization = all.containing(claim.name()).orElseThrow(Problems::notFound);
        ObjectNode response = builder(all, authorization, RequestSource.of(bundle))
                .build(RESPONSE_PROFILE, bundle.patient(), access.now());
        return new Submitted(
                new Result<>(FhirJsonCodec.bytes(response), Set.of(claim.card())),
                baseUrl + "/Claim/" + claim.name() + "/_history/"
                        + resources.change(claim).hex(),
                authorization.state().isOpen()
                        && ClaimResponseComposer.latestDecision(authorization).isEmpty());
    }

    /**
     * Returns a Parameters resource with one Inquiry Response Bundle for each matching authorization.
     *
     * @param card the card to which the caller has limited the search for the patient
     */
    public Result<byte[]> inquire(PasBundle inquiry, Optional<CardId> card) {
        RequestSource asked = RequestSource.of(inquiry);
        InquiryMatcher matcher = new InquiryMatcher(inquiry, asked);
        CardId matched = new BeneficiaryFinder(resources, access, inquiry)
                .find(baseUrl, card)
                .card();
        PatientAuthorizations all = PatientAuthorizations.of(self, access, matched);
        ObjectNode parameters = JsonNodeFactory.instance.objectNode().put("resourceType", "Parameters");
        all.all().stream().filter(matcher::matches).forEach(authorization -> {
            RequestSource source =
                    RequestSource.ofStored(authorization.latestRequest().resource());
            parameters
                    .withArrayProperty("parameter")
                    .addObject()
                    .put("name", "return")
                    .set(
                            "resource",
                            builder(all, authorization, source.forInquiry(asked))
                                    .build(INQUIRY_PROFILE, readPatient(matched), access.now()));
        });
        return new Result<>(FhirJsonCodec.bytes(parameters), new LinkedCardFinder(resources).of(matched));
    }

    /** Returns the Response Bundle of a decision, which later updates and decisions do not affect. Fails with 404. */
    public Result<byte[]> renderDecision(String id) {
        access.require("Claim");
        CurrentResourceVersion decision = find("ClaimResponse", id);
        PatientAuthorizations all = PatientAuthorizations.of(self, access, decision.card());
        Authorization authorization = all.all().stream()
                .flatMap(each -> asOf(each, decision.name()).stream())
                .findFirst()
                .orElseThrow(Problems::notFound);
        ObjectNode response = builder(
                        all,
                        authorization,
                        RequestSource.ofStored(authorization.latestRequest().resource()))
                .build(RESPONSE_PROFILE, readPatient(decision.card()), access.now());
        return new Result<>(FhirJsonCodec.bytes(response), Set.of(decision.card()));
    }

    /** Returns the evidence of a request. Fails with 404 if the caller or this organization may not read it. */
    public Result<RequestEvidence> findEvidence(String id) {
        CurrentResourceVersion claim = find("Claim", id);
        return new Result<>(
                RequestEvidenceFinder.findReadable(access, claim).orElseThrow(Problems::notFound),
                Set.of(claim.card()));
    }

    /** A Response Bundle states no deadline, so the deadline policy makes no difference. */
    private static Optional<Authorization> asOf(Authorization authorization, String decisionId) {
        List<AuthorizationEntry> decisions = upTo(authorization.decisions(), decisionId);
        if (decisions.isEmpty()) {
            return Optional.empty();
        }
        String requestId = AuthorizationResources.decidedClaimId(
                        decisions.get(decisions.size() - 1).resource())
                .orElseThrow();
        List<AuthorizationEntry> entries = Stream.concat(
                        upTo(authorization.requests(), requestId).stream(), decisions.stream())
                .toList();
        return new AuthorizationBook(entries, DeadlinePolicy.DEFAULT).find(requestId);
    }

    private static List<AuthorizationEntry> upTo(List<AuthorizationEntry> entries, String lastId) {
        return entries.subList(
                0, entries.stream().map(AuthorizationEntry::id).toList().indexOf(lastId) + 1);
    }

    private CurrentResourceVersion find(String type, String id) {
        access.require(type);
        return resources.find(type, id).filter(access::allows).orElseThrow(Problems::notFound);
    }

    private JsonNode readPatient(CardId card) {
        return new LinkedCardFinder(resources)
                .patient(card)
                .filter(access::allows)
                .map(resources::tree)
                .orElse(MissingNode.getInstance());
    }

    private ResponseBundleBuilder builder(
            PatientAuthorizations all, Authorization authorization, RequestSource source) {
        return new ResponseBundleBuilder(
                baseUrl,
                source,
                new ClaimResponseComposer(authorization, entry -> render(all.entry(entry.resource()))).compose());
    }

    private ObjectNode render(CurrentResourceVersion entry) {
        return (ObjectNode)
                FhirJsonCodec.readExact(renderer.render(entry).json().getBytes(StandardCharsets.UTF_8));
    }
}

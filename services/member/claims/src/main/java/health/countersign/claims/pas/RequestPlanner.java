package health.countersign.claims.pas;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.authorization.Authorization;
import health.countersign.accounts.authorization.AuthorizationResources;
import health.countersign.accounts.authorization.AuthorizationState;
import health.countersign.claims.authorization.PatientAuthorizations;
import health.countersign.claims.authorization.RequestEvidence;
import health.countersign.claims.authorization.RequestEvidenceFinder;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.domain.OrganizationId;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.fhirapi.plan.RequestedResourceWrite;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.submit.Submission;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether a request is new, an update or a repetition, and addresses it to a card and a payer. */
final class RequestPlanner {
    private final LocalMember self;
    private final Sender sender;
    private final PasBundle bundle;
    private final ResourceRepository resources;
    private final ResourceAccessPolicy access;
    private final BeneficiaryFinder beneficiaries;
    private final RequestSource source;
    private final ObjectNode claim;

    RequestPlanner(LocalMember self, SqlSession session, Sender sender, PasBundle bundle) {
        this.self = self;
        this.sender = sender;
        this.bundle = bundle;
        this.resources = new ResourceRepository(session);
        this.access = ResourceAccessPolicy.of(resources, sender.caller(), SmartScopeOperation.READ);
        this.beneficiaries = new BeneficiaryFinder(resources, access, bundle);
        this.source = RequestSource.of(bundle);
        this.claim = RequestMapper.map(bundle, source);
    }

    /** Returns the plan, or throws a {@link ProblemException}. Stores nothing. */
    RequestPlan plan(Instant now) {
        if (!claim.has("item") && !AuthorizationResources.isCanceled(claim)) {
            throw Problems.malformed("The Claim must have at least one item, which names the requested service.");
        }
        CardId matched = beneficiaries.find(sender.baseUrl(), sender.card()).card();
        List<CardId> cards = Stream.concat(Stream.of(matched), new LinkedCardFinder(resources).of(matched).stream())
                .distinct()
                .toList();
        List<OwnRequest> own = OwnRequest.findAll(resources.session(), self.id(), cards);
        List<OwnRequest> sameKey =
                own.stream().filter(request -> request.hasKeyOf(claim)).toList();
        Optional<OwnRequest> identical = findIdentical(sameKey);
        if (identical.isPresent()) {
            return new RequestPlan.Repeat(identical.get(), Optional.empty());
        }
        List<OwnRequest> priors = new PriorRequestFinder(bundle, own).find();
        if (claim.has("identifier") && !sameKey.isEmpty() && Collections.disjoint(sameKey, priors)) {
            OwnRequest earlier = sameKey.get(0);
            return new RequestPlan.Repeat(
                    earlier, Optional.of(evidenceOf(earlier).orElseThrow(() -> conflict(earlier))));
        }
        CardId card = priors.isEmpty() ? addressNewRequest(cards) : addressUpdate(priors, own);
        Submission submission = complete(card, now);
        Set<String> known = Stream.concat(
                        own.stream().map(OwnRequest::id),
                        Stream.of(claim.path("id").asText()))
                .collect(Collectors.toSet());
        return new RequestPlan.Create(
                submission,
                session ->
                        session
                                .asSite(
                                        sender.caller().site(),
                                        visible -> OwnRequest.findAll(visible, self.id(), cards))
                                .stream()
                                .anyMatch(other -> !known.contains(other.id())
                                        && (other.hasKeyOf(claim) || other.hasPriorOf(claim))));
    }

    private Optional<OwnRequest> findIdentical(List<OwnRequest> requests) {
        Optional<Digest> digest = Optional.of(Digest.of(bundle.bytes()));
        return requests.stream()
                .filter(request ->
                        evidenceOf(request).map(RequestEvidence::digest).equals(digest))
                .findFirst();
    }

    private Optional<RequestEvidence> evidenceOf(OwnRequest request) {
        return new RequestEvidenceFinder(resources.session()).find(request.card(), request.id());
    }

    private CardId addressNewRequest(List<CardId> cards) {
        Optional<CurrentResourceVersion> coverage = beneficiaries.findCoverage(cards);
        RequestAddresser addresser = new RequestAddresser(self, resources.session(), cards);
        OrganizationId payer = addresser.requirePayer(source, coverage);
        CardId card = addresser.selectCard(payer);
        claim.putObject("insurer")
                .put(
                        "display",
                        self.document().organization(payer).orElseThrow().name())
                .putObject("identifier")
                .put("system", MemberReferenceResolver.SYSTEM)
                .put("value", payer.value());
        ObjectNode insurance =
                claim.putArray("insurance").addObject().put("sequence", 1).put("focal", true);
        coverage.ifPresentOrElse(
                found -> insurance
                        .putObject("coverage")
                        .put(
                                "reference",
                                found.card().equals(card) ? "Coverage/" + found.id() : found.globalReference()),
                () -> insurance.set(
                        "coverage",
                        SourceResource.of(bundle, bundle.coverageReference()).toLogicalReference()));
        return card;
    }

    /** An update goes to the card and the payer of the request that it replaces. */
    private CardId addressUpdate(List<OwnRequest> priors, List<OwnRequest> own) {
        CurrentResourceVersion latest = findLatest(priors);
        JsonNode replaced = resources.tree(latest);
        ObjectNode related = claim.putArray("related").addObject();
        related.putObject("claim").put("reference", "Claim/" + latest.id());
        related.putObject("relationship")
                .putArray("coding")
                .addObject()
                .put("system", "http://terminology.hl7.org/CodeSystem/ex-relatedclaimrelationship")
                .put("code", "prior");
        if (own.stream().anyMatch(request -> request.hasPriorOf(claim))) {
            throw underWay();
        }
        new RequestAddresser(self, resources.session(), List.of(latest.card())).requireUnchanged(source, replaced);
        claim.set("insurer", replaced.get("insurer"));
        claim.set("insurance", replaced.get("insurance"));
        return latest.card();
    }

    private CurrentResourceVersion findLatest(List<OwnRequest> priors) {
        PatientAuthorizations all =
                PatientAuthorizations.of(self, access, priors.get(0).card());
        List<Authorization> found = priors.stream()
                .map(prior -> prior.stored().orElseThrow(RequestPlanner::underWay))
                .flatMap(stored -> all.containing(stored.name()).stream())
                .distinct()
                .toList();
        if (found.size() != 1) {
            throw PriorRequestFinder.unknown();
        }
        AuthorizationState state = found.get(0).state();
        if (state == AuthorizationState.DENIED || state == AuthorizationState.CANCELED) {
            throw new ProblemException(
                    422,
                    "authorization-closed",
                    "Authorization closed",
                    "The authorization is " + state.wire()
                            + ", so it cannot be updated. Submit a new request with a new"
                            + " identifier and without Claim.related.");
        }
        return all.entry(found.get(0).latestRequest().resource());
    }

    private Submission complete(CardId card, Instant now) {
        String id = UUID.randomUUID().toString();
        claim.put("id", id).put("created", now.truncatedTo(ChronoUnit.MILLIS).toString());
        claim.putObject("patient")
                .put(
                        "reference",
                        "Patient/"
                                + new LinkedCardFinder(resources)
                                        .patient(card)
                                        .orElseThrow(Problems::notFound)
                                        .id());
        ArrayNode information = claim.withArrayProperty("supportingInfo");
        int sequence = information
                        .valueStream()
                        .mapToInt(each -> each.path("sequence").asInt())
                        .max()
                        .orElse(0)
                + 1;
        information
                .addObject()
                .put("sequence", sequence)
                .putObject("category")
                .putArray("coding")
                .addObject()
                .put("system", AuthorizationResources.MARKER_SYSTEM)
                .put("code", AuthorizationResources.MARKER_CODE);
        PasClaimValidator.requireStructure(claim);
        return Submission.of(
                card,
                sender.reason(),
                new Content.Entry("Claim", id, Bytes.of(FhirJsonCodec.bytes(claim))),
                RequestedResourceWrite.DEADLINE,
                Optional.empty());
    }

    static ProblemException conflict(OwnRequest earlier) {
        return new ProblemException(
                409,
                "request-conflict",
                "Claim identifier in use",
                "Claim/" + earlier.id() + " has the same provider and identifier, but other content. Use a new"
                        + " identifier. To update that request, also name it in Claim.related"
                        + " with the relationship 'prior'.");
    }

    static ProblemException underWay() {
        return new ProblemException(
                        409,
                        "under-way",
                        "Request in progress",
                        "An earlier request of this authorization is still waiting for the payer's receipt. Try again.")
                .asRetryable();
    }
}

package health.countersign.server.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Handover;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ReviewResponse;
import health.countersign.fhirapi.plan.BundlePlan;
import health.countersign.fhirapi.plan.BundlePlanner;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.fhirapi.plan.ChangePartitioner;
import health.countersign.fhirapi.plan.RequestedResourceWrite;
import health.countersign.fhirapi.search.FhirReader;
import health.countersign.fhirapi.search.OrganizationDataVisibility;
import health.countersign.fhirapi.search.SearchQuery;
import health.countersign.fhirapi.search.SearchWarning;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.keyrecovery.KeyExchangeFixture;
import health.countersign.member.link.ConsentCopyPlanner;
import health.countersign.member.restriction.RestrictionPlanner;
import health.countersign.member.submit.ErasedDataCheck;
import health.countersign.member.submit.ErasedDataCheckMode;
import health.countersign.member.submit.Submission;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.CallerRole;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.RequestSpan;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.ResourceRepository;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Writes and reads FHIR resources on behalf of the medical organizations in an {@link InMemoryConsortium}, without
 * HTTP. Also runs the organizations' background tasks.
 */
record ConsortiumDriver(InMemoryConsortium consortium) {
    static final List<String> ORGANIZATIONS = List.of("clinic", "hospital-a", "hospital-b");

    static final String GUARDIAN = "guardian";

    private static final String BASE_URL = "https://records.example.org/fhir";
    private static final Set<String> STAFF_SCOPES = Set.of("cards:read", "cards:write");
    private static final int MAX_TASK_ROUNDS = 20;

    /** The result of a search: the ids of the matching resources, and the codes of any warnings. */
    record SearchResult(Set<String> ids, Set<String> warnings) {}

    /** Signs a change, asserts that no reviewer refuses it, and commits it. */
    void commit(String organization, Submission submission) {
        commit(consortium.member(organization).sign(submission));
    }

    void commit(ProposalSubmitted change) {
        assertThat(consortium.deliver(change).values())
                .as("reviews")
                .noneMatch(ReviewResponse.Refusal.class::isInstance);
        consortium.commit(change);
    }

    /** Commits a change unless its author rejects it. Returns the code of that rejection, or an empty string. */
    String tryCommit(String organization, Submission submission) {
        try {
            commit(organization, submission);
            return "";
        } catch (CompletionException failure) {
            if (failure.getCause() instanceof ProblemException rejected) {
                return rejected.problem().code();
            }
            throw failure;
        }
    }

    /** Returns the restrictions that the ledger shows for a card. */
    CardRestrictions restrictions(CardId card) {
        return consortium
                .member(ORGANIZATIONS.get(0))
                .read(session -> CardRestrictions.committed(session, card, InMemoryConsortium.NOW));
    }

    /** Sends a batch and commits each entry that is accepted. Returns the number of committed entries. */
    int sendBundle(String organization, List<JsonNode> resources) {
        MemberNode node = consortium.member(organization);
        Sender sender = new Sender(
                staff(organization),
                BASE_URL,
                Optional.empty(),
                0,
                Optional.empty(),
                "",
                Sender.Handling.STRICT,
                false,
                ErasedDataCheckMode.EXISTING,
                Optional.empty(),
                RequestSpan.NONE,
                Cancellation.NEVER);
        BundleRequest request = BundleRequest.read(sender, batch(resources));
        BundlePlan plan = node.read(session -> new BundlePlanner(session, request, type -> true, node.self()).plan());
        Set<CardId> notOpened = new HashSet<>();
        int committed = 0;
        for (int index : ChangePartitioner.of(plan.writes(), ChangePartitioner.audienceKey(false), true).stream()
                .flatMap(List::stream)
                .toList()) {
            RequestedResourceWrite write = plan.writes().get(index);
            Submission submission = RequestedResourceWrite.submission(List.of(write), "");
            if (!notOpened.contains(write.card()) && passesErasureCheck(node, submission)) {
                commit(organization, submission);
                committed++;
            } else if (write.opens()) {
                notOpened.add(write.card());
            }
        }
        return committed;
    }

    private static byte[] batch(List<JsonNode> resources) {
        ObjectNode bundle = JsonNodeFactory.instance.objectNode();
        bundle.put("resourceType", "Bundle").put("type", "batch");
        for (JsonNode resource : resources) {
            ObjectNode entry = bundle.withArrayProperty("entry").addObject();
            entry.put("fullUrl", "urn:uuid:" + resource.path("id").asText()).set("resource", resource);
            entry.putObject("request")
                    .put("method", "POST")
                    .put("url", resource.path("resourceType").asText());
        }
        return FhirJsonCodec.bytes(bundle);
    }

    private static boolean passesErasureCheck(MemberNode node, Submission submission) {
        try {
            return node.read(session -> {
                new ErasedDataCheck(session).check(submission, ErasedDataCheckMode.EXISTING);
                return true;
            });
        } catch (ProblemException refused) {
            assertThat(refused.problem().code()).endsWith("-erased");
            return false;
        }
    }

    /**
     * Exchanges keys, copies consents to linked cards and carries out restrictions until nothing is left to do.
     *
     * @param onHandover receives each handover that removes or restores an excluded party
     */
    void runBackgroundTasks(List<CardId> cards, BiConsumer<CardId, Handover> onHandover) {
        for (int round = 0; round < MAX_TASK_ROUNDS; round++) {
            KeyExchangeFixture.exchange(
                    ORGANIZATIONS.stream().map(consortium::member).toList());
            if (ORGANIZATIONS.stream()
                    .noneMatch(organization -> enforceRestrictions(organization, cards, onHandover)
                            || copyConsents(organization, cards))) {
                return;
            }
        }
        throw new AssertionError("copying consents to linked cards does not come to an end");
    }

    private boolean enforceRestrictions(
            String organization, List<CardId> cards, BiConsumer<CardId, Handover> onHandover) {
        MemberNode node = consortium.member(organization);
        List<Submission> changes = node.read(session -> cards.stream()
                .flatMap(card ->
                        new RestrictionPlanner(node.self(), session, card).next(InMemoryConsortium.NOW).stream())
                .filter(planned -> planned.rank() == 0)
                .map(RestrictionPlanner.PlannedChange::submission)
                .toList());
        for (Submission change : changes) {
            commit(organization, change);
            onHandover.accept(change.card(), change.handover().orElseThrow());
        }
        return !changes.isEmpty();
    }

    private boolean copyConsents(String organization, List<CardId> cards) {
        MemberNode node = consortium.member(organization);
        List<Submission> changes = node.read(session -> cards.stream()
                .map(card -> new ConsentCopyPlanner(node.self(), session).requiredChanges(card, InMemoryConsortium.NOW))
                .flatMap(List::stream)
                .toList());
        for (Submission change : changes) {
            String outcome = tryCommit(organization, change);
            assertThat(outcome).as("copy of a Consent").isIn("", "restriction-violated");
            if (outcome.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    Caller staff(String organization) {
        return new Caller(new OrganizationId(organization), STAFF_SCOPES, "staff", Instant.now());
    }

    Caller patient(String organization, String patientId) {
        return new Caller(
                new OrganizationId(organization),
                Set.of("patient/*.read"),
                "patient",
                Optional.of(patientId),
                Instant.now());
    }

    Caller guardian(String organization, String patientId) {
        return new Caller(
                new OrganizationId(organization),
                Set.of("patient/*.read"),
                GUARDIAN,
                Optional.empty(),
                Optional.of(Set.of(patientId)),
                CallerRole.GUARDIAN,
                Optional.empty(),
                Instant.now());
    }

    SearchResult search(Caller caller, String type, Map<String, String> parameters) {
        return search(caller, type, parameters, InMemoryConsortium.NOW);
    }

    /** Runs a search as if the organization's clock showed the given time. */
    SearchResult search(Caller caller, String type, Map<String, String> parameters, Instant now) {
        MemberNode node = consortium.member(caller.organization().value());
        Map<String, String> all = new HashMap<>(parameters);
        all.put("_count", "200");
        SearchQuery query = new SearchQuery.Parser(type, false).read(all.entrySet());
        FhirReader.Page page = node.read(session -> new FhirReader(
                        session,
                        ResourceAccessPolicy.of(
                                new ResourceRepository(session), caller.at(now), SmartScopeOperation.SEARCH),
                        OrganizationDataVisibility.of(node.self(), false),
                        BASE_URL)
                .search(query));
        Set<String> ids = FhirJsonCodec.read(FhirJsonCodec.bytes(page.bundle()))
                .path("entry")
                .valueStream()
                .filter(entry -> entry.at("/resource/resourceType").asText().equals(type))
                .map(entry -> entry.at("/resource/id").asText())
                .collect(Collectors.toSet());
        return new SearchResult(
                ids, page.warnings().stream().map(SearchWarning::code).collect(Collectors.toSet()));
    }
}

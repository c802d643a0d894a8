package health.countersign.restapi;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.StrictObjectReader;
import health.countersign.fhir.identity.MessageSubject;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.PatientIdOrIdentifierKey;
import health.countersign.store.entry.PatientIndex;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.erased.RelatedIdentifierCollector;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Handles {@code POST /v1/message-search-keys}, with which a gateway finds a patient's X12 messages. Those messages
 * rarely have the record number for which a user searches. The gateway sends the user's own token.
 */
record MessageSearchKeyApi(LocalMember self, StoreExecutor store, AccessAuditor auditor) {
    private static final int MAX_CARDS = 100;
    private static final List<String> CLAIM_TYPES = List.of("Claim", "ClaimResponse");

    private record SearchKeys(Set<CardId> cards, Set<String> keys) {}

    void mount(Router router) {
        router.post("/v1/message-search-keys").handler(this::find);
    }

    private void find(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        JsonBodyParser.tree(context)
                .map(tree ->
                        StrictObjectReader.read(tree, fields -> fields.value("identifier", MessageReadApi::identifier)))
                .compose(identifier -> store.read(session -> find(session, caller, identifier)))
                .compose(found -> auditor.record(caller, found.cards(), "message search", purpose)
                        .map(new JsonObject().put("keys", List.copyOf(found.keys()))))
                .compose(body -> ApiResponse.json(200, body.toBuffer()).send(context))
                .onFailure(context::fail);
    }

    private static SearchKeys find(SqlSession session, Caller caller, PatientIdOrIdentifierKey identifier) {
        ResourceRepository resources = new ResourceRepository(session);
        ResourceAccessPolicy policy = ResourceAccessPolicy.of(resources, caller, SmartScopeOperation.READ);
        SearchKeys found = new SearchKeys(new TreeSet<>(), new TreeSet<>());
        new PatientIndex(session)
                .all(identifier, Optional.empty(), MAX_CARDS).stream()
                        .flatMap(card -> new LinkedCardFinder(resources).of(card).stream())
                        .filter(policy::allowsPatientOf)
                        .forEach(found.cards()::add);
        found.cards().forEach(card -> addKeys(resources, policy, card, found.keys()));
        return found;
    }

    private static void addKeys(
            ResourceRepository resources, ResourceAccessPolicy policy, CardId card, Set<String> keys) {
        Function<String, Stream<CurrentResourceVersion>> readable =
                type -> resources.ofCard(card, type).stream().filter(policy::allows);
        List<JsonNode> patients = readable.apply("Patient").map(resources::tree).toList();
        RelatedIdentifierCollector identifiers = new RelatedIdentifierCollector();
        patients.forEach(identifiers::add);
        readable.apply("Coverage").map(resources::tree).forEach(identifiers::add);
        CLAIM_TYPES.stream().flatMap(readable).forEach(claim -> {
            identifiers.add(resources.tree(claim));
            keys.add(claim.type() + "/" + claim.id());
        });
        Set<String> values = identifiers.billing();
        for (JsonNode patient : patients) {
            for (JsonNode name : patient.path("name")) {
                keys.addAll(MessageSubject.searchKeys(
                        name.path("family").asText(),
                        name.at("/given/0").asText(),
                        Stream.concat(Stream.of(patient.path("birthDate").asText()), values.stream())));
            }
        }
    }
}

package health.countersign.restapi;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Amendment;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.ledger.AmendmentContentValidator;
import health.countersign.ledger.AmendmentSignatureCounter;
import health.countersign.ledger.AmendmentSigningStatus;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.amendment.EpochStartRequester;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.CardsBlockedByAmendment;
import health.countersign.member.report.ConsortiumStatusRenderer;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.AnyOriginCorsHandler;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.platform.operations.SecurityCheck;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.MissingDataRepository;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The REST endpoints for the consortium's status and for amendments (new versions of the consortium document). They
 * cover adopted amendments and amendments that are still collecting signatures.
 */
record AmendmentApi(
        LocalMember self,
        StoreExecutor store,
        EpochStartRequester amendments,
        InstallationReporters installation,
        GatewaySecurityClient gateway,
        InstantSource clock,
        ProposalStatusRenderer proposals,
        AccessAuditor auditor) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * Mounts the two routes that need no access token. The first lists the amendments to the consortium document, which
     * are already public on the ledger. The second answers CORS preflight requests for the status endpoint. Browsers
     * send these requests without a token when a dashboard runs on another origin.
     */
    void mountOpen(Router router) {
        router.get("/v1/consortium/amendments").handler(this::listInForce);
        router.route("/v1/consortium/status").handler(new AnyOriginCorsHandler());
    }

    void mount(Router router) {
        router.post("/v1/consortium/amendments").handler(this::submit);
        router.post("/v1/consortium/amendments/preview").handler(this::preview);
        router.get("/v1/consortium/status").handler(this::status);
    }

    private void listInForce(RoutingContext context) {
        store.compute(() -> CanonicalJson.bytes(Map.of(
                        "amendments",
                                self.epoch().amendments().stream()
                                        .map(Amendment::tree)
                                        .toList(),
                        "forms", ProtocolFeature.supportedNames())))
                .compose(body -> ApiResponse.json(200, Buffer.buffer(body)).send(context))
                .onFailure(context::fail);
    }

    private void submit(RoutingContext context) {
        BearerAuthHandler.ownCaller(context, ApiScopes.WRITE, self.id());
        JsonBodyParser.tree(context)
                .compose(tree -> store.compute(() -> signatureStatus(Amendment.of(tree))))
                .compose(status -> requireCluster(status.amendment()).map(status))
                .compose(status -> isEntered(status.amendment(), self.epoch())
                        ? Future.succeededFuture(status)
                        : amendments.publish(status.amendment()).map(status))
                .compose(status -> JsonResponseBuilder.ok(toJson(status)).send(context))
                .onFailure(context::fail);
    }

    /**
     * Returns which members have signed an amendment (a new version of the consortium document). The method also works
     * for an amendment that has just taken effect, so that a member who signs late gets no error.
     */
    private AmendmentSigningStatus signatureStatus(Amendment amendment) {
        Epoch latest = self.epoch();
        if (isEntered(amendment, latest)) {
            List<Epoch> all = latest.all();
            int index = (int) amendment.version() - 1;
            return AmendmentSignatureCounter.of(
                    all.get(index - 1), all.get(index).amendment().orElseThrow(), self.signatures());
        }
        requireFollows(latest, amendment);
        return amendments
                .tracker()
                .statusOf(amendment)
                .orElseThrow(() -> new ProblemException(
                        422,
                        "amendment-unsigned",
                        "Amendment not signed",
                        "The amendment has no valid signature. At least one member must sign it with its"
                                + " current recovery key."));
    }

    /** A move is published only on the cluster that it names, which shows that this cluster works. */
    private Future<Void> requireCluster(Amendment amendment) {
        return amendment.kafka().map(amendments.cluster()::require).orElseGet(Future::succeededFuture);
    }

    private static boolean isEntered(Amendment amendment, Epoch latest) {
        return latest.at(amendment.document().version())
                .flatMap(Epoch::amendment)
                .filter(entered -> entered.fingerprint().equals(amendment.fingerprint()))
                .isPresent();
    }

    private static void requireFollows(Epoch latest, Amendment amendment) {
        if (!amendment
                .document()
                .previous()
                .equals(Optional.of(latest.document().hash()))) {
            throw new ProblemException(
                    409,
                    "amendment-outdated",
                    "Amendment based on another version",
                    ("The amendment is not based on the current consortium document (version %d)."
                                    + " Create a new amendment from that version.")
                            .formatted(latest.version()));
        }
        Optional<String> flaw = AmendmentContentValidator.findViolation(latest, amendment)
                .or(() -> Optional.of("it enables a protocol feature that this service does not support")
                        .filter(unknown -> !ProtocolFeature.supportedNames().containsAll(amendment.features())));
        if (flaw.isPresent()) {
            throw new ProblemException(
                    422, "amendment-flawed", "Invalid amendment", "The amendment is invalid: " + flaw.get() + ".");
        }
    }

    private static ObjectNode toJson(AmendmentSigningStatus status) {
        ObjectNode node = JSON.createObjectNode();
        node.put("fingerprint", status.amendment().fingerprint().hex()).put("counts", status.isComplete());
        status.signed().stream().map(OrganizationId::value).forEach(node.putArray("signed")::add);
        status.missing().stream().map(OrganizationId::value).forEach(node.putArray("missing")::add);
        status.required().stream().map(OrganizationId::value).forEach(node.putArray("required")::add);
        return node.set("amendment", JSON.valueToTree(status.amendment().tree()));
    }

    private void preview(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        JsonBodyParser.tree(context)
                .compose(tree -> store.read(session -> impacts(session, Amendment.of(tree))))
                .compose(impacts -> audit(caller, impacts, purpose).map(impacts))
                .compose(impacts -> JsonResponseBuilder.ok(tree(impacts)).send(context))
                .onFailure(context::fail);
    }

    private List<CardsBlockedByAmendment> impacts(SqlSession session, Amendment amendment) {
        Epoch latest = self.epoch();
        requireFollows(latest, amendment);
        return CardsBlockedByAmendment.of(session, self.id(), latest, latest.next(amendment));
    }

    private Future<Void> audit(Caller caller, List<CardsBlockedByAmendment> impacts, Optional<String> purpose) {
        List<CardId> cards = impacts.stream()
                .flatMap(each -> each.cards().stream())
                .distinct()
                .toList();
        return cards.isEmpty() ? Future.succeededFuture() : auditor.record(caller, cards, "list", purpose);
    }

    private static ObjectNode tree(List<CardsBlockedByAmendment> impacts) {
        ObjectNode body = JSON.createObjectNode();
        ArrayNode list = body.putArray("stranded");
        for (CardsBlockedByAmendment each : impacts) {
            ObjectNode node =
                    list.addObject().put("section", each.section().wire()).put("count", each.count());
            each.cards().stream().map(CardId::value).forEach(node.putArray("cards")::add);
        }
        return body;
    }

    /**
     * Returns the consortium's status. It does not wait for Kafka, because operators request it during Kafka outages.
     */
    private void status(RoutingContext context) {
        BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        boolean security = isRequested(context, "security");
        boolean outages = isRequested(context, "outages");
        if ((security || outages) && BearerAuthHandler.site(context).isPresent()) {
            throw Problems.forbidden("The reports about the installation are not available to sites.");
        }
        amendments
                .ensureSubscribed()
                .timeout(3, TimeUnit.SECONDS)
                .otherwise(false)
                .compose(usable -> store.read(session -> status(session).put("amendable", usable)))
                .compose(body -> security ? addSecurityChecks(context, body) : Future.succeededFuture(body))
                .compose(body -> outages ? addOutages(body) : Future.succeededFuture(body))
                .compose(body -> JsonResponseBuilder.ok(body).send(context))
                .onFailure(context::fail);
    }

    private static boolean isRequested(RoutingContext context, String parameter) {
        return RequestParameterParser.matching(context, parameter, "true or false", "true|false")
                .map(Boolean::parseBoolean)
                .orElse(false);
    }

    private Future<ObjectNode> addOutages(ObjectNode body) {
        return installation.outages().get().map(outages -> body.<ObjectNode>set("outages", JSON.valueToTree(outages)));
    }

    private Future<ObjectNode> addSecurityChecks(RoutingContext context, ObjectNode body) {
        Future<SecurityCheck> mllp = gateway.check(context.request().getHeader("authorization"));
        return installation
                .security()
                .get()
                .compose(own -> mllp.map(check -> {
                    ArrayNode checks = JSON.valueToTree(own);
                    return body.set("security", checks.add(JSON.<ObjectNode>valueToTree(check)));
                }));
    }

    private ObjectNode status(SqlSession session) {
        ObjectNode body = new ConsortiumStatusRenderer(self, proposals, session, self.epoch()).at(clock.instant());
        ArrayNode pending = body.putArray("pending");
        amendments.tracker().candidatesAfter(self.epoch()).forEach(status -> pending.add(toJson(status)));
        body.set("missing", MissingDataApi.render(new MissingDataRepository(session, clock.instant()).total()));
        return body.set("certificates", installation.certificates().expiries());
    }
}

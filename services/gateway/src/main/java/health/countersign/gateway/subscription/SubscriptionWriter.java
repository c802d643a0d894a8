package health.countersign.gateway.subscription;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.commit.VersionReader;
import health.countersign.gateway.delivery.MemberServiceConnection;
import health.countersign.gateway.journal.SubscriptionState;
import health.countersign.gateway.journal.SubscriptionState.Status;
import health.countersign.gateway.subscription.SubscriptionDefinition.PatientVersion;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.delivery.EndpointAddressFilter;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.SubscriptionAccess;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and updates subscriptions for clients.
 *
 * @param limit the maximum number of subscriptions
 */
record SubscriptionWriter(
        SubscriptionRegistry registry,
        SubscriptionFollower follower,
        EndpointAddressFilter addresses,
        MemberServiceConnection service,
        int limit) {
    /** Ids are short, so that the purpose of one audit log entry can name many subscriptions. */
    static final int ID_LENGTH = 12;

    private static final Logger LOG = LoggerFactory.getLogger(SubscriptionWriter.class);
    private static final String ADJUSTED = "filters-adjusted: Unsupported filters were removed, so the subscription may"
            + " match more than you asked for. Check its filters, and set the status to requested to accept them.";

    Future<Subscription> create(SubscriptionRequest request, Caller caller, String base) {
        String id = UUID.randomUUID().toString().replace("-", "").substring(0, ID_LENGTH);
        SubscriptionState initial = new SubscriptionState(0, caller.requestTime(), Status.OFF, "");
        return define(request, Optional.empty(), caller, base)
                .compose(definition -> registry.exclusively(() -> {
                    if (registry.all().size() >= limit) {
                        throw new ProblemException(
                                409,
                                "too-many-subscriptions",
                                "Too many subscriptions",
                                "The gateway already has " + limit + " subscriptions (setting subscriptions.limit).");
                    }
                    Subscription created = Subscription.of(id, nextState(initial, request, caller), definition);
                    return follower.startNow()
                            .compose(following -> registry.save(List.of(created)))
                            .map(saved -> logWrite(created, caller));
                }));
    }

    /**
     * Replaces a subscription that the caller may access.
     *
     * @param version the version in the request's {@code If-Match} header
     */
    Future<Subscription> update(
            Subscription old, SubscriptionRequest request, Caller caller, String base, Optional<String> version) {
        SubscriptionProblems.require(
                !old.isErased(), "The subscription cannot be updated, because its patient was erased.");
        SubscriptionProblems.require(
                old.topic() == request.criteria().topic(),
                "Subscription.criteria cannot change. Create another Subscription.");
        return define(request, Optional.of(old), caller, base)
                .compose(definition -> registry.exclusively(() -> {
                    Subscription current = registry.find(old.id())
                            .orElseThrow(Problems::notFound)
                            .subscription();
                    // The caller's rights were checked against the old definition.
                    if (!current.definition().equals(old.definition())
                            || !version.stream()
                                    .allMatch(String.valueOf(current.state().version())::equals)) {
                        throw new ProblemException(
                                412,
                                "stale",
                                "Version conflict",
                                "The subscription has changed. Read it again, and retry.");
                    }
                    Subscription updated =
                            Subscription.of(old.id(), nextState(current.state(), request, caller), definition);
                    return registry.save(List.of(updated)).map(saved -> logWrite(updated, caller));
                }));
    }

    /** Logs who directed data to which host. The rest of the URL can name a patient or contain a secret. */
    private static Subscription logWrite(Subscription subscription, Caller caller) {
        LOG.atInfo()
                .addKeyValue("subscription", subscription.id())
                .addKeyValue("subject", caller.subject())
                .addKeyValue("host", subscription.channel().endpoint().getHost())
                .log("a client created or updated a FHIR subscription");
        return subscription;
    }

    private static SubscriptionState nextState(SubscriptionState state, SubscriptionRequest request, Caller caller) {
        return request.adjusted()
                ? state.next(Status.ERROR, ADJUSTED, caller.requestTime())
                : state.next(request.isOff() ? Status.OFF : Status.REQUESTED, "", caller.requestTime());
    }

    private Future<SubscriptionDefinition> define(
            SubscriptionRequest request, Optional<Subscription> old, Caller caller, String base) {
        Set<String> types = new TreeSet<>(request.criteria().types());
        types.addAll(request.criteria().topic().includedTypes());
        old.ifPresent(subscription -> types.addAll(subscription.definition().types()));
        SubscriptionAccess.requireSearch(caller, types);
        if (request.criteria().topic().isAuthorization()) {
            // No search returns a PAS Bundle.
            requireRead(caller, types);
        }
        SubscriptionChannel channel = restoreHeaders(request.channel(), old);
        channel.validate(request.criteria().topic());
        ObjectNode resource = request.resource().deepCopy().set("channel", channel.json());
        boolean provenance = mayRead(caller, "Provenance");
        return checkAddress(request)
                .compose(allowed -> findPatient(request.criteria().patients(), old))
                .map(patient -> new SubscriptionDefinition(
                        resource,
                        base,
                        types,
                        provenance,
                        patient,
                        request.adjusted(),
                        caller.site().isPresent()));
    }

    /** Fails with 403 unless the caller may read all resources of each type by their ids. */
    static void requireRead(Caller caller, Set<String> types) {
        if (!types.stream().allMatch(type -> mayRead(caller, type))) {
            throw Problems.forbidden("This request requires a scope to read all resources of these types: "
                    + String.join(", ", types) + ".");
        }
    }

    private static boolean mayRead(Caller caller, String type) {
        return caller.access(SmartScopeOperation.READ, type) == FhirPermissionExtent.ALL;
    }

    /** Replaces masked values with the stored ones. These are credentials, so they never go to another endpoint. */
    private static SubscriptionChannel restoreHeaders(SubscriptionChannel channel, Optional<Subscription> old) {
        Map<String, String> stored = old.map(Subscription::channel)
                .filter(previous -> previous.endpoint().equals(channel.endpoint()))
                .map(SubscriptionChannel::headers)
                .orElse(Map.of());
        return channel.withHeaderValues((name, value) -> {
            boolean masked = value.equals(SubscriptionChannel.MASK);
            SubscriptionProblems.require(
                    !masked || stored.containsKey(name),
                    "Subscription.channel.header has a masked value for a new header or endpoint. Send the value.");
            return masked ? stored.get(name) : value;
        });
    }

    private Future<?> checkAddress(SubscriptionRequest request) {
        return request.isOff()
                ? Future.succeededFuture()
                : addresses
                        .addresses(request.channel().endpoint())
                        .recover(failure -> Future.failedFuture(
                                failure instanceof EndpointAddressFilter.RefusedException refused
                                        ? new ProblemException(
                                                422, refused.code(), "Endpoint not allowed", refused.getMessage())
                                        : failure));
    }

    private Future<PatientVersion> findPatient(List<String> ids, Optional<Subscription> old) {
        if (ids.isEmpty()) {
            return Future.succeededFuture(PatientVersion.NONE);
        }
        if (old.isPresent() && old.get().criteria().patients().equals(ids)) {
            return Future.succeededFuture(old.get().definition().patient());
        }
        return service.fhirWithPurpose(EventMatcher.PURPOSE)
                .read("Patient/" + ids.get(0))
                .map(found -> found.map(patient ->
                                new PatientVersion(patient.path("id").asText(), VersionReader.versionId(patient)))
                        .orElseThrow(() -> new ProblemException(
                                422,
                                "patient-unknown",
                                "Unknown patient",
                                "The filter names a Patient that does not exist,"
                                        + " or that you are not allowed to see.")));
    }
}

package health.countersign.platform.access;

import health.countersign.platform.log.KafkaSettings;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;

/**
 * Gives the rights of the declared list, and takes away others. Brokers do not remember what somebody took away by
 * hand; but what others have of the same kind was given before, and so is not given again by itself.
 */
public final class AccessRights {
    /**
     * How brokers and list differ.
     *
     * @param missing on the list only, and never given
     * @param taken on the list only, because somebody took them away
     * @param surplus said about our names by the brokers only
     * @param beyond rights whose names are not ours but reach ours, as those on {@code *} do: the operator's to judge
     */
    public record Difference(
            Set<AclBinding> missing, Set<AclBinding> taken, Set<AclBinding> surplus, Set<AclBinding> beyond) {
        public Difference {
            missing = Set.copyOf(missing);
            taken = Set.copyOf(taken);
            surplus = Set.copyOf(surplus);
            beyond = Set.copyOf(beyond);
        }

        /** @param restored organizations that are given everything again */
        static Difference of(AccessPlan plan, Collection<AclBinding> known, Set<String> restored) {
            Set<AclBinding> missing = new HashSet<>(plan.bindings());
            known.forEach(missing::remove);
            GivenRights given = new GivenRights(known);
            Set<AclBinding> taken = missing.stream()
                    .filter(given::hadBefore)
                    .filter(binding -> !restored.contains(GivenRights.organization(binding)))
                    .collect(Collectors.toSet());
            missing.removeAll(taken);
            Set<AclBinding> surplus = known.stream()
                    .filter(binding -> binding.entry().permissionType() == AclPermissionType.ALLOW)
                    .filter(binding -> plan.covers(binding.pattern().name()))
                    .collect(Collectors.toSet());
            surplus.removeAll(plan.bindings());
            Set<AclBinding> beyond = known.stream()
                    .filter(binding -> reachesOurs(binding.pattern(), plan))
                    .collect(Collectors.toSet());
            return new Difference(missing, taken, surplus, beyond);
        }

        private static boolean reachesOurs(ResourcePattern pattern, AccessPlan plan) {
            String name = pattern.name();
            boolean beginsOurs = pattern.patternType() == PatternType.PREFIXED
                    && (AccessPlan.OURS.startsWith(name) || plan.application().startsWith(name));
            return (beginsOurs || name.equals(ResourcePattern.WILDCARD_RESOURCE)) && !plan.covers(name);
        }

        /** Whether there is nothing to do. */
        public boolean isNone() {
            return missing.isEmpty() && surplus.isEmpty();
        }
    }

    private final Admin admin;
    private final Context context;

    private AccessRights(Admin admin, Context context) {
        this.admin = admin;
        this.context = context;
    }

    /**
     * Adds what is missing, then removes what is allowed about our names and not on the list. Doing it again does
     * nothing, and gives nobody back what was taken away.
     *
     * @param restored organizations to which it is given back all the same
     * @return what differed before
     */
    public static Future<Difference> apply(Vertx vertx, KafkaSettings operator, AccessPlan plan, Set<String> restored) {
        return with(vertx, operator, rights -> rights.apply(plan, restored));
    }

    /** What brokers know now. */
    public static Future<GivenRights> given(Vertx vertx, KafkaSettings operator) {
        return with(vertx, operator, rights -> rights.known().map(GivenRights::new));
    }

    private static <T> Future<T> with(Vertx vertx, KafkaSettings operator, Function<AccessRights, Future<T>> work) {
        Context context = vertx.getOrCreateContext();
        return vertx.executeBlocking(() -> Admin.create(operator.common()))
                .compose(admin -> work.apply(new AccessRights(admin, context))
                        .eventually(() -> vertx.executeBlocking(() -> {
                            admin.close();
                            return null;
                        })));
    }

    private Future<Difference> apply(AccessPlan plan, Set<String> restored) {
        return known().map(known -> Difference.of(plan, known, restored))
                .compose(difference ->
                        add(difference).compose(v -> remove(difference)).map(difference));
    }

    private Future<Collection<AclBinding>> known() {
        return future(admin.describeAcls(AclBindingFilter.ANY).values());
    }

    private Future<Void> add(Difference difference) {
        return difference.missing().isEmpty()
                ? Future.succeededFuture()
                : future(admin.createAcls(difference.missing()).all());
    }

    private Future<Void> remove(Difference difference) {
        List<AclBindingFilter> filters =
                difference.surplus().stream().map(AclBinding::toFilter).toList();
        return filters.isEmpty()
                ? Future.succeededFuture()
                : future(admin.deleteAcls(filters).all()).mapEmpty();
    }

    private <T> Future<T> future(KafkaFuture<T> future) {
        return Future.fromCompletionStage(future.toCompletionStage(), context);
    }
}

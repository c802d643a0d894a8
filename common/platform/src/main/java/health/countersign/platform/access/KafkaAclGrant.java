package health.countersign.platform.access;

import java.util.Comparator;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The operations that one principal may perform on a Kafka topic, group or transactional id, matched by name or by
 * prefix.
 */
public record KafkaAclGrant(Principal principal, ResourcePattern resource, Set<AclOperation> operations) {
    static final Comparator<KafkaAclGrant> ORDER = Comparator.comparing(KafkaAclGrant::principal)
            .thenComparing(grant -> grant.resource().resourceType())
            .thenComparing(grant -> grant.resource().name());

    public KafkaAclGrant {
        operations = Set.copyOf(operations);
    }

    static KafkaAclGrant literal(Principal principal, ResourceType type, String name, AclOperation... operations) {
        return new KafkaAclGrant(principal, new ResourcePattern(type, name, PatternType.LITERAL), Set.of(operations));
    }

    static KafkaAclGrant prefixed(Principal principal, ResourceType type, String name, AclOperation... operations) {
        return new KafkaAclGrant(principal, new ResourcePattern(type, name, PatternType.PREFIXED), Set.of(operations));
    }

    /** Returns the grant as Kafka ACL bindings. They allow any host, because the certificate identifies the client. */
    Set<AclBinding> bindings() {
        return operations.stream()
                .map(operation -> new AclBinding(
                        resource,
                        new AccessControlEntry(principal.kafkaName(), "*", operation, AclPermissionType.ALLOW)))
                .collect(Collectors.toSet());
    }
}

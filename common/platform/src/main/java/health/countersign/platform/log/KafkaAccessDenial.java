package health.countersign.platform.log;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/**
 * An authentication or authorization failure at the Kafka brokers.
 *
 * @param sentence a message for operators that says who was denied, why, and when the certificate expires
 */
public record KafkaAccessDenial(String sentence) {
    private static final int MAX_CAUSE_DEPTH = 10;

    /**
     * Returns the access denial that caused a Kafka client failure, or empty if the cause is something else. A timeout
     * is treated as a denial if the client certificate has expired, because a rejected client often sees only a
     * timeout.
     */
    public static Optional<KafkaAccessDenial> of(Throwable failure, KafkaSettings settings) {
        Optional<AuthenticationException> unauthenticated = findCause(failure, AuthenticationException.class);
        if (unauthenticated.isPresent()) {
            return Optional.of(new KafkaAccessDenial(
                    authenticationMessage(unauthenticated.get(), ClientCertificate.of(settings))));
        }
        Optional<AuthorizationException> unauthorized = findCause(failure, AuthorizationException.class);
        if (unauthorized.isPresent()) {
            return Optional.of(new KafkaAccessDenial(
                    ("Kafka denied the client (%s) access to %s: the consortium's operator has not"
                                    + " granted the required ACL")
                            .formatted(subject(ClientCertificate.of(settings)), resource(unauthorized.get()))));
        }
        return findCause(failure, TimeoutException.class)
                .flatMap(timeout -> ClientCertificate.of(settings))
                .filter(own -> own.isExpired())
                .map(own -> new KafkaAccessDenial("the Kafka request timed out, and " + expiryMessage(own)));
    }

    private static String authenticationMessage(
            AuthenticationException failure, Optional<ClientCertificate> certificate) {
        String cause = causes(failure)
                .map(Throwable::getMessage)
                .filter(message -> message != null)
                .distinct()
                .collect(Collectors.joining(": "));
        String own = certificate
                .map(known -> known.isExpired() ? expiryMessage(known) : trustMessage(known))
                .orElse("the client certificate is missing or unreadable");
        return "Kafka authentication failed (%s): %s".formatted(cause, own);
    }

    private static String trustMessage(ClientCertificate own) {
        return "the client certificate is %s, valid until %s;".formatted(own.subject(), own.expires())
                + " check that the brokers trust its issuer"
                + " and that this client trusts the issuer of their certificates";
    }

    private static String expiryMessage(ClientCertificate own) {
        return "the client certificate %s expired at %s; replace it in %s"
                .formatted(own.subject(), own.expires(), own.location());
    }

    private static String subject(Optional<ClientCertificate> certificate) {
        return certificate.map(ClientCertificate::subject).orElse("a client without a certificate");
    }

    private static String resource(AuthorizationException failure) {
        if (failure instanceof TopicAuthorizationException topics) {
            return "topics " + topics.unauthorizedTopics();
        }
        return failure instanceof GroupAuthorizationException group
                ? "group " + group.groupId()
                : "an operation (" + failure.getMessage() + ")";
    }

    private static <T extends Throwable> Optional<T> findCause(Throwable failure, Class<T> kind) {
        return causes(failure).filter(kind::isInstance).map(kind::cast).findFirst();
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, next -> next != null, Throwable::getCause)
                .limit(MAX_CAUSE_DEPTH);
    }
}

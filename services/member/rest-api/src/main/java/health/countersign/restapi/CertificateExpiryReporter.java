package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import health.countersign.platform.http.HttpSettings;
import health.countersign.platform.http.ServerCertificate;
import health.countersign.platform.log.ClientCertificate;
import health.countersign.platform.log.KafkaSettings;
import java.time.Instant;

/** Reports the expiry dates of the certificates that a service's settings refer to. */
public record CertificateExpiryReporter(HttpSettings http, KafkaSettings kafka) {
    /** Returns the expiry of each certificate. The files are read on every call, and unreadable ones are omitted. */
    ArrayNode expiries() {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        http.certificate()
                .flatMap(ServerCertificate::read)
                .ifPresent(own -> add(list, "http", own.subject(), own.expires()));
        ClientCertificate.of(kafka).ifPresent(own -> add(list, "kafka", own.subject(), own.expires()));
        return list;
    }

    private static void add(ArrayNode list, String use, String subject, Instant expires) {
        list.addObject().put("use", use).put("subject", subject).put("ends", expires.toEpochMilli());
    }
}

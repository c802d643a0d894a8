package health.countersign.gateway.hl7v2;

import health.countersign.gateway.hl7v2.feed.ReceiverAddress;
import health.countersign.platform.settings.Default;
import health.countersign.platform.settings.Inline;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;

/**
 * Settings of one port that receives HL7 v2 over MLLP. They include defaults for values that messages omit.
 *
 * @param port the TCP port; 0 selects a free one
 * @param role the kind of data that this endpoint accepts: either patients and clinical data, or billing charges
 * @param timeZone the sender's time zone, for a timestamp if neither it nor the message time (MSH-7) has a UTC offset.
 *     Without this setting, a message with such a timestamp is held.
 * @param takeTests whether to store messages that are not marked as production (MSH-11)
 * @param charset the character set to assume for a message that declares none in MSH-18 and is not valid UTF-8
 * @param systems maps the name of an assigning authority or local coding system to its FHIR system URI
 * @param updates the effect of a repeated report, allergy list or diagnosis list on the sender's earlier one
 * @param maxBytes the maximum size of one MLLP frame
 * @param applicationAcks the address at which the sending system receives application acknowledgments
 */
public record EndpointSettings(
        @Default("127.0.0.1") String host,
        @Default("2575") int port,
        @Default("medical") Role role,
        Optional<String> timeZone,
        @Default("false") boolean takeTests,
        @Default("windows-1252") String charset,
        Map<String, URI> systems,
        @Default("replace") Updates updates,
        @Default("10000000") int maxBytes,
        @Inline Tls tls,
        Optional<ReceiverAddress> applicationAcks) {

    /** The kind of data that an HL7 v2 endpoint accepts: patients and clinical data, or billing charges. */
    public enum Role {
        MEDICAL,
        BILLING
    }

    /** Whether a sender repeats whole reports and lists, or sends only their new and changed entries. */
    public enum Updates {
        REPLACE,
        ADD
    }

    /**
     * The TLS settings of an endpoint.
     *
     * @param certificate the PEM certificate chain; setting both this and {@code key} enables TLS
     * @param clientCa the PEM certificates of trusted CAs; if set, a sender must present a certificate that one of
     *     these CAs has signed
     */
    public record Tls(Optional<Path> certificate, Optional<Path> key, Optional<Path> clientCa) {
        public Tls {
            require(certificate.isPresent() == key.isPresent(), "requires both 'certificate' and 'key', or neither");
            require(
                    clientCa.isEmpty() || certificate.isPresent(),
                    "requires 'certificate' and 'key' when 'client-ca' is set");
        }
    }

    public EndpointSettings {
        systems = Map.copyOf(systems);
        require(port >= 0 && port <= 65_535, "'port' must be between 0 and 65535");
        require(maxBytes >= 1_000 && maxBytes <= 50_000_000, "'max-bytes' must be between 1000 and 50000000");
        require(
                timeZone.stream().allMatch(EndpointSettings::isZone),
                "'time-zone' must be a time zone ID such as Europe/Berlin");
        require(
                charset.matches("\\w[\\w.:+-]*") && Charset.isSupported(charset),
                "'charset' must be a character set such as windows-1252");
        require(
                systems.values().stream().allMatch(URI::isAbsolute),
                "'systems' must be absolute URIs such as urn:oid:2.999.1.9");
    }

    private static boolean isZone(String name) {
        try {
            return !ZoneId.of(name).getId().isEmpty();
        } catch (DateTimeException unknown) {
            return false;
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}

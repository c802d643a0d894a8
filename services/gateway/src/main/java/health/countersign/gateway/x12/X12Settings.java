package health.countersign.gateway.x12;

import health.countersign.domain.OrganizationId;
import health.countersign.platform.settings.Default;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;

/**
 * Settings for receiving X12 claims.
 *
 * @param zone the time zone of the dates in claims and responses
 * @param providers maps an NPI to the member whose visits belong to that provider although they do not name it
 * @param takeTests whether to submit the claims of files that are marked as tests (ISA15)
 * @param folder a folder whose {@code in} directory is watched, and into whose {@code out} directory responses are
 *     written
 * @param settle how long a file in that folder must be unchanged before it is read
 * @param remittances how often to poll for insurers' claim responses and write them to that folder
 */
public record X12Settings(
        @Default("UTC") String zone,
        Map<String, OrganizationId> providers,
        @Default("false") boolean takeTests,
        Optional<Path> folder,
        @Default("5s") Duration settle,
        @Default("5m") Duration remittances) {

    public X12Settings {
        try {
            zone = ZoneId.of(zone).getId();
        } catch (DateTimeException unknown) {
            throw new IllegalArgumentException("requires a time zone ID such as America/Chicago for 'zone'", unknown);
        }
        if (settle.isZero() || remittances.isZero()) {
            throw new IllegalArgumentException("requires positive durations for 'settle' and 'remittances'");
        }
    }

    ZoneId timeZone() {
        return ZoneId.of(zone);
    }
}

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
 * How claims are taken.
 *
 * @param zone in which the dates of claims and answers are meant
 * @param providers by an NPI, the member whose visits are that provider's although they do not name it
 * @param takeTests whether claims of files that say that they are tests (ISA15) are submitted
 * @param folder whose {@code in} is watched, and into whose {@code out} answers are written
 * @param settle how long a file there must be unchanged before it is read
 * @param remittances how often answers of insurers are looked for, to be written there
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
            throw new IllegalArgumentException("needs a time zone such as America/Chicago as 'zone'", unknown);
        }
        if (settle.isZero() || remittances.isZero()) {
            throw new IllegalArgumentException("needs positive times as 'settle' and 'remittances'");
        }
    }

    ZoneId timeZone() {
        return ZoneId.of(zone);
    }
}

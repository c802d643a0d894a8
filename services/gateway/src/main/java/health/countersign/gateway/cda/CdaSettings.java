package health.countersign.gateway.cda;

import health.countersign.platform.settings.Default;
import java.time.DateTimeException;
import java.time.ZoneId;

/**
 * Settings for CDA documents.
 *
 * @param timeZone the time zone to assume for a timestamp if neither that timestamp nor the document's own time has a
 *     UTC offset
 */
public record CdaSettings(@Default("UTC") String timeZone) {
    public CdaSettings {
        try {
            timeZone = ZoneId.of(timeZone).getId();
        } catch (DateTimeException unknown) {
            throw new IllegalArgumentException(
                    "requires a time zone ID such as America/Chicago for 'time-zone'", unknown);
        }
    }
}

package health.countersign.gateway.cda;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Optional;

/**
 * Settings for CDA documents.
 *
 * @param timeZone the sender's time zone, for a timestamp if neither it nor the document's own time has a UTC offset.
 *     Without this setting, a document with such a timestamp is held.
 */
public record CdaSettings(Optional<String> timeZone) {
    public CdaSettings {
        try {
            timeZone = timeZone.map(ZoneId::of).map(ZoneId::getId);
        } catch (DateTimeException unknown) {
            throw new IllegalArgumentException(
                    "requires a time zone ID such as America/Chicago for 'time-zone'", unknown);
        }
    }
}

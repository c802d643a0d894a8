package health.countersign.platform.operations;

import health.countersign.platform.settings.Default;

/**
 * The address of the health and metrics endpoints, which is separate from the API.
 *
 * @param port the port; 0 selects a free one
 */
public record ManagementSettings(
        @Default("127.0.0.1") String host, @Default("9400") int port) {
    public ManagementSettings {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("has an invalid 'port': it must be between 0 and 65535");
        }
    }
}

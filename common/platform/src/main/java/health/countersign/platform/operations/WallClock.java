package health.countersign.platform.operations;

import java.time.InstantSource;

/** The only class that accesses the system clock. All other code receives an {@link InstantSource}. */
public final class WallClock {
    private WallClock() {}

    /**
     * Returns the system clock. Use it for token expiry, delays and the like. The order and outcome of changes must
     * never depend on it.
     */
    public static InstantSource system() {
        return InstantSource.system();
    }
}

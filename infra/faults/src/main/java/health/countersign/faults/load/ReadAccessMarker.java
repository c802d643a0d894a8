package health.countersign.faults.load;

/**
 * A unique string in a committed entry. If a service's response contains the string, that service can read the change.
 *
 * @param change the change that added the string
 */
public record ReadAccessMarker(String card, String change, String text) {}

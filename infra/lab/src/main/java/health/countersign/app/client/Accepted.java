package health.countersign.app.client;

import health.countersign.client.Response;

/** A change that a service accepted: it is in the event log, and will be decided. */
public record Accepted(String card, String change) {
    /** Reads a service's 202. */
    public static Accepted of(Response reply) {
        return new Accepted(reply.json().getString("card"), reply.json().getString("change"));
    }
}

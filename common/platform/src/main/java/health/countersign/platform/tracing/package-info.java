/**
 * OpenTelemetry spans that follow a change across programs and organizations.
 *
 * <p>Spans accept only the attributes that {@code SpanAttribute} lists. The OpenTelemetry agent and Vert.x's
 * instrumentation are not used, because they record URLs, SQL and exception messages, which can hold patient data, and
 * do not know which changes a batch contains. Each program has its own SDK, because several can share a JVM.
 */
package health.countersign.platform.tracing;

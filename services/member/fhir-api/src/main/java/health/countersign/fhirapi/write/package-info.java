/**
 * Submits the planned writes of FHIR requests idempotently and waits for their outcome. Start with {@code
 * BundleExecutor}.
 */
package health.countersign.fhirapi.write;

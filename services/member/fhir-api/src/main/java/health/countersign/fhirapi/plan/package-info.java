/** Plans the writes of a request before anything is signed. The entry point is {@code BundlePlanner}. */
package health.countersign.fhirapi.plan;

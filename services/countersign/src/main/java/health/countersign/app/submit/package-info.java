/**
 * Sends FHIR records to a running consortium. {@code ImportInput} copies the input files to temporary files. {@code
 * CrossFileReferenceResolver} resolves references, and {@code RelatedResourceGrouper} groups the entries that must be
 * sent together. {@code ImportRun} loads a few groups at a time, {@code RelatedPatientsSubmitter} sends each as
 * Bundles, and {@code CheckpointLog} records what is committed. The services assign the entries to cards.
 */
package health.countersign.app.submit;

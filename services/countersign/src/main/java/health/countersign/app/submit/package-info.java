/**
 * Sends FHIR records to a running consortium. {@code ImportInput} copies the input files to temporary files. {@code
 * CrossFileReferenceResolver} resolves references, and {@code RelatedResourceGrouper} groups the entries that must be
 * sent together. {@code ImportRun} loads a few groups at a time, {@code RelatedPatientsSubmitter} sends each as
 * Bundles, and {@code CheckpointLog} records what is committed. The services assign the entries to cards.
 *
 * <p>A bulk export spreads a patient over all of its files, so references must be resolved before anything is sent.
 * Sorting by subject would miss shared resources and references by identifier. The indexes are memory-mapped files, so
 * the heap does not grow with the export, but planning slows down if they exceed the file cache. On Unix, the files are
 * unlinked before they receive data. Unlike with an embedded database, no patient data outlives a killed process.
 * Patients with the same id in different files are compared in pairs, so thousands of {@code Patient/1} plan slowly.
 *
 * <p>A resumed import therefore plans again. It uses a checkpoint only if the hash of its part matches and the services
 * confirm the commits, because a position in a file cannot show whether the input or the server has changed.
 */
package health.countersign.app.submit;

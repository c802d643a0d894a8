/**
 * Data structures that live in temporary files instead of the heap, so that an import can be larger than the heap.
 * {@code ScratchSpace} creates them. All of them are thread-safe, and throw {@code UncheckedIOException} if the disk
 * fails.
 */
package health.countersign.app.spill;

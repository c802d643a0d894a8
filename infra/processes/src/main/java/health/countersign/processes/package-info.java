/**
 * Manages local programs as detached processes, which another JVM can find and stop. A process is identified by its id
 * and start time, so that an unrelated process with a reused id is never stopped.
 */
package health.countersign.processes;

/**
 * The demo, whose entry point is {@code DemoRun}. It starts all components and loads complete patient records. Each
 * resource is submitted by the responsible organization. The demo then runs simulated attacks, verifies the ledger in a
 * new process, and reports the results.
 */
package health.countersign.lab.demo;

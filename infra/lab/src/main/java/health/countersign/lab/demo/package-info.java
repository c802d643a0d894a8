/**
 * The demo. It starts all components and submits complete patient records, each resource through the organization
 * responsible for it. It then runs the attacks, verifies the ledger in a new process, and reports all outcomes. Start
 * reading at {@code DemoRun}.
 */
package health.countersign.lab.demo;

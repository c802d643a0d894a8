/**
 * The demo. It starts all components, submits complete patient records through the organizations that own their
 * entries, runs the attack scenarios, verifies the ledger in a new process, and reports all outcomes. Start reading at
 * {@code DemoRun}.
 */
package health.countersign.lab.demo;

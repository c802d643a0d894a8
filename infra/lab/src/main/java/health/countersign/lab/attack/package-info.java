/**
 * Simulated attacks on a running consortium, one class each, by outsiders and by members with their own keys. They use
 * only public endpoints: HTTP, the topics and the ledger's API. Each attack states the expected defense and checks that
 * it occurs.
 */
package health.countersign.lab.attack;

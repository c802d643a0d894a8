/**
 * Simulated attacks on a running consortium, one class each. The attackers are outsiders, or members that use their own
 * keys. They use only public endpoints: HTTP, the Kafka topics and the ledger's API. Each attack states the expected
 * defense and checks that it occurs.
 */
package health.countersign.lab.attack;

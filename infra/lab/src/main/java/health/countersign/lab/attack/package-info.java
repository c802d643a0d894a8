/**
 * Simulated attacks on a running consortium, with one class per attack. An attacker is either an outsider or a
 * malicious member with valid keys. Attackers use only public endpoints: HTTP, the Kafka topics and the ledger's API.
 * Each class describes how the system should stop the attack, and checks that it does.
 */
package health.countersign.lab.attack;

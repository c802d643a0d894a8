/**
 * The service that a clinical organization runs. It is responsible for the identity, medical and consent sections of a
 * card. It extends the common member server with clinical review rules, and has no routes of its own. It communicates
 * with other services through Kafka and their HTTP APIs, and does not depend on their code.
 */
package health.countersign.medical;

/**
 * The service that a clinical organization runs. It is responsible for the identity, medical and consent sections of a
 * card. It extends the common member server with clinical review rules and HTTP routes. It communicates with other
 * services through the event log and does not depend on their code.
 */
package health.countersign.medical;

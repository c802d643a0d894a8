/**
 * The content of a change: its exact bytes, its encryption, the hash that binds it to the header, and the Merkle proofs
 * that disclose selected fields.
 */
package health.countersign.store.content;

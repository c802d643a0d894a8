/**
 * Proofs that a chain's validators committed a transaction, which anyone can verify without a node. The package
 * implements the headers, commits and Merkle trees of Tendermint 0.31.5 (spec/blockchain/blockchain.md and encoding.md
 * of that version), fetches them from a node, and verifies them. The proof format is described in {@code
 * docs/reference/pack-format.md}.
 */
package health.countersign.ledger.tendermint;

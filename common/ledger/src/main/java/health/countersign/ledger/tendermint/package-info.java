/**
 * Proofs that the ledger's nodes committed a transaction, which anyone can verify offline. The package fetches and
 * verifies the block headers, votes and Merkle trees of Tendermint 0.31 (spec/blockchain/blockchain.md and
 * encoding.md of that version). The proof format is described in {@code docs/proof/reference.md}.
 */
package health.countersign.ledger.tendermint;

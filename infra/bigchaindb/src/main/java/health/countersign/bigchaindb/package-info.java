/**
 * Runs real BigchainDB 2.2.2 nodes with Tendermint 0.31.5 as local processes, either one node or a network of four. The
 * nodes are built from published packages. By default they use a built-in MongoDB substitute instead of a MongoDB
 * server. That is their only difference from production nodes.
 */
package health.countersign.bigchaindb;

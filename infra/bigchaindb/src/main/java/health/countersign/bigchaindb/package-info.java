/**
 * Runs real BigchainDB 2.2.2 nodes with Tendermint 0.31.12 as local processes, either one node or four. The
 * nodes are built from published packages. They differ from production nodes in only one way: by default, they use a
 * built-in MongoDB substitute instead of a MongoDB server.
 */
package health.countersign.bigchaindb;

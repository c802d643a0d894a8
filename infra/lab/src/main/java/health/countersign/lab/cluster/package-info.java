/**
 * Runs a consortium as processes on this machine: brokers, ledger nodes, a database server and one process per program.
 */
package health.countersign.lab.cluster;

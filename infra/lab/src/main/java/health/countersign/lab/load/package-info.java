/**
 * Sends changes to a running consortium in an open loop, and measures their outcomes and latencies through HTTP and
 * WebSocket.
 */
package health.countersign.lab.load;

/**
 * Load tests. They send changes to a running consortium at a fixed rate, and measure outcomes and latencies through
 * HTTP and WebSocket.
 */
package health.countersign.lab.load;

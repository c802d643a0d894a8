/** Clients with which the demo, the attacks and the load tests call the services of a local consortium. */
package health.countersign.lab.client;

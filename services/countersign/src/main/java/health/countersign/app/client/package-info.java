/**
 * Calls the services of a running consortium over HTTP and websocket, with a token. Adds to the Java client in {@link
 * health.countersign.client} what only this program needs. The laboratory has more classes in this package.
 */
package health.countersign.app.client;

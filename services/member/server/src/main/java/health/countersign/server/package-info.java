/**
 * The server that every member organization runs. It connects the protocol, the store and both APIs. The medical,
 * billing and insurance services add only their review rules.
 */
package health.countersign.server;

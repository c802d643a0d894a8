/**
 * Bearer token authentication: the configured trusted issuers, their keys, and a local issuer for single-machine
 * setups.
 */
package health.countersign.platform.auth;

/**
 * Manages a consortium's directory on disk. The directory holds the signed consortium agreement, the key for local
 * access tokens and the programs' addresses. It also has a folder for each organization, with its keys, database and
 * settings.
 */
package health.countersign.app.consortium;

/**
 * Writes and verifies packs. A pack is a single file with everything that is needed to verify cards offline. The format
 * is specified in {@code docs/proof/reference.md}.
 */
package health.countersign.app.proof;

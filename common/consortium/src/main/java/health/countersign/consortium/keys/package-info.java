/**
 * Key generation and storage: an organization's approval, seal, recovery and wrapping keys, the section keys that are
 * wrapped for readers, and the consortium document that lists the valid public keys.
 */
package health.countersign.consortium.keys;

/** Client for a key service with the transit API of HashiCorp Vault, which OpenBao also offers. */
package health.countersign.consortium.vault;

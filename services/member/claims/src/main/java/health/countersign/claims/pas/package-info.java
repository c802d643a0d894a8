/** The operations of Da Vinci Prior Authorization Support (PAS) 2.2.1, and the mapping of their Bundles. */
package health.countersign.claims.pas;

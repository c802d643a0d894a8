/** The CDS Hooks 2.0 service, through which an organization's EHR shows what the shared record knows. */
package health.countersign.clinical.cds;

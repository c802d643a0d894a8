/** The gateway of a payer that speaks X12: it delivers claims as 837 files, and records 835 and 277CA files. */
package health.countersign.gateway.x12.payer;

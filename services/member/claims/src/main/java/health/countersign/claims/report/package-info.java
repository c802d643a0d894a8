/** The request parameters, the pages and the CSV files that the reports across patients share. */
package health.countersign.claims.report;

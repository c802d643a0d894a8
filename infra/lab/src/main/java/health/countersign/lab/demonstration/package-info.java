/** The start page's demonstrations, which send real requests to the local consortium and report each step. */
package health.countersign.lab.demonstration;

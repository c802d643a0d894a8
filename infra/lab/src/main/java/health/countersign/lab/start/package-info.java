/** The start page of {@code countersign up}, which links to every web page of the local consortium. */
package health.countersign.lab.start;

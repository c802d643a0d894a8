/** The invented patients that {@code countersign up --samples} writes through the organizations' public APIs. */
package health.countersign.lab.samples;

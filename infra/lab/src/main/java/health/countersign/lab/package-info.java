/**
 * The evaluation build, which runs from a source checkout or the release archive. It contains the product, plus a
 * single-machine consortium for trying it out.
 */
package health.countersign.lab;

/**
 * A build of Countersign for trying out the product. It adds the ability to run a whole consortium on one machine. Run
 * it from a source checkout or the release archive.
 */
package health.countersign.lab;

/**
 * A seeded simulation of billing among competitors, with its own books. It uses no code of the product, and reaches the
 * consortium only through HTTP. All amounts are in cents.
 */
package health.countersign.lab.simulation;

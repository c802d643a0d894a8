/** Segments, loops and envelopes of X12, read and written. Nothing here knows what a claim is. */
package health.countersign.gateway.x12.syntax;

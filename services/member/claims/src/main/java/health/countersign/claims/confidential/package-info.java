/** Rewrites this organization's committed claims as confidential when the care that they bill is restricted later. */
package health.countersign.claims.confidential;

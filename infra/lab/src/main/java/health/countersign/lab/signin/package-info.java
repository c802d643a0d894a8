/**
 * The OAuth 2.0 endpoints of a local consortium's identity provider, for its web pages and for SMART on FHIR clients.
 * The provider asks for no password, so it is only for evaluation and development.
 */
package health.countersign.lab.signin;

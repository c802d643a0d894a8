/**
 * Code that the REST API and the FHIR API share: dependencies, token scopes, parameter parsing and streamed responses.
 */
package health.countersign.member.api;

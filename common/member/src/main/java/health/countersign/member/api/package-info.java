/** What the REST API and the FHIR API share: their dependencies, scopes, parameters and streamed responses. */
package health.countersign.member.api;

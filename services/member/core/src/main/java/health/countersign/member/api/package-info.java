/** Code that the REST API and the FHIR API share: dependencies, parameter parsing and streamed responses. */
package health.countersign.member.api;

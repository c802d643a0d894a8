package health.countersign.partners;

import ca.uhn.fhir.context.FhirContext;
import ca.uhn.fhir.rest.client.api.IGenericClient;
import ca.uhn.fhir.rest.client.interceptor.BearerTokenAuthInterceptor;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.hl7.fhir.r4.model.Bundle;
import org.hl7.fhir.r4.model.Bundle.BundleEntryComponent;
import org.hl7.fhir.r4.model.Resource;

/** Creates HAPI FHIR clients in the way that the HAPI FHIR manual describes. */
final class HapiClientFactory {
    private static final FhirContext R4 = FhirContext.forR4();

    static {
        // HAPI's default of 10 seconds is too short for a write that waits for its commit on a busy machine.
        R4.getRestfulClientFactory()
                .setSocketTimeout((int) Duration.ofMinutes(5).toMillis());
    }

    private HapiClientFactory() {}

    static IGenericClient client(ProxiedConsortiumFixture organizations, String organization) {
        return client(organizations.url(organization), organizations.token(organization));
    }

    static IGenericClient client(String url, String token) {
        IGenericClient client = R4.newRestfulGenericClient(url);
        client.registerInterceptor(new BearerTokenAuthInterceptor(token));
        return client;
    }

    /** Returns the first page and all pages that follow it. */
    static List<Bundle> pages(IGenericClient client, Bundle first) {
        return Stream.iterate(
                        first,
                        page -> page != null,
                        page -> page.getLink(Bundle.LINK_NEXT) == null
                                ? null
                                : client.loadPage().next(page).execute())
                .toList();
    }

    /** Returns the resources of one type from the pages. */
    static <T extends Resource> List<T> resources(Class<T> type, Bundle... pages) {
        return Stream.of(pages)
                .flatMap(page -> page.getEntry().stream())
                .map(BundleEntryComponent::getResource)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }
}

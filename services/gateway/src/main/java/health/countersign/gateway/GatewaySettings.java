package health.countersign.gateway;

import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.SiteId;
import health.countersign.gateway.cda.CdaSettings;
import health.countersign.gateway.delivery.DeliverySettings;
import health.countersign.gateway.hl7v2.EndpointSettings;
import health.countersign.gateway.hl7v2.feed.FeedSettings;
import health.countersign.gateway.journal.JournalSettings;
import health.countersign.gateway.subscription.SubscriptionSettings;
import health.countersign.gateway.x12.X12Settings;
import health.countersign.gateway.x12.payer.PayerResponseHandler;
import health.countersign.platform.ProcessSettings;
import health.countersign.platform.ProgramSettings;
import health.countersign.platform.auth.AuthSettings;
import health.countersign.platform.http.HttpSettings;
import health.countersign.platform.settings.Inline;
import java.net.URI;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Settings of the gateway.
 *
 * @param service the URL of the organization's own service, without {@code /fhir}
 * @param auth the token issuers that the gateway trusts. The nested {@code outbound} settings configure how the gateway
 *     obtains tokens for calling the service.
 * @param mllp the inbound HL7 v2 endpoints, keyed by name. Do not rename an endpoint, because its messages are stored
 *     under its name.
 * @param feeds the outbound feeds, keyed by name. A feed sends the changes that other organizations commit to an
 *     external system, as HL7 v2 messages. Do not rename a feed either.
 */
public record GatewaySettings(
        @Inline ProcessSettings process,
        HttpSettings http,
        AuthSettings auth,
        @Inline Owner owner,
        URI service,
        JournalSettings journal,
        DeliverySettings delivery,
        X12Settings x12,
        CdaSettings cda,
        Map<String, EndpointSettings> mllp,
        Map<String, FeedSettings> feeds,
        SubscriptionSettings subscriptions)
        implements ProgramSettings {

    /**
     * The owner of the gateway's messages.
     *
     * @param site the name of the one site that the gateway serves, instead of the organization itself
     */
    public record Owner(OrganizationId organization, Optional<String> site) {
        Participant participant() {
            return new Participant(organization, site.map(name -> new SiteId(organization, name)));
        }
    }

    public GatewaySettings {
        mllp = Map.copyOf(mllp);
        feeds = Map.copyOf(feeds);
        if (!Collections.disjoint(mllp.keySet(), feeds.keySet())
                || mllp.containsKey("x12")
                || feeds.containsKey("x12")) {
            throw new IllegalArgumentException(
                    "must give each entry in 'mllp' and 'feeds' a unique name other than 'x12'");
        }
        if (x12.isPayer()
                && (mllp.containsKey(PayerResponseHandler.NAME) || feeds.containsKey(PayerResponseHandler.NAME))) {
            throw new IllegalArgumentException(
                    "must not use the name '" + PayerResponseHandler.NAME + "' in 'mllp' or 'feeds' of a payer");
        }
        if (owner.participant().site().isPresent() && x12.isPayer()) {
            throw new IllegalArgumentException("must not combine 'site' with a payer's role");
        }
        if (auth.outbound().isEmpty()) {
            throw new IllegalArgumentException(
                    "must include 'auth.outbound', so that the gateway can get tokens for the"
                            + " organization's service");
        }
        if (service.getHost() == null || !Set.of("http", "https").contains(String.valueOf(service.getScheme()))) {
            throw new IllegalArgumentException("must specify an http or https URL for 'service'");
        }
    }

    /** Returns the site or the organization whose systems use this gateway. */
    public Participant participant() {
        return owner.participant();
    }

    public OrganizationId organization() {
        return owner.organization();
    }
}

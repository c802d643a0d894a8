package health.countersign.lab.samples;

import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.rules.resource.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The consortium of {@code up --network}: competitors, and a member that hosts two practices as sites. */
public final class SampleNetwork {

    static final OrganizationId HOST = new OrganizationId("site-host");
    static final List<SampleSite> SITES = List.of(
            new SampleSite(
                    new Site(new SiteId(HOST, "east"), "East Pediatrics"),
                    "1999900016",
                    new OrganizationId("rival-office")),
            new SampleSite(
                    new Site(new SiteId(HOST, "south"), "South Orthopedics"),
                    "1999900024",
                    new OrganizationId("billing-office")));

    private SampleNetwork() {}

    /** Returns the founding terms. The providers that write the samples together are each other's partners. */
    public static FoundingTerms terms() {
        FoundingTerms competitors = FoundingTerms.networkExample();
        List<PlannedFoundingMember> founders = new ArrayList<>(competitors.founders());
        founders.add(PlannedFoundingMember.of(HOST.value(), "Site Host", "medical"));
        OrganizationId clinic = new OrganizationId("clinic");
        OrganizationId hospitalA = new OrganizationId("hospital-a");
        OrganizationId hospitalB = new OrganizationId("hospital-b");
        return FoundingTerms.withDefaults(competitors.id(), founders, competitors.ledger())
                .withProfiles(competitors.profiles())
                .withPartners(Map.of(
                        clinic, List.of(hospitalA, hospitalB),
                        hospitalA, List.of(clinic, hospitalB),
                        hospitalB, List.of(clinic, hospitalA),
                        HOST, List.of(hospitalA)));
    }
}

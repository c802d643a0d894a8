package health.countersign.claims.report;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Problems;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;

/** Authorizes a request for a report across patients, and reads the parameters that all such reports have. */
public final class ReportRequestParser {
    private ReportRequestParser() {}

    /** Returns the parameter {@code patient}. */
    public static Optional<String> patient(RoutingContext context) {
        return RequestParameterParser.matching(context, "patient", "the id of a Patient", "[A-Za-z0-9.-]{1,64}");
    }

    /** Returns a parameter that names a member. */
    public static Optional<OrganizationId> member(RoutingContext context, String parameter) {
        return RequestParameterParser.parameter(context, parameter, "a member id", OrganizationId::new);
    }

    /** Rejects the request unless the caller may read here, and this member reads billing and the given section. */
    public static void authorize(LocalMember self, RoutingContext context, Section section) {
        BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        if (!self.reads(Section.BILLING) || !self.reads(section)) {
            throw Problems.forbidden("This report requires read access to the sections billing and " + section + ".");
        }
    }

    /** Returns a patient's card and its linked cards, as far as they follow {@code after}. */
    public static List<CardId> cardsOf(ResourceAccessPolicy access, String patient, Optional<CardId> after) {
        SqlSession session = access.session();
        return new ResourceRepository(session)
                .find("Patient", patient).stream()
                        .flatMap(found -> new LinkedCardFinder(session).of(found.card()).stream())
                        .filter(card -> after.stream().allMatch(last -> card.compareTo(last) > 0))
                        .filter(access::lists)
                        .sorted()
                        .toList();
    }
}

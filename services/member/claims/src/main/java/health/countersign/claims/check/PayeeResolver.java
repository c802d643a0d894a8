package health.countersign.claims.check;

import health.countersign.claims.check.ClaimBillingFinder.Billing;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.check.CheckEntry;
import health.countersign.store.check.CheckParties;
import health.countersign.store.check.CheckTable;
import health.countersign.store.engine.SqlSession;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines the members that read a payer's new check. Any member can state any NPI, so a provider directory proves
 * nothing. Only the payer's settings, countersigned claims and earlier checks count, and they must agree.
 */
final class PayeeResolver {
    private static final int MAX_EARLIER_CHECKS = 20;

    private final LocalMember self;
    private final SqlSession session;
    private final ClaimBillingFinder claims;

    PayeeResolver(LocalMember self, SqlSession session) {
        this.self = self;
        this.session = session;
        this.claims = new ClaimBillingFinder(self, session);
    }

    /** Returns the parties of a check. Throws the 422 problem {@code payee-unknown} if they are uncertain. */
    CheckParties resolve(CheckRequest request) {
        CheckParties parties = request.payee().isPresent() && request.office().isPresent()
                ? parties(request.payee().get(), request.office().get())
                : infer(request)
                        .orElseThrow(() -> unknown("The claims of this check, and the earlier claims and checks"
                                + " for its payee, do not identify one provider or one billing office."));
        List<OrganizationId> readers = self.epoch().readers(Section.IDENTITY, parties.all());
        if (readers.size() < 2
                || !Stream.of(parties.payee(), parties.office())
                        .allMatch(member -> readers.contains(member)
                                && self.document()
                                        .organization(member)
                                        .orElseThrow()
                                        .isProvider())) {
            throw unknown(
                    "The payee and its billing office must be current members with the role 'medical' or 'billing',"
                            + " and one of them must differ from the payer.");
        }
        return parties;
    }

    private Optional<CheckParties> infer(CheckRequest request) {
        String npi = request.heading().npi();
        List<List<Billing>> ofLines = request.file().lines().stream()
                .map(line -> line.isClaim() ? claims.ofLine(line.details(), npi) : List.<Billing>of())
                .toList();
        List<Billing> named = ofLines.stream().flatMap(List::stream).toList();
        List<Billing> earlier = ofEarlierChecks(npi);
        List<Billing> evidence = named.isEmpty()
                ? Stream.concat(earlier.stream(), claims.ofRecentClaims(npi)).toList()
                : named;
        if (request.payee().isPresent() || request.office().isPresent()) {
            return Optional.of(complete(request, evidence));
        }
        if (named.isEmpty()) {
            return agree(evidence).or(() -> agree(earlier));
        }
        // A member that bills one claim with a foreign NPI must not get the other patients of that provider's check.
        boolean hasOtherLines = ofLines.contains(List.<Billing>of());
        // All sites of a host have the same payee, so only the office tells them apart.
        boolean isForSite = named.stream().anyMatch(billing -> billing.site().isPresent());
        return agree(named)
                .filter(parties -> !hasOtherLines
                        || earlier.isEmpty()
                        || earlier.stream()
                                .filter(before -> !isForSite
                                        || before.office().equals(parties.office())
                                        || parties.office().equals(parties.payee()))
                                .anyMatch(before -> hasSamePayee(parties, before)));
    }

    /** Sharing a billing office does not entitle a provider to the checks of that office's other clients. */
    private static boolean hasSamePayee(CheckParties parties, Billing before) {
        return parties.payee().equals(before.office())
                || parties.isPayeeSide(before.provider().orElse(before.office()));
    }

    /** Adds the second member to the one that the payer has named, if the evidence about that member agrees on it. */
    private CheckParties complete(CheckRequest request, List<Billing> evidence) {
        OrganizationId stated = request.payee().or(request::office).orElseThrow();
        boolean isPayee = request.payee().isPresent();
        return agree(evidence.stream()
                        .filter(billing -> isPayee
                                ? billing.provider().equals(Optional.of(stated))
                                : billing.office().equals(stated))
                        .toList())
                .orElseGet(() -> parties(stated, stated));
    }

    /**
     * Returns the only provider together with the only other member that bills for it. If one office bills for several
     * providers, that office alone is the payee, because no provider may read the patients of another.
     */
    private Optional<CheckParties> agree(List<Billing> evidence) {
        List<OrganizationId> providers = evidence.stream()
                .flatMap(billing -> billing.provider().stream())
                .distinct()
                .toList();
        List<OrganizationId> offices =
                evidence.stream().map(Billing::office).distinct().toList();
        if (providers.size() != 1) {
            return offices.size() == 1 ? Optional.of(parties(offices.get(0), offices.get(0))) : Optional.empty();
        }
        OrganizationId provider = providers.get(0);
        List<OrganizationId> others =
                offices.stream().filter(office -> !office.equals(provider)).toList();
        if (offices.size() > 1
                && evidence.stream().map(Billing::site).distinct().count() > 1) {
            // Only their host may read the patients of several sites that have different offices.
            return Optional.of(parties(provider, provider));
        }
        return others.size() > 1
                ? Optional.empty()
                : Optional.of(parties(provider, others.isEmpty() ? provider : others.get(0)));
    }

    private List<Billing> ofEarlierChecks(String npi) {
        return new CheckTable(session)
                .latest(self.id(), npi, MAX_EARLIER_CHECKS).stream()
                        .filter(check -> !npi.isEmpty())
                        .flatMap(check -> CheckEntry.current(session, check.card()).stream())
                        .map(CheckEntry::parties)
                        .map(parties -> new Billing(
                                Optional.of(parties.payee()).filter(claims::treatsPatients), parties.office()))
                        .toList();
    }

    private CheckParties parties(OrganizationId payee, OrganizationId office) {
        return new CheckParties(self.id(), payee, office);
    }

    private static ProblemException unknown(String reason) {
        return new ProblemException(
                422,
                "payee-unknown",
                "Payee of the check is unknown",
                reason + " Name the members in 'payee.member' and 'payee.office'.");
    }
}

package health.countersign.member.relationship;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Section;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.profile.ProfileResource;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.Site;
import health.countersign.store.engine.SqlSession;
import java.util.Optional;
import java.util.Set;

/** Checks a site's entry in its host's directory before the entry is signed. */
public record SiteValidator(Epoch epoch, SqlSession session, OrganizationId host) {
    /**
     * Fails with 422 {@code site-invalid} if the entry is malformed, or if the member cannot host sites. The entry is
     * also the site's profile, and fails like one.
     */
    public void validate(JsonNode entry) {
        findFault(entry).ifPresent(fault -> {
            throw new ProblemException(422, "site-invalid", "Invalid site", "The site was not stored: " + fault + ".");
        });
        new ProfileValidator(epoch, session)
                .validate(
                        entry, Participant.at(Site.of(host, entry).orElseThrow().id()));
    }

    private Optional<String> findFault(JsonNode entry) {
        if (epoch.sharing().isEmpty()) {
            return Optional.of("sites need a consortium with the sharing term 'treatment' or 'consent'");
        }
        if (!epoch.document().writes(host, Section.MEDICAL) || new PayerAudience(epoch).isInsurer(host)) {
            return Optional.of("only a provider that is not an insurer can host sites");
        }
        if (Site.of(host, entry).isEmpty()) {
            return Optional.of("it needs a name, and an identifier with the system %s and the value %s/ID, where ID"
                            .formatted(Site.SYSTEM, host)
                    + " is the end of the resource's id");
        }
        return Optional.of("'discovery' must have the valueString 'on' or 'off'")
                .filter(_ -> !Set.of("on", "off").containsAll(new ProfileResource(entry).discovery()));
    }
}

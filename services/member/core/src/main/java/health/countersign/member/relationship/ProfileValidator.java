package health.countersign.member.relationship;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Epoch;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Role;
import health.countersign.member.profile.ProfileRepository;
import health.countersign.member.profile.ProfileResource;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.engine.SqlSession;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks a member's or a site's profile before it is signed. Nobody reviews it, because it binds only its owner. */
public record ProfileValidator(Epoch epoch, SqlSession session) {
    /** Fails with 422 {@code profile-invalid} if the profile is malformed, or gives an identifier to two members. */
    public void validate(JsonNode resource, Participant owner) {
        Optional<String> fault;
        try {
            Map<Participant, MemberProfile> profiles = new ProfileRepository(epoch, session).statedIn(resource, owner);
            fault = findUnknownMember(profiles)
                    .or(() -> findUnfitOffice(new ProfileResource(resource).own()))
                    .or(() -> findInvalidSharing(new ProfileResource(resource), owner.member()))
                    .or(() -> MemberProfile.findConflict(profiles))
                    .or(() -> findTakenName(profiles));
        } catch (IllegalArgumentException invalid) {
            fault = Optional.of(invalid.getMessage());
        }
        if (fault.isPresent()) {
            throw new ProblemException(
                    422, "profile-invalid", "Invalid profile", "The profile was not stored: " + fault.get() + ".");
        }
    }

    private Optional<String> findUnknownMember(Map<Participant, MemberProfile> profiles) {
        return profiles.keySet().stream()
                .filter(owner -> epoch.currentOrFormerMember(owner.member()).isEmpty())
                .findFirst()
                .map(owner -> owner.member() + " is not a member");
    }

    private Optional<String> findUnfitOffice(MemberProfile own) {
        return own.offices().stream()
                .filter(office -> epoch.currentOrFormerMember(office)
                        .filter(member -> member.roles().contains(Role.BILLING))
                        .isEmpty())
                .findFirst()
                .map("the office %s is not a member with the role billing"::formatted);
    }

    private Optional<String> findInvalidSharing(ProfileResource profile, OrganizationId owner) {
        if (!Set.of("on", "off").containsAll(profile.discovery())) {
            return Optional.of("'discovery' must have the valueString 'on' or 'off'");
        }
        return profile.substitutes().stream()
                .map(OrganizationId::new)
                .filter(member -> member.equals(owner)
                        || epoch.currentOrFormerMember(member)
                                .filter(found -> found.roles().contains(Role.MEDICAL))
                                .isEmpty())
                .findFirst()
                .map("the substitute %s is not another member with the role medical"::formatted);
    }

    private Optional<String> findTakenName(Map<Participant, MemberProfile> profiles) {
        return profiles.entrySet().stream()
                .flatMap(profile -> epoch.document().organizations().stream()
                        .filter(other -> !Participant.of(other.id()).equals(profile.getKey())
                                && names(profile.getValue(), other))
                        .map(other -> "the profile of %s has the id or the name of %s"
                                .formatted(profile.getKey(), other.id())))
                .findFirst();
    }

    private static boolean names(MemberProfile profile, Organization member) {
        return profile.hasAlias(member.name())
                || profile.payerIds().contains(member.id().value());
    }
}

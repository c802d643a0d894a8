package health.countersign.app.command.profile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import health.countersign.app.command.option.ArgumentCheck;
import health.countersign.app.command.option.ServiceCommand;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.SiteId;
import health.countersign.member.profile.ProfileResource;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code countersign profile accept}: copies another member's identifiers into the organization's profile. */
@Command(
        name = "accept",
        description = {
            "Copies the payer ids, NPIs and aliases that a member or a site lists into your organization's profile.",
            "From then on, your claims with these payer ids or names go to that member, so check them first."
                    + " An identifier that you have accepted for another member is refused."
        },
        footer = "  countersign profile accept insurer --as hospital-a",
        exitCodeList = {
            "0:The identifiers are accepted.",
            "1:The member has no profile, or the change was refused.",
            "2:Invalid usage.",
            "3:Cannot reach the service."
        })
public final class AcceptProfileCommand extends ServiceCommand {
    @Parameters(
            paramLabel = "MEMBER",
            description = "ID of the member whose identifiers to accept, or HOST/SITE for a site.")
    private String member;

    @Option(names = "--site", paramLabel = "SITE", description = "Accept them only for this site of your organization.")
    private Optional<String> site = Optional.empty();

    @Override
    protected int run(Console console) {
        Participant other = ArgumentCheck.id(member, "a member or a site", Participant::parse);
        OwnDirectoryClient directory = new OwnDirectoryClient(caller);
        OrganizationId host = directory.self();
        Participant self = new Participant(
                host, site.map(name -> ArgumentCheck.id(name, "a site", text -> new SiteId(host, text))));
        if (other.equals(self)) {
            throw CommandFailure.usage("name another member than " + self + ", whose own identifiers always apply");
        }
        MemberProfile offered = readOffered(other);
        JsonNode own = read(self).orElseGet(() -> emptyProfile(self));
        directory.write(new ProfileResource(own).accepting(other, offered));
        console.line("accepted for " + other + ":");
        console.line("  payer ids  " + list(offered.payerIds()));
        console.line("  NPIs       " + list(offered.npis()));
        console.line("  aliases    " + list(offered.aliases()));
        return 0;
    }

    private MemberProfile readOffered(Participant owner) {
        ProfileResource profile = read(owner)
                .map(ProfileResource::new)
                .filter(ProfileResource::hasOwn)
                .orElseThrow(() -> CommandFailure.no(
                        "%s has not written a profile; identifiers from the founding terms apply already"
                                .formatted(owner)));
        try {
            return profile.own();
        } catch (IllegalArgumentException invalid) {
            throw CommandFailure.no("the profile of %s is invalid: %s".formatted(owner, invalid.getMessage()));
        }
    }

    /** Reads by the global id, because another member could have given the reserved id to an entry of its own. */
    private Optional<JsonNode> read(Participant owner) {
        return new OwnDirectoryClient(caller).read(owner.member(), ProfileResource.entryIdOf(owner));
    }

    private static JsonNode emptyProfile(Participant owner) {
        if (owner.site().isPresent()) {
            throw CommandFailure.no("there is no site %s; add it with 'countersign site add'".formatted(owner));
        }
        return JsonNodeFactory.instance
                .objectNode()
                .put("resourceType", ProfileResource.TYPE)
                .put("id", ProfileResource.entryIdOf(owner))
                .put("name", "Profile of " + owner);
    }

    private static String list(List<String> values) {
        return values.isEmpty() ? "none" : String.join(", ", values);
    }
}

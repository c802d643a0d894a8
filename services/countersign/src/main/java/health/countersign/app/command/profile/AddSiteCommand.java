package health.countersign.app.command.profile;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.app.command.option.ArgumentCheck;
import health.countersign.app.command.option.ServiceCommand;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.platform.auth.SiteScopes;
import health.countersign.rules.resource.Site;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists a site in the directory of the caller's organization, which then accepts the site's tokens. */
@Command(
        name = "add",
        description = {
            "Adds a practice as a site of your organization.",
            "Its staff and systems then use your service, and see only their own patients. Your organization can read"
                    + " the site's data, and signs in its name."
        },
        footer = "  countersign site add south --name 'South Orthopedics' --as hospital-a",
        exitCodeList = {
            "0:The site is listed.",
            "1:Another site has the id, or the change was refused.",
            "2:Invalid usage.",
            "3:Cannot reach the service."
        })
public final class AddSiteCommand extends ServiceCommand {
    @Parameters(paramLabel = "ID", description = "ID of the site: 2 to 50 characters from a-z, 0-9 and '-'.")
    private String site;

    @Option(names = "--name", required = true, paramLabel = "NAME", description = "Name that patients and members see.")
    private String name;

    @Override
    protected int run(Console console) {
        OwnDirectoryClient directory = new OwnDirectoryClient(caller);
        OrganizationId host = directory.self();
        SiteId id = ArgumentCheck.id(site, "a site", text -> new SiteId(host, text));
        Site added = new Site(id, name.strip());
        Optional<JsonNode> listed = directory.read(host, Site.entryId(id));
        if (listed.isEmpty()) {
            directory.write(added.entry());
        } else if (!listed.get().path("name").asText().equals(added.name())
                || !listed.get().path("active").asBoolean(true)) {
            // Another practice with this id would get the patients of the first.
            throw CommandFailure.no("the site %s exists as '%s'; choose another id, or update Organization/%s"
                    .formatted(id, listed.get().path("name").asText(), Site.entryId(id)));
        }
        console.line("%s is the site %s".formatted(added.name(), id));
        console.line("its tokens need the claim %s=%s, and the scopes site:read and site:write"
                .formatted(SiteScopes.CLAIM, id.name()));
        return 0;
    }
}

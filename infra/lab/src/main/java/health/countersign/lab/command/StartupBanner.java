package health.countersign.lab.command;

import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.local.LocalConsortium;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds the text shown after a consortium starts: its addresses, a sample request, and links to its web pages. */
final class StartupBanner {
    private static final String SUBJECT = "countersign-cli";

    private StartupBanner() {}

    /**
     * Returns the banner for programs that run as separate processes. The links in the banner contain an access token
     * that is valid for ten minutes.
     */
    static List<String> lines(ConsortiumDirectoryLayout files, ProgramAddresses addresses) {
        LocalKeyTokenIssuer tokens = LocalKeyTokenIssuer.of(files);
        OrganizationId main = mainOrganization(addresses);
        return Stream.concat(
                        addressLines(files, addresses),
                        linkLines(
                                addresses
                                        .services()
                                        .get(main)
                                        .resolve("/record/#token=" + tokens.token(main, SUBJECT, LocalTokenScopes.ALL)),
                                URI.create(addresses.notification() + "/#token="
                                        + tokens.notificationToken(main, SUBJECT, LocalTokenScopes.ALL))))
                .toList();
    }

    /**
     * Returns the startup banner for a consortium that runs in this JVM. Opening a link in the banner signs the browser
     * in, and the browser stays signed in.
     *
     * @param brief whether to omit the links, which the start page also has, so that the output fits on one screen
     */
    static List<String> lines(LocalConsortium local, boolean brief) {
        OrganizationId main = mainOrganization(local.addresses());
        return Stream.concat(
                        addressLines(local.files(), local.addresses()),
                        brief ? Stream.empty() : linkLines(local.page(main), local.dashboard(main)))
                .toList();
    }

    /** Returns the organization that examples and links use: the first hospital, or else the first member. */
    static OrganizationId mainOrganization(ProgramAddresses addresses) {
        return addresses.services().keySet().stream()
                .filter(organization -> organization.value().startsWith("hospital"))
                .findFirst()
                .orElseGet(() -> addresses.services().keySet().iterator().next());
    }

    private static Stream<String> addressLines(ConsortiumDirectoryLayout files, ProgramAddresses addresses) {
        OrganizationId main = mainOrganization(addresses);
        List<String> lines = new ArrayList<>();
        lines.add("");
        lines.add("For local evaluation only: the keys of all organizations are in " + files.directory());
        addresses.services().forEach((organization, uri) -> lines.add(line(organization, uri)));
        lines.add(line("ledger", addresses.ledger()));
        lines.add(line("kafka", addresses.kafka()));
        lines.add(line("dashboard", addresses.notification()));
        lines.add("");
        lines.add("curl -H \"Authorization: Bearer $(%s)\" %s/fhir/Patient"
                .formatted(
                        SuggestedCommandLine.of("token", main, "--dir", files.directory()),
                        addresses.services().get(main)));
        lines.add("");
        return lines.stream();
    }

    private static Stream<String> linkLines(URI recordPage, URI dashboard) {
        return Stream.of(
                "View patient records in a browser:",
                "  " + recordPage,
                "",
                "Watch changes live, or look up a change that you sent:",
                "  " + dashboard,
                "");
    }

    private static String line(Object name, Object address) {
        return "  %-16s %s".formatted(name, address);
    }
}

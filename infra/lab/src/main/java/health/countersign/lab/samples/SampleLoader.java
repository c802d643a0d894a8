package health.countersign.lab.samples;

import health.countersign.app.console.Console;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.domain.OrganizationId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the sample patients to a running consortium. Loading is idempotent: it resumes after the last completed step,
 * and the resources have fixed ids, so repeating an interrupted step duplicates nothing.
 */
public final class SampleLoader {
    private final Console console;
    private final Map<OrganizationId, URI> services;
    private final Map<OrganizationId, URI> gateways;

    /**
     * Creates a loader.
     *
     * @param services the address of each organization's service
     * @param gateways the HTTP address of each running gateway
     */
    public SampleLoader(Console console, Map<OrganizationId, URI> services, Map<OrganizationId, URI> gateways) {
        this.console = console;
        this.services = services;
        this.gateways = gateways;
    }

    /** Lists the missing sites of the {@link SampleNetwork}, or reports why it cannot. */
    public void addSites(ConsortiumDirectoryLayout files) {
        if (!services.containsKey(SampleNetwork.HOST)) {
            console.note("this consortium keeps its members and terms; for the sample sites, use a new --dir");
            return;
        }
        console.status("adding the sample sites");
        try (SampleClient client = new SampleClient(LocalKeyTokenIssuer.of(files), services)) {
            for (SampleSite site : SampleNetwork.SITES) {
                client.addToDirectory(SampleNetwork.HOST, site.entry());
                client.addToDirectory(site.office(), site.officeProfile());
            }
        } catch (IOException failed) {
            console.note("could not add the sample sites: " + failed.getMessage());
        }
    }

    /** Writes the missing samples. If one cannot be written, reports the cause and continues with the next. */
    public void load(ConsortiumDirectoryLayout files) {
        SampleProgressFile progress = SampleProgressFile.read(files);
        try (SampleClient client = new SampleClient(LocalKeyTokenIssuer.of(files), services)) {
            for (SampleTemplate sample : progress.templates()) {
                console.status("adding the sample patient " + sample.name());
                load(sample, client, progress);
            }
        }
    }

    private void load(SampleTemplate sample, SampleClient client, SampleProgressFile progress) {
        try {
            List<SampleTemplate.Step> steps = sample.steps();
            for (SampleTemplate.Step step :
                    steps.stream().skip(progress.completedSteps(sample)).toList()) {
                requireMembers(steps);
                progress.completeStep(sample, write(step, steps, client));
            }
            if (progress.completedSteps(sample) == steps.size()
                    && sample.message().isPresent()) {
                OrganizationId receiver = steps.get(0).organization();
                client.sendMessage(receiver, gateway(receiver), sample.message().get());
                progress.completeStep(sample, Optional.empty());
            }
        } catch (IOException failed) {
            console.note("could not add all sample data of %s: %s".formatted(sample.name(), failed.getMessage()));
        }
    }

    /** Writes a step, waits until the authors of all steps can refer to its resources, and returns their card. */
    private static Optional<String> write(
            SampleTemplate.Step step, List<SampleTemplate.Step> steps, SampleClient client) throws IOException {
        Optional<String> card = Optional.empty();
        for (String change : client.write(step)) {
            for (OrganizationId author : authors(steps)) {
                card = Optional.of(client.awaitChange(author, change));
            }
        }
        return card;
    }

    private static List<OrganizationId> authors(List<SampleTemplate.Step> steps) {
        return steps.stream().map(SampleTemplate.Step::organization).distinct().toList();
    }

    private void requireMembers(List<SampleTemplate.Step> steps) throws IOException {
        for (OrganizationId author : authors(steps)) {
            if (!services.containsKey(author)) {
                throw new IOException("the consortium has no organization " + author);
            }
        }
    }

    private URI gateway(OrganizationId organization) throws IOException {
        return Optional.ofNullable(gateways.get(organization))
                .orElseThrow(() -> new IOException("the HL7 v2 message needs the option --gateway " + organization));
    }
}

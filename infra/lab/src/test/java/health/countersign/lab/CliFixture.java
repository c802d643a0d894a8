package health.countersign.lab;

import health.countersign.app.command.CommandResult;
import health.countersign.app.console.LogConfigurator;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.demo.DemoClientSession;
import health.countersign.lab.local.LocalConsortium;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;

/** A running consortium, with a way to run CLI commands against it. */
final class CliFixture implements AutoCloseable {
    private final Path data;
    private final LocalConsortium consortium;
    private final DemoClientSession demoSession;

    private CliFixture(Path data, Function<ConsortiumDirectoryLayout, LocalConsortium> starter) throws IOException {
        LogConfigurator.quiet(false);
        this.data = data;
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(data);
        this.consortium = starter.apply(files);
        this.demoSession = new DemoClientSession(files);
    }

    /** Starts a new consortium with the default organizations. */
    static CliFixture start(Path directory) throws IOException {
        return new CliFixture(directory.resolve("data"), ConsortiumFixtures::startLocal);
    }

    /** Starts a new consortium with competing insurers and billing offices. */
    static CliFixture startNetwork(Path directory) throws IOException {
        FoundingTerms terms = FoundingTerms.networkExample().withLanes(4);
        return new CliFixture(directory.resolve("data"), files -> ConsortiumFixtures.startLocal(files, terms));
    }

    /** Runs a CLI command against this consortium. */
    CommandResult run(String... arguments) {
        return CommandResult.runIn(new ConsortiumDirectoryLayout(data), arguments);
    }

    ConsortiumClients clients() {
        return demoSession.clients();
    }

    @Override
    public void close() {
        demoSession.close();
        consortium.close();
    }
}

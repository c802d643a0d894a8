package health.countersign.app.command.consortium;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.app.consortium.InfrastructureEndpoints;
import health.countersign.app.consortium.InfrastructureEndpoints.LedgerAddress;
import java.net.URI;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Option;

/** {@code --kafka}, {@code --ledger}, {@code --ledger-stream}: the addresses of the shared infrastructure. */
public final class InfrastructureOptions {
    @Option(
            names = "--kafka",
            paramLabel = "HOST:PORT",
            split = ",",
            defaultValue = "127.0.0.1:9092",
            description = "Addresses of one or more Kafka brokers (default: ${DEFAULT-VALUE}).")
    private List<String> kafka;

    @Option(
            names = "--ledger",
            paramLabel = "URL",
            split = ",",
            defaultValue = "http://127.0.0.1:9984",
            description = "API addresses of ledger nodes (default: ${DEFAULT-VALUE}).")
    private List<URI> ledger;

    @Option(
            names = "--ledger-stream",
            paramLabel = "URL",
            split = ",",
            defaultValue = "ws://127.0.0.1:9985",
            description = "Event stream addresses of the same nodes, in the same order (default: ${DEFAULT-VALUE}).")
    private List<URI> streams;

    InfrastructureEndpoints endpoints() {
        if (ledger.size() != streams.size()) {
            throw CommandFailure.usage("specify one --ledger-stream address for each --ledger address");
        }
        return InfrastructureEndpoints.plain(
                kafka,
                IntStream.range(0, ledger.size())
                        .mapToObj(i -> new LedgerAddress(ledger.get(i), streams.get(i)))
                        .toList());
    }

    /**
     * Appends this command's {@code --ledger} and {@code --ledger-stream} values to a command line that is suggested to
     * the user.
     */
    SuggestedCommandLine appendTo(SuggestedCommandLine command) {
        ledger.forEach(api -> command.and("--ledger", api));
        streams.forEach(stream -> command.and("--ledger-stream", stream));
        return command;
    }
}

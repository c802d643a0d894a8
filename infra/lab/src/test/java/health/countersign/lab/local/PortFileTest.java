package health.countersign.lab.local;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ProgramKind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortFileTest {
    @TempDir
    private Path directory;

    @Test
    void replacesOnlyThePortThatIsInUse() throws IOException {
        PortFile first = start();
        int signIn = first.portOf("sign-in");
        int gateway = first.portOf("gateway host/site");

        int replacement;
        try (ServerSocket other = new ServerSocket(gateway, 1, InetAddress.getLoopbackAddress())) {
            PortFile second = start();
            replacement = second.portOf("gateway host/site");
            assertThat(replacement).isNotIn(other.getLocalPort(), signIn);
            assertThat(second.portOf("sign-in")).isEqualTo(signIn);
        }
        assertThat(start().portOf("gateway host/site")).isEqualTo(replacement);
    }

    @Test
    void separateProcessesKeepTheirPorts() {
        assertThat(addressesOfProcesses()).isEqualTo(addressesOfProcesses());
    }

    @Test
    void replacesValuesThatAreNotItsPorts() throws IOException {
        Files.writeString(directory.resolve("ports.properties"), "a=none\nb=0\nc=99999\n");

        assertThat(List.of("a", "b", "c")).map(start()::portOf).allMatch(port -> port > 0 && port < 65_536);
    }

    private List<Object> addressesOfProcesses() {
        LocalPorts ports = new LocalPorts(0, 0, 0, start()::portOf);
        return List.of(
                ports.infrastructure().brokers(),
                ports.infrastructure().ledger(),
                ports.programs(2).api(ProgramKind.SERVICE, 1),
                ports.programs(2).management(ProgramKind.SERVICE, 1));
    }

    private PortFile start() {
        return new PortFile(new ConsortiumDirectoryLayout(directory));
    }
}

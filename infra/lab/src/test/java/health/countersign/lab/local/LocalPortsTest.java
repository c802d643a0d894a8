package health.countersign.lab.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.consortium.ProgramKind;
import health.countersign.app.consortium.ProgramPorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class LocalPortsTest {
    @Test
    void freePortsAreAlwaysUsable() {
        assertThatCode(() -> LocalPorts.free().requireUsable(5)).doesNotThrowAnyException();
    }

    @Test
    void derivesServiceAndEventStreamPorts() {
        LocalPorts ports = new LocalPorts(8080, 9092, 9984);

        assertThat(ports.service(0)).isEqualTo(8081);
        assertThat(ports.service(4)).isEqualTo(8085);
        assertThat(ports.ledgerStream()).isEqualTo(9985);
    }

    @Test
    void portsAreUniqueForAnyNumberOfOrganizations() {
        for (int organizations : List.of(5, 11, 12, 101, 500)) {
            ProgramPorts ports = new LocalPorts(8080, 9092, 9984).programs(organizations);
            List<Integer> all = new ArrayList<>(List.of(
                    9092,
                    9984,
                    9985,
                    ports.sharedManagement().applyAsInt(0),
                    ports.sharedManagement().applyAsInt(1)));
            for (int n = 0; n < organizations; n++) {
                all.add(ports.api(ProgramKind.SERVICE, n));
                all.add(ports.api(ProgramKind.NOTIFICATION, n));
                all.add(ports.management(ProgramKind.SERVICE, n));
                all.add(ports.management(ProgramKind.NOTIFICATION, n));
                all.add(ports.management(ProgramKind.VALIDATOR, n));
            }
            assertThat(new HashSet<>(all)).hasSameSizeAs(all);
        }
    }

    @Test
    void everyTakenPortIsNamedWithItsUse() throws Exception {
        try (ServerSocket one = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            LocalPorts ports = new LocalPorts(0, one.getLocalPort(), other.getLocalPort());

            assertThatThrownBy(() -> ports.requireUsable(5))
                    .isInstanceOf(CommandFailure.class)
                    .hasMessageContaining(one.getLocalPort() + " (Kafka)")
                    .hasMessageContaining(other.getLocalPort() + " (the ledger's API)")
                    .hasMessageContaining("--free-ports");
        }
    }
}

package health.countersign.lab.local;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.domain.Consortium;
import health.countersign.platform.log.KafkaSettings;

/**
 * The connection details of a running consortium, whether it runs in this JVM or in separate processes.
 *
 * @param files the consortium's files on this machine
 * @param kafka Kafka settings with read and write access to all topics
 */
public record ConsortiumConnectionInfo(
        ConsortiumDirectoryLayout files, Consortium consortium, ProgramAddresses addresses, KafkaSettings kafka) {}

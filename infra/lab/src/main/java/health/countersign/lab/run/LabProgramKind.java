package health.countersign.lab.run;

import health.countersign.app.run.RunnableProgram;
import health.countersign.platform.Launcher;
import java.util.Locale;

/**
 * The programs that can run as separate local processes. These are the product's programs, plus an embedded Kafka
 * broker and ledger node for use without a cluster.
 */
public enum LabProgramKind {
    MEDICAL,
    BILLING,
    INSURANCE,
    VALIDATOR,
    NOTIFICATION,
    GATEWAY,
    BROKER,
    LEDGER;

    /** Starts the program, which runs until the process is terminated. */
    public void start(String... arguments) {
        switch (this) {
            case MEDICAL, BILLING, INSURANCE, VALIDATOR, NOTIFICATION, GATEWAY ->
                RunnableProgram.valueOf(name()).start(arguments);
            case BROKER ->
                Launcher.run(
                        "broker",
                        BrokerProgramSettings.class,
                        (settings, context) -> new BrokerVerticle(settings),
                        arguments);
            case LEDGER ->
                Launcher.run(
                        "ledger",
                        LedgerProgramSettings.class,
                        (settings, context) -> new LedgerVerticle(settings),
                        arguments);
        }
    }

    /** Returns the name used on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

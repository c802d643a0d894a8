package health.countersign.lab.run;

import health.countersign.app.run.RunnableProgram;
import health.countersign.platform.Launcher;
import java.util.Locale;

/** What runs as a process of its own on one machine: the programs of the product, and what stands in for a cluster. */
public enum AnyProgram {
    MEDICAL,
    BILLING,
    INSURANCE,
    VALIDATOR,
    NOTIFICATION,
    GATEWAY,
    BROKER,
    LEDGER;

    /** Starts it; it runs until the process is told to stop. */
    public void start(String... arguments) {
        switch (this) {
            case MEDICAL, BILLING, INSURANCE, VALIDATOR, NOTIFICATION, GATEWAY ->
                RunnableProgram.valueOf(name()).start(arguments);
            case BROKER ->
                Launcher.run(
                        "broker",
                        BrokerProgramSettings.class,
                        (settings, platform) -> new BrokerVerticle(settings),
                        arguments);
            case LEDGER ->
                Launcher.run(
                        "ledger",
                        LedgerProgramSettings.class,
                        (settings, platform) -> new LedgerVerticle(settings),
                        arguments);
        }
    }

    /** As it is written on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

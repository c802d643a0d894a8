package health.countersign.lab.command;

import health.countersign.app.console.Console;
import health.countersign.app.laptop.Laptop;
import health.countersign.app.laptop.LaptopSettings;

/** Starts a laptop's consortium and tells how it goes. */
final class Starting {
    private Starting() {}

    static Laptop start(Console console, LaptopSettings settings) {
        return start(console, settings, () -> {});
    }

    /** The same, but it is up only when this is done as well. */
    static Laptop start(Console console, LaptopSettings settings, Runnable last) {
        long begun = System.nanoTime();
        Laptop laptop = Laptop.start(
                settings, (part, milliseconds) -> console.note("started %-22s %,6d ms".formatted(part, milliseconds)));
        try {
            last.run();
        } catch (RuntimeException failed) {
            laptop.close();
            throw failed;
        }
        console.line("up after %.1f s, data and logs in %s"
                .formatted((System.nanoTime() - begun) / 1e9, settings.files().directory()));
        return laptop;
    }
}

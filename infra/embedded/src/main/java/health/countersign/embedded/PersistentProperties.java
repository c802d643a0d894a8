package health.countersign.embedded;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.Properties;

/** A small properties file that preserves values such as ports across restarts. The file is replaced atomically. */
public final class PersistentProperties {
    private final Path file;
    private final Properties values = new Properties();

    private PersistentProperties(Path file) {
        this.file = file;
    }

    /** Loads the properties. They are empty if the file does not exist. */
    public static PersistentProperties load(Path directory, String name) {
        PersistentProperties properties = new PersistentProperties(directory.resolve(name));
        if (Files.exists(properties.file)) {
            try {
                properties.values.load(new StringReader(Files.readString(properties.file)));
            } catch (IOException | IllegalArgumentException e) {
                throw new EmbeddedStartException("cannot read " + properties.file + ": " + e.getMessage(), e);
            }
        }
        return properties;
    }

    public Optional<String> text(String name) {
        return Optional.ofNullable(values.getProperty(name));
    }

    /** Returns the property as an integer, or 0 if it is not set. */
    public int number(String name) {
        String value = values.getProperty(name, "0");
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException e) {
            throw new EmbeddedStartException(
                    "property " + name + " in " + file + " must be an integer, but is '" + value + "'", e);
        }
    }

    public PersistentProperties put(String name, Object value) {
        values.setProperty(name, String.valueOf(value));
        return this;
    }

    /** Writes all properties. They are durable when this method returns. */
    public void save() {
        Path next = file.resolveSibling(file.getFileName() + ".new");
        try {
            StringWriter text = new StringWriter();
            values.store(text, null);
            Files.writeString(next, text.toString(), CREATE, TRUNCATE_EXISTING, SYNC);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new EmbeddedStartException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }
}

package health.countersign.chart.reading;

import static health.countersign.chart.reading.Texts.texts;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;

/** Reads the tables that are packaged with a class. */
public final class DataFiles {
    private DataFiles() {}

    /** Returns a UTF-8 resource. A relative name is resolved against the package of the owner. */
    public static String read(Class<?> owner, String name) {
        try (InputStream stream = owner.getResourceAsStream(name)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Returns the properties in a UTF-8 resource. */
    public static Properties readProperties(Class<?> owner, String name) {
        try {
            Properties properties = new Properties();
            properties.load(new StringReader(read(owner, name)));
            return properties;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Returns the stripped, non-empty items of a list. */
    public static List<String> split(String list, String separator) {
        return texts(List.of(list.split(Pattern.quote(separator), -1)), String::strip);
    }
}

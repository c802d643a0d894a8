package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.texts;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;

/** Reads the tables that are packaged with the clinical warnings. */
final class DataFiles {
    private DataFiles() {}

    static String read(String name) {
        try (InputStream stream = DataFiles.class.getResourceAsStream(name)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    static Properties readProperties(String name) {
        try {
            Properties properties = new Properties();
            properties.load(new StringReader(read(name)));
            return properties;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Returns the stripped, non-empty items of a list. */
    static List<String> split(String list, String separator) {
        return texts(List.of(list.split(Pattern.quote(separator), -1)), String::strip);
    }
}

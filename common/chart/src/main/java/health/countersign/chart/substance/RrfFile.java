package health.countersign.chart.substance;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Streams the rows of a file in the Rich Release Format of the US National Library of Medicine. */
record RrfFile(Path path, int columns) {
    private static final int MAX_LINE_LENGTH = 16_384;

    /**
     * Passes each row to a consumer.
     *
     * @throws IllegalArgumentException if the file is missing, unreadable or malformed
     */
    void forEachRow(Consumer<String[]> consumer) {
        try (Reader reader = Files.newBufferedReader(path, StandardCharsets.UTF_8)) {
            readRows(reader, consumer);
        } catch (NoSuchFileException missing) {
            throw new IllegalArgumentException(describe("does not exist"), missing);
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(describe("cannot be read as UTF-8 text: " + unreadable), unreadable);
        }
    }

    IllegalArgumentException invalid(String problem) {
        return new IllegalArgumentException(describe(problem));
    }

    private String describe(String problem) {
        return "the RxNorm file " + path.getFileName() + " " + problem;
    }

    /** {@code readLine} would hold a file without line breaks in memory. */
    private void readRows(Reader reader, Consumer<String[]> consumer) throws IOException {
        char[] buffer = new char[MAX_LINE_LENGTH];
        String rest = "";
        long number = 1;
        for (int count = reader.read(buffer); count >= 0; count = reader.read(buffer)) {
            String[] lines = (rest + new String(buffer, 0, count)).split("\n", -1);
            for (int i = 0; i < lines.length - 1; i++) {
                accept(lines[i], number++, consumer);
            }
            rest = lines[lines.length - 1];
            if (rest.length() > MAX_LINE_LENGTH) {
                throw invalid("has more than " + MAX_LINE_LENGTH + " characters in line " + number);
            }
        }
        accept(rest, number, consumer);
    }

    private void accept(String line, long number, Consumer<String[]> consumer) {
        if (line.isBlank()) {
            return;
        }
        // Each column ends with a bar.
        String[] fields = line.split("\\|", -1);
        if (fields.length <= columns) {
            throw invalid("has " + (fields.length - 1) + " columns instead of " + columns + " in line " + number);
        }
        consumer.accept(fields);
    }
}

package health.countersign.app.proof;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Reads the lines of a file in a pack. Each line must end with a line feed and must not exceed the maximum length. */
final class PackLineReader implements AutoCloseable {
    private final String name;
    private final InputStream in;
    private final int maxLength;

    /**
     * Creates a line reader.
     *
     * @param maxLength the maximum line length in bytes, excluding the line feed
     */
    PackLineReader(String name, InputStream in, int maxLength) {
        this.name = name;
        this.in = new BufferedInputStream(in, 1 << 16);
        this.maxLength = maxLength;
    }

    /** Returns the next line without its line feed, or empty at the end of the file. */
    Optional<byte[]> next() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int read = in.read(); read != '\n'; read = in.read()) {
            if (read < 0 && line.size() == 0) {
                return Optional.empty();
            }
            if (read < 0 || line.size() == maxLength) {
                throw new MalformedPackException(name + " has a line "
                        + (read < 0 ? "that does not end with a line feed" : "that exceeds the length limit"));
            }
            line.write(read);
        }
        return Optional.of(line.toByteArray());
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}

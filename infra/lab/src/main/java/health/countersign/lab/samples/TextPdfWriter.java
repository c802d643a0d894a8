package health.countersign.lab.samples;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes a short text as a one-page PDF (ISO 32000-1, section 7.5), so that a sample letter can have current dates. */
final class TextPdfWriter {
    private static final String HEADING = "# ";

    private TextPdfWriter() {}

    /**
     * Returns the PDF. Lines that start with {@code #} are bold.
     *
     * @param text at most 40 lines of 90 ASCII characters, which is what fits on the page
     */
    static byte[] write(String text) {
        String content = text.lines()
                .map(TextPdfWriter::showLine)
                .collect(Collectors.joining("\n", "BT 16 TL 72 736 Td\n", "\nET"));
        List<String> objects = List.of(
                "<< /Type /Catalog /Pages 2 0 R >>",
                "<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
                "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 612 792] /Contents 4 0 R"
                        + " /Resources << /Font << /Regular 5 0 R /Bold 6 0 R >> >> >>",
                "<< /Length " + content.length() + " >>\nstream\n" + content + "\nendstream",
                "<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica /Encoding /WinAnsiEncoding >>",
                "<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica-Bold /Encoding /WinAnsiEncoding >>");
        int size = objects.size() + 1;
        StringBuilder pdf = new StringBuilder("%PDF-1.4\n");
        StringBuilder offsets = new StringBuilder("xref\n0 " + size + "\n0000000000 65535 f \n");
        for (int number = 1; number < size; number++) {
            offsets.append(String.format(Locale.ROOT, "%010d 00000 n \n", pdf.length()));
            pdf.append(number + " 0 obj\n" + objects.get(number - 1) + "\nendobj\n");
        }
        String trailer = "trailer\n<< /Size " + size + " /Root 1 0 R >>\nstartxref\n" + pdf.length() + "\n%%EOF\n";
        return pdf.append(offsets).append(trailer).toString().getBytes(US_ASCII);
    }

    private static String showLine(String line) {
        String escaped = line.replaceAll("[\\\\()]", "\\\\$0");
        return line.startsWith(HEADING)
                ? "/Bold 12 Tf (" + escaped.substring(HEADING.length()) + ") '"
                : "/Regular 11 Tf (" + escaped + ") '";
    }
}

package health.countersign.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.fhir.value.BidiText;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class ConsoleTest {
    @Test
    void nextOutputReplacesTheStatusOnTerminal() {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output);
        Console console = new Console(out, out, true);

        console.status("one");
        console.status("two");
        console.line("result");
        console.clearStatus();

        assertThat(output.toString()).isEqualToIgnoringNewLines("\r\033[Kone\r\033[Ktwo\r\033[Kresult");
    }

    @Test
    void keepsOnlyClosedIsolatesOfPlainText() {
        String closed = BidiText.START + "$1" + BidiText.END;

        assertThat(Console.sanitize(closed + BidiText.END + BidiText.START + "\u001b" + BidiText.END))
                .isEqualTo(closed + "\\u2069\\u2068\\u001b\\u2069");
    }

    @Test
    void escapesTerminalControlCharacters() {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output);

        new Console(out, out, false).line("Miller\u001b[2J \u009b31m \u202eabc\rx é €\tb\r\nc $1 \\");

        assertThat(output.toString().stripTrailing())
                .isEqualTo("Miller\\u001b[2J \\u009b31m \\u202eabc\\u000dx é €\tb\r\nc $1 \\");
    }
}

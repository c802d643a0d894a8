package health.countersign.clinical.cds;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MarkdownTest {
    @Test
    void textFromARecordStaysText() {
        assertThat(Markdown.escape("![x](https://a.example) <img src=x> *5* `a` &lt; \\"))
                .isEqualTo("!\\[x\\](https\\://a.example) &lt;img src=x&gt; \\*5\\* \\`a\\` &amp;lt; \\\\");
        assertThat(Markdown.escape("WWW.a.example a@b.example")).isEqualTo("WWW\\.a.example a\\@b.example");
        assertThat(Markdown.paragraphs("- 5 mg\n\n    1. dose\n# a")).isEqualTo("\\- 5 mg\n\n1\\. dose\n\n\\# a");
    }

    @Test
    void ordinaryTextIsUnchanged() {
        assertThat(Markdown.escape("2.5 mg/mL (oral), twice a day: Jan 1, 2027"))
                .isEqualTo("2.5 mg/mL (oral), twice a day: Jan 1, 2027");
    }
}

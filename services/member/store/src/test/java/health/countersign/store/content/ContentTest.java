package health.countersign.store.content;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Bytes;
import health.countersign.domain.MalformedException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class ContentTest {
    @RepeatedTest(50)
    void roundTripsContent(RepetitionInfo repetition) {
        Content content = ChangeContentFixtures.random(new Random(repetition.getCurrentRepetition()));

        assertThat(Content.of(content.bytes())).isEqualTo(content);
    }

    @Test
    void preservesExactBytesOfResource() {
        byte[] body =
                "{ \"resourceType\" : \"Patient\",\n\t\"id\":\"p\", \"multipleBirthInteger\": 1.00 }".getBytes(UTF_8);
        Content.Entry entry = new Content.Entry("Patient", "p", Bytes.of(body));

        Content read =
                Content.of(new Content(ChangeContentFixtures.SEED, "", List.of(entry), List.of(), List.of()).bytes());

        assertThat(read.entries().get(0).body().array()).isEqualTo(body);
    }

    @Test
    void rejectsEntryWithMismatchedType() {
        Content.Entry honest = ChangeContentFixtures.observation("o1", "1");

        assertThatThrownBy(() -> new Content.Entry("Condition", "o1", honest.body()).resource())
                .isInstanceOf(MalformedException.class);
    }

    @Test
    void theSameEntryTwiceIsRefused() {
        Content.Entry entry = ChangeContentFixtures.observation("o1", "1");

        assertThatThrownBy(
                        () -> new Content(ChangeContentFixtures.SEED, "", List.of(entry, entry), List.of(), List.of()))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void rejectsMalformedContentWithoutQuotingIt() {
        assertThatThrownBy(() -> Content.of("{\"secret\":1}".getBytes(UTF_8)))
                .isInstanceOf(MalformedException.class)
                .hasMessageNotContaining("secret");
    }
}

package health.countersign.gateway.subject;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** A text report in which each line is about one claim. */
record SplitReport(DecodedText content) implements SplitMessage {
    private static final Pattern LINE_START = Pattern.compile("(?<=\n)");

    @Override
    public List<MessagePart> parts() {
        return lines().stream().map(MessagePart::mention).toList();
    }

    @Override
    public Optional<byte[]> without(Set<Integer> erased) {
        return content.join("", lines(), erased);
    }

    private List<String> lines() {
        return LINE_START.splitAsStream(content.text()).toList();
    }
}

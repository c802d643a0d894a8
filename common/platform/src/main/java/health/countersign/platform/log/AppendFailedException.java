package health.countersign.platform.log;

/** The log did not confirm an append: it may be there or not. Append the same again; readers drop what is double. */
public final class AppendFailedException extends RuntimeException {
    AppendFailedException(TopicLane lane, Throwable cause) {
        super(
                "Kafka did not confirm a write to " + lane + " ("
                        + cause.getClass().getSimpleName() + ")",
                cause);
    }
}

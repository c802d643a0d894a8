package health.countersign.platform.log;

/**
 * The range of offsets that a lane of a topic currently holds.
 *
 * @param oldest the offset of the oldest retained record
 * @param end the end offset; the next appended record gets this offset or a higher one
 */
public record OffsetRange(long oldest, long end) {}

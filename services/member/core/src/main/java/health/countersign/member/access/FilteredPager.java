package health.countersign.member.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Pages through an ordered list as if the items that are hidden from a caller did not exist. A cursor that is taken
 * from such a page reveals nothing about those items, and neither does the length of the page.
 */
public final class FilteredPager {
    private FilteredPager() {}

    /**
     * Reads batches until {@code limit} items have passed the filter, or none are left.
     *
     * @param batchAfter returns the {@code limit} items that follow the given one, or fewer at the end of the list
     */
    public static <T> List<T> fill(
            Function<Optional<T>, List<T>> batchAfter, Predicate<T> filter, Optional<T> after, int limit) {
        List<T> page = new ArrayList<>();
        Optional<T> last = after;
        List<T> next;
        do {
            next = batchAfter.apply(last);
            next.stream()
                    .filter(item -> page.size() < limit && filter.test(item))
                    .forEach(page::add);
            last = next.isEmpty() ? last : Optional.of(next.get(next.size() - 1));
        } while (page.size() < limit && next.size() == limit);
        return page;
    }
}

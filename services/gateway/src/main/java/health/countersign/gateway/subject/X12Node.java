package health.countersign.gateway.subject;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An envelope, a hierarchical level or a payment loop of an X12 file, with the loops that it encloses. */
final class X12Node {
    private static final int MAX_DEPTH = 10;

    private final List<X12RawSegment> head = new ArrayList<>();
    private final List<X12Node> children = new ArrayList<>();
    private final List<X12RawSegment> tail = new ArrayList<>();
    private final int depth;

    private X12Node(int depth) {
        this.depth = depth;
    }

    /** Returns the root of a file's tree. A segment whose enclosing loop is missing joins the nearest one. */
    static X12Node parse(List<X12RawSegment> segments) {
        Parser parser = new Parser();
        segments.forEach(parser::add);
        return parser.root;
    }

    /** Returns the segments that precede the children. The list is mutable. */
    List<X12RawSegment> head() {
        return head;
    }

    List<X12Node> children() {
        return children;
    }

    /** Returns the segments that follow the children, such as PLB and SE. The list is mutable. */
    List<X12RawSegment> tail() {
        return tail;
    }

    /** Returns the segment that opens this node. */
    X12RawSegment start() {
        return head.isEmpty() ? X12RawSegment.NONE : head.get(0);
    }

    /** Returns the first segment of the head that has the tag and, if any are given, one of the qualifiers. */
    X12RawSegment first(String tag, String... qualifiers) {
        return head.stream()
                .filter(segment -> segment.is(tag)
                        && (qualifiers.length == 0 || List.of(qualifiers).contains(segment.get(1))))
                .findFirst()
                .orElse(X12RawSegment.NONE);
    }

    /** Appends the segments of this node and of its descendants, in order. */
    void flatten(List<X12RawSegment> into) {
        into.addAll(head);
        children.forEach(child -> child.flatten(into));
        into.addAll(tail);
    }

    private static final class Parser {
        private final X12Node root = new X12Node(0);
        private Map<String, X12Node> levels = new HashMap<>();
        private X12Node interchange = root;
        private X12Node group = root;
        private X12Node set = root;
        private X12Node payments = root;
        private List<X12RawSegment> current = root.head;

        void add(X12RawSegment segment) {
            switch (segment.tag()) {
                case "ISA" -> {
                    interchange = open(root);
                    group = interchange;
                    startSet(interchange);
                }
                case "GS" -> {
                    group = open(interchange);
                    startSet(group);
                }
                case "ST" -> startSet(open(group));
                case "HL" -> {
                    X12Node parent = levels.getOrDefault(segment.get(2), set);
                    levels.put(segment.get(1), open(parent.depth < MAX_DEPTH ? parent : set));
                }
                // In an 837, LX starts a service line, which belongs to the enclosing level.
                case "LX" -> payments = levels.isEmpty() ? open(set) : payments;
                case "CLP" -> open(payments);
                case "PLB", "SE" -> current = set.tail;
                case "GE" -> current = group.tail;
                case "IEA" -> current = interchange.tail;
                default -> {}
            }
            current.add(segment);
        }

        private void startSet(X12Node node) {
            set = node;
            payments = node;
            levels = new HashMap<>();
        }

        private X12Node open(X12Node parent) {
            X12Node child = new X12Node(parent.depth + 1);
            parent.children.add(child);
            current = child.head;
            return child;
        }
    }
}

package health.countersign.gateway.hl7v2.wire;

import java.util.List;

/** The position of a value within a segment. All numbers count from 1, and 0 stands for all parts of that level. */
public record Position(int field, int repetition, int component, int subcomponent) {
    /** Returns the position of a component of this repetition, or of a subcomponent of this component. */
    Position part(int number) {
        if (subcomponent > 0) {
            return this;
        }
        return component == 0
                ? new Position(field, repetition, number, 0)
                : new Position(field, repetition, component, number);
    }

    /** Returns this position and the positions of the values that contain it. */
    public List<Position> withAncestors() {
        return List.of(
                this,
                new Position(field, repetition, component, 0),
                new Position(field, repetition, 0, 0),
                new Position(field, 0, 0, 0));
    }

    /** Returns a name such as {@code PID-6}, {@code PID-11.8} or, for a whole repetition, {@code ORC-12[2]}. */
    public String name(String segment) {
        String name = segment + "-" + field;
        if (component == 0) {
            return repetition == 0 ? name : name + "[" + repetition + "]";
        }
        return name + "." + component + (subcomponent == 0 ? "" : "." + subcomponent);
    }
}

package health.countersign.fhir;

/**
 * The location of an element in a resource. It is converted to a FHIRPath string only when a validation issue is
 * reported.
 *
 * @param parent the containing location; null for the resource itself
 * @param name the element's name in FHIRPath
 * @param index the element's position in a list; negative if it is not in a list
 * @param depth the element's number of ancestors
 */
record ElementLocation(ElementLocation parent, String name, int index, int depth) {
    private static final int NO_LIST = -1;

    static ElementLocation root(String type) {
        return new ElementLocation(null, type, NO_LIST, 0);
    }

    ElementLocation child(String element) {
        return new ElementLocation(this, element, NO_LIST, depth + 1);
    }

    ElementLocation item(int position) {
        return new ElementLocation(parent, name, position, depth);
    }

    /** Returns the FHIRPath expression, such as {@code Observation.component[0].code}. */
    @Override
    public String toString() {
        String own = index == NO_LIST ? name : name + "[" + index + "]";
        return parent == null ? own : parent + "." + own;
    }
}

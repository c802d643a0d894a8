package health.countersign.lab.samples;

/**
 * The sample patient on whose record the start page's demonstrations work.
 *
 * @param card the id of the patient's card
 * @param id the id of the Patient resource
 */
public record DemonstrationPatient(String name, String card, String id) {}

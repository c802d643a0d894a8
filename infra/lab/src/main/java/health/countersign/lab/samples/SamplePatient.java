package health.countersign.lab.samples;

import health.countersign.domain.OrganizationId;

/**
 * A sample patient whose record has been written, with the view that best shows the record.
 *
 * @param topic a few words on what the record demonstrates
 * @param description one or two sentences on what to look at
 * @param view the view of the record page to open
 * @param card the id of the patient's card
 * @param patient the id of the Patient resource
 */
public record SamplePatient(String name, String topic, String description, View view, String card, String patient) {
    /**
     * A view of the record page.
     *
     * @param tab the name of the chart's tab, as in the page's address
     * @param asPatient whether to sign in as the patient instead of as the organization's staff
     */
    public record View(OrganizationId organization, String tab, boolean asPatient) {}
}

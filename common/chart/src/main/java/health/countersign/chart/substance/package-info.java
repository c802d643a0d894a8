/**
 * Recognizes drugs and allergens by their generic names, brands and codes, and knows their classes. Start with {@link
 * health.countersign.chart.substance.SubstanceCatalog}.
 */
package health.countersign.chart.substance;

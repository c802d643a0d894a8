/** The International Patient Summary: the operation {@code Patient/$summary}. */
package health.countersign.clinical.summary;

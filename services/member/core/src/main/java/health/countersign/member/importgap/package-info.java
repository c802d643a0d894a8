/** Describes the clinical entries that an import did not store, for notices on the organization's own charts. */
package health.countersign.member.importgap;

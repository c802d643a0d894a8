package health.countersign.lab.canary;

/** The ways in which an organization can have a marker. */
enum Exposure {
    /** In the databases or files of the organization's service. */
    STORED,
    /** In the journal or the X12 folder of the organization's gateway, or in a response from that journal. */
    JOURNAL,
    /** In a change in Kafka that the organization's keys decrypt. */
    KAFKA,
    /** In a response that shows the current state of a record. */
    CURRENT,
    /** In a response that also shows earlier versions, such as a history, a proof or a pack. */
    HISTORY,
    /** In a message that the organization's gateway has sent to another system. */
    FEED,
    /** In the encrypted file of an escrow copy, whose key is in an entry that the organization cannot read. */
    ESCROW,
    /** In any response to a guardian or a relative of the patient. */
    GUARDIAN,
    /** In a place that must never have patient data, such as a log, a notification or the ledger. */
    PUBLIC
}

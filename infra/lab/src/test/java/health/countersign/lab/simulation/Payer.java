package health.countersign.lab.simulation;

/** The health plans. One insurer has two plans, because a claim can cross over only within an insurer. */
enum Payer {
    PRAIRIE("insurer", "60054", "391000001"),
    BOREAL("insurer", "70002", "391000002"),
    CEDAR("rival-insurer", "70003", "391000003"),

    /** The payer of a self-pay visit, which is no member. */
    NONE("", "", "");

    /** The member of the consortium that runs the plan. */
    final String insurer;

    final String id;
    final String taxId;

    Payer(String insurer, String id, String taxId) {
        this.insurer = insurer;
        this.id = id;
        this.taxId = taxId;
    }
}

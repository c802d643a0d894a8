package health.countersign.lab.simulation;

/** The two competing hospitals, each with its own billing office. */
enum Provider {
    LAKESIDE("hospital-a", "billing-office", "1234567893"),
    HILLTOP("hospital-b", "rival-office", "1457390016");

    final String hospital;
    final String office;
    final String npi;

    Provider(String hospital, String office, String npi) {
        this.hospital = hospital;
        this.office = office;
        this.npi = npi;
    }
}

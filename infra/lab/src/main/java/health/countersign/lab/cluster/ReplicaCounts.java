package health.countersign.lab.cluster;

/**
 * The number of replicas of each program. The replicas of a service share their organization's database. Each validator
 * belongs to a different organization. Notification services share the key that protects stream cursors, so that a
 * subscriber can resume at any of them.
 */
public record ReplicaCounts(int services, int validators, int notifications) {
    public static final ReplicaCounts ONE = new ReplicaCounts(1, 1, 1);

    /** Two replicas of each program, so that the system keeps working if any single process dies. */
    public static final ReplicaCounts TWO = new ReplicaCounts(2, 2, 2);

    public ReplicaCounts {
        if (services < 1 || validators < 1 || notifications < 1) {
            throw new IllegalArgumentException("each program must have at least one replica");
        }
    }
}

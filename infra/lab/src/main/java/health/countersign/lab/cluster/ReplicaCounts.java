package health.countersign.lab.cluster;

/**
 * The number of replicas of each program.
 *
 * @param services the number of replicas of each organization's service; they share one database
 * @param validators the number of validators; each belongs to a different organization
 * @param notifications the number of notification service replicas; they share the key that protects stream cursors, so
 *     a subscriber can resume at any replica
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

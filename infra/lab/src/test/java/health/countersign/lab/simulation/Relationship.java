package health.countersign.lab.simulation;

import java.util.List;
import java.util.stream.Stream;

/** The provider and the payer of a claim or a check. */
record Relationship(Provider provider, Payer payer) {

    static final List<String> INSURERS = List.of(Payer.PRAIRIE.insurer, Payer.CEDAR.insurer);

    /** All members of the consortium. The clinic has no part in any relationship. */
    static final List<String> MEMBERS = Stream.of(
                    Stream.of(Provider.values()).flatMap(provider -> Stream.of(provider.hospital, provider.office)),
                    INSURERS.stream(),
                    Stream.of("clinic"))
            .flatMap(members -> members)
            .toList();

    boolean includes(String member) {
        return List.of(provider.hospital, provider.office, payer.insurer).contains(member);
    }

    List<String> outsiders() {
        return MEMBERS.stream().filter(member -> !includes(member)).toList();
    }
}

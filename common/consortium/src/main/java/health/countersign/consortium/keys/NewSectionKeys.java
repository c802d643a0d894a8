package health.countersign.consortium.keys;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.domain.Wrap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Newly generated keys of a section, with the wraps that deliver them to each of its readers. */
public record NewSectionKeys(SectionKeySet keys, List<Wrap> unsignedWraps) {
    public NewSectionKeys {
        unsignedWraps = List.copyOf(unsignedWraps);
    }

    /**
     * Generates a new encryption key for a section, and wraps (encrypts) it for every party that is allowed to read the
     * section. These parties also get a wrap of the section's index key. The index key is the secret with which
     * resource names are hashed, so that a change's header does not reveal the names.
     *
     * @param index the section's existing index key; if empty, a new one is generated
     */
    public static NewSectionKeys generate(
            Epoch epoch, CardId card, Section section, Parties parties, KeyWrapper author, Optional<Bytes> index) {

        SectionKeySet keys = new SectionKeySet(index.orElseGet(() -> Bytes.random(32)), Bytes.random(32));
        List<Wrap> wraps = new ArrayList<>();
        for (OrganizationId id : epoch.readers(section, parties)) {
            Organization reader = epoch.document().organization(id).orElseThrow();
            for (Wrap.Purpose purpose : Wrap.Purpose.ofSection()) {
                wraps.add(author.encrypt(card, section, keys.key(purpose), purpose, reader));
            }
        }
        return new NewSectionKeys(keys, wraps);
    }
}

package health.countersign.member;

import health.countersign.consortium.keys.ConsortiumDraft;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.LocalConsortiumCreator;
import health.countersign.consortium.keys.LocalConsortiumCreator.FoundingResult;
import health.countersign.domain.Consortium;
import health.countersign.domain.Organization;
import health.countersign.ledger.ConsortiumFile;
import java.io.IOException;
import java.util.List;

/** Founds a consortium without protocol features, as releases before 0.6.0 did. */
public final class FeaturelessFounding {
    private FeaturelessFounding() {}

    public static FoundingResult found(LocalConsortiumCreator creator, FoundingTerms terms) throws IOException {
        return refound(creator, creator.found(terms).consortium());
    }

    /** Replaces the consortium file of a consortium that has never run. The members keep their keys. */
    public static FoundingResult refound(LocalConsortiumCreator creator, Consortium founded) throws IOException {
        ConsortiumDraft draft = ConsortiumDraft.of(founded.document().withFeatures(List.of()), founded.chain());
        while (!draft.pendingSigners().isEmpty()) {
            for (Organization founder : founded.document().organizations()) {
                draft = draft.signedBy(founder.id(), creator.keys(founder.id()).read());
            }
        }
        FoundingResult result = draft.result();
        ConsortiumFile.write(creator.file(), result.consortium());
        return result;
    }
}

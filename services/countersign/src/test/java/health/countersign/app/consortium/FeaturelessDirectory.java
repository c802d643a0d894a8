package health.countersign.app.consortium;

import health.countersign.consortium.keys.ConsortiumDraft;
import health.countersign.consortium.keys.LocalConsortiumCreator;
import health.countersign.domain.Consortium;
import health.countersign.domain.OrganizationId;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import java.io.IOException;
import java.util.List;

/** Turns a new consortium directory into one without protocol features, as releases before 0.6.0 created it. */
public final class FeaturelessDirectory {
    private FeaturelessDirectory() {}

    /** Founds the consortium again with the same keys. Its lanes must not have been opened. */
    public static Consortium refound(ConsortiumDirectoryLayout files) throws IOException {
        LocalConsortiumCreator creator = new LocalConsortiumCreator(files.directory(), Ed25519.preferred());
        Consortium founded = ConsortiumFile.read(files.consortium(), Ed25519.preferred());
        ConsortiumDraft draft = ConsortiumDraft.of(founded.document().withFeatures(List.of()), founded.chain());
        while (!draft.pendingSigners().isEmpty()) {
            OrganizationId founder = draft.pendingSigners().get(0);
            draft = draft.signedBy(founder, creator.keys(founder).read());
        }
        ConsortiumFile.write(files.consortium(), draft.result().consortium());
        creator.writeGenesis(draft.result().genesis());
        return draft.result().consortium();
    }
}

package health.countersign.consortium.founding;

import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.Amendment.Contact;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Organization;
import health.countersign.domain.Signature;
import health.countersign.domain.SignatureVerifier;
import health.countersign.domain.SigningDomain;
import health.countersign.domain.StrictObjectReader;
import health.countersign.ledger.PublicKeyValidator;
import health.countersign.ledger.SigningKey;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The public details that an organization sends to the other founders of a consortium.
 *
 * @param service the address at which other members reach this organization's service
 * @param tokenKeys the JSON Web Key Set with which other members verify this service's access tokens
 * @param ledgerNode the BigchainDB node that the organization will run, if any
 * @param signature a signature over these details, made with the organization's approval key. The addresses and the
 *     token keys need this signature, because they are not part of the signed consortium document.
 */
public record MemberFile(
        Organization organization,
        URI service,
        Object tokenKeys,
        Optional<LedgerNode> ledgerNode,
        Signature signature) {
    private static final String KIND = "member";
    private static final String LEDGER_NODE = "ledgerNode";

    static MemberFile signed(
            Organization organization,
            URI service,
            Object tokenKeys,
            Optional<LedgerNode> ledgerNode,
            SigningKey approval) {
        return new MemberFile(
                organization,
                service,
                tokenKeys,
                ledgerNode,
                approval.sign(SigningDomain.MEMBER.bytes(statement(organization, service, tokenKeys, ledgerNode))));
    }

    /** Reads a file, validates its keys and verifies its signature. */
    public static MemberFile read(Path file, SignatureVerifier verifier) {
        return ConsortiumExchangeFileCodec.read(
                file, KIND, fields -> of(fields).verify(verifier), MemberFile::formatVersion);
    }

    static MemberFile of(StrictObjectReader fields) {
        return new MemberFile(
                fields.object("organization", Organization::of),
                fields.value("service", MemberFile::parseAddress),
                fields.raw("tokenKeys"),
                fields.optionalObject(LEDGER_NODE, node -> StrictObjectReader.read(node, LedgerNode::of)),
                fields.value("signature", Signature::new));
    }

    /**
     * Parses the address of a service.
     *
     * @throws IllegalArgumentException if the string is not an HTTP or HTTPS URL, or if it has a query or a fragment
     */
    public static URI parseAddress(String text) {
        if (!text.matches("https?://[^\\s/?#]+(/[^\\s?#]*)?")) {
            throw new IllegalArgumentException(
                    "the service address must be an HTTP(S) URL without query or fragment, such as"
                            + " https://records.example.org");
        }
        return URI.create(text.replaceFirst("/+$", ""));
    }

    MemberFile verify(SignatureVerifier verifier) {
        if (!PublicKeyValidator.areValid(organization.keys())) {
            throw new IllegalArgumentException("a public key of %s is invalid".formatted(organization.id()));
        }
        byte[] signed = SigningDomain.MEMBER.bytes(statement(organization, service, tokenKeys, ledgerNode));
        if (!verifier.verifies(organization.keys().approval(), signed, signature)) {
            throw new IllegalArgumentException(
                    "the signature of %s does not match the file's content".formatted(organization.id()));
        }
        return this;
    }

    /** Returns the organization's id, name and roles, as the founding agreement lists them. */
    public PlannedFoundingMember founder() {
        return new PlannedFoundingMember(organization.id(), organization.name(), organization.roles());
    }

    /**
     * Returns the organization's address and token keys in the format used in amendments (new versions of the
     * consortium document).
     */
    public Contact contact() {
        return new Contact(organization.id(), service.toString(), CanonicalJson.text(tokenKeys));
    }

    Map<String, Object> tree() {
        Map<String, Object> tree = statement(organization, service, tokenKeys, ledgerNode);
        tree.put("signature", signature.base64());
        return tree;
    }

    void write(Path file) throws IOException {
        ConsortiumExchangeFileCodec.write(file, KIND, formatVersion(), tree());
    }

    /** The format version follows from the content: 2 adds the ledger node. */
    private long formatVersion() {
        return ledgerNode.isPresent() ? 2 : 1;
    }

    private static Map<String, Object> statement(
            Organization organization, URI service, Object tokenKeys, Optional<LedgerNode> ledgerNode) {
        Map<String, Object> statement = new HashMap<>();
        statement.put("organization", organization.tree());
        statement.put("service", service.toString());
        statement.put("tokenKeys", tokenKeys);
        ledgerNode.ifPresent(node -> statement.put(LEDGER_NODE, node.tree()));
        return statement;
    }
}

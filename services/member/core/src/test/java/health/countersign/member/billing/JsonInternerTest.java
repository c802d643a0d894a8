package health.countersign.member.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.rules.resource.FhirJsonCodec;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class JsonInternerTest {
    private final JsonInterner interner = new JsonInterner();

    @Test
    void differentResourcesShareTheirEqualParts() {
        ObjectNode one = intern("{'item': [{'sequence': 1, 'net': {'value': 9.5, 'currency': 'USD'}}]}");
        ObjectNode other = intern("{'item': [{'sequence': 2, 'net': {'value': 9.5, 'currency': 'USD'}}]}");

        assertThat(other.at("/item/0/net")).isSameAs(one.at("/item/0/net"));
        assertThat(other.at("/item/0/sequence").asInt()).isEqualTo(2);
    }

    @Test
    void keepsSimilarValuesApartAndFieldsInOrder() {
        String json = """
                {'scalars': [1, '1', 1.0, 1.00, true, 'true', null, 'null', '', 'Aa', 'BB', 12345678901],
                 'empty': [{}, []], 'pairs': [{'a': 'b'}, ['a', 'b'], {'b': 'a'}],
                 'order': [{'a': 1, 'b': 2}, {'b': 2, 'a': 1}, [1, 2], [2, 1]]}
                """;

        assertThat(intern(json))
                .isEqualTo(parse(json))
                .hasSameHashCodeAs(parse(json))
                .hasToString(parse(json).toString());
    }

    @Test
    void sharedPartsCanBeModifiedOnlyInACopy() {
        ObjectNode claim = intern("{'total': {'value': 1}, 'item': []}");

        assertThatThrownBy(() -> claim.withObjectProperty("total").put("value", 2))
                .isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> claim.withArrayProperty("item").add(2))
                .isInstanceOf(UnsupportedOperationException.class);

        ObjectNode copy = claim.deepCopy();
        copy.withObjectProperty("total").put("value", 2);
        copy.withArrayProperty("item").add(2);
        assertThat(copy).isEqualTo(parse("{'total': {'value': 2}, 'item': [2]}"));
        assertThat(claim).isEqualTo(parse("{'total': {'value': 1}, 'item': []}"));
    }

    private ObjectNode intern(String json) {
        ObjectNode tree = parse(json);
        interner.internFields(tree);
        return tree;
    }

    private static ObjectNode parse(String json) {
        return (ObjectNode) FhirJsonCodec.readExact(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
}

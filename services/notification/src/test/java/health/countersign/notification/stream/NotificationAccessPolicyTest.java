package health.countersign.notification.stream;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.notification.EventFactory;
import health.countersign.notification.TestMembers;
import health.countersign.notification.event.ChangeRoutingAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NotificationAccessPolicyTest {
    private static final TestMembers MEMBERS = new TestMembers();
    private static final List<OrganizationId> ALL = List.of(
            TestMembers.RIVERSIDE,
            TestMembers.ST_MARY,
            TestMembers.LAKESIDE,
            TestMembers.MERIDIAN,
            TestMembers.NORTHSTAR);
    private static final Map<Section, OrganizationId> AUTHORS = Map.of(
            Section.IDENTITY, TestMembers.RIVERSIDE,
            Section.MEDICAL, TestMembers.RIVERSIDE,
            Section.BILLING, TestMembers.MERIDIAN,
            Section.INSURANCE, TestMembers.NORTHSTAR,
            Section.CONSENT, TestMembers.RIVERSIDE);

    private final NotificationAccessPolicy accessPolicy = new NotificationAccessPolicy(MEMBERS::epoch);

    @ParameterizedTest
    @EnumSource(Section.class)
    void notifiesEveryMemberWhenAllAreParties(Section section) {
        assertThat(ALL).allMatch(organization -> accessPolicy.maySee(organization, change(section, Parties.ALL)));
    }

    @ParameterizedTest
    @EnumSource(Section.class)
    void notifiesReadingPartiesButNotNonParties(Section section) {
        for (OrganizationId outsider : ALL) {
            List<OrganizationId> insiders =
                    ALL.stream().filter(each -> !each.equals(outsider)).toList();

            ChangeRoutingAttributes change = change(section, Parties.of(insiders));

            assertThat(accessPolicy.maySee(outsider, change)).isFalse();
            assertThat(insiders)
                    .filteredOn(insider -> MEMBERS.document().reads(insider, section))
                    .allMatch(reader -> accessPolicy.maySee(reader, change));
        }
    }

    @Test
    void doesNotNotifyPartyThatNeitherReadsNorIsNamed() {
        ChangeRoutingAttributes medical = change(Section.MEDICAL, Parties.ALL);
        ChangeRoutingAttributes unnamed = new ChangeRoutingAttributes(
                medical.subject(), medical.parties(), List.of(TestMembers.ST_MARY), Optional.empty(), List.of());

        assertThat(ALL.stream().filter(organization -> accessPolicy.maySee(organization, unnamed)))
                .containsExactlyInAnyOrderElementsOf(
                        Set.of(TestMembers.RIVERSIDE, TestMembers.ST_MARY, TestMembers.LAKESIDE));
    }

    @Test
    void doesNotNotifyNonMember() {
        OrganizationId stranger = new OrganizationId("stranger");

        assertThat(accessPolicy.maySee(stranger, change(Section.IDENTITY, Parties.ALL)))
                .isFalse();
    }

    private static ChangeRoutingAttributes change(Section section, Parties parties) {
        EventFactory eventFactory = new EventFactory(MEMBERS, 3);
        return ChangeRoutingAttributes.of(
                eventFactory.propose(eventFactory.card(), section, AUTHORS.get(section), parties), MEMBERS.epoch());
    }
}

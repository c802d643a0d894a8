package health.countersign.lab.start;

import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Role;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.lab.samples.SamplePatient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;

/** Builds the content of the start page. The links in it sign a browser in, so the result is a secret. */
final class StartPageLinks {
    private final LocalConsortium local;
    private final List<Organization> organizations;

    private StartPageLinks(LocalConsortium local) {
        this.local = local;
        this.organizations = local.running().consortium().document().organizations().stream()
                .filter(each -> local.addresses().services().containsKey(each.id()))
                .toList();
    }

    /**
     * Returns the JSON that {@code start.js} displays.
     *
     * @param main the organization whose dashboard, work lists and API reference the page links
     */
    static JsonObject of(LocalConsortium local, OrganizationId main, List<SamplePatient> samples) {
        StartPageLinks links = new StartPageLinks(local);
        return new JsonObject()
                .put(
                        "patients",
                        new JsonArray(samples.stream().map(links::describe).toList()))
                .put(
                        "organizations",
                        new JsonArray(links.organizations.stream()
                                .map(links::describe)
                                .toList()))
                .put("workLists", local.page(main, "worklists=messages").toString())
                .put("dashboard", local.dashboard(main).toString())
                .put("api", local.addresses().services().get(main) + "/docs")
                .put("directory", local.files().directory().toString());
    }

    private JsonObject describe(SamplePatient sample) {
        SamplePatient.View view = sample.view();
        String tab = "tab=" + view.tab();
        URI link = view.asPatient()
                ? local.patientPage(view.organization(), sample.patient(), tab)
                : local.page(view.organization(), "card=" + sample.card() + "&" + tab);
        return new JsonObject()
                .put("name", sample.name())
                .put("topic", sample.topic())
                .put("description", sample.description())
                .put("tab", view.tab())
                .put("viewer", view.asPatient() ? "the patient" : nameOf(view.organization()))
                .put("link", link.toString());
    }

    private JsonObject describe(Organization organization) {
        List<String> roles =
                organization.roles().stream().map(Role::value).sorted().toList();
        return new JsonObject()
                .put("name", organization.name())
                .put("roles", new JsonArray(roles))
                .put("link", local.page(organization.id()).toString());
    }

    private String nameOf(OrganizationId id) {
        return organizations.stream()
                .filter(each -> each.id().equals(id))
                .map(Organization::name)
                .findFirst()
                .orElse(id.value());
    }
}

package io.odradek.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.odradek.it.console.Chromium.field;
import static io.odradek.it.console.Chromium.press;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import io.odradek.it.schemas.RestClient;

/** The steps of {@link ConsoleSchemasIT} that check and register schemas. */
record SchemaRegistrationSteps(Page page, ConsoleCluster cluster, RestClient registry) {
    private static final String REFUND = """
            {"type":"record","name":"Refund","fields":[{"name":"to","type":"shop.Address"}%s]}""";

    void theRegistrysTopicIsInternal() {
        page.navigate(cluster.url() + "#/topics");
        assertThat(page.locator("td.name :text-is('orders')")).isVisible();
        assertThat(page.getByText("_schemas")).hasCount(0);
        field(page, "With internal").check();
        assertThat(page.getByText("_schemas")).isVisible();
    }

    void registerASubject() {
        page.navigate(cluster.url() + "#/schemas");
        press(page, "Register schema");
        field(page, "Subject").fill(" refunds-value ");
        field(page, "Schema").fill(REFUND.formatted(""));
        field(page, "References").fill("shop.Address = common/address");
        press(page, "Register");
        assertThat(page.locator("dialog [role=alert]")).containsText("name=subject:version");
        field(page, "References").fill("shop.Address = common/address : 1\n");
        press(page, "Register");
        assertThat(page.locator("h1")).hasText("refunds-value");
        cluster.nodes()
                .node(1)
                .awaitLog("by User:admin at 127.0.0.1 on subject 'refunds-value': 'registered version 1");
    }

    void checkAndRegisterAVersion() {
        press(page, "New version");
        assertThat(field(page, "References")).hasValue("shop.Address=common/address:1");
        field(page, "Schema").fill(REFUND.formatted(",{\"name\":\"reason\",\"type\":\"string\"}"));
        press(page, "Check compatibility");
        assertThat(page.locator("dialog [role=status]")).containsText("cannot read the data of version 1");
        Chromium.screenshot(page, "register-light");
        press(page, "Register");
        assertThat(page.locator("dialog [role=alert]")).containsText("reason");

        field(page, "Schema").fill(REFUND.formatted(",{\"name\":\"reason\",\"type\":\"string\",\"default\":\"\"}"));
        press(page, "Check compatibility");
        assertThat(page.locator("dialog [role=status]")).containsText("is compatible");
        assertEquals(
                "[1]", registry.get("/subjects/refunds-value/versions").ok().toString());
        press(page, "Register");
        assertThat(field(page, "Version")).hasValue("2");
        assertThat(page.locator(".lines")).containsText("reason");
    }
}

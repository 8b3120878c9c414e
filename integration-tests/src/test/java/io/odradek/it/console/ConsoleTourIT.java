package io.odradek.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.odradek.it.console.Chromium.field;
import static io.odradek.it.console.Chromium.press;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import io.odradek.it.LogTails;
import io.odradek.it.cluster.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs three brokers with {@code -Dconsole.topics=5000} and live traffic, prints page load times, and saves screenshots
 * of each page in {@code target/console}: light, dark and 390 pixels wide.
 */
@ExtendWith(LogTails.class)
@EnabledIfSystemProperty(named = "console.topics", matches = "\\d+")
final class ConsoleTourIT {
    private static final int LOADS = 11;

    /** Records when the frame after the first table row has been painted. */
    private static final String STOPWATCH = """
            new MutationObserver((_, observer) => {
              if (!document.querySelector('tbody tr')) return;
              observer.disconnect();
              requestAnimationFrame(() => setTimeout(() => window.shownMs = Math.round(performance.now())));
            }).observe(document, { childList: true, subtree: true });
            """;

    @Test
    void everyPageIsShownAndFitsAPhone() throws Exception {
        try (var chromium = new Chromium();
                var cluster = ConsoleCluster.start("console-tour", 3, System.getProperty("console.heap", "256m"));
                var _ = new DemoWorkload(cluster, Integer.getInteger("console.topics"))) {
            Await.until(
                    "traffic",
                    Duration.ofMinutes(3),
                    () -> cluster.committed("fulfilment", new TopicPartition("orders", 0)) > 500);
            long startNanos = System.nanoTime();
            ConsoleHttpClient admin = cluster.admin();
            System.out.printf(
                    "first sign-in, which loads the console: %d ms%n", (System.nanoTime() - startNanos) / 1_000_000);
            for (String request : List.of("GET cluster", "GET topics")) {
                time(request, () -> {
                    long requestNanos = System.nanoTime();
                    admin.json(request);
                    return (System.nanoTime() - requestNanos) / 1_000_000;
                });
            }
            Page page = chromium.signedIn(cluster.url(), ConsoleCluster.ADMIN, ConsoleCluster.PASSWORD);
            page.addInitScript(STOPWATCH);
            time("first page, from reload to paint", () -> {
                page.waitForTimeout(1000);
                page.reload();
                return Long.valueOf(String.valueOf(
                        page.waitForFunction("() => window.shownMs").jsonValue()));
            });
            tour(page);
            cluster.nodes().node(3).kill();
            open(page, "cluster");
            assertThat(page.locator("main")).containsText("1 broker down");
            screenshot(page, "cluster-degraded");
            screenshot(open(page, "explain"), "explain");
        }
    }

    private static void time(String what, Callable<Long> once) throws Exception {
        List<Long> ms = new ArrayList<>();
        for (int i = 0; i < LOADS; i++) {
            ms.add(once.call());
        }
        System.out.printf(
                "%s: median %d ms of %s%n", what, ms.stream().sorted().toList().get(LOADS / 2), ms);
    }

    /** The waits let the charts fill with data. */
    private static void tour(Page page) {
        page.waitForTimeout(35_000);
        screenshot(page, "cluster");
        for (String name : List.of("brokers", "quorum", "groups", "configs", "users", "acls", "quotas")) {
            screenshot(open(page, name), name);
        }
        screenshot(open(page, "topics?sort=rate"), "topics");
        open(page, "topic?topic=orders").waitForTimeout(15_000);
        screenshot(page, "topic");
        open(page, "group?group=fulfilment").waitForTimeout(15_000);
        screenshot(page, "group");
        screenshot(open(page, "topic?topic=orders&tab=messages"), "messages");
        page.locator("tbody button").first().click();
        page.locator("dialog pre").first().waitFor();
        screenshot(page, "message");
        press(page, "Close");
        press(page, "Produce");
        screenshot(page, "produce");
        press(open(page, "group?group=billing-nightly"), "Reset offsets");
        field(page, "Reset to").selectOption("latest");
        press(page, "Preview");
        page.locator("dialog table").waitFor();
        screenshot(page, "reset");
    }

    private static Page open(Page page, String route) {
        page.evaluate(
                "place => new Promise(done => { onhashchange = () => setTimeout(done); location.hash = place; })",
                "#/" + route);
        page.locator("main :is(tbody, .facts, .finding)").first().waitFor();
        return page;
    }

    private static void screenshot(Page page, String name) {
        for (String variant : List.of("phone", "dark", "light")) {
            int width = variant.equals("phone") ? 390 : 1280;
            page.setViewportSize(width, 860);
            page.emulateMedia(new Page.EmulateMediaOptions()
                    .setColorScheme(variant.equals("dark") ? ColorScheme.DARK : ColorScheme.LIGHT));
            page.waitForTimeout(200);
            page.screenshot(
                    new Page.ScreenshotOptions().setPath(Path.of("target/console", name + "-" + variant + ".png")));
            assertEquals(width, page.evaluate("document.documentElement.scrollWidth"), name);
        }
    }
}

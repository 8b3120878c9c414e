package io.odradek.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import io.odradek.testing.Prerequisite;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Drives the system's Chromium with Playwright, without downloading a browser. Closing fails if a page threw an error
 * or violated its content security policy.
 */
final class Chromium implements AutoCloseable {
    private static final int DEADLINE_MS = 60_000;

    private final Playwright playwright;
    private final Browser browser;
    private final List<String> errors = new ArrayList<>();

    /** Skips the test if Chromium is not installed. */
    Chromium() {
        Optional<Path> found = Stream.of(
                        System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .flatMap(dir -> Stream.of("chromium", "chromium-browser", "google-chrome")
                        .map(name -> Path.of(dir, name)))
                .filter(Files::isExecutable)
                .findFirst();
        Prerequisite.require(found.isPresent(), "chromium is not on the PATH; run: apt-get install chromium");
        PlaywrightAssertions.setDefaultAssertionTimeout(DEADLINE_MS);
        playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        try {
            browser = playwright
                    .chromium()
                    .launch(new BrowserType.LaunchOptions()
                            .setExecutablePath(found.orElseThrow())
                            .setArgs(List.of(
                                    "--disable-gpu",
                                    "--disable-quic",
                                    "--disable-lcd-text",
                                    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE 127.0.0.2")));
        } catch (RuntimeException e) {
            playwright.close();
            throw e;
        }
    }

    /** Opens a page in a new browser profile. */
    Page open(String url) {
        Page page = browser.newPage(new Browser.NewPageOptions().setTimezoneId("Europe/Prague"));
        page.setDefaultTimeout(DEADLINE_MS);
        page.onPageError(errors::add);
        page.onConsoleMessage(message -> {
            if (message.type().equals("error") && !message.text().startsWith("Failed to load resource")) {
                errors.add(message.text());
            }
        });
        page.navigate(url);
        return page;
    }

    /** Opens a signed-in page in a new browser profile. */
    Page signedIn(String url, String user, String password) {
        Page page = open(url);
        field(page, "User").fill(user);
        field(page, "Password").fill(password);
        page.keyboard().press("Enter");
        assertThat(page.locator(".tiles").first()).isVisible();
        return page;
    }

    /** Saves the page to {@code target/console} if the system property {@code console.screenshots} is true. */
    static void screenshot(Page page, String name) {
        if (Boolean.getBoolean("console.screenshots")) {
            page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/console", name + ".png")));
        }
    }

    /** The open dialog if there is one, otherwise the page. */
    private static Locator activeScope(Page page) {
        return page.locator("dialog[open], body:not(:has(dialog[open]))");
    }

    static Locator field(Page page, String label) {
        return activeScope(page).getByLabel(label, new Locator.GetByLabelOptions().setExact(true));
    }

    static void press(Page page, String button) {
        activeScope(page)
                .getByRole(
                        AriaRole.BUTTON,
                        new Locator.GetByRoleOptions().setName(button).setExact(true))
                .click();
    }

    @Override
    public void close() {
        playwright.close();
        assertEquals(List.of(), errors);
    }
}

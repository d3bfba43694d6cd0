// Usage: node bench/directus-har.cjs FILE. Records 500 requests of the front end of Directus into a HAR file.
// It needs Playwright in NODE_PATH, chromium-headless-shell, and a new examples/applications/directus at its port.
const playwright = "playwright-core";
const { chromium } = require(playwright);

const origin = "http://localhost:8055";
const wanted = 500;

/** @typedef {any} Page The types of Playwright are not installed with the linters. */

/** Lets the application's router open a page, as a click on a link does.
 * @param {Page} page
 * @param {string} path */
async function open(page, path) {
  await page.evaluate(`document.querySelector("#app").__vue_app__.config.globalProperties.$router.push("${path}")`);
  await page.waitForTimeout(1000);
}

/** Does something, and waits for the write that follows.
 * @param {Page} page
 * @param {() => Promise<void>} action */
async function write(page, action) {
  const isWrite = (/** @type {any} */ response) =>
    response.request().method() !== "GET" && !/\/track\/|\/auth\/refresh/.test(response.url());
  await Promise.all([page.waitForResponse(isWrite), action()]);
  await page.waitForTimeout(1000);
}

/** Clicks the button with an icon in the page's header.
 * @param {Page} page
 * @param {string} icon */
function press(page, icon) {
  return page.locator(`#main-content header button:has([data-icon="${icon}"])`).first().click();
}

/** Names a new object in the open dialog.
 * @param {Page} page
 * @param {string} name */
async function saveDialog(page, name) {
  await page.locator("#dialog-outlet .v-card").last().locator("input").first().fill(name);
  await write(page, () => page.locator("#dialog-outlet button:enabled", { hasText: "Save" }).click());
}

/** Fills in a field of the page's form, and saves it.
 * @param {Page} page
 * @param {string} field
 * @param {string} text */
async function saveField(page, field, text) {
  await page.locator(`[data-field="${field}"] :is(input, textarea)`).first().fill(text);
  await write(page, () => press(page, "check"));
}

/** Deletes the object of a page.
 * @param {Page} page
 * @param {string} path */
async function remove(page, path) {
  await open(page, path);
  await press(page, "delete");
  await write(page, () => page.locator("#dialog-outlet").getByRole("button", { name: "Delete" }).click());
}

/** @param {Page} page */
async function logIn(page) {
  await page.goto(`${origin}/admin/login`);
  await page.getByPlaceholder("Email").fill("admin@example.com");
  await page.getByPlaceholder("Password").fill("correct-horse-7");
  await write(page, () => page.getByRole("button", { name: "Sign In" }).click());
  await page.getByRole("button", { name: "Remind Later" }).click();
}

/** Creates a collection with a field and an item, and changes the item.
 * @param {Page} page
 * @param {string} name */
async function useCollection(page, name) {
  await open(page, "/settings/data-model/+");
  await page.getByPlaceholder("A unique table name").fill(name);
  await page.getByRole("button", { name: "Optional Fields" }).click();
  await write(page, () => page.locator('#dialog-outlet header button:has([data-icon="check"])').click());
  await open(page, `/settings/data-model/${name}/+`);
  await page.getByRole("button", { name: "Input", exact: true }).click();
  await page.getByPlaceholder("A unique column name").fill("title");
  await write(page, () => page.getByRole("button", { name: "Save", exact: true }).click());
  await open(page, `/content/${name}/+`);
  await saveField(page, "title", `First of ${name}`);
  await open(page, `/content/${name}/1`);
  await saveField(page, "title", `Changed in ${name}`);
}

/** Creates a role or a policy, changes it, and deletes it.
 * @param {Page} page
 * @param {string} kind
 * @param {string} name */
async function useAccessRule(page, kind, name) {
  await open(page, `/settings/${kind}/+`);
  await saveDialog(page, name);
  const path = new URL(page.url()).pathname.replace("/admin", "");
  await saveField(page, "description", `About ${name}`);
  await remove(page, path);
}

/** @param {Page} page
 * @param {string} name */
async function useOthers(page, name) {
  await open(page, "/users/+");
  await saveField(page, "email", `${name}@example.com`);
  await open(page, "/insights");
  await press(page, "add");
  await saveDialog(page, name);
  await open(page, "/files");
  await press(page, "create_new_folder");
  await saveDialog(page, name);
  await open(page, "/settings/project");
  await saveField(page, "project_descriptor", name);
  await open(page, "/activity");
}

/** @param {string} path */
async function record(path) {
  const isRecorded = /^http:\/\/localhost:8055\/(?!admin\/assets\/)/;
  const browser = await chromium.launch({ executablePath: "/usr/bin/chromium-headless-shell" });
  const context = await browser.newContext({ reducedMotion: "reduce", recordHar: { path, urlFilter: isRecorded } });
  await context.route((/** @type {URL} */ url) => url.origin !== origin, (/** @type {any} */ route) => route.abort());
  const page = await context.newPage();
  page.setDefaultTimeout(60_000);
  let count = 0;
  page.on("request", (/** @type {any} */ request) => (count += isRecorded.test(request.url()) ? 1 : 0));
  try {
    await logIn(page);
    for (let round = 1; count < wanted; round++) {
      await useCollection(page, `books${round}`);
      await useAccessRule(page, "roles", `role${round}`);
      await useAccessRule(page, "policies", `policy${round}`);
      await useOthers(page, `thing${round}`);
    }
  } finally {
    await context.close();
    await browser.close();
  }
  console.log(`${path} has ${count} requests.`);
}

if (process.argv.length === 3) {
  record(process.argv[2]);
} else {
  console.error("Name the HAR file to write, as in `node bench/directus-har.cjs directus.har`.");
  process.exitCode = 2;
}

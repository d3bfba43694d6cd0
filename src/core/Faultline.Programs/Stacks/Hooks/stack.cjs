// From SIGURG on, prints the application's lines behind each write to a socket. It knows no driver: work that a library
// puts off inherits the lines that have asked for it.
"use strict";
const hooks = require("async_hooks");
const { realpathSync, writeSync } = require("fs");
const { findSourceMap } = require("module");
const { Socket } = require("net");
const { fileURLToPath } = require("url");

/**
 * @typedef {{ file: string, line: number, name: string, scope: string }} Frame
 * @typedef {{ kind: "direct" | "inherited" | "connection" | "unknown", frames: Frame[] }} Origin
 */

const MAX_FRAMES = 12;

/** @type {Origin} */
const UNKNOWN = { kind: "unknown", frames: [] };

/** @type {WeakMap<object, Origin>} The origin of each promise, timer and handle. */
const origins = new WeakMap();

/** @type {WeakMap<object, Origin>} The origin of what each socket has not sent yet. */
const unsent = new WeakMap();

/** @type {string | undefined} The owner of the packages that are the application, if it is installed like a library. */
let application;

/**
 * @param {string} file
 * @returns {string | undefined} The scope of its package, or else its name; nothing outside of node_modules.
 */
function ownerOf(file) {
    return /.*node_modules\/@?([^/]+)/.exec(file)?.[1];
}

/** @param {string} file */
function isOfLibrary(file) {
    const owner = ownerOf(file);
    return owner !== undefined && owner !== application;
}

/** The command of a framework is in a package too, but it loads files of the project. */
function installedApplication() {
    const hasOwnCode = Object.keys(require.cache).some(file => file !== __filename && !ownerOf(file));
    try {
        return hasOwnCode ? undefined : ownerOf(realpathSync(process.argv[1]));
    } catch {
        return undefined;
    }
}

/** @param {string} name A path, or a URL of Node.js or of a bundler. */
function pathOf(name) {
    return name.startsWith("file://") ? fileURLToPath(name) : name.replace(/^[\w-]+:\/\/[^/]*\/(\.\/)?/, "");
}

/**
 * @param {NodeJS.CallSite} site
 * @returns {Frame[]} Its place in the source; none if that is not the application's.
 */
function ownFrame(site) {
    let file = site.getFileName();
    let line = site.getLineNumber();
    if (!file || !line || file === __filename) return [];
    if (!/^(\/|file:)/.test(file) || isOfLibrary(file)) return [];
    const scope = `${file}:${site.getEnclosingLineNumber()}:${site.getEnclosingColumnNumber()}`;
    const map = findSourceMap(file);
    if (map) {
        const entry = map.findEntry(line - 1, (site.getColumnNumber() ?? 1) - 1);
        if (!("originalSource" in entry) || entry.generatedLine !== line - 1) return [];
        if (!entry.originalSource || isOfLibrary(entry.originalSource)) return [];
        file = entry.originalSource;
        line = entry.originalLine + 1;
    }
    return [{ file: pathOf(file), line, name: site.getFunctionName() ?? "", scope }];
}

function callSites() {
    const { stackTraceLimit, prepareStackTrace } = Error;
    Error.stackTraceLimit = 100;
    Error.prepareStackTrace = (_, sites) => sites;
    const sites = /** @type {NodeJS.CallSite[]} */ (/** @type {unknown} */ (new Error().stack));
    Object.assign(Error, { stackTraceLimit, prepareStackTrace });
    return sites;
}

/** @returns {Origin} The lines that run now, and then those that have asked for this work. */
function presentOrigin() {
    const sites = callSites();
    const own = sites.flatMap(ownFrame);
    const earlier = origins.get(hooks.executionAsyncResource()) ?? { kind: "inherited", frames: [] };
    if (own.length === 0) return earlier.kind === "direct" ? { ...earlier, kind: "inherited" } : earlier;

    // A pool hands a connection that is released to whoever waits for one.
    const inLibraries = sites.slice(0, sites.findIndex(site => ownFrame(site).length > 0));
    if (inLibraries.some(site => /release/i.test(site.getFunctionName() ?? ""))) return UNKNOWN;

    // After an await, a function inherits its own earlier line.
    const isCaller = (/** @type {Frame} */ frame) => own.every(other => other.scope !== frame.scope);
    const callers = earlier.kind === "connection" ? [] : earlier.frames.filter(isCaller);
    return { kind: "direct", frames: [...own, ...callers].slice(0, MAX_FRAMES) };
}

/**
 * @param {number} _id
 * @param {string} type
 * @param {number} _trigger
 * @param {object} resource
 */
function init(_id, type, _trigger, resource) {
    // A request has nothing to do with the line that has started the server.
    if (type === "HTTPINCOMINGMESSAGE" || type === "TCPSERVERWRAP") return;
    const origin = presentOrigin();
    const isLasting = ["TCPWRAP", "TLSWRAP", "PIPEWRAP", "HTTPCLIENTREQUEST"].includes(type);
    origins.set(resource, isLasting ? { kind: "connection", frames: origin.frames } : origin);
}

/** @param {Origin} origin */
function fieldsOf(origin) {
    return origin.frames.flatMap(frame => [frame.file, frame.line, frame.name]);
}

/**
 * Lets a method of sockets do something first.
 * @param {string} name
 * @param {(socket: any) => void} before
 */
function precede(name, before) {
    const methods = /** @type {any} */ (Socket.prototype);
    const original = methods[name];
    methods[name] = function (/** @type {unknown[]} */ ...values) {
        before(this);
        return original.apply(this, values);
    };
}

process.once("SIGURG", () => {
    application = installedApplication();
    hooks.createHook({ init }).enable();
    precede("write", socket => {
        const origin = presentOrigin();
        const earlier = unsent.get(socket) ?? origin;
        unsent.set(socket, `${fieldsOf(earlier)}` === `${fieldsOf(origin)}` ? earlier : UNKNOWN);
    });

    // This makes the system call, after any cork and after the connection is open.
    precede("_writeGeneric", socket => {
        if (socket.connecting || !socket.remotePort) return;
        const origin = unsent.get(socket) ?? UNKNOWN;
        unsent.delete(socket);
        const fields = ["faultline-stack", `${socket._handle?.fd} ${origin.kind}`, ...fieldsOf(origin)];
        writeSync(2, `${fields.join("\t")}\n`);
    });
});

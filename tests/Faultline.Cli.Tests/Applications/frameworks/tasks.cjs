// Tasks in Express. Its document is only inside Swagger UI, and says nothing about bodies, so errors must teach them.
const express = require("express");
const swagger = require("swagger-ui-express");

const app = express().use(express.json());
const paths = {};
const tables = { lists: new Map(), tasks: new Map() };
const required = { lists: ["name"], tasks: ["title", "listId", "state"] };

function route(method, path, handle) {
    (paths[path.replace(":id", "{id}")] ??= {})[method] = {};
    app[method](path, (request, response) => {
        const [status, body] = request.get("X-API-Key") === process.env.API_KEY ? handle(request) : [401, {}];
        response.status(status).json(body);
    });
}

function save(name, status, id, body = {}) {
    const missing = required[name].find(key => !body[key]);
    if (missing) return [400, { error: `"${missing}" is required` }];
    if (body.listId && !tables.lists.has(body.listId)) return [404, { error: "no such list" }];
    if (!["open", "done"].includes(body.state ?? "open")) return [400, { error: "state must be one of: open, done" }];
    tables[name].set(id, { ...body, id });
    return [status, tables[name].get(id)];
}

for (const [name, rows] of Object.entries(tables)) {
    const ifKnown = handle => ({ params: { id }, body }) => (rows.has(id) ? handle(id, body) : [404, {}]);
    route("get", `/${name}`, () => [200, { data: [...rows.values()] }]);
    route("post", `/${name}`, ({ body }) => save(name, 201, require("node:crypto").randomUUID(), body));
    route("get", `/${name}/:id`, ifKnown(id => [200, rows.get(id)]));
    route("put", `/${name}/:id`, ifKnown((id, body) => save(name, 200, id, body)));
    route("delete", `/${name}/:id`, ifKnown(id => [200, { deleted: rows.delete(id) }]));
}

app.use("/api-docs", swagger.serve, swagger.setup({ openapi: "3.0.0", paths }));
app.listen(8000);

using System.Text.RegularExpressions;
using Faultline.Model.Randomness;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Entering;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Apis;
using Faultline.Workbench.Workloads.Sources.Files;
using Faultline.Workbench.Workloads.Sources.Forms;
using Faultline.Workbench.Workloads.Sources.GraphQl;
using Faultline.Workbench.Workloads.Sources.JavaScript;
using Faultline.Workbench.Workloads.Sources.OpenApi;
using Faultline.Workbench.Workloads.Sources.Recording;

namespace Faultline.Workbench.Tests.Requests;

/// <summary>No text that an application sends makes a reader throw, or overflows the stack.</summary>
public sealed class ForeignTextTests
{
    private const int Cases = 100, Depth = 5_000;

    private const string Script = """
        import a, { b as c } from "./client.js"; import * as all from "/all.js";
        const api = a.create({ baseURL: import.meta.env.API ?? "/v2/" }), o = { n: +x, [k]: 1, get g() {}, ...r };
        class Shop extends Base { static #root = "/items"; async *list(q = {}) { yield await fetch(`/a/${q}/b`); } }
        function start() { for (const [k, v] of m) api?.post("/lists/" + k, { title, tags: [{ rank: 1n }] }); }
        $.ajax({ url: "".concat(t, "/votes"), type: "post", data: JSON.stringify(o) }); label: /a[/]/gu.test(x);
        export { start, o as options }; export default async () => import("./later.js"); export * as e from "./e.js";
        """;

    private const string JsonDocument = """
        { "swagger": "2.0", "basePath": "/v1", "securityDefinitions": { "k": { "type": "apiKey", "in": "header" } },
          "definitions": { "Item": { "type": "object", "required": ["code"], "properties": {
            "code": { "type": "string", "pattern": "^[A-Z]{2}-\\d+$", "minLength": 2, "maxLength": 9 },
            "parts": { "type": "array", "minItems": 1, "items": { "$ref": "#/definitions/Item" } },
            "price": { "type": "number", "minimum": 1, "multipleOf": 0.5, "example": 3 } } } },
          "paths": { "/items/{id}": { "parameters": [{ "name": "id", "in": "path", "required": true }], "put": {
            "parameters": [{ "name": "body", "in": "body", "schema": { "$ref": "#/definitions/Item" } },
              { "name": "mode", "in": "query", "required": true, "type": "string", "enum": ["a", "b"] }] } } } }
        """;

    private const string YamlDocument = """
        openapi: 3.1.0
        servers: [{ url: "https://{host}/v2", variables: { host: { default: shop } } }]
        components:
          schemas:
            Base: &base { type: object, required: [name], properties: { name: { type: [string, "null"] } } }
            Order:
              <<: *base
              allOf: [{ $ref: "#/components/schemas/Base" }]
              oneOf: [{ properties: { kind: { const: a }, file: { format: binary }, n: { exclusiveMaximum: 9 } } }]
        paths:
          /orders:
            post:
              parameters: [{ name: Idempotency-Key, in: header, example: 1, schema: { type: array } }]
              requestBody:
                content:
                  application/json: { schema: { $ref: "#/components/schemas/Order" }, examples: { a: { value: [1] } } }
        """;

    private const string Html = """
        <!doctype html><title>Shop</title><meta name="csrf-token" content="a1"><script src="/app.js"></script>
        <p class="error">Wrong <b>name</b></p><a href="/items/7?action=edit&title=A" data-method="delete">x</a>
        <form method="post" action="/items/3f2a9c1d4e5b6a7c8d9e" enctype="multipart/form-data">
        <input type="hidden" name="csrf" value="9f8e7d6c5b4a39281706"><input type="hidden" name="_method" value="put">
        <input name="title" required><input type="password" name="pw"><input type="file" name="f" accept=".png">
        <select name="kind"><option disabled>-<option value="a" selected>A</select><textarea name="body">t</textarea>
        <button name="action" value="add">Add</button></form><button hx-post="http://app/likes">+</button>
        <table><tr><td>1<td><time>12:30</time></table><template><svg><foreignObject></svg></template>
        """;

    private const string JsonBody = """
        { "ok": true, "token": "abc", "next": "/items?page=2", "items": [
          { "id": "3f2a9c1d4e5b6a7c", "name": "fl100001", "tags": ["a", 1, null], "at": "2037-02-03T10:00:00Z" },
          { "id": 7, "owner": { "userId": 1.5e3, "3f2a9c1d4e5b6a7c": [[{ "a'b": "\u00e9" }]] } }] }
        """;

    private const string Error = """
        { "errors": [{ "loc": ["body", "user_id"], "msg": "field 'title' is required", "input": { "a": 1 } }],
          "message": "kind must be one of: 'a', 'b'; name and email are required; model fl100007 not found" }
        """;

    private const string Request = """{ "query": "mutation Buy($n: Int) {\n a: buy(n: $n) }", "id": "a%2F+b" }""";

    private static readonly string[] Pieces =
    [
        "", "\"\"", "null", "[]", "{}", "[,]", "-1", "9e999", "99999999999999999999", "\"", "'", "`", "\\", "\\ud800",
        "\ud800", "\0", "\n", "\t", "\uFEFF", "é", "%", "%zz", "{{", "}}", "{{ }}", "${", "<", "</", "&#xD800;", "(",
        "*", "&", ":", "?", "#", "/", "//", "\"//\"", "\"http://[\"", "\"/{\"", "\"[\"", "\"a b\"", "<frameset>",
    ];

    [Fact]
    public void A_damaged_script_is_read() => Fuzz(Script, static text => _ = new PageScript(text));

    [Theory]
    [InlineData(JsonDocument)]
    [InlineData(YamlDocument)]
    public void A_damaged_document_gives_requests(string sample) => Fuzz(sample, ReadDocument);

    [Theory]
    [InlineData(GraphQlTests.Schema)]
    [InlineData(GraphQlTests.Introspection)]
    public void A_damaged_schema_gives_requests(string sample) => Fuzz(sample, static text =>
    {
        var types = GraphTypes.OfIntrospection(text) ?? new GraphTypes();
        if (Record.Exception(() => types.Read(text)) is not (null or FormatException) and var error) throw error;
        MakeRequests(new GraphOperations(types, "/graphql").All());
        MakeRequests(ScriptedOperations.In([text], "/graphql"));
    });

    [Fact]
    public void A_damaged_mail_is_read() => Fuzz(
        "Content-Transfer-Encoding: base64\n\nYQ==\n--b1\n"
            + "Content-Transfer-Encoding: quoted-printable\n\nhttp://a/b=3D%41",
        static text => _ = new MailText(text).Tokens.Count());

    [Fact]
    public void A_damaged_file_of_an_editor_is_read() => Fuzz(DialectTests.Http, static text =>
        HttpFile.Parse(HttpFileWriter.Write(HttpFile.Parse(text, new RequestFolder("/none/a.http", new())))));

    [Fact]
    public void A_damaged_page_is_read() => Fuzz(Html, ReadPage);

    [Theory]
    [InlineData(JsonBody)]
    [InlineData(Error)]
    public void A_damaged_response_is_read(string sample) => Fuzz(sample, static text => ReadResponse(text, "json"));

    [Fact]
    public void A_damaged_request_of_a_program_is_read() => Fuzz(Request, static text =>
    {
        var step = new Step("a", "POST", "http://app/api") { Body = text };
        SharedRoutes.TellApart([step, step with { Body = Request }]);
        var exchange = new SeenExchange("POST", "/charges", text, text, new Reply(201, text));
        var call = new MadeCall(new(default, default, "POST /charges"), "", default) { Http = exchange };
        _ = OutsideEffects.In([call], static _ => new(ViewKind.Outside, "stub")).Count();
        _ = FormBody.ValuesIn(text).Count();
    });

    [Theory]
    [InlineData("a = ", "[", "]")]
    [InlineData("a = ", "`${", "}`")]
    [InlineData("", "a => ", "")]
    [InlineData("", "{", "}")]
    [InlineData("", "if (a) ", "")]
    [InlineData("a", ".b()", "")]
    [InlineData("a = /", "(", ")")]
    [InlineData("let ", "[", "]")]
    public void A_deep_script_is_read(string start, string open, string close) =>
        OnSmallStack(() => _ = new PageScript(start + Nest(open, "x", close) + (start.EndsWith('/') ? "/" : " = 1")));

    [Theory]
    [InlineData("{ \"openapi\": \"3.0.0\", \"paths\": ", "[", "]")]
    [InlineData("openapi: 3.0.0\npaths: ", "{ a: ", "}")]
    [InlineData("openapi: 3.0.0\npaths:\n  ", "- ", "")]
    public void A_deep_document_is_refused(string start, string open, string close) => OnSmallStack(
        () => Assert.Contains("deep", Assert.Single(ApiDocument.Parse(start + Nest(open, "1", close, 500))!.Skipped)));

    [Fact]
    public void Aliases_cannot_make_a_document_deep()
    {
        var levels = Enumerable.Range(0, 100).Select(static n => $"a{n + 1}: &a{n + 1} {Nest("[", $"*a{n}", "]", 90)}");
        var text = $"openapi: 3.0.0\npaths: {{}}\n{string.Join('\n', levels)}";

        OnSmallStack(() => Assert.Contains("deep", Assert.Single(ApiDocument.Parse(text)!.Skipped)));
    }

    [Theory]
    [InlineData("a", "#/components/schemas/a")]
    [InlineData("a/b", "#/components/schemas/a~1b")]
    [InlineData("a b", "#/components/schemas/a%20b")]
    [InlineData("a", "a")]
    [InlineData("a", "#/definitions/a")]
    [InlineData("a", "#/components/parameters/a")]
    [InlineData("a", "#/components/schemas/list/allOf/0")]
    [InlineData("a", "http://document.invalid/#/components/schemas/a")]
    public void A_reference_to_itself_has_an_end(string name, string reference)
    {
        var loop = $$"""{ $ref: "{{reference}}" }""";
        foreach (var version in (string[])["3.0.0", "3.1.0"])
        {
            OnSmallStack(() => ReadDocument($$"""
                openapi: {{version}}
                components:
                  schemas: { "{{name}}": {{loop}}, list: { allOf: [{{loop}}] } }
                  parameters: { "{{name}}": {{loop}} }
                  requestBodies: { "{{name}}": {{loop}} }
                paths:
                  /a: { post: { requestBody: { content: { application/json: { schema: {{loop}} } } } } }
                  /b: { post: { requestBody: {{loop}}, parameters: [{{loop}}] } }
                  /c: { post: { parameters: [{ name: a, in: query, required: true, schema: {{loop}} }] } }
                """));
        }
    }

    /// <summary>A parser that reads all of it needs an hour.</summary>
    [Fact]
    public void A_page_of_nothing_but_open_elements_is_given_up() =>
        Assert.Empty(new Page(Nest("<div>", "", "", 200_000)).Document.Body!.Children);

    [Theory]
    [InlineData("<span>", "</span>")]
    [InlineData("<table><td>", "")]
    [InlineData("<template>", "")]
    [InlineData("<svg><g>", "")]
    public void A_deep_page_is_read(string open, string close) =>
        OnSmallStack(() => ReadPage(Nest(open, "<form method=post><input name=a>", close, 2_000)));

    [Theory]
    [InlineData(60)]
    [InlineData(Depth)]
    public void A_deep_response_is_read(int depth) =>
        OnSmallStack(() => ReadResponse(Nest("{\"a\":", "1", "}", depth), "json"));

    private static string Nest(string open, string core, string close, int depth = Depth) =>
        string.Concat(Enumerable.Repeat(open, depth)) + core + string.Concat(Enumerable.Repeat(close, depth));

    /// <summary>On a small stack, a short text shows what a long one would do on an ordinary stack.</summary>
    private static void OnSmallStack(Action read)
    {
        Exception? error = null;
        var thread = new Thread(() => error = Record.Exception(read), maxStackSize: 256 << 10);
        thread.Start();
        thread.Join();
        Assert.Null(error);
    }

    /// <summary>Replaces some words of a sample with others, or with awkward pieces, and may cut its end off.</summary>
    private static void Fuzz(string sample, Action<string> read)
    {
        var original = Regex.Split(sample, """("[^"]*"|\w+)""");
        for (var seed = Seeds.First; seed < Seeds.First + Cases; seed++)
        {
            var random = new Prng(seed);
            var words = original.ToArray();
            for (var edits = random.Below(4); edits >= 0; edits--)
                words[random.Below(words.Length)] = random.Pick(random.Below(2) == 0 ? Pieces : original);
            var text = string.Concat(words.Take(random.Below(8) == 0 ? random.Below(words.Length) : words.Length));

            var error = Record.Exception(() => read(text));

            Assert.True(error is null, $"seed {seed}: {error}\n{text}");
        }
    }

    private static void ReadDocument(string text) => MakeRequests(ApiDocument.Parse(text));

    private static void MakeRequests(ApiDocument? document)
    {
        foreach (var operation in OperationGraph.Order(document?.Operations ?? []))
        {
            var attempt = new Attempt();
            do
            {
                var maker = new RequestMaker(operation, new("/a", "/a"), attempt, new(), new());
                Use(maker.Complete(new Step("a", operation.Method, "http://app" + operation.Route)));
            }
            while (attempt.Advance());
        }
    }

    private static void ReadPage(string text)
    {
        var reply = ReadResponse(text, "text/html");
        var html = new Page(text);
        _ = Site.AsksForLogin(reply) | SiteMap.HasFrontEnd(html, reply);
        foreach (var form in WebForm.In(new SitePage(new Step("page", "GET", reply.Url), reply, null), html))
        {
            _ = ExperimentKind.Slug(form.Operation);
            for (var style = 0; style < WebForm.Styles; style++)
                _ = FormBody.UrlEncoded(form.FieldsFor(style, new()).Select(static one => (one.Name, one.Value)));
        }
    }

    private static Reply ReadResponse(string text, string type)
    {
        var reply = new Reply(200, text) { Head = $"Content-Type: {type}\nLocation: /a/1\n", Url = "http://app/" };
        var sent = new SentStep(new Step("list", "GET", "http://app/items"), null, reply, []);
        _ = Page.Describe(reply);
        _ = KnownObjects.TypedIn(sent).Count + Page.StatusOf(reply);
        _ = RecordedTest.ContentOf(reply);
        _ = SessionTokens.InBody(sent).Count();
        new KnownObjects().AddListed(sent, "/items");
        var refusal = sent with { Reply = reply with { Status = 422 } };
        new Attempt().Learn(refusal, [("title", null), ("kind", "fl100007")], isGuessed: true);
        foreach (var leaf in JsonText.Leaves(text))
        {
            _ = JsonText.Find(text, leaf.Path);
            if (Site.TargetOf(leaf.Value, reply) is { } target) _ = SiteMap.RouteOf(target);
        }

        var view = new DataView(reply.IsHtml ? ViewKind.Page : ViewKind.Read, "GET /items");
        var data = new Observation([.. DataRecords.Of(view, reply)]);
        var never = new Observation([.. DataRecords.Of(view, reply with { Body = JsonBody })]);
        var verdict = DataJudge.Of(never, data, data, null).Judge(data, [new SerialRun([], [], never)]);
        foreach (var change in verdict.Visible) _ = change.ToString();
        return reply;
    }

    private static void Use(Step step) => _ = (step.Key, step.Sources.Count(), step.Objects.Count());
}

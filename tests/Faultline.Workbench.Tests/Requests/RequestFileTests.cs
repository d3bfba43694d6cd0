using System.Text.RegularExpressions;
using Faultline.Model.Randomness;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sources.Apis;
using Faultline.Workbench.Workloads.Sources.Files;
using Faultline.Workbench.Workloads.Sources.GraphQl;
using Faultline.Workbench.Workloads.Sources.OpenApi;
using Faultline.Workbench.Workloads.Sources.Recording;

namespace Faultline.Workbench.Tests.Requests;

public sealed class RequestFileTests : IDisposable
{
    private const string Http = """
        @host = http://localhost:8080
        @key = {{$guid}}

        // Logs in.
        # @name login
        POST {{host}}/login HTTP/1.1
        Content-Type: application/x-www-form-urlencoded

        user=ann
        &remember=1

        > {% client.global.set("token", response.body.data.token); %}

        ### Search
        GET {{ host }}/items
            ?page=2
        # X-Old: no
        Authorization: Bearer {{token}}

        ###
        # @alone
        # @delay 1.5s
        put /items/{{key}}
        Host: api:81

        { "a": { "b": 1 }}
        ###
        WEBSOCKET ws://localhost/chat
        ###
        GET {{elsewhere}}/x
        """;

    private const string Har = """
        { "log": { "entries": [
          { "request": { "method": "GET", "url": "http://localhost/app.js" }, "response": { "status": 200 } },
          { "request": { "method": "GET", "url": "http://localhost/new",
              "headers": [{ "name": ":path", "value": "/" }] },
            "response": { "status": 200, "headers": [{ "name": "set-cookie", "value": "sid=1" }], "content":
              { "mimeType": "text/html", "text": "<form><input type=hidden name=csrf value='k3+9d8f7a6'></form>" } } },
          { "request": { "method": "POST", "url": "http://localhost/notes",
              "headers": [{ "name": "Cookie", "value": "sid=1" }],
              "postData": { "params": [{ "name": "csrf", "value": "k3+9d8f7a6" }, { "name": "size", "value": "7" }] } },
            "response": { "status": 302, "headers": [{ "name": "Location", "value": "/notes/7" }] } },
          { "request": { "method": "GET", "url": "http://localhost/notes/7?page=7" }, "response": { "status": 200 } }
        ] } }
        """;

    private const string Yaml = """
        swagger: 2.0
        basePath: /v1
        definitions:
          Loop: { $ref: '#/definitions/Loop' }
          Tree:
            required: [children, code]
            allOf: [{ $ref: '#/definitions/Tree' }]
            properties:
              code: { type: string, pattern: '^[A-Z]{2}-\d{3}$' }
              children: { type: array, minItems: 99, items: { $ref: '#/definitions/Tree' } }
        paths:
          /trees: &trees
            post: { parameters: [{ in: body, name: b, schema: { $ref: '#/definitions/Tree' } }] }
          /bushes: { <<: *trees }
          /loops: { put: { parameters: [{ in: body, name: b, schema: { $ref: '#/definitions/Loop' } }] } }
          /lost: { put: { parameters: [{ in: body, name: b, schema: { $ref: 'other.yaml#/Lost' } }] } }
          /odd: { get: 3 }
        """;

    private const string Json = """
        { "openapi": "3.1.0", "servers": [{ "url": "https://api.example.com/v2/" }], "paths": { "/orders": { "post": {
          "parameters": [{ "in": "header", "name": "Idempotency-Key" }],
          "requestBody": { "content": { "application/json": { "schema": { "required": ["count", "kind", "due"],
            "properties": { "count": { "type": ["integer", "string"], "exclusiveMaximum": 4 }, "kind": { "const": "a" },
              "due": { "anyOf": [{ "type": "null" }, { "type": "string", "format": "date" }] },
              "id": { "readOnly": true }, } } } } } } } } }
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("faultline-requests-");

    [Theory]
    [InlineData("", "\n")]
    [InlineData("\uFEFF", "\r\n")]
    public void An_http_file_is_read_as_editors_read_it(string mark, string lineEnd)
    {
        var requests = Read(mark + Http.ReplaceLineEndings(lineEnd)).Requests;

        string[] expected =
        [
            "POST http://localhost:8080/login application/x-www-form-urlencoded user=ann&remember=1",
            "GET http://localhost:8080/items?page=2 Bearer {{login.response.body.$.data.token}}",
            """PUT http://api:81/items/{{key}} api:81 { "a": { "b": 1 }}""",
        ];
        Assert.Equal(expected, LinesOf(requests));
        Assert.Equal(["line 28 is no HTTP request", "line 30 needs `elsewhere`, which has no value"], requests.Skipped);
        Assert.Equal(
            HttpFileWriter.Write(requests), HttpFileWriter.Write(HttpFile.Parse(HttpFileWriter.Write(requests))));
        Assert.True(requests.Steps[2] is { IsAlone: true, Delay.TotalSeconds: 1.5 });
    }

    [Fact]
    public void A_body_cannot_become_a_request_or_read_a_file()
    {
        const string body = "# Title\n###\nDELETE http://app/all\n< /etc/passwd\n@a = b";

        var text = HttpFileWriter.Write(new([new Step("a", "POST", "http://app/") { Body = body }]));

        Assert.Equal(body, Assert.Single(Read(text).Requests.Steps).Body.Replace("{{$empty}}", ""));
    }

    [Fact]
    public void A_HAR_file_takes_tokens_and_ids_from_earlier_responses()
    {
        string[] expected =
        [
            "GET http://localhost/new",
            "POST http://localhost/notes csrf={{har1.response.body.(//form)[1]//input[@name='csrf']/@value}}&size=7",
            "GET http://localhost/notes/{{har2.response.location.2}}?page=7",
        ];
        Assert.Equal(expected, LinesOf(Read(Har).Requests));
    }

    [Fact]
    public void Two_passes_tell_ids_from_constants_and_from_random_values()
    {
        var requests = new Recorder("t").Read(Pass(id: 2, "a81f3c"), Pass(id: 1, "77be01"));

        string[] expected =
        [
            """POST http://app/products {"name":"lamp-{{tValue1}}"}""",
            """POST http://app/orders {"productId":{{t1.response.body.$.id}},"quantity":2}""",
            "PUT http://app/products/{{t1.response.body.$.id}}",
            "GET http://app/products/{{t1.response.body.$.id}}?name=lamp-{{tValue1}}",
        ];
        Assert.Equal(expected, LinesOf(requests));

        static IEnumerable<RecordedRequest> Pass(int id, string random) => new[]
        {
            ("POST", "/products", $$"""{"name":"lamp-{{random}}"}"""),
            ("POST", "/orders", $$"""{"productId":{{id}},"quantity":2}"""),
            ("PUT", $"/products/{id}", ""), ("GET", $"/products/{id}?name=lamp-{random}", ""),
        }.Select(one => new RecordedRequest(
            "http://app", new(one.Item1, one.Item2, "", one.Item3, new(200, $"{{\"id\":{id}}}")), default));
    }

    [Fact]
    public void An_invalid_and_cyclic_document_gives_the_operations_that_can_be_read()
    {
        var document = DocumentOf(Read(Yaml))!;

        Assert.Equal("/v1", document.BasePath);
        Assert.Equal(["POST /trees", "POST /bushes", "PUT /loops"], document.Operations.Select(static one => one.Name));
        Assert.Equal(["PUT /lost", "GET /odd"], document.Skipped.Select(static reason => reason.Split('`')[1]));
        var body = RequestFor(document.Operations[0]).Body;
        Assert.Matches(@"^[A-Z]{2}-\d{3}$", JsonText.Find(body, "$.children[0].code")!.Value.Text());
        Assert.InRange(body.Length, 0, 20_000);
    }

    [Fact]
    public void A_request_keeps_the_limits_of_its_schema()
    {
        var document = DocumentOf(Read(Json))!;

        var step = RequestFor(Assert.Single(document.Operations));

        Assert.Equal(("/v2", """{ "count": 3, "kind": "a", "due": "2037-02-07" }"""), (document.BasePath, step.Body));
        Assert.NotNull(step["Idempotency-Key"]);
    }

    [Fact]
    public void Large_and_exploding_files_stay_within_their_limits()
    {
        var paths = Enumerable.Range(0, 6_000).Select(static number => $"  /a{number}: {{ get: {{}} }}\n");
        var doubling = Enumerable.Range(0, 60).ToList();
        var aliases = doubling.Select(static n => $"a{n + 1}: &a{n + 1} [*a{n}, *a{n}]\n");
        var variables = doubling.Select(
            static n => $"@a{n} = {string.Concat(Enumerable.Repeat(Expressions.Of($"a{n + 1}"), 3))}\n");

        Assert.Equal(
            ApiDocument.MaxOperations,
            DocumentOf(Read($"openapi: 3.0.0\npaths:\n{string.Concat(paths)}"))!.Operations.Count);
        Assert.Throws<BadInputException>(() => Read($"openapi: 3.0.0\n{string.Concat(aliases)}"));
        Assert.Throws<BadInputException>(() => Read(string.Concat(variables) + "GET http://app/{{a0}}"));
    }

    [Theory]
    [InlineData(Http)]
    [InlineData(Har)]
    [InlineData(Yaml)]
    [InlineData(Json)]
    public void A_damaged_file_is_read_or_refused_in_one_line(string sample)
    {
        string[] pieces =
            ["{{", "}}", "\n", "###", "\"", "null", "[]", "{}", "-1", "\\ud800", "%", ":", "/", "$", "9e999"];
        for (var seed = 0UL; seed < 250; seed++)
        {
            var random = new Prng(seed);
            var words = Regex.Split(sample, """("[^"]*"|[\w./]+)""");
            for (var edits = random.Below(3); edits >= 0; edits--)
                words[random.Below(words.Length)] = random.Pick(random.Below(2) == 0 ? pieces : words);

            var error = Record.Exception(() =>
            {
                var given = Read(string.Concat(words));
                HttpFile.Parse(HttpFileWriter.Write(given.Requests));
                DocumentOf(given)?.Operations.ForEach(static operation => RequestFor(operation));
            });
            Assert.True(
                error is null || (error is BadInputException && !error.Message.Contains('\n')), $"{seed}: {error}");
        }
    }

    /// <summary>Public files are not committed, so <c>FAULTLINE_REQUEST_FILES</c> names a directory of them.</summary>
    [Fact(Explicit = true)]
    public void Each_public_file_gives_requests_or_one_sentence()
    {
        var folder = Environment.GetEnvironmentVariable("FAULTLINE_REQUEST_FILES");
        Inapplicable.When(folder is null, "FAULTLINE_REQUEST_FILES is not set");
        var output = TestContext.Current.TestOutputHelper!;

        Assert.All(Directory.GetFiles(folder).Order(), path =>
        {
            try
            {
                var given = GivenRequests.Read([path], []);
                var document = given.Schemas is [var schema]
                    ? new GraphOperations(schema.Types, "/").All()
                    : DocumentOf(given);
                var steps = document?.Operations.ConvertAll(RequestFor) ?? given.Requests.Steps;
                var skipped = document?.Skipped ?? given.Requests.Skipped;
                output.WriteLine($"read {path}: {steps.Count} requests. {string.Join("; ", skipped)}");
                Assert.NotEmpty(steps);
            }
            catch (BadInputException refusal)
            {
                output.WriteLine($"refused {refusal.Message}");
                Assert.Contains(path, refusal.Message);
            }
        });
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static IEnumerable<string> LinesOf(RequestList requests) =>
        requests.Steps.Select(static step => $"{step.Method} {string.Join(' ', step.Texts)}".TrimEnd());

    private static ApiDocument? DocumentOf(GivenRequests given) => given.Documents.FirstOrDefault().Document;

    private static Step RequestFor(ApiOperation operation) =>
        new RequestMaker(operation, new("", ""), new(), new(), new()).Complete(new Step("a", operation.Method, ""));

    private GivenRequests Read(string text)
    {
        var path = Path.Combine(_folder.FullName, "requests");
        File.WriteAllText(path, text);
        return GivenRequests.Read([path], [], new());
    }
}

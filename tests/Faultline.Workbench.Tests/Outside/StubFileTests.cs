using Faultline.Programs.Outside;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Tests.Programs;

namespace Faultline.Workbench.Tests.Outside;

public sealed class StubFileTests : IDisposable
{
    private const string Document = """
        openapi: 3.0.3
        info: { title: Bank, version: 1.0 }
        servers: [{ url: 'https://a.test/{version}', variables: { version: { default: v2 } } }]
        paths:
          /pay/{id}:
            post:
              responses:
                400: { description: bad }
                201:
                  description: made
                  content: { application/json: { schema: { $ref: '#/components/schemas/Payment' } } }
          /pay/all:
            post: { responses: { default: { description: a, content: { application/json: { example: [7, null] } } } } }
        components:
          schemas:
            Payment:
              allOf:
                - { type: object, properties: { id: { type: integer }, state: { type: string, enum: [paid, open] } } }
                - properties: { parts: { type: array, items: { $ref: '#/components/schemas/Payment' } } }
        """;

    private const string Responses = """
        a.test: { responses: {
          POST / Action=Send: { body: sent },
          'GET /a/{name}': { status: 202, json: { n: {id}, s: 'x{id}', z: '1', b: true, e: null } },
          '* /b/*': { status: 204 } } }
        """;

    private readonly ClusterFile _file = new();
    private readonly OutsideWorld _world = new();

    [Theory]
    [InlineData("GET /a/7?x=/", """202 {"n":1,"s":"x1","z":"1","b":true,"e":null}""")]
    [InlineData("GET /a/7/8", "404")]
    [InlineData("PUT /a/7", "404")]
    [InlineData("PUT /b/7/8", "204")]
    [InlineData("POST /?Action=Send", "200 sent")]
    [InlineData("POST /?Action=List", "404")]
    public void A_request_gets_the_response_that_matches(string request, string response) =>
        Assert.StartsWith(response, Ask(Read(Responses), request));

    [Theory]
    [InlineData("POST /v2/pay/7", """201 {"id":1,"state":"paid","parts":[{"id":1,"state":"paid","parts":[]}]}""")]
    [InlineData("POST /v2/pay/all", "200 [7,null]")]
    [InlineData("POST /pay/7", "404")]
    public void An_operation_of_OpenAPI_responds_with_its_example_or_its_schema(string request, string response) =>
        Assert.StartsWith(response, Ask(ReadApi(Document), request));

    [Fact]
    public void A_repeated_key_gets_the_first_response_and_has_no_effect()
    {
        var stub = Read("a.test: { responses: { POST /: { body: '{id}' } } }");

        Assert.Equal("200 1", Ask(stub, "POST /", key: "a"));
        Assert.Equal("200 1", Ask(stub, "POST /", key: "a"));
        Assert.StartsWith("422", Ask(stub, "POST /?more", key: "a"));
        Assert.Equal("200 4", Ask(stub, "POST /", key: "b"));
        Assert.Equal(["200 5", "200 6"], [Ask(stub, "POST /"), Ask(stub, "POST /")]);
        Assert.Equal([false, true, true, false, false, false], _world.Requests.Select(static seen => seen.IsRepeat));
    }

    [Theory]
    [InlineData("db: {}", "would shadow db")]
    [InlineData("Mock.test: {}", "would shadow db")]
    [InlineData("'https://a.test': {}", "write a host name")]
    [InlineData("10.1.2.3: {}", "write a host name")]
    [InlineData("a.test: mail", "`mail: true`")]
    [InlineData("a.test: { mail: true, responses: {} }", "remove `responses`")]
    [InlineData("a.test: { ports: [0] }", "a port cannot be")]
    [InlineData("a.test: { openapi: none.yaml }", "there is no file")]
    [InlineData("a.test: { openapi: 'https://a.test/api' }", "the path of a file")]
    [InlineData("a.test: { responses: { /a: {} } }", "a method and a path")]
    [InlineData("a.test: { responses: { GET /: { status: 99 } } }", "from 200 to 599")]
    [InlineData("a.test: { responses: { GET /: { headers: { A: \"1\\n2\" } } } }", "no valid header")]
    public void An_invalid_stub_is_refused_with_its_line(string stub, string words) =>
        Assert.Matches($"compose.yaml, line 2, .*{words}", Assert.Throws<BadInputException>(() => Read(stub)).Message);

    [Theory]
    [InlineData("3.0.3", "9", 1)]
    [InlineData("    Payment:", "    Other:", 7)]
    [InlineData("'#/components", "'other.yaml#/components", 7)]
    [InlineData("{ description: bad }", "[bad]", 8)]
    [InlineData("description: made", "description: ]", 10)]
    public void An_invalid_document_is_refused_with_its_line(string part, string wrong, int line)
    {
        var document = Document.Replace(part, wrong, StringComparison.Ordinal);

        Assert.Contains($"api.yaml, line {line},", Assert.Throws<BadInputException>(() => ReadApi(document)).Message);
    }

    [Fact]
    public void A_damaged_file_is_read_or_refused()
    {
        var errors = Wire.Mutations(Responses, 500).Select(text => Record.Exception(() => Read(text)))
            .Concat(Wire.Mutations(Document, 300).Select(text => Record.Exception(() => ReadApi(text))));

        Assert.All(errors.OfType<Exception>(), static error => Assert.IsType<BadInputException>(error));
    }

    public void Dispose() => _file.Dispose();

    private string Ask(Stub stub, string line, string key = "")
    {
        var response = _world.Respond(default, stub, Wire.Request(line, $"Idempotency-Key: {key}"));
        return $"{response.Status} {response.Body}";
    }

    private Stub ReadApi(string document)
    {
        _file.Write("api.yaml", document);
        return Read("a.test: { openapi: api.yaml }");
    }

    private Stub Read(string stub)
    {
        var path = _file.Write("compose.yaml", $$"""
            services: { db: { image: x, networks: { default: { aliases: [mock.test] } } } }
            x-faultline: { stubs: { {{stub}} } }
            """);
        return ClusterReader.Read(ClusterReader.Open(path, ""), new Dictionary<string, string>()).Spec.Nodes[^1].Stub!;
    }
}

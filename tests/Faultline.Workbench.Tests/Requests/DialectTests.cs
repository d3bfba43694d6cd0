using Faultline.Model.Randomness;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Apis;
using Faultline.Workbench.Workloads.Sources.Files;

namespace Faultline.Workbench.Tests.Requests;

/// <summary>A file is sent as its editor would send it, or its line is named.</summary>
public sealed class DialectTests : IDisposable
{
    internal const string Http = """
        @who = Zoë & Co
        # @name login
        POST http://app/login

        {"user": "ann"}

        > {%
          const body = response.body, token = body.data["access-token"];
          client.test("ok", () => { client.global.set("bearer", `Bearer ${token}`); });
          client.global.set("first", jsonPath(response.body, "$.items[0].id"));
          client.global.set("hashed", sha256(token));
        %}
        ###
        < {% request.variables.set("own", "x") %}
        PURGE http://app/a?who={{%who}}&own={{own}}&user={{login.request.body.$.user}}&id={{first}}
        Authorization: {{bearer}}
        ###
        GRAPHQL http://app/graphql

        query { notes(tag: "a") { id } }

        { "n": 1 }
        ###
        POST http://app/graphql
        X-REQUEST-TYPE: GraphQL

        mutation { like }
        ###
        curl -sS -X PUT 'http://app/b' \
          -H "X-Note: a \"b\"" -d a=1 -d b=2
        ###
        GET http://app/{{hashed}}
        ###
        GET http://app/{{$random.beer.name}}
        ###
        GET http://app/{{login.response.body.$.items[?(@.a)].id}}
        ###
        curl -F file=@a.png http://app/c
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("faultline-dialects-");

    [Fact]
    public void The_forms_of_three_editors_are_read_or_named()
    {
        var requests = Read(Write("a.http", Http)).Requests;

        string[] expected =
        [
            "PURGE http://app/a?who=Zo%C3%AB%20%26%20Co&own=x&user=ann&id={{login.response.body.$.items[0].id}} "
                + "Bearer {{login.response.body.$.data.access-token}}",
            """POST http://app/graphql application/json { "query": "query { notes(tag: \"a\") { id } }", """
                + "\"variables\": { \"n\": 1 } }",
            """POST http://app/graphql application/json { "query": "mutation { like }" }""",
            """PUT http://app/b application/x-www-form-urlencoded a "b" a=1&b=2""",
        ];
        Assert.Equal(expected, requests.Steps.Skip(1).Select(LineOf));
        Assert.Equal(["32", "34", "36", "38"], requests.Skipped.Select(static reason => reason.Split(' ')[1]));
    }

    [Theory]
    [InlineData("$datetime iso8601 3 d", "2030-01-05T03:04:05Z")]
    [InlineData("$timestamp -3 h", "1893542645")]
    [InlineData("$datetime rfc1123", "Wed, 02 Jan 2030 03:04:05 GMT")]
    [InlineData("$datetime 'YYYY-MM-DD' 1 y", "2031-01-02")]
    [InlineData("$localDatetime \"dd.MM.yyyy HH:mm\"", "02.01.2030 03:04")]
    [InlineData("$datetime iso8601 99999999 y", null)]
    [InlineData("$datetime tomorrow", null)]
    public void A_date_has_its_format_and_its_offset(string expression, string? expected) => Assert.Equal(
        expected, DynamicValues.Of(expression, new Prng(1), new DateTimeOffset(2030, 1, 2, 3, 4, 5, default)));

    [Fact]
    public void A_variable_comes_from_a_local_environment_or_from_the_settings_of_the_editor()
    {
        Write("http-client.env.json", """{ "$shared": { "a": 1, "b": 1 }, "prod": { "b": 2 }, "dev": { "b": 3 } }""");
        Write(".vscode/settings.json", """{ "rest-client.environmentVariables": { "$shared": { "c": 4 } } }""");

        var requests = Read(Write("a.http", "GET http://app/{{a}}{{b}}{{c}}")).Requests;

        Assert.Equal("http://app/134", Assert.Single(requests.Steps).Url);
    }

    [Fact]
    public void Two_files_keep_their_own_names()
    {
        const string text =
            "@key = {{$guid}}\n# @name a\nGET http://app/\n###\nGET http://app/{{a.response.body.id}}/{{key}}";

        var requests = Read(Write("a.http", text), Write("b.http", text)).Requests;

        Assert.Equal("http://app/{{a_file2.response.body.id}}/{{key_file2}}", requests.Steps[^1].Url);
        Assert.Distinct(requests.Steps.Select(static step => step.Name));
    }

    [Fact]
    public void A_HAR_file_keeps_the_parts_of_a_form_and_names_what_is_no_request()
    {
        var requests = Read(Write("a.har", """
            { "log": { "entries": [{ "request": { "method": "GET", "url": "data:," } },
              { "request": { "method": "G T", "url": "http://app/" } },
              { "request": { "method": "POST", "url": "http://app/a", "postData": {
                "mimeType": "multipart/form-data; boundary=b", "params": [{ "name": "n", "value": "1" }] } } }] } }
            """)).Requests;

        Assert.Equal("--b\r\nContent-Disposition: form-data; name=\"n\"\r\n\r\n1\r\n--b--", requests.Steps[0].Body);
        Assert.Equal(["entry 2 is no HTTP request"], requests.Skipped);
    }

    [Fact]
    public void The_forms_of_OpenAPI_3_2_are_sent()
    {
        Write("api/parts/lamp.yaml", "required: [watts]\nproperties: { watts: { $ref: '../../units.json#/Watts' } }");
        Write("units.json", """{ "Watts": { "type": "integer" } }""");
        var (_, document) = Assert.Single(Read(Write("api/openapi.yaml", """
            openapi: 3.2.0
            servers: [{ url: /v1 }]
            paths:
              /shared: { $ref: "#/components/pathItems/Shared" }
              /find:
                servers: [{ url: /v2 }]
                query: { requestBody: { content: { application/json: { $ref: "#/components/mediaTypes/Inner" } } } }
                additionalOperations: { PURGE: {} }
              /parameters:
                post:
                  parameters:
                    - { name: shop, in: cookie, required: true, schema: { const: a } }
                    - { name: f, in: query, required: true, style: deepObject,
                        schema: &n { properties: { n: { const: b } } } }
                    - { name: all, in: querystring, required: true,
                        content: { application/x-www-form-urlencoded: { schema: *n } } }
              /tuple:
                post: { requestBody: { content: { application/json: { schema:
                  { type: array, prefixItems: [{ type: number }, { const: c }] } } } } }
              /lamp:
                post: { requestBody: { content: { application/json: { schema: { $ref: parts/lamp.yaml } } } } }
              /upload:
                post: { requestBody: { content: { multipart/form-data: { schema:
                  { properties: { file: { type: string, contentMediaType: image/png } } } } } } }
            components:
              pathItems: { Shared: { post: {} } }
              mediaTypes: { Inner: { schema: { $ref: "#/components/schemas/Outer/$defs/Inner" } } }
              schemas: { Outer: { $defs: { Inner: { required: [inner], properties: { inner: { type: integer } } } } } }
            """)).Documents);

        var steps = document.Operations.ConvertAll(static operation =>
            new RequestMaker(operation, new("", ""), new(), new(), new())
                .Complete(new("", operation.Method, operation.Route)));

        string[] expected =
        [
            "POST /v1/shared", """QUERY /v2/find application/json { "inner": 10 }""", "PURGE /v2/find",
            "POST /v1/parameters?f%5Bn%5D=b&n=b shop=a", """POST /v1/tuple application/json [10, "c"]""",
            """POST /v1/lamp application/json { "watts": 10 }""",
        ];
        Assert.Empty(document.Skipped);
        Assert.Equal(expected, steps.SkipLast(1).Select(LineOf));
        Assert.Contains("name=\"file\"; filename=", steps[^1].Body);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static string LineOf(Step step) => $"{step.Method} {string.Join(' ', step.Texts)}".TrimEnd();

    private static GivenRequests Read(params string[] paths) => GivenRequests.Read(paths, [], new());

    private string Write(string name, string text)
    {
        var path = Path.Combine(_folder.FullName, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
        return path;
    }
}

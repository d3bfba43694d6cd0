using System.Text.Json;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Workloads.Sources.Files;

namespace Faultline.Workbench.Tests.Masking;

/// <summary>The secrets that a user gives with requests. Each has the mark <c>M4de</c>.</summary>
public sealed class RequestSecretTests : IDisposable
{
    private const string Value = "M4deUp7x9Qw";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("faultline-secrets-");
    private readonly KnownValues _values = new();

    [Theory]
    [InlineData($"Ocp-Apim-Subscription-Key: {Value}", Value, "${OCP_APIM_SUBSCRIPTION_KEY}")]
    [InlineData("X-Partner: open-sesame", "open-sesame", "${X_PARTNER}")]
    [InlineData($"User: {Value}", Value, "${HEADER_USER}")]
    [InlineData($"Cookie: theme=dark; me={Value}", $"dark {Value}", "dark ${COOKIE_ME}")]
    [InlineData("X-Partner: M4de a/b+c", "M4de%20a%2Fb%2Bc", "${X_PARTNER}")]
    [InlineData("Authorization: Basic YW5uOk00ZGVVcDd4", "ann M4deUp7x", "ann ${AUTHORIZATION_PASSWORD}")]
    [InlineData("Accept: application/json", "application/json", "application/json")]
    [InlineData("X-Target: localhost:8080", "localhost:8080", "localhost:8080")]
    [InlineData("X-Api-Version: 2", "version 2", "version 2")]
    [InlineData("Authorization: Custom {{$guid}}", "Custom order", "Custom order")]
    public void A_value_of_the_option_header_is_masked_whatever_its_name(string header, string log, string shown)
    {
        GivenRequests.Read([], [header], _values);

        Assert.Equal(shown, Mask.Given(log, _values));
    }

    [Theory]
    [InlineData($"?sig={Value}", "Accept: */*", "query sig")]
    [InlineData($"?{Value}==", "Accept: */*", "query value")]
    [InlineData($"?a=1&a={Value}", "Accept: */*", "query a#2")]
    [InlineData($"?next=http%3A%2F%2Fapp%2Fa%3Fb%3D{Value}", "Accept: */*", "query next")]
    [InlineData("", $"X-Partner: {Value}", "header X-Partner")]
    [InlineData("", $"Cookie: theme=dark; me={Value}", "cookie me")]
    [InlineData("", $"Referer: http://app/cart?step=2&invite={Value}", "header Referer#3")]
    public void A_value_of_a_HAR_file_is_masked_and_read_again(string query, string header, string source)
    {
        var given = Read("browser.har", HarOf(query, header));

        var text = HttpFileWriter.WriteForUsers(given.Requests, _values);

        Assert.DoesNotContain("M4de", text + Mask.Given($"got {Value}", _values));
        Assert.Contains($": {source} of entry 2 in {PathOf("browser.har")}\n", text);
        AssertGivesSameRequests(given, text);
    }

    [Theory]
    [InlineData("?page=1&sort=created_at&order=DESC&status=in-progress", "Content-Type: application/json")]
    [InlineData("?q=red+running+shoes&fields=id,name,unitPrice", "X-Requested-With: XMLHttpRequest")]
    [InlineData("?key=orders&sortKey=createdAt", "Cookie: sort_key=created_at")]
    [InlineData("?from=2026-01-01T10:00:00Z&_=1767261600000", "X-Timezone: Europe/Berlin")]
    [InlineData("?next=http%3A%2F%2Fapp%2Forders%2Fnew", "Cookie: theme=compact; lang=en-US")]
    [InlineData("?email=ann@example.com", "Referer: http://app:8080/orders/recent/unpaid/all?page=2")]
    [InlineData("", "Idempotency-Key: 3f2a81c4-77be-4c1d-9a55-0e6b1f8d2c90")]
    public void The_ordinary_values_of_a_HAR_file_stay_readable(string query, string header)
    {
        Read("browser.har", HarOf(query, header));

        Assert.Empty(_values.OfRequests);
    }

    [Theory]
    [InlineData("check=M4de%2Fa%2B7x")]
    [InlineData("""{"check":"M4de\/a\u002b7x"}""")]
    public void A_cookie_that_a_body_repeats_with_escapes_is_withheld_and_read_again(string body)
    {
        var given = Read("browser.har", HarOf("", "Cookie: guard=M4de/a+7x", body));

        var text = HttpFileWriter.WriteForUsers(given.Requests, _values);

        Assert.DoesNotContain("M4de", text + SecretMarkers.Conceal(HttpFileWriter.Write(given.Requests), _values));
        AssertGivesSameRequests(given, text);
    }

    [Theory]
    [InlineData("http-client.private.env.json", true)]
    [InlineData("rest-client.private.env.json", true)]
    [InlineData("http-client.env.json.user", true)]
    [InlineData("http-client.env.json", false)]
    public void The_variables_of_a_private_environment_are_secrets(string file, bool isPrivate)
    {
        File.WriteAllText(PathOf(file), $$"""
            { "dev": { "host": "http://localhost:8080/api", "size": 3, "client": "{{Value}}", } } // Made up.
            """);
        var given = Read("own.http", "POST {{host}}/orders?size={{size}}\n\n{ \"from\": \"{{client}}\" }");

        var text = HttpFileWriter.WriteForUsers(given.Requests, _values);

        Assert.Equal(isPrivate, !text.Contains(Value, StringComparison.Ordinal));
        Assert.Contains("POST http://localhost:8080/api/orders?size=3\n", text);
        AssertGivesSameRequests(given, text);
    }

    [Fact]
    public void In_a_committed_file_only_names_and_cookies_tell_a_secret()
    {
        Read("own.http", $"""
            GET http://app/a?key=a81f0c77b2&api_key={Value}1
            X-Tenant: 77be01a81f
            X-Auth-Token: {Value}2
            Cookie: me={Value}3
            """);

        Assert.Equal(["X_AUTH_TOKEN", "COOKIE_ME", "QUERY_API_KEY"], _values.OfRequests.Select(static one => one.Name));
    }

    [Fact]
    public void A_written_file_whose_source_is_gone_says_what_to_set()
    {
        var given = Read("browser.har", HarOf("", $"Cookie: me={Value}"));
        File.WriteAllText(PathOf("requests.http"), HttpFileWriter.WriteForUsers(given.Requests, _values));
        File.Delete(PathOf("browser.har"));

        var error = Assert.Throws<BadInputException>(() => GivenRequests.Read([PathOf("requests.http")], [], new()));

        Assert.Contains("which has no value: set it in your shell to the cookie me of entry 2", error.Message);
    }

    [Theory]
    [InlineData("cookie me of entry 2 in gone.har", "of entry 2 in gone.har) in your shell, or put the file back")]
    [InlineData("cookie me of --header", "1 secret: set COOKIE_GONE (the cookie me of --header) in your shell")]
    public void So_does_a_run(string source, string expected)
    {
        var secrets = new OwnSecrets(new Dictionary<string, string> { ["COOKIE_GONE"] = source }, _folder.FullName);

        Assert.EndsWith(expected, Assert.Throws<BadInputException>(() => secrets.ValueOf("COOKIE_GONE")).Message);
    }

    [Fact]
    public void A_file_that_is_its_own_source_is_not_read_forever() => Assert.Throws<BadInputException>(() => Read(
        "own.http", "# @secret LOOP: header A of line 2 in own.http\nGET http://app/\nA: {{$processEnv LOOP}}"));

    public void Dispose() => _folder.Delete(recursive: true);

    private static string HarOf(string query, string header, string body = "")
    {
        var (name, value) = (header.Split(": ")[0], header.Split(": ")[1]);
        return $$"""
            { "log": { "entries": [
              { "request": { "method": "GET", "url": "http://app/logo.png" } },
              { "request": { "method": "POST", "url": "http://app/orders{{query}}",
                  "headers": [{ "name": "{{name}}", "value": "{{value}}" }],
                  "postData": { "text": "{{JsonEncodedText.Encode(body)}}" } } }
            ] } }
            """;
    }

    /// <summary>Reads a written file as a later command does, from a directory below its sources.</summary>
    private void AssertGivesSameRequests(GivenRequests given, string text)
    {
        var path = Path.Combine(_folder.CreateSubdirectory("out").FullName, "requests.http");
        File.WriteAllText(path, text.Replace(_folder.FullName + Path.DirectorySeparatorChar, ""));
        var later = new KnownValues();

        var requests = GivenRequests.Read([path], [], later).Requests;

        Assert.Equal(HttpFileWriter.Write(given.Requests), HttpFileWriter.Write(requests));
        Assert.Equal(ValuesOf(_values), ValuesOf(later));

        static IEnumerable<string> ValuesOf(KnownValues values) =>
            values.OfRequests.Select(static one => $"{one.Name}={one.Value}").Order();
    }

    private string PathOf(string name) => Path.Combine(_folder.FullName, name);

    private GivenRequests Read(string name, string text)
    {
        File.WriteAllText(PathOf(name), text);
        return GivenRequests.Read([PathOf(name)], [], _values);
    }
}

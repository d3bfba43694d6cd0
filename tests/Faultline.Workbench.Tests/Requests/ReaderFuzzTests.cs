using System.Text.RegularExpressions;
using Faultline.Model.Randomness;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Files;
using Faultline.Workbench.Workloads.Sources.Recording;

namespace Faultline.Workbench.Tests.Requests;

/// <summary>Each damaged input is read, or is refused in one sentence that names its file.</summary>
public sealed class ReaderFuzzTests : IDisposable
{
    private const string Http = """
        # @secret FUZZED: cookie sid of entry 1 in browser.har
        @key = {{$random.integer(1, 9)}}
        # @name login
        # @delay 2s
        POST {{host}}/login?key={{key}}&token=a81f0c77 HTTP/1.1
        Authorization: Basic ann:{{word}}
        Cookie: sid={{$processEnv FUZZED}}; theme=dark

        { "password": "{{word}}" }
        > {% client.global.set("token", response.body.data.token); %}
        ###
        PUT /items/{{login.response.location.2}}
        Host: api:81
        X-Auth: {{token}}

        < ./browser.har
        """;

    private const string Variables = """
        { "dev": { "host": "http://localhost:8080", "word": "b2e4 {{inner}}", "inner": "d6f8a81f0c77", "n": [1] } }
        """;

    private const string Har = """
        { "log": { "entries": [
          { "request": { "method": "POST", "url": "http://localhost/login?sig=a81f%2F0c77",
              "headers": [{ "name": "Referer", "value": "http://u:p@localhost/a?b=77be01a81f#c" }],
              "cookies": [{ "name": "sid", "value": "a81f/0c77" }],
              "postData": { "params": [{ "name": "password", "value": "k3+9d8f7a6" }] } },
            "response": { "status": 201, "headers": [{ "name": "Location", "value": "/notes/7" }],
              "content": { "encoding": "base64", "text": "eyJpZCI6N30=" } } },
          { "request": { "method": "PUT", "url": "http://localhost/notes/7",
              "postData": { "mimeType": "application/json", "text": "{\"id\":7}" } } }
        ] } }
        """;

    /// <summary>Requests and responses. Each has the lines target, header, body, header and body.</summary>
    private const string Traffic = """
        /login?next=%2Fa
        X-Nonce: 48151623
        --b name="user" ann
        Set-Cookie: sid=a81f%2F0c77; Path=/
        { "id": 7, "token": "77be01a81f", "all": [1.5e3, null] }
        /notes/7.json?key=77be01a81f
        If-Match: "v1"
        { "id": 7, "text": "lamp-a81f3c \u00e4", "at": "2026-01-01" }
        Content-Type: text/html
        <form><input type=hidden name=csrf value='k3+9d8f7a6'></form><meta name="a" content="b">
        /notes/8
        Authorization: Bearer 77be01a81f
        csrf=k3%2B9d8f7a6&n=12345678901234567890
        Location: http://app/notes/8
        8
        """;

    private static readonly string[] Pieces =
    [
        "", "{{", "}}", "{{ }}", "{{$", "\n", "\r", "\0", "###", "\"", "'", "null", "[]", "{}", "-1", "9e999",
        "\\", "%", "%ff", ":", "/", "?", "&", "=", "#", ";", "$", "*", "@", " ", "\u2028", "ä", "🔑", "٣", "< ", "--",
        "\\ud800", "99999999999999999999", "${secret:A}",
    ];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("faultline-fuzz-");

    public ReaderFuzzTests()
    {
        File.WriteAllText(PathOf("own.http"), Http);
        File.WriteAllText(PathOf("http-client.private.env.json"), Variables);
        File.WriteAllText(PathOf("browser.har"), Har);
    }

    public static TheoryData<string, string> Files => new()
    {
        { "own.http", "own.http" }, { "http-client.private.env.json", "own.http" }, { "browser.har", "browser.har" },
    };

    [Theory]
    [MemberData(nameof(Files))]
    public void A_damaged_file_is_read_or_refused(string damaged, string given) => TryFiles(damaged, given, seeds: 100);

    [Fact]
    public void Damaged_traffic_is_recorded() => TryTraffic(seeds: 100);

    [Slow]
    [Theory(Explicit = true)]
    [MemberData(nameof(Files))]
    public void So_are_many_files(string damaged, string given) => TryFiles(damaged, given, seeds: 10_000);

    [Slow]
    [Fact(Explicit = true)]
    public void So_is_much_traffic() => TryTraffic(seeds: 10_000);

    [Theory]
    [InlineData("a.har", "{ \"log\": {\n  \"entries\": [ { \"a\": 1 ", "line 2, column 25: the JSON ends too early")]
    [InlineData("a", "{ \"log\": {\n  \"ä\": 1 \"b\": 2 } }", "line 2, column 10: the JSON has an unexpected `\"`")]
    [InlineData("a", "{ \"log\": { \"a\": tM4de } }", "line 1, column 18: the JSON has an unexpected character")]
    [InlineData("a.har", "{ \"log\": { \"entries\": 3 } }", "a.har has no list `log.entries`: export the HAR")]
    [InlineData("a.har", "\n", "a.har is empty: export the HAR file again")]
    [InlineData("a.har", "```json\n{}\n```", "line 1, column 1: the JSON has a backtick")]
    [InlineData("a.json", "{ \"info\": {}, \"item\": [] }", "a.json is JSON without `log` or `openapi`: give")]
    [InlineData("http-client.private.env.json", "{ \"dev\": ] }", "column 10: the JSON has an unexpected `]`")]
    public void A_mistake_in_JSON_is_named_with_its_place_and_without_values(string file, string text, string expected)
    {
        File.WriteAllText(PathOf(file), text);
        var given = EnvironmentFile.PrivateNames.Contains(file) ? "own.http" : file;

        var error = Assert.Throws<BadInputException>(() => GivenRequests.Read([PathOf(given)], [], new()));

        Assert.Contains(expected, error.Message);
        Assert.DoesNotContain("M4de", error.Message);
    }

    [Theory]
    [InlineData("\"postData\": { \"text\": \"\", \"_file\": \"ab.json\" }", true)]
    [InlineData("\"headers\": [{ \"name\": \"content-length\", \"value\": \"12\" }]", true)]
    [InlineData("\"headers\": [{ \"name\": \"content-length\", \"value\": \"0\" }]", false)]
    public void A_request_whose_body_a_HAR_file_lacks_is_named_and_not_sent(string member, bool isLacking)
    {
        var entry = $$"""{ "request": { "method": "POST", "url": "http://localhost/a", {{member}} } },""";
        File.WriteAllText(PathOf("browser.har"), Har.Replace("\"entries\": [", $"\"entries\": [{entry}"));

        var requests = GivenRequests.Read([PathOf("browser.har")], [], new()).Requests;

        Assert.Equal(isLacking ? 2 : 3, requests.Steps.Count);
        Assert.Equal(isLacking, requests.Skipped.Any(static reason => reason.StartsWith("entry 1 lacks the body")));
    }

    [Fact]
    public void A_status_with_a_decimal_point_is_read() =>
        Assert.Equal(201, HarFile.Parse(Har.Replace("201", "201.0"), "a.har")!.Steps[0].Recorded!.Status);

    [Fact]
    public void The_deep_stacks_of_a_browser_are_read()
    {
        var stack = string.Concat(Enumerable.Repeat("""{ "parent": """, 200)) + "1" + new string('}', 200);
        var text = Har.Replace("{ \"request\"", $"{{ \"_initiator\": {stack}, \"request\"");
        File.WriteAllText(PathOf("browser.har"), text);

        Assert.Equal(2, GivenRequests.Read([PathOf("browser.har")], [], new()).Requests.Steps.Count);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    /// <summary>Replaces or extends some words. Most edits stay within a string, so the rest is read.</summary>
    private static string Damage(string sample, Prng random)
    {
        var words = Regex.Split(sample, random.Below(4) == 0 ? """("[^"\n]*")""" : @"(\w+)");
        for (var edits = random.Below(4); edits >= 0; edits--)
        {
            var index = random.Below(4) == 0 ? random.Below(words.Length) : (2 * random.Below(words.Length / 2)) + 1;
            var piece = random.Pick(random.Below(3) == 0 ? words : Pieces);
            words[index] = random.Below(2) == 0 ? piece : words[index] + piece;
        }

        var text = string.Concat(words);
        return random.Below(20) == 0 ? string.Concat(text.EnumerateRunes().Take(random.Below(text.Length))) : text;
    }

    /// <summary>Writes requests in both forms, and reads them as a run does.</summary>
    private static void Store(RequestList requests, KnownValues values)
    {
        var text = HttpFileWriter.Write(requests);
        HttpFile.Parse(text);
        HttpFile.Parse(HttpFileWriter.WriteForUsers(requests, values));
        if (!text.Contains("${secret:", StringComparison.Ordinal))
            Assert.Equal(text, SecretMarkers.Reveal(SecretMarkers.Conceal(text, values), values.ValueOf));
    }

    private static List<RecordedRequest> PassOf(string traffic) =>
    [
        .. traffic.Split('\n').Chunk(5).Where(static lines => lines.Length == 5).Select(static lines =>
        {
            var reply = new Reply(200, lines[4]) { Head = lines[3] };
            return new RecordedRequest("http://app", new("POST", lines[0], lines[1], lines[2], reply), default);
        }),
    ];

    private static void TryTraffic(ulong seeds)
    {
        for (var seed = 0UL; seed < seeds; seed++)
        {
            var random = new Prng(seed);
            var (own, other) = (PassOf(Damage(Traffic, random)), PassOf(Damage(Traffic, random)));

            var error = Record.Exception(() =>
            {
                var (requests, values) = (new Recorder("test").Read(own, other), new KnownValues());
                new RequestSecrets(values, RequestOrigin.Project, file: null).Add(requests.Steps);
                Store(requests, values);
                var login = new ReplySecrets(IsLogin: true, IsRead: false, Written: "");
                foreach (var token in own.SelectMany(one => login.In(one.Exchange.Reply))) values.Issued.Add(token);
                own.ForEach(static one => RecordedTest.ContentOf(one.Exchange.Reply));
            });

            Assert.True(error is null, $"seed {seed}: {error}");
        }
    }

    private void TryFiles(string damaged, string given, ulong seeds)
    {
        var sample = File.ReadAllText(PathOf(damaged));
        var read = 0UL;
        for (var seed = 0UL; seed < seeds; seed++)
        {
            File.WriteAllText(PathOf(damaged), Damage(sample, new Prng(seed)));
            var values = new KnownValues();

            var error = Record.Exception(() => Store(GivenRequests.Read([PathOf(given)], [], values).Requests, values));

            if (error is null) read++;
            var isSentence = error is BadInputException && Regex.IsMatch(error.Message, @"^\S*faultline-fuzz-.*\z");
            Assert.True(error is null || isSentence, $"seed {seed}: {error}");
        }

        Assert.InRange(read, seeds / 10, seeds);
    }

    private string PathOf(string name) => Path.Combine(_folder.FullName, name);
}

using System.Text;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Faultline.Cli.Tests.Compose;
using Faultline.Cli.Tests.Images;

namespace Faultline.Cli.Tests.Sharing;

/// <summary>Marked values are planted in every source, and looked for in every output.</summary>
[Slow]
public sealed class SecretTests : IDisposable
{
    /// <summary>Begins each secret and each unused value, so that any beginning of one is found.</summary>
    private const string Marked = "Qz7k";

    private const string Password = Marked + "db \"p&w<1>/+ä", Token = Marked + "shell42", Greeting = "Plain-hello1";

    private const string Key =
        $"-----BEGIN KEY-----\n{Marked}AAAAB3NzaC1yc2EAAAADAQAB\n{Marked}Zm9v\n-----END KEY-----";

    /// <summary>It answers with what it was asked, and ends when it is started again.</summary>
    private const string Server = """
        import http.server, json, os, sys, urllib.parse
        token = os.environ["API_TOKEN"]
        if os.path.exists("started"): sys.exit("x" * 390 + token + " cannot log in")
        open("started", "w").close()
        print(json.dumps(dict(os.environ)), urllib.parse.quote_plus(os.environ["DB_PASSWORD"]), flush=True)
        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                print(self.headers["Authorization"], flush=True)
                self.send_response(200); self.end_headers(); self.wfile.write(b"0")
            do_PUT = do_GET
        http.server.HTTPServer(("", 8000), Handler).serve_forever()
        """;

    private readonly ComposeProject _project = new();
    private readonly StringBuilder _printed = new();

    [Fact]
    public void No_output_of_a_compose_project_has_a_planted_value()
    {
        PlantCompose();

        Command(1, "run", "compose.yaml", "--out", "all/run", "--junit", "all/run.xml");
        Command(1, "run", "compose.yaml", "--out", "all/seeds", "--seeds", "1..2", "--junit", "all/s.xml", "--json");
        Command(
            1, "search", "compose.yaml", "--out", "all/search", "--runs", "2", "--corpus", "all/corpus",
            "--shrink", "0s", "--json");
        Command(
            1, "test", "compose.yaml", "--out", "all/test", "--junit", "all/test.junit", "--only", "crash.db.3s",
            "--service", "user", "--", "sh", "-c", $"echo {Token}");
        Command(0, "trace", "all/run", "--format", "jsonl");
        _project.Write("all/printed.log", Try("logs", "all/run").Output);
        if (Workbench.Confirming.Confirmer.Obstacle(withPowerLoss: false) is null)
            Command(1, "confirm", "all/run", "--tries", "1");
        Command(0, "bundle", "all/run", "--time-limit", "0s", "--out", "run.tar.gz");
        Unpack("run.tar.gz", "all/bundle");

        AssertNothingLeaks();
        Assert.Contains(
            "db: sh start.sh ${GREETING} ${API_TOKEN} ${COUNT}\n", Read("all/bundle/README.md"),
            StringComparison.Ordinal);
        Assert.Contains("${GREETING}", Read("all/run/report.html"), StringComparison.Ordinal);
        Assert.Contains("no login with ${API_TOKEN}", Read("all/test/test.md"), StringComparison.Ordinal);
        Assert.Contains(
            "${GREETING} ${API_TOKEN} 1 ${DB_PASSWORD} ${SIGNING_KEY} ${LITERAL_SECRET}\n",
            Read("all/run/db.log"), StringComparison.Ordinal);
        Assert.Contains(
            "user postgres has password=${PG_PASSWORD}", Read("all/run/db.log"), StringComparison.Ordinal);
        Assert.Contains(
            "no login with ${API_TOKEN}", $"{XDocument.Parse(Read("all/run.xml"))}", StringComparison.Ordinal);
        Assert.Contains("the same run", Command(1, "replay", "all/run"), StringComparison.Ordinal);
    }

    [Fact]
    public void The_receiver_of_a_bundle_supplies_its_secrets_unless_they_were_packed()
    {
        PlantCompose();
        Command(1, "run", "compose.yaml", "--out", "out");
        Command(0, "bundle", "out", "--time-limit", "0s", "--out", "without.tar.gz", "--with-value", "GREETING");
        Command(0, "bundle", "out", "--time-limit", "0s", "--out", "with.tar.gz", "--with-secrets");
        Unpack("with.tar.gz", "with");
        (string Name, string Value)[] secrets =
        [
            ("API_TOKEN", Token), ("DATABASE_URL", $"postgres://app:{Marked}url%40pw@db/app"),
            ("DB_PASSWORD", Password),
            ("LITERAL_SECRET", Marked + "literal"), ("PG_PASSWORD", "postgres"), ("SIGNING_KEY", Marked + "envfile"),
            ("VAULT", Marked + "vault"), ("key", Key), ("login.yaml", Read("login.yaml")[..^1]),
        ];
        foreach (var file in (string[])[".env", "app.env", "key.pem", "login.yaml", "compose.yaml"])
            File.Delete(_project.Faultline.PathOf(file));
        foreach (var (name, value) in secrets) _project.Write($"given/{name}", value + "\n");
        string[] given =
            [.. secrets[1..].SelectMany(static one => (string[])["--secret", $"{one.Name}=given/{one.Name}"])];

        Try("replay", "without.tar.gz", "--yes").IsBadInput("lacks 9 secrets: add `--secret API_TOKEN --secret DATA");
        Try(["replay", "without.tar.gz", "--yes", .. given]).IsBadInput("lacks 1 secret: add `--secret API_TOKEN`");
        var supplied = Command(1, ["replay", "without.tar.gz", "--yes", "--secret", "API_TOKEN", .. given]);
        var packed = Command(1, "replay", "with.tar.gz", "--yes");

        Assert.All([supplied, packed], static one => Assert.Contains("\nthe same run", one, StringComparison.Ordinal));
        Assert.Contains(" db ${key}\n", Command(0, "logs", "without.tar.gz", "--host", "n1"), StringComparison.Ordinal);
        var variables = Read($"with/files{_project.Faultline.Folder}/.env");
        Assert.Contains(Password, variables, StringComparison.Ordinal);
        Assert.DoesNotMatch("unused|comment", variables);
        Assert.DoesNotContain(Marked, $"{_printed}{Read("with/README.md")}", StringComparison.Ordinal);
    }

    [Fact]
    public void No_output_of_a_cluster_file_has_a_planted_value()
    {
        Assert.SkipUnless(File.Exists("/usr/bin/python3"), "python3 is not installed");
        _project.Write("server.py", Server);
        _project.Write("cluster.yaml", $$"""
            nodes:
              command: /usr/bin/python3 -S server.py $GREETING
              environment: { DB_PASSWORD: {{Marked}}a+b/c }
              ready: port 8000
            clients:
              count: 1
              pause: 1s
              write: PUT http://user:{login}@{node}:8000/?{login} {value}
              read: GET http://user:{login}@{node}:8000/?{login}
            options: { login: { default: none, summary: The password } }
            check: none
            faults: [{ kind: crash, start: 2s, end: 3s, nodes: [n1] }]
            for: 5s
            """);

        Command(1, "run", "cluster.yaml", "--out", "all/run", "--set", $"login={Token}", "--junit", "all/run.xml");
        Command(0, "trace", "all/run");
        Command(0, "bundle", "all/run", "--time-limit", "0s", "--out", "run.tar.gz");
        Unpack("run.tar.gz", "all/bundle");

        AssertNothingLeaks();
        Assert.Contains("Basic ${API_TOKEN}\n", Read("all/run/n1.log"), StringComparison.Ordinal);
        Assert.Contains("x${API_TOKEN}...", $"{_printed}", StringComparison.Ordinal);
        Assert.Equal("${secret:API_TOKEN}", $"{_project.Recorded("all/run")["settings"]!["options"]!["login"]}");
        Assert.Contains("the same run", Command(1, "replay", "all/run"), StringComparison.Ordinal);
        Assert.Contains(
            "the same run",
            Command(1, "replay", "run.tar.gz", "--yes", "--secret", "API_TOKEN", "--secret", $"DB_PASSWORD={Own()}"),
            StringComparison.Ordinal);
        _project.Command("replay", "all/run").IsBadInput("has the secret API_TOKEN: set it in your shell");

        string Own() => _project.Faultline.Write("password", Marked + "a+b/c");
    }

    [Fact]
    public void The_script_of_a_bundle_takes_its_secrets_from_the_shell()
    {
        _project.Write("cluster.yaml", $$"""
            nodes:
              command: [sh, -c, 'echo up {{Marked}}pw; sleep 1; exit 3']
              environment: { DB_PASSWORD: {{Marked}}pw }
              ready: output up
            clients: { command: sleep 5 }
            check: none
            faults: none
            """);
        Command(1, "run", "cluster.yaml", "--out", "all/run");
        Command(0, "bundle", "all/run", "--time-limit", "0s", "--out", "run.tar.gz");
        Unpack("run.tar.gz", "all/bundle");

        var script = _project.Faultline.RunTool("bash", "all/bundle/reproduce.sh");

        AssertNothingLeaks();
        Assert.Contains("DB_PASSWORD: set this secret", script.Errors, StringComparison.Ordinal);
        Assert.Matches(
            """(?s)DB_PASSWORD="\$\{DB_PASSWORD\}".*'echo up '"\$\{DB_PASSWORD\}"'; sleep""",
            Read("all/bundle/reproduce.sh"));
    }

    [Fact]
    public void The_output_of_a_single_program_is_masked_even_if_it_comes_in_pieces()
    {
        const string script = """printf 'a\377 Qz'; printf 7kshe; printf 'll42 Qz'; echo $API_TOKEN >&2""";

        var outcome = Try("run", "--", "sh", "-c", script);

        Assert.Equal("a\uFFFD ${API_TOKEN} Qz", outcome.Output);
        Assert.StartsWith("${API_TOKEN}\n", outcome.Errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1")]
    [InlineData("db")]
    [InlineData("broken")]
    [InlineData("display")]
    [InlineData("verdict")]
    public void A_common_value_changes_no_verdict_no_hash_and_no_structure(string value)
    {
        _project.With("""
            services: { db: { image: BOX, command: "sh -c 'echo db is 1; sleep 1; exit 3'" } }
            x-faultline: { faults: none, for: 3s }
            """);
        string[] Run(string name)
        {
            _project.Write(".env", $"{name}={value}");
            var json = JsonNode.Parse(_project.Command("run", "compose.yaml", "--out", "out", "--json").Output)!;
            var page = Read("out/report.html");
            return
            [
                $"{json["verdict"]} {json["traceHash"]} {json["promises"]}", Read("out/db.log"),
                page.Split("<style>")[1].Split("</style>")[0], page.Split("<script>")[1],
            ];
        }

        Assert.Equal(Run("COLOUR"), Run("PASSWORD"));
    }

    public void Dispose() => _project.Dispose();

    private void PlantCompose()
    {
        _project.Write(".env", $"""
            # The old password was {Marked}comment.
            DB_PASSWORD='{Password}'
            GREETING={Greeting}
            COUNT=1
            DATABASE_URL=postgres://app:{Marked}url%40pw@db/app
            PG_PASSWORD=postgres
            VAULT={Marked}vault
            OTHER={Marked}unused
            OTHER_TOKEN={Marked}unused2
            """);
        _project.Write("app.env", $"SIGNING_KEY={Marked}envfile\n");
        _project.Write("key.pem", Key + "\n");
        _project.Write("login.yaml", $"user: app\npassword: {Marked}yaml\n");
        _project.Write("start.sh", """
            echo "$@" "$DB_PASSWORD" $SIGNING_KEY $LITERAL_SECRET
            echo $DATABASE_URL user postgres has password=$PG_PASSWORD
            cat /run/secrets/key /run/secrets/login.yaml /run/secrets/vault; echo
            while read name value; do echo "the $name is $value"; done </run/secrets/login.yaml
            [ -e /state/begun ] && echo "error: no login with $2" && exit 3
            echo >/state/begun; sleep 999
            """);
        _project.With($$"""
            services:
              db:
                image: BOX
                command: sh start.sh ${GREETING} ${API_TOKEN} ${COUNT}
                environment: { DB_PASSWORD: , DATABASE_URL: , PG_PASSWORD: , LITERAL_SECRET: {{Marked}}literal }
                env_file: app.env
                secrets: [key, login.yaml, vault]
                volumes: [./start.sh:/start.sh, /state]
                healthcheck: { test: "echo ${API_TOKEN} ${GREETING}", interval: 2s }
              user: { image: BOX, profiles: [user] }
            secrets: { key: { file: key.pem }, login.yaml: { file: login.yaml }, vault: { environment: VAULT } }
            x-faultline: { for: 2s, quiet: 0s, faults: [{ kind: crash, start: 500ms, end: 600ms, nodes: [db] }] }
            """);
    }

    private Outcome Try(params string[] arguments) => ImageRuns.Finish(_project.Runs.Start(
        [
            $"FAULTLINE_IMAGES={_project.Faultline.PathOf("images.tar")}", "COLUMNS=60", $"API_TOKEN={Token}",
            $"GREETING={Greeting}", $"UNNAMED_KEY={Marked}inherited",
        ],
        arguments));

    private string Command(int exitCode, params string[] arguments)
    {
        var outcome = Try(arguments);
        var text = outcome.Output + outcome.Errors;
        _printed.Append(text);
        Assert.True(outcome.ExitCode == exitCode, $"{arguments[0]}: exit code {outcome.ExitCode}: {text}");
        return text;
    }

    private string Read(string name) => File.ReadAllText(_project.Faultline.PathOf(name));

    private void Unpack(string archive, string folder)
    {
        Directory.CreateDirectory(_project.Faultline.PathOf(folder));
        Assert.Equal(0, _project.Faultline.RunTool("tar", "xzf", archive, "-C", folder).ExitCode);
    }

    /// <summary>Looks at the terminal and at each file below <c>all</c>.</summary>
    private void AssertNothingLeaks()
    {
        var login = Convert.ToBase64String(Encoding.UTF8.GetBytes($"user:{Token}"))[8..16];
        var outputs = Directory.GetFiles(_project.Faultline.PathOf("all"), "*", SearchOption.AllDirectories)
            .Select(static path => (Name: path, Text: File.ReadAllText(path)))
            .Append((Name: "terminal", Text: $"{_printed}"));
        var leaks =
            from output in outputs
            from value in (string[])[Marked, login, Greeting]
            let place = output.Text.IndexOf(value, StringComparison.Ordinal)
            where place >= 0
            select $"{output.Name}: {string.Concat(output.Text.Skip(place - 40).Take(80))}";
        Assert.True(!leaks.Any(), string.Join('\n', leaks));
    }
}

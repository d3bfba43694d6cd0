using System.Text;
using System.Text.RegularExpressions;
using Faultline.Cli.Tests.Compose;
using Faultline.Cli.Tests.Images;

namespace Faultline.Cli.Tests.Sharing;

/// <summary>Secrets in many forms, most of them in variables whose names do not call them secrets.</summary>
[Slow]
public sealed class SecretFormTests : IDisposable
{
    /// <summary>Matches the start of each secret, but hardly ever the random name of a directory.</summary>
    private const string Mark = @"(?i)mkq(\d\d|two|thr|eig|twe)";

    private const string DotEnv = """
        DB_PASSWORD=Mkq01pass<&>word
        API_TOKEN=MkqTwoHorseBattery
        BOT_TOKEN=mkqthreecorrecthorse
        SENTRY_DSN=https://Mkq04c0ffee1234abcd@errors.example/42
        SLACK_WEBHOOK_URL=https://hooks.example/services/T01/B02/Mkq05abcdefGHIJ
        MYSQL_DSN=app:Mkq06s3cret@tcp(db:3306)/shop
        DATABASE_URL=postgres://app:Mkq07p%40ss@db/shop
        STORAGE_CONNECTION_STRING=AccountName=shop;AccountKey=Mkq08abcd1234==
        JAVA_OPTS=-Xmx1g -Dspring.datasource.password=Mkq09s3cret
        REDIS_ARGS=--requirepass Mkq10s3cret
        NEO4J_AUTH=neo4j/Mkq11s3cret
        APP_KEY=base64:Mkq12abcdEFGH
        APP_JSON={"db":{"password":"Mkq13s3cret"}}
        OTEL_EXPORTER_OTLP_HEADERS=Authorization=Bearer Mkq14s3cret
        """;

    private const string EnvFile = """
        SESSION_SECRET=Mkq16s3cret
        ORACLE=jdbc:oracle:thin:scott/Mkq17tiger@db:1521:orcl
        JAAS=PlainLoginModule required username="app" password="mkqeighteen";
        BLOB=https://blobs.example/c?sv=2024&sig=Mkq19abc%2Bdef&sp=r
        MYSQL_ARGS=-uroot -pMkq20s3cret
        SETTINGS=<login user="app"><word>Mkq21s3cret</word></login>
        USERS=ann:Mkq22first,ben:Mkq22second
        LICENCE=eyJhbGciOiJIUzI1NiJ9.Mkq23payload.Mkq23signature
        PING=http://db/ping/mkqtwentyfourletters
        KENNWORT=Mkq25größe
        """;

    private const string Shell = """
        MAILER=Mkq26a81f0c77-us6
        CURL_ARGS=-u app:Mkq27s3cret
        """;

    /// <summary>Prints each value, and each secret alone. Three secrets become a part of the name of a call.</summary>
    private const string App = """
        busybox env; cat /run/secrets/key; sleep 1
        parts=$(busybox env | busybox grep -v ^DB_ | busybox grep -io 'mk[q][^ "&,.:;<=@-]*')
        echo "parts:" $parts
        get() { busybox wget -qO /dev/null "http://db/cgi-bin/a/$1"; }
        while get $API_TOKEN/send && get bot$BOT_TOKEN/poll && get ${PING##*/}; do sleep 10; done
        echo "error: no login with $DB_PASSWORD or ${NEO4J_AUTH#*/} at /${SLACK_WEBHOOK_URL#*example/}" $parts
        exit 1
        """;

    private readonly ComposeProject _project = new();
    private readonly StringBuilder _printed = new();

    [Fact]
    public void No_output_or_file_name_of_a_compose_project_has_a_secret_and_its_runs_are_reproduced()
    {
        PlantCompose();

        Command(1, Shell, "test", "--only", "crash.db.3s", "--only", "lost-response.*", "--out", "all/test",
            "--junit", "all/junit.xml", "--url", "http://db/?mkqtwentyfourletters");
        var call = Assert.Single(Directory.GetDirectories(PathOf("all/test"), "lost-response.*bot_token*"));
        var replayed = Command(1, Shell, "replay", call, "--json");
        Command(0, Shell, "trace", call, "--format", "jsonl");
        Command(0, Shell, "logs", call);
        var listing = Bundle(call, "--with-value", "REGION");
        var all = $"{DotEnv}\n{EnvFile}\n{Shell}\nkey=Mkq15filesecret\nPING_PART=mkqtwentyfourletters";
        var options = all.Split('\n').SelectMany(static line => (string[])["--secret", line.Split('=')[0]]);
        var received = Command(1, all, ["replay", "run.tar.gz", "--yes", .. options]);

        AssertNothingLeaks();
        Assert.Matches(@"parts:( \$\{\w+\}){27}\n", File.ReadAllText(Path.Combine(call, "log.txt")));
        Assert.Matches("values of +HOME, LEVEL, PATH, REGION\n", listing);
        Assert.Contains("\n  JAVA_OPTS\n", listing, StringComparison.Ordinal);
        Assert.All([replayed, received], static output => Assert.Matches("(?m)^the same run", output));
        Try(Shell, "bundle", call, "--with-value", "REGOIN").IsBadInput("--with-value cannot be \"REGOIN\": name one");
    }

    [Fact]
    public void Neither_has_a_cluster_file_whose_program_reads_the_shell_and_a_dot_env()
    {
        _project.Write(".env", "# It was Mkq01old.\nexport DSN='app:Mkq06s3cret@tcp(db)/shop'\nLEVEL=debug\n");
        _project.Write("app.sh", """
            . ./.env; env; echo up; sleep 1
            echo ${MAILER%-*}; [ -z "$MAILER" ] && sleep 999
            """);
        _project.Write("cluster.yaml", """
            nodes: { command: sh app.sh, ready: output up }
            clients: { command: sleep 5 }
            check: none
            faults: none
            for: 5s
            """);

        Command(1, Shell, "run", "cluster.yaml", "--out", "all/run");
        var listing = Bundle("all/run");

        AssertNothingLeaks();
        Assert.Contains("CURL_ARGS=${CURL_ARGS}", File.ReadAllText(PathOf("all/run/n1.log")), StringComparison.Ordinal);
        Assert.Contains("NAME:\n  DSN\n  MAILER\n", listing, StringComparison.Ordinal);
    }

    public void Dispose() => _project.Dispose();

    private void PlantCompose()
    {
        _project.Write(".env", $"{DotEnv}\nLEVEL=debug\nREGION=eu-west-7\n");
        _project.Write("app.env", EnvFile);
        _project.Write("key.txt", "Mkq15filesecret\n");
        _project.Write("app.sh", App);
        _project.Write("www/index.html", "ok");
        _project.Write("www/cgi-bin/a", "#!/bin/sh\nprintf 'Content-Length: 2\\r\\n\\r\\nok'\n");
        _project.Write("compose.yaml", """
            services:
              db: { image: localhost:1/box, command: busybox httpd -f -h /www, volumes: [./www:/www] }
              app:
                image: localhost:1/box
                command: sh /app.sh
                volumes: [./app.sh:/app.sh]
                env_file: [.env, app.env]
                environment: [MAILER, CURL_ARGS]
                secrets: [key]
            secrets: { key: { file: key.txt } }
            """);
        new TestImage("localhost:1/box").WithShell("sleep", "cat", "busybox").Save(PathOf("images.tar"));
    }

    private string PathOf(string name) => _project.Faultline.PathOf(name);

    private Outcome Try(string variables, params string[] arguments) => ImageRuns.Finish(_project.Runs.Start(
        [$"FAULTLINE_IMAGES={PathOf("images.tar")}", "COLUMNS=100", .. variables.Split('\n')], arguments));

    private string Command(int exitCode, string variables, params string[] arguments)
    {
        var outcome = Try(variables, arguments);
        var text = outcome.Output + outcome.Errors;
        _printed.Append(text);
        Assert.True(outcome.ExitCode == exitCode, $"{arguments[0]}: exit code {outcome.ExitCode}: {text}");
        return text;
    }

    /// <summary>Writes <c>run.tar.gz</c>, unpacks it below <c>all</c>, and returns what was printed.</summary>
    private string Bundle(string run, params string[] options)
    {
        var listing = Command(0, Shell, ["bundle", run, "--time-limit", "0s", "--out", "run.tar.gz", .. options]);
        Directory.CreateDirectory(PathOf("all/bundle"));
        Assert.Equal(0, _project.Faultline.RunTool("tar", "xzf", "run.tar.gz", "-C", "all/bundle").ExitCode);
        return listing;
    }

    private void AssertNothingLeaks()
    {
        AssertHasNoSecret("the terminal", $"{_printed}");
        foreach (var path in Directory.GetFiles(PathOf("all"), "*", SearchOption.AllDirectories))
            AssertHasNoSecret(path, $"{path}\n{File.ReadAllText(path)}");
    }

    private static void AssertHasNoSecret(string name, string text)
    {
        var leak = Regex.Match(text, Mark);
        Assert.False(leak.Success, $"{name} has {string.Concat(text.Skip(leak.Index - 60).Take(120))}");
    }
}

using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Faultline.Checking.Verdicts;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Tests.Programs;

namespace Faultline.Workbench.Tests.Requests;

/// <summary>A test command creates and changes a note over HTTPS. It trusts only the service's certificate.</summary>
[Slow]
public sealed class HttpsRecordingTests : IDisposable
{
    private const string Python = """
        exec /usr/bin/python3 -B - <<'END'
        import http.client, json, ssl
        connection = http.client.HTTPSConnection("app", 8443, context=ssl.create_default_context(cafile="app.crt"))
        def send(method, path, text):
            connection.request(method, path, json.dumps({"text": text}), {"Content-Type": "application/json"})
            return json.load(connection.getresponse())
        send("PUT", "/notes/" + send("POST", "/notes", "a" * 40000)["id"], "changed")
        END
        """;

    private const string Fetch = """
        NODE_EXTRA_CA_CERTS=app.crt exec node --input-type=module - <<'END'
        const send = async (method, path, text) => (await fetch(`https://app:8443${path}`,
          { method, headers: { "content-type": "application/json" }, body: JSON.stringify({ text }) })).json();
        await send("PUT", `/notes/${(await send("POST", "/notes", "first")).id}`, "changed");
        process.exit();
        END
        """;

    /// <summary>The line <c>K</c> makes both ends update their keys.</summary>
    private const string OpenSsl = """
        send() {
            printf '%s %s HTTP/1.0\r\nHost: app:8443\r\nContent-Length: 9\r\n\r\n"changed"' "$1" "$2" >/tmp/request
            { sleep 1; echo K; sleep 1; cat /tmp/request; sleep 1; } |
                openssl s_client -connect app:8443 -keylogfile "${SSLKEYLOGFILE:-/dev/null}" 2>&1
        }
        created=$(send POST /notes | grep -e KEYUPDATE -e '"id"')
        echo "$created" | grep KEYUPDATE
        send PUT "/notes/$(echo "$created" | grep '"id"' | cut -d '"' -f 4)"
        """;

    private const string Hidden = "some requests of the test: TLS hides those to app";

    private readonly ClusterFile _file = new();

    [Theory]
    [InlineData("--http2 --tls13-ciphers TLS_AES_256_GCM_SHA384")]
    [InlineData("--http1.1 --tls13-ciphers TLS_CHACHA20_POLY1305_SHA256")]
    [InlineData("--http2 --tls-max 1.2 --ciphers ECDHE-ECDSA-AES128-GCM-SHA256")]
    [InlineData("--http1.1 --tls-max 1.2 --ciphers ECDHE-ECDSA-CHACHA20-POLY1305")]
    [InlineData("--pinnedpubkey app.pub")]
    public void The_requests_of_curl_are_recorded(string options) => AssertRecorded(Prepare(Curl(options)));

    [Fact]
    public void Those_of_Python_are_recorded() => AssertRecorded(Prepare(Python));

    [Fact]
    public void Those_of_Node_are_recorded_although_it_logs_its_keys_late() => AssertRecorded(Prepare(Fetch));

    [Fact]
    public void They_are_recorded_after_an_update_of_the_keys() => AssertRecorded(Prepare(OpenSsl));

    [Fact]
    public void They_are_recorded_where_no_probe_has_met_TLS() =>
        AssertRecorded(Prepare(Curl(""), keys: "probe: false"));

    [Fact]
    public void A_command_that_passes_only_once_is_recorded() =>
        AssertRecorded(Prepare($"mkdir /tmp/once\n{Curl("")}"));

    [Theory]
    [InlineData("unset SSLKEYLOGFILE", "")]
    [InlineData("test -z \"$SSLKEYLOGFILE\"", "")]
    [InlineData("", "--http1.1 --tls-max 1.2 --ciphers ECDHE-ECDSA-AES128-SHA")]
    public void A_command_that_cannot_be_recorded_passes_and_is_named(string firstLine, string options)
    {
        var test = Prepare($"{firstLine}\n{Curl(options)}");

        Assert.Single(test.Report.NotChecked!, static gap => gap.StartsWith(Hidden, StringComparison.Ordinal));
        Assert.DoesNotContain("/notes", test.RequestsFile ?? "");
    }

    [Fact]
    public void The_project_recovers_from_a_crash_under_its_recorded_test()
    {
        var test = Prepare(Curl(""), checks: TestChecks.Recovery);

        test.Run();

        Assert.Equal(Verdict.Held, test.Report.Verdict);
    }

    public void Dispose() => _file.Dispose();

    private static string Curl(string options) => $$"""
        send() { curl -fsS --cacert app.crt {{options}} -X "$1" "https://app:8443$2" --json "{\"text\":\"$3\"}"; }
        created=$(send POST /notes first)
        send PUT "/notes/$(echo "$created" | cut -d '"' -f 4)" changed
        """;

    /// <summary>The change must work again, with the id of the note that the replay has created.</summary>
    private static void AssertRecorded(ProjectTest test)
    {
        var workload = test.Plan!.Used.Project.Workload;
        var all = string.Join('\n', [.. test.Report.NotChecked ?? [], test.RequestsFile]);
        var change = workload.Requests.Steps.FirstOrDefault(static step => step.Method == "PUT");
        Assert.True(change is not null, all);
        Assert.Equal("https://app:8443/notes/{{test1.response.body.$.id}}", change.Url);
        Assert.Contains("changed", change.Body);
        using var branch = workload.Open(change);
        Assert.True(branch.Send(change).HasWorked, all);
        Assert.DoesNotContain("TLS hides", all);
    }

    private ProjectTest Prepare(string script, string keys = "", TestChecks checks = TestChecks.Data)
    {
        ProgramStore.SkipWhereImpossible();
        WriteCertificate();
        var server = Path.Combine(Checkout.Root, "tests/Faultline.Workbench.Tests/Requests/secure.py");
        _file.Write("secure.py", File.ReadAllText(server));
        _file.Write("test.sh", script);
        var path = _file.Write("project.yaml", $$"""
            nodes:
              - { name: app, command: /usr/bin/python3 -B secure.py, ready: port 8443, restart: always, {{keys}} }
            clients: { count: 1, command: sh -e test.sh }
            """);
        return ProjectTest.Prepare(ProgramSystem.Read(path, probes: new()).Scenario.Settings, new TestOptions
        {
            Checks = checks,
            Only = checks == TestChecks.Recovery ? ["crash*"] : [],
            Threads = 1,
            Cancellation = TestContext.Current.CancellationToken,
        });
    }

    private void WriteCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=app", key, HashAlgorithmName.SHA256);
        var start = DateTimeOffset.UnixEpoch;
        using var certificate = request.CreateSelfSigned(start, start.AddYears(200));
        _file.Write("app.crt", certificate.ExportCertificatePem());
        _file.Write("app.key", key.ExportPkcs8PrivateKeyPem());
        _file.Write("app.pub", key.ExportSubjectPublicKeyInfoPem());
    }
}

using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Faultline.Cli.Tests.Experiments;
using Faultline.Cli.Tests.Images;
using Faultline.Workbench.Confirming;

namespace Faultline.Cli.Tests.Compose;

/// <summary>Projects that call services outside, with real client libraries.</summary>
[Slow]
public sealed class StubTests : IDisposable
{
    private const string Packages = "/usr/lib/python3/dist-packages", Call = "shop.api.bank.test.get.get-rates";

    private readonly ComposeProject _project = new();

    [Theory]
    [InlineData(false, Setting.Usual)]
    [InlineData(true, Setting.WithoutRoot)]
    [InlineData(false, Setting.InDocker)]
    public void The_libraries_of_Stripe_and_Amazon_work_and_a_retry_is_a_repeat(bool isReadOnly, Setting setting)
    {
        _project.Runs.Setting = setting;
        Assert.SkipUnless(Path.Exists($"{Packages}/stripe") && Path.Exists($"{Packages}/boto3"), "not installed");
        Use(WithLibraries(Python()), $$"""
            services:
              shop:
                image: localhost:1/python
                command: sh -c 'sleep 3; python3 /app/libraries.py && sleep 99'
                volumes: ['./app:/app:ro']
                read_only: {{isReadOnly}}
            x-faultline:
              for: 20s
              faults:
                - { kind: call, start: 1s, end: 15s, node: shop, peer: api.stripe.com, call: POST /v1/charges,
                    failure: lost-response }
              stubs:
                api.stripe.com:
                  responses:
                    POST /v1/charges: { json: { id: 'ch_{id}', object: charge } }
                '*.s3.amazonaws.com':
                  responses:
                    PUT /*: { headers: { ETag: tag } }
                    GET /*: { body: hello }
                smtp.mail.test: { mail: true }
            """);

        var outcome = _project.Command("run", "compose.yaml", "--out", "out");

        Assert.True(outcome.ExitCode is 0 or 3, outcome.Output + outcome.Errors);
        Assert.Equal(["charged ch_1", "stored tag", "read hello", "mailed"], _project.Log("shop"));
        Assert.Equal(
            ["POST /v1/charges 200", "POST /v1/charges 200 (repeats an Idempotency-Key)"],
            _project.Log("api.stripe.com"));
        Assert.Equal(["MAIL a@shop.test, b@shop.test 250", "MAIL c@shop.test 250"], _project.Log("smtp.mail.test"));
    }

    [Theory]
    [InlineData("unavailable", "HTTP Error 503")]
    [InlineData("rate-limited", "HTTP Error 429")]
    public void A_call_inside_TLS_has_a_name_and_gets_faults(string kind, string error)
    {
        UseRates("stubs: { api.bank.test: {} }");

        var test = new TestOutcome(Test("--json", "--only", $"{kind}.{Call}"), exitCode: 1);

        Assert.Contains(error, Assert.Single(test.Findings).ToJsonString());
        Assert.DoesNotContain("from nothing", test.Json.ToJsonString());
        var replayed = _project.Command("replay", $"out/{kind}.{Call}");
        Assert.Equal(1, replayed.ExitCode);
        Assert.DoesNotContain("NOT THE SAME", replayed.Output + replayed.Errors);
    }

    [Fact]
    public void A_stub_serves_on_the_real_kernel_too()
    {
        Assert.SkipWhen(Confirmer.Obstacle(withPowerLoss: false) is not null, "no namespaces");
        Use(TestImage.With("curl", "sleep"), """
            services:
              shop:
                image: test
                pull_policy: never
                command: >
                  sh -c 'for status in 200 429; do
                  until [ $$(curl -so /dev/null -w %{http_code} https://api.test) = $$status ]; do sleep 1; done;
                  done; exit 7'
            x-faultline:
              for: 15s
              stubs: { api.test: {} }
              faults: [{ kind: call, start: 5s, end: 12s, node: shop, peer: api.test, failure: rate-limited }]
            """);
        Assert.Contains("code 7", _project.Run(1));

        var confirmed = _project.Command("confirm", "out");

        Assert.True(confirmed.ExitCode == 1, confirmed.Output + confirmed.Errors);
    }

    [Fact]
    public void A_service_that_outlasts_errors_of_its_API_holds()
    {
        UseRates("stubs: { api.bank.test: {} }", isFixed: true);

        var test = new TestOutcome(Test("--json", "--only", "*api.bank.test*"), exitCode: 0);

        Assert.NotNull(test[$"lost-response.{Call}"]);
    }

    [Theory]
    [InlineData("", "add `x-faultline: {stubs: {api.bank.test: {}}}`")]
    [InlineData("stubs: { api.bank.test: { responses: { GET /: {} } } }", "sent 404 for `GET /rates/*`")]
    public void The_result_says_what_is_missing_outside(string stubs, string words)
    {
        UseRates(stubs);

        var outcome = Test();

        Assert.Equal(2, outcome.ExitCode);
        Assert.Contains(words, outcome.Errors);
    }

    public void Dispose() => _project.Dispose();

    private static TestImage Python()
    {
        SampleImages.SkipIfMissing();
        return SampleImages.Python("localhost:1/python").Programs("sleep");
    }

    private static TestImage WithLibraries(TestImage image)
    {
        const string names = "stripe requests urllib3 certifi idna chardet charset_normalizer six.py boto3 s3transfer "
            + "jmespath dateutil typing_extensions.py botocore/data/s3";
        var core = Directory.GetFileSystemEntries($"{Packages}/botocore").Except([$"{Packages}/botocore/data"]);
        var paths = names.Split(' ').Select(static name => $"{Packages}/{name}").Concat(core)
            .Concat(Directory.GetFiles($"{Packages}/botocore/data")).Append("/etc/ssl/certs/ca-certificates.crt");
        foreach (var path in paths.Where(Path.Exists).Order(StringComparer.Ordinal)) image.Copy(path);
        return image;
    }

    private Outcome Test(params string[] more) => _project.Command(["test", "--threads", "1", "--out", "out", .. more]);

    private void UseRates(string stubs, bool isFixed = false)
    {
        using var key = RSA.Create(2048);
        using var certificate = new CertificateRequest("CN=a", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(99));
        _project.Write("app/server.key", $"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}\n");
        Use(Python(), $$"""
            services:
              shop:
                image: localhost:1/python
                command: python3 /app/rates.py
                environment: { FIXED: '{{(isFixed ? "1" : "")}}' }
                volumes: ['./app:/app:ro']
                ports: ['8000:8000']
            x-faultline: { {{stubs}} }
            """);
    }

    private void Use(TestImage image, string compose)
    {
        foreach (var file in Directory.GetFiles($"{Checkout.Root}/tests/Faultline.Cli.Tests/Compose/outside"))
            _project.Write($"app/{Path.GetFileName(file)}", File.ReadAllText(file));
        _project.Write("compose.yaml", compose);
        image.Save(_project.Faultline.PathOf("images.tar"));
    }
}

using System.Diagnostics;
using System.Security.Cryptography;
using Faultline.Checking.Verdicts;
using Faultline.Programs.Tls;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Tests.Programs;
using Org.BouncyCastle.Security;

namespace Faultline.Workbench.Tests.Outside;

/// <summary>Programs of this machine that call a stub.</summary>
[Slow]
public sealed class StubRunTests : IDisposable
{
    private const string Url = "https://api.test/";

    private readonly ClusterFile _file = new();

    [Theory]
    [InlineData("python3", $"import urllib.request as r; print(r.urlopen('{Url}').read().decode())")]
    [InlineData("node", $"require('https').get('{Url}', r => r.on('data', d => console.log(`${{d}}`)))")]
    [InlineData("ruby", $"require 'net/http'; puts Net::HTTP.get(URI('{Url}'))")]
    [InlineData("php", $"<?php echo file_get_contents('{Url}');")]
    [InlineData("bash", $"curl -sS --tls-max 1.2 {Url}")]
    public void A_script_trusts_it(string language, string script)
    {
        Assert.SkipUnless(File.Exists($"/usr/bin/{language}"), $"{language} is not installed");
        _file.Write("script", script);

        Fetch($"{language} script");
    }

    [Fact]
    public void Go_trusts_it()
    {
        Compile("/usr/bin/go", "build main.go", "main.go", $$"""
            package main
            import ("io"; "net/http"; "os")
            func main() { r, err := http.Get("{{Url}}"); if err != nil { panic(err) }; io.Copy(os.Stdout, r.Body) }
            """);

        Fetch("./main");
    }

    [Fact]
    public void Java_trusts_it()
    {
        Compile("/usr/bin/javac", "Main.java", "Main.java", $$"""
            class Main {
                public static void main(String[] words) throws Exception {
                    java.net.URI.create("{{Url}}").toURL().openStream().transferTo(System.out);
                }
            }
            """);

        Fetch("java Main");
    }

    /// <summary>Since version 18, Java has its authorities in PKCS #12 without a password.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("-J-Dkeystore.pkcs12.certProtectionAlgorithm=NONE -J-Dkeystore.pkcs12.macAlgorithm=NONE")]
    public void A_store_that_keytool_has_written_is_extended(string options)
    {
        const string import = "-importcert -noprompt -file own.pem -alias own -keystore cacerts -storepass changeit";
        var pem = PemEncoding.WriteString("CERTIFICATE", Authority.Issue("own.test"));
        var folder = Compile("/usr/bin/keytool", $"{options} {import}", "own.pem", pem);
        var store = new JksStore();

        var extended = JavaTrustStore.Add(File.ReadAllBytes($"{folder}/cacerts"), Authority.Certificate);

        store.Load(new MemoryStream(extended), "changeit");
        Assert.Equal(["faultline", "own"], store.Aliases.Order());
    }

    [Fact]
    public void Dotnet_trusts_it()
    {
        var dotnet = Path.GetFullPath("../../../../dotnet", typeof(object).Assembly.Location);
        Compile(dotnet, "build main.cs -o built --disable-build-servers", "main.cs", $"""
            #:property PublishAot=false
            Console.Write(await new HttpClient().GetStringAsync("{Url}"));
            """);

        Fetch($"{dotnet} built/main.dll");
    }

    [Fact]
    public void A_run_repeats_and_names_a_host_without_a_stub()
    {
        var run = Fetch($"curl -s http://smtp.other.test; curl -sS {Url}");

        Assert.Equal(run.Report.TraceHash, ClusterFile.Run(run.Setup).Report.TraceHash);
        Assert.Contains("`stubs: {smtp.other.test: {mail: true}}`", string.Concat(run.Report.Notes));
    }

    public void Dispose() => _file.Dispose();

    private string Compile(string compiler, string arguments, string name, string source)
    {
        Assert.SkipUnless(File.Exists(compiler), $"{compiler} is not installed");
        var folder = Path.GetDirectoryName(_file.Write(name, source))!;
        using var process = Process.Start(new ProcessStartInfo(compiler, arguments) { WorkingDirectory = folder })!;
        process.WaitForExit();
        Assert.Equal(0, process.ExitCode);
        return folder;
    }

    private CompletedRun Fetch(string command)
    {
        var run = _file.Run($$"""
            nodes: { {{ClusterFile.Idle}} }
            clients: { command: '{{command}} | grep hello' }
            stubs: { api.test: { responses: { GET /: { body: hello } } } }
            check: none
            faults: none
            """);
        Assert.True(run.Report.Verdict == Verdict.Held, string.Concat(run.Logs.Values));
        Assert.Contains("GET / 200", string.Concat(run.Logs.Values));
        return run;
    }
}

using System.Diagnostics;

namespace Faultline.Benchmarks.Measuring;

/// <summary>What users get of one commit: the installed tool and a test with a simulation, and that commit's benchmarks.</summary>
/// <param name="Folder">The folder that has all of it.</param>
internal sealed record Build(string Folder)
{
    private const string TestProject = """
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <OutputType>Exe</OutputType>
            <TargetFramework>net10.0</TargetFramework>
            <ImplicitUsings>enable</ImplicitUsings>
          </PropertyGroup>
          <ItemGroup>
            <FrameworkReference Include="Microsoft.AspNetCore.App" />
            <Reference Include="../benchmarks/Faultline.Testing.dll;../benchmarks/Faultline.Simulation.dll;../benchmarks/Faultline.Model.dll" />
          </ItemGroup>
        </Project>
        """;

    private const string TestProgram = """
        using Faultline.Testing;
        using Microsoft.AspNetCore.Builder;

        await Simulation.CheckAsync(seeds: 1, body: static async simulation =>
        {
            simulation.AddWebHost("server", static builder =>
            {
                var application = builder.Build();
                application.MapGet("/", static () => "hello");
                return application;
            });
            if (await simulation.AddClient().CreateHttpClient().GetStringAsync("http://server/") != "hello") throw new Exception("wrong answer");
        });
        """;

    public string Tool => Path.Combine(Folder, "tool", "faultline");

    public string Benchmarks => Path.Combine(Folder, "benchmarks", "Faultline.Benchmarks");

    public string Test => Path.Combine(Folder, "test", "out", "Test");

    /// <summary>Gets the repository in which this process was started.</summary>
    public static string Repository => Run(".", "git", "rev-parse", "--show-toplevel").Trim();

    public static string UsualFolder => Path.Combine(Repository, "artifacts", "builds");

    /// <summary>Builds a commit in a subfolder, unless an earlier call has done that.</summary>
    public static Build Of(string commit, string folder)
    {
        var repository = Repository;
        var name = Run(repository, "git", "rev-parse", "--short=8", commit).Trim();
        var build = new Build(Path.Combine(Path.GetFullPath(folder), name));
        if (!File.Exists(build.Test)) build.Make(repository, name);
        return build;
    }

    /// <summary>Runs a program to its end.</summary>
    /// <returns>Its output.</returns>
    /// <exception cref="InvalidOperationException">It has failed.</exception>
    public static string Run(string folder, string program, params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(program, arguments) { WorkingDirectory = folder, RedirectStandardOutput = true })!;
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return process.ExitCode == 0 ? output : throw new InvalidOperationException($"{program} {string.Join(' ', arguments)} failed:\n{output}");
    }

    private void Make(string repository, string commit)
    {
        Console.Error.WriteLine($"building {commit} in {Folder}, which takes a few minutes");
        if (Directory.Exists(Folder)) Directory.Delete(Folder, recursive: true);
        var source = Directory.CreateDirectory(Path.Combine(Folder, "source")).FullName;
        Run(repository, "git", "archive", "--output", source + ".tar", commit);
        Run(source, "tar", "-xf", "../source.tar");
        Run(source, "dotnet", "pack", "src/Faultline.Cli", "-c", "Release", "-o", "../packages");
        Run(source, "dotnet", "tool", "install", "Faultline.Cli", "--tool-path", "../tool", "--source", "../packages");
        Run(source, "dotnet", "publish", "bench/Faultline.Benchmarks", "-c", "Release", "-o", "../benchmarks");

        // A user's project, without the settings of a repository around it.
        var test = Directory.CreateDirectory(Path.Combine(Folder, "test")).FullName;
        File.WriteAllText(Path.Combine(test, "Directory.Build.props"), "<Project />");
        File.WriteAllText(Path.Combine(test, "Test.csproj"), TestProject);
        File.WriteAllText(Path.Combine(test, "Program.cs"), TestProgram);
        Run(test, "dotnet", "build", "-o", "out");
        Directory.Delete(source, recursive: true);
        File.Delete(source + ".tar");
    }
}

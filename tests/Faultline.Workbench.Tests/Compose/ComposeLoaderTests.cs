using Faultline.Workbench.Compose;
using Faultline.Workbench.Files;
using Faultline.Workbench.Readers;

namespace Faultline.Workbench.Tests.Compose;

public sealed class ComposeLoaderTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    [Theory]
    [InlineData("include: [none.yaml]", "", "compose.yaml, line 1, column 11: there is no file")]
    [InlineData("include: [b.yaml]", "\ninclude: [compose.yaml]", "b.yaml, line 2, column 11: include has a cycle")]
    [InlineData("include: ['https://localhost/x.git']", "", "reads only local files")]
    [InlineData("include: [b.yaml]", "services:\n  a: { image: x, restart: often }", "b.yaml, line 2, column 27")]
    [InlineData("include: [b.yaml]", "[a]", "b.yaml is not a compose file")]
    [InlineData(
        "services: { a: { extends: { file: b.yaml, service: b } } }",
        "services: { b: { extends: { file: compose.yaml, service: a } } }", "extends has a cycle, b -> a -> b")]
    [InlineData(
        "services: { a: { extends: { file: b.yaml, service: b }, image: x } }",
        "services:\n  b:\n    volumes: ['data:/data']", "b.yaml, line 3, column 15: there is no volume data")]
    public void A_mistake_is_named_in_the_file_that_has_it(string first, string other, string expected)
    {
        Write("b.yaml", other);

        var error = Assert.Throws<BadInputException>(() => Read(Write("compose.yaml", first)));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void Includes_that_multiply_end_at_a_limit()
    {
        for (var i = 0; i < 30; i++) Write($"{i}.yaml", $"include: [{i + 1}.yaml, {i + 1}.yaml]");
        Write("30.yaml", "services: { a: { image: x } }");

        var error = Assert.Throws<BadInputException>(() => Read(Path.Combine(_folder, "0.yaml")));

        Assert.Contains("include each file only once", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_project_is_found_above_a_directory_unless_a_variable_names_its_files()
    {
        var (main, more) = (Write("docker-compose.yml", ""), Write("compose.override.yaml", ""));
        var inner = Directory.CreateDirectory(Path.Combine(_folder, "src")).FullName;
        IReadOnlyList<string> Found() =>
            FileList.Split(ComposePaths.Find(inner, new Dictionary<string, string>())!);

        Assert.Equal([main, more], Found());
        Write("src/.env", "COMPOSE_PATH_SEPARATOR=,\nCOMPOSE_FILE=a.yaml,b.yaml");
        Assert.Equal([Path.Combine(inner, "a.yaml"), Path.Combine(inner, "b.yaml")], Found());
    }

    [Fact]
    public void A_client_brings_the_services_of_its_profile_that_it_needs() => Assert.Equal(
        ["db", "test"],
        Read(Write("compose.yaml", """
            services:
              db: { image: x, profiles: [test] }
              test: { image: x, profiles: [test], depends_on: [db] }
              lint: { image: x, profiles: [test] }
            x-faultline: { clients: { service: test } }
            """)).Services.Select(static service => service.Name));

    [Fact]
    public void Each_key_of_a_build_reaches_the_engine_after_the_builds_that_it_needs()
    {
        Write(".env", "TOKEN=secret");
        var builds = ComposeBuilds.Read(Read(Write("compose.yaml", """
            name: shop
            services:
              app:
                build:
                  context: https://localhost/app.git
                  labels: [a=b]
                  additional_contexts: { base: "service:base", assets: ./assets }
                  secrets: [token, { source: key, target: other }]
                  ssh: [default]
                  extra_hosts: { db: 10.0.0.9 }
                  ulimits: { nofile: { soft: 1, hard: 2 } }
                  tags: [shop/app]
                  network: none
                  no_cache: true
              base: { build: base, profiles: [never] }
            secrets: { token: { environment: TOKEN }, key: { file: key } }
            """)));

        Assert.SkipWhen(OperatingSystem.IsWindows(), "the paths are those of Unix");
        Assert.Equal(
            [
                "build --tag shop-base --file ./base/Dockerfile ./base",
                "build --tag shop-app --file Dockerfile --label a=b --build-context base=docker-image://shop-base "
                + "--build-context assets=./assets --secret id=token,env=TOKEN --secret id=other,src=./key "
                + "--ssh default --add-host db:10.0.0.9 --ulimit nofile=1:2 --network none --tag shop/app --no-cache "
                + "https://localhost/app.git",
            ],
            builds.Select(build => string.Join(' ', build.Words).Replace(_folder, ".", StringComparison.Ordinal)));
        Assert.Equal([("TOKEN", "secret")], builds[1].Variables);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static ComposeFile Read(string path) =>
        new(ClusterReader.Open(path, ComposeFile.Form), new Dictionary<string, string>());

    private string Write(string name, string text)
    {
        File.WriteAllText(Path.Combine(_folder, name), text);
        return Path.Combine(_folder, name);
    }
}

using System.Text.RegularExpressions;
using Faultline.Checking.Verdicts;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Tests.Programs;

namespace Faultline.Workbench.Tests.Requests;

/// <summary>With nothing written, the workload gets in and reaches the writes.</summary>
[Slow]
public sealed class FirstTryTests : IDisposable
{
    private const string Note = "POST /api/notes";

    private const string Document = """
        openapi: 3.0.0
        paths:
          /api/notes: { get: {}, post: { requestBody: { content: { application/json: { example: { text: a } } } } } }
        """;

    private const string Login = """
        # @login
        POST http://app:8000/api/login

        { "email": "ann", "password": "only-ann-knows" }
        """;

    private readonly ClusterFile _file = new();

    [Theory]
    [InlineData("default", true)]
    [InlineData("open+token+keys", true)]
    [InlineData("open+csrf-json", true)]
    [InlineData("open+csrf-cookie+origin", true)]
    [InlineData("open+mail", true)]
    [InlineData("open+below", true)]
    [InlineData("wizard", false)]
    [InlineData("forms+open+mail", true)]
    [InlineData("forms+open+private", true)]
    [InlineData("forms+wizard", false)]
    [InlineData("forms+manager", false)]
    [InlineData("forms+default+change", false)]
    public void It_gets_in_and_gets_a_second_account_where_that_is_allowed(string features, bool hasSecondUser)
    {
        var test = Prepare($"doors.py {features}");

        AssertWorks(test, Note);
        Assert.Equal(hasSecondUser, test.RequestsFile!.Contains("# @user second"));
        Assert.DoesNotContain(test.Report.NotChecked ?? [], static gap => gap.Contains("what needs a login"));
    }

    [Fact]
    public void A_write_that_is_led_to_the_page_for_any_unknown_path_has_not_worked()
    {
        var test = Prepare("doors.py open+console");

        AssertWorks(test, Note);
        Assert.False(test.Report.Operations.Single(static one => one.Name == "POST /api/gone").Worked);
    }

    [Fact]
    public void A_link_with_a_token_against_forgery_is_no_read()
    {
        var workload = Prepare("doors.py forms+default+links").RequestsFile!;

        Assert.Contains("### GET /shelf", workload);
        Assert.DoesNotContain("### GET /tidy", workload);
    }

    [Fact]
    public void A_refresh_token_goes_into_its_field() =>
        AssertWorks(Prepare("doors.py open+refresh"), "POST /api/refresh");

    [Theory]
    [InlineData("closed+csrf-json+token", "`POST /api/login` gets 401")]
    [InlineData("closed+forms", "`POST /login` gets 200")]
    public void A_closed_door_is_named_and_the_printed_lines_open_it(string features, string words)
    {
        var gaps = Prepare($"doors.py {features}").Report.NotChecked!;
        var advice = Assert.Single(gaps, static gap => gap.Contains("what needs a login"));

        var lines = Regex.Matches(advice.Split("with the lines")[1].Split(". A `setup`")[0], "`(.*?)`|an empty line");
        var text = string.Join('\n', lines.Select(static line => line.Groups[1].Value))
            .Replace("EMAIL", "ann").Replace("PASSWORD", "only-ann-knows");

        Assert.Contains(words, advice);
        AssertWorks(Prepare($"doors.py {features}", sources: _file.Write("login.http", text)), Note);
    }

    [Fact]
    public void A_login_in_the_file_of_the_project_and_the_URL_of_a_document_combine()
    {
        _file.Write("login.http", Login);

        var test = Prepare("doors.py closed+hidden", "requests: login.http", "http://localhost:8000/private/about");

        AssertWorks(test, Note);
    }

    [Fact]
    public void A_document_in_the_directory_is_used_and_one_of_another_service_is_named()
    {
        _file.Write("api.yaml", Document);
        _file.Write("bank.yaml", Document.Replace("/api/notes", "/charges"));

        var test = Prepare("doors.py closed+file", sources: _file.Write("login.http", Login));

        AssertWorks(test, Note);
        Assert.Contains(test.Report.NotChecked!, static gap => gap.EndsWith("no service has the routes of bank.yaml"));
    }

    [Fact]
    public void A_schema_in_the_directory_serves_an_endpoint_without_introspection()
    {
        var gaps = Prepare("doors.py default+graphql").Report.NotChecked!;
        _file.Write("schema.graphql", """
            type Query { notes: [Note!]! }
            type Mutation { pin(id: ID!): Note  addNote(text: String!): Note }
            extend type Mutation { login(username: String!, password: String!): Login }
            union Login = Session | WrongPasswordError
            type Session { token: String }
            type WrongPasswordError { message: String }
            type Note { id: ID!  text: String }
            """);

        AssertWorks(Prepare("doors.py default+graphql"), "POST /graphql#addNote", "POST /graphql#pin");
        Assert.Contains(gaps, static gap => gap.Contains("Give --requests its schema"));
    }

    [Theory]
    [InlineData("http://app:8000/none", "gets 404")]
    [InlineData("https://shop.example/openapi.json", "no service responds at")]
    public void A_URL_that_leads_nowhere_is_refused(string url, string words) =>
        Assert.Contains(words, Assert.Throws<BadInputException>(() => Prepare("doors.py open", sources: url)).Message);

    [Fact]
    public void It_plans_learns_and_varies()
    {
        var test = Prepare("planned.py", HasStore);

        AssertWorks(test, "POST /stocktaking", "POST /regions", "POST /orders", "POST /orders/{id}/payments");
        Assert.Contains("\"tags\": [", test.RequestsFile);
        Assert.Contains("# @variant swapped", test.RequestsFile);
    }

    [Fact]
    public void In_a_large_API_a_write_that_closes_the_others_is_undone() =>
        AssertWorks(Prepare("planned.py large", HasStore), "PATCH /pause", "DELETE /regions");

    [Fact, Variant]
    public void A_value_that_no_response_shows_comes_from_the_database()
    {
        const string database = """
              - name: db
                dependency: true
                ready: output ready to accept connections
                command: >-
                  sh -c 'PATH=$(echo /usr/lib/postgresql/*/bin):$PATH; initdb -N -U app -A trust -D pg
                  && echo host all all all trust >>pg/pg_hba.conf && exec postgres -D pg -h 0.0.0.0 -k /tmp'
            """;

        AssertWorks(Prepare("vouchers.py", database), "POST /orders");
    }

    [Theory]
    [InlineData("", Verdict.Broken)]
    [InlineData("fixed", Verdict.Held)]
    public void Two_updates_of_different_fields_race(string mode, Verdict verdict)
    {
        var test = Prepare($"planned.py {mode}", HasStore, only: "data.patch-orders.race.*");

        test.Run();

        Assert.Equal(verdict, test.Report.Verdict);
        Assert.Equal(
            verdict == Verdict.Broken,
            test.Report.Findings.SelectMany(static one => one.Experiments)
                .Any(static name => name.Contains("other-fields")));
    }

    public void Dispose() => _file.Dispose();

    private static string HasStore =>
        "  - { name: redis, dependency: true, command: redis-server --protected-mode no }";

    /// <summary>The workload must work again from its file, as it does in each experiment.</summary>
    private static void AssertWorks(ProjectTest test, params string[] operations)
    {
        var workload = test.Plan!.Used.Project.Workload;
        var all = string.Join('\n', [.. test.Report.NotChecked ?? [], test.RequestsFile]);
        Assert.All(operations, operation =>
        {
            var step = workload.Requests.Steps.LastOrDefault(step => step.Operation == operation && !step.IsSetup);
            Assert.True(step is not null, $"{operation} is missing:\n{all}");
            using var branch = workload.Open(step);
            Assert.True(branch.Send(step).HasWorked, $"{operation} fails:\n{all}");
        });
    }

    private ProjectTest Prepare(string command, string more = "", string? sources = null, string? only = null)
    {
        ProgramStore.SkipWhereImpossible();
        var script = command.Split(' ')[0];
        _file.Write(
            script, File.ReadAllText(Path.Combine(Checkout.Root, "tests/Faultline.Workbench.Tests/Requests", script)));
        var path = _file.Write("project.yaml", $$"""
            stubs: { smtp.example.com: { mail: true } }
            nodes:
              - { name: app, command: /usr/bin/python3 -B {{command}}, restart: always }
            {{more}}
            """);
        return ProjectTest.Prepare(ProgramSystem.Read(path, probes: new()).Scenario.Settings, new TestOptions
        {
            Checks = TestChecks.Data,
            Requests = sources,
            Only = only is null ? [] : [only],
            Threads = 1,
            Cancellation = TestContext.Current.CancellationToken,
        });
    }
}

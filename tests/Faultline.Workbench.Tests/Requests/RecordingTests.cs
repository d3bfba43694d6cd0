using System.Text;
using Faultline.Model.Nodes;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sources.Recording;

namespace Faultline.Workbench.Tests.Requests;

public sealed class RecordingTests
{
    private const string Id = "5b0e6f1c-3a55-4c7e-9d21-0f6a7b8c9d10", OtherId = "77aa6f1c-3a55-4c7e-9d21-0f6a7b8c9d99";
    private const string Multipart = "Content-Type: multipart/form-data; boundary=b\n";

    [Theory]
    [InlineData("GET /users/me", "GET /users", "{{t1.response.body.$.id}}")]
    [InlineData("GET /users", "GET /users/me", "{{t2.response.body.$.id}}")]
    [InlineData("POST /people", "GET /users/me", "{{t1.response.body.$.id}}")]
    [InlineData("GET /users/me", "POST /people", "{{t1.response.body.$.id}}")]
    public void An_id_comes_from_its_creation_or_else_from_one_object(string first, string second, string expression)
    {
        var steps = Read(Showing(first), Showing(second), Sent($"PATCH /users/{Id}"));

        Assert.Equal($"http://app/users/{expression}", steps[^1].Url);

        static RecordedRequest Showing(string line) =>
            Sent(line, reply: line == "GET /users" ? $$"""[{"id":"{{Id}}"}]""" : $$"""{"id":"{{Id}}"}""");
    }

    [Fact]
    public void An_id_inside_a_query_and_a_token_inside_a_script_are_bound()
    {
        const string token = "9f8e7d6c5b4a39281706f5e4d3c2b1a0";
        var steps = Read(
            Sent("GET /", reply: $"<script>page = '{token}';</script>"),
            Sent("POST /notes", reply: $$"""{"id":"{{Id}}"}""", head: $"X-Page: {token}\n"),
            Sent($"GET /rpc?input=%7B%22id%22%3A%22{Id}%22%7D"));

        var place = TextPlace.Parse(steps[1]["X-Page"]!["{{t1.response.between.".Length..^2])!;
        Assert.Equal("other", place.Find("<script>page = 'other';</script>"));
        Assert.EndsWith("%22{{t2.response.body.$.id}}%22%7D", steps[2].Url);
    }

    [Fact]
    public void An_id_that_the_client_has_made_up_is_another_one_in_a_varied_request()
    {
        var list = new RequestList(Read(
            Sent("POST /notes", $$"""{"id":"{{Id}}","folderId":"{{OtherId}}"}"""), Sent($"PUT /notes/{Id}")));
        var (creation, update) = (list.Steps[0], list.Steps[1]);
        var id = update.Url[^Id.Length..];

        Assert.True(Guid.TryParse(id, out _));
        Assert.Contains(id, creation.Body);
        Assert.DoesNotContain(id, Move.Vary(creation, list)!.Body);
        Assert.Contains(OtherId, Move.Vary(creation, list)!.Body);
        Assert.Null(Move.Vary(update, list));
    }

    [Fact]
    public void After_a_response_without_its_body_no_id_counts_as_made_up() => Assert.Contains(
        Id, Read(Sent("GET /notes", reply: ""), Sent("POST /like", $$"""{"id":"{{Id}}"}"""))[1].Body);

    [Theory]
    [InlineData("a.png", "image/png", "\uFFFDPNG\0", "a.svg", "<svg")]
    [InlineData("a.csv", "text/csv", "", "a.csv", "name,email")]
    [InlineData("a.txt", "text/plain", "as it was", "a.txt", "as it was")]
    public void An_upload_has_a_file(string name, string type, string content, string sentName, string sentContent)
    {
        var body = $"--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"{name}\"\r\n"
            + $"Content-Type: {type}\r\n\r\n{content}\r\n--b--";

        var step = Assert.Single(Read(Sent("POST /files", body, head: Multipart)));

        Assert.Contains($"name=\"file\"; filename=\"{sentName}\"", step.Body);
        Assert.Contains($"\r\n\r\n{sentContent}", step.Body);
    }

    [Fact]
    public void A_known_password_does_not_stay_in_Base64()
    {
        var recorder = new Recorder("t") { Known = { ["secret"] = "{{password}}" } };
        var head = $"Authorization: Basic {Convert.ToBase64String("ann:secret"u8)}\n";

        var step = Assert.Single(recorder.Read([Sent("GET /me", head: head)]).Steps);

        Assert.Equal("Basic ann:{{password}}", step["Authorization"]);
    }

    [Fact]
    public void What_cannot_be_sent_is_named()
    {
        var requests = new Recorder("t").Read([Sent("GET /live", status: 101), Sent("POST /files", head: Multipart)]);

        Assert.Empty(requests.Steps);
        Assert.Equal(["GET /live", "POST /files"], requests.Skipped.Select(static reason => reason.Split('`')[1]));
    }

    [Fact]
    public void Server_actions_at_one_URL_are_told_apart() => Assert.Equal(
        ["POST /#action-40a1b2c3", "POST /#action-7f00aa11"],
        SharedRoutes.TellApart(Read(
            Sent("POST /", "[]", head: "Next-Action: 40a1b2c3d4e5f60718293a4b\n"),
            Sent("POST /", "[]", head: "Next-Action: 7f00aa11d4e5f60718293a4b\n")))
        .Select(static step => step.Operation));

    [Fact]
    public void A_plan_has_the_needed_state_and_each_write_once()
    {
        var plan = new RecordingPlan(Read(
            Sent("POST /setup", """{"password":"x"}"""),
            Sent("POST /login", """{"password":"y"}""", status: 401),
            Sent("POST /login", """{"password":"x"}"""),
            Sent("POST /me/track/page", "{}"),
            Sent("POST /tables", """{"table":"books"}"""),
            Sent("POST /orders", "{}", $$"""{"id":"{{Id}}"}""", 201),
            Sent("GET /orders"),
            Sent($"PUT /orders/{Id}", """{"status":"draft"}"""),
            Sent($"PUT /orders/{Id}", """{"status":"placed"}"""),
            Sent($"PUT /orders/{Id}", """{"status":"placed"}"""),
            Sent("GET /orders"),
            Sent($"DELETE /orders/{Id}/note"),
            Sent($"POST /orders/{Id}/pay"),
            Sent($"POST /orders/{Id}/ship"),
            Sent("GET /rows/books"),
            Sent("POST /logout")));

        Assert.Equal("t1 t3 t5 t6 t13", NamesOf(plan.State));
        Assert.Equal("t3", NamesOf(plan.State.Where(static step => step.IsLogin)));
        Assert.Equal("t7 t15", NamesOf(plan.Reads));
        Assert.Equal("t1 t5 t6 t9 t13 t14 t12", NamesOf(plan.Writes.Select(static examples => examples[0])));
        Assert.Equal(["POST /me/track/page"], plan.Tracking);

        static string NamesOf(IEnumerable<Step> steps) => string.Join(' ', steps.Select(static step => step.Name));
    }

    [Theory]
    [InlineData("id", true, true)]
    [InlineData("id", false, false)]
    [InlineData("token", true, false)]
    public void A_value_that_the_replay_lacks_is_the_recorded_one(string field, bool isLacking, bool isConstant)
    {
        var steps = Read(Sent("GET /plan", reply: $$"""{"{{field}}":"{{Id}}"}"""), Sent($"PUT /plans/{Id}"));

        var step = new RecordingPlan(steps).WithRecordedValues(steps[1], _ => isLacking);

        Assert.Equal(isConstant, step.Url.EndsWith(Id, StringComparison.Ordinal));
    }

    [Fact]
    public void The_only_write_of_an_application_is_no_tracking() =>
        Assert.Single(new RecordingPlan(Read(Sent("POST /track", "{}"))).Writes);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void HTTP_2_is_recorded_from_a_client_only(bool isClient)
    {
        RemoteCall? call = null;
        var all = new Conversations { Requested = made => call = made };
        var talk = all.Open(isClient ? NodeId.Client(1) : NodeId.Node(2), NodeId.Node(1), 80, connection: 1);
        byte[] request =
        [
            .. "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8,
            .. Frame(1, 4, Headers(":method", "POST", ":path", "/notes", "cookie", "a=1", "cookie", "b=2")),
            .. Frame(0, 0, "{\"a\":"), .. Frame(0, 9, "\u00021}\0\0"),
        ];

        foreach (var single in request) talk.Requests.Take([single], acknowledged: 0);
        talk.Responses.Take([.. Frame(1, 4, Headers(":status", "201")), .. Frame(0, 1, "done")], acknowledged: 0);

        var seen = MadeCall.Of(call!, new(call!.Caller, call.Callee, call.Name), default).Http;
        Assert.Equal(
            isClient ? "POST /notes {\"a\":1} 201 done" : null,
            seen is null ? null : $"{seen.Method} {seen.Target} {seen.Body} {seen.Reply.Status} {seen.Reply.Body}");
        Assert.Equal(isClient, seen?.Head.Contains("cookie: a=1; b=2") == true);

        static byte[] Frame(byte type, byte flags, string content) =>
            [0, 0, (byte)content.Length, type, flags, 0, 0, 0, 1, .. Encoding.Latin1.GetBytes(content)];

        static string Headers(params string[] texts) => string.Concat(
            texts.Select(static (text, index) => $"{(index % 2 == 0 ? "\0" : "")}{(char)text.Length}{text}"));
    }

    private static IReadOnlyList<Step> Read(params RecordedRequest[] requests) =>
        new Recorder("t").Read(requests).Steps;

    private static RecordedRequest Sent(
        string line, string body = "", string reply = "{}", int status = 200, string head = "") =>
        new("http://app", new(line.Split(' ')[0], line.Split(' ')[1], head, body, new(status, reply)), default);
}

using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Forms;
using Faultline.Workbench.Workloads.Sources.OpenApi;

namespace Faultline.Workbench.Tests.Requests;

/// <summary>What a source of requests cannot use does not vanish in silence, and does not end the test.</summary>
public sealed class RequestSourceTests
{
    [Fact]
    public void A_source_that_fails_gives_a_note()
    {
        var gaps = new List<string>();

        Assert.True(RequestSource.Try("the pages", static () => { }, gaps));
        Assert.False(RequestSource.Try("the script", static () => throw new KeyNotFoundException("a\nb"), gaps));

        Assert.Matches("^some requests from the script: .*KeyNotFoundException.*--requests.*$", Assert.Single(gaps));
    }

    [Fact]
    public void The_time_limit_and_bad_input_still_end_the_test()
    {
        Assert.Throws<OperationCanceledException>(
            static () => RequestSource.Try("", static () => throw new OperationCanceledException(), []));
        Assert.Throws<BadInputException>(
            static () => RequestSource.Try("", static () => throw new BadInputException("wrong"), []));
    }

    [Theory]
    [InlineData("mutation { like }|mutation { buy }|{ orders likes }", "#like|#buy|#orders read")]
    [InlineData(@"mutation Add($n: Int) {\n  a: add(n: $n) }|query All {\n\tall }", "#add|#all read")]
    [InlineData("fragment F on Order { id } mutation { pay { ...F } }|mutation { ship }", "#pay|#ship")]
    [InlineData("mutation { buy(n: 1) }|mutation { buy(n: {{count}}) }", "|")]
    [InlineData("red shoes|blue shoes", "|")]
    public void GraphQL_operations_of_one_route_get_names(string queries, string expected)
    {
        var steps = queries.Split('|').Select(
            static query => new Step("", "POST", "http://app/api") { Body = $$"""{ "query": "{{query}}" }""" });

        var names = SharedRoutes.TellApart([.. steps])
            .Select(static step => step.Operation["POST /api".Length..] + (step.IsRead ? " read" : ""));

        Assert.Equal(expected, string.Join('|', names));
    }

    [Theory]
    [InlineData("""{"jsonrpc":"2.0","method":"notes.add"}|{"jsonrpc":"2.0","method":"pay"}""", "#notes.add|#pay")]
    [InlineData("""{"method":"item-add","arguments":{}}|{"method":"pay","arguments":{}}""", "#item-add|#pay")]
    [InlineData("""{"action":"like","id":1}|{"action":"buy"}""", "#like|#buy")]
    [InlineData("""{"operationName":"Like","extensions":{}}|{"operationName":"Buy"}""", "#Like|#Buy")]
    [InlineData("id=1&action=like|action=buy", "?action=like|?action=buy")]
    [InlineData("""{"method":"card"}|{"method":"cash"}""", "|")]
    [InlineData("""{"query":"mutation { login(password: 1) }"}""", "#login")]
    public void Other_operations_of_one_route_get_names(string bodies, string expected)
    {
        var steps = bodies.Split('|').Select(static body => new Step("", "POST", "http://app/api") { Body = body });

        var names = SharedRoutes.TellApart([.. steps]).Select(static step => step.Operation["POST /api".Length..]);

        Assert.Equal(expected, string.Join('|', names));
    }

    [Theory]
    [InlineData("""{"data":{"pay":{"__typename":"NoActiveOrderError"}}}""", 400)]
    [InlineData("""{"data":{"pay":{"userErrors":[{"message":"no such order: not found"}]}}}""", 404)]
    [InlineData("""{"data":{"shop":{"pay":{"success":false}}}}""", 400)]
    [InlineData("""{"errors":[{"extensions":{"code":"UNAUTHENTICATED"}}],"data":null}""", 401)]
    [InlineData("""{"jsonrpc":"2.0","id":1,"error":{"code":-32603}}""", 500)]
    [InlineData("""[{"result":{}},{"error":{"message":"FORBIDDEN"}}]""", 401)]
    [InlineData("""{"data":{"pay":{"__typename":"Order","userErrors":[]}}}""", 200)]
    [InlineData("""{"id":1,"state":"failed","error":{"message":"a job's own"}}""", 200)]
    [InlineData("""{"jsonrpc":"2.0","id":1,"result":1,"error":null}""", 200)]
    public void An_error_with_status_200_stands_for_another_status(string body, int status)
    {
        var reply = new Reply(200, body);

        Assert.Equal((status, status == 200), (Page.StatusOf(reply), Page.Acknowledges(reply)));
    }

    [Theory]
    [InlineData("Subject: a\n\nOpen http://app/ok?key=Zx81Qw72Er63Ty54Ui45.\nhttp://app/help\n")]
    [InlineData(
        "Content-Transfer-Encoding: quoted-printable\n\nhttp://app/ http://app/ok?key=3DZx81Qw72=\nEr63Ty54Ui45")]
    [InlineData("Content-Type: multipart/mixed; boundary=b1\n\n--b1\nContent-Transfer-Encoding: base64\n\n"
        + "PGEgaHJlZj0iaHR0cDovL2FwcC9vaz9rZXk9Wng4MVF3NzJF\ncjYzVHk1NFVpNDUiPg==\n--b1--\n")]
    public void A_mail_gives_its_link_and_its_token(string text)
    {
        var mail = new MailText(text);

        Assert.Equal("http://app/ok?key=Zx81Qw72Er63Ty54Ui45", mail.Find("link", "1"));
        Assert.Equal("Zx81Qw72Er63Ty54Ui45", mail.Find("token", "1"));
    }

    [Theory]
    [InlineData("<script type=module src=/app.js></script>", true)]
    [InlineData("<script>fetch(base + path)</script>", true)]
    [InlineData("<script src=https://counter.example/count.js></script>", false)]
    [InlineData("<script>document.body.className = 'dark'</script>", false)]
    public void A_front_end_is_a_script_that_may_call_its_own_site(string html, bool isFrontEnd) => Assert.Equal(
        isFrontEnd, SiteMap.HasFrontEnd(new Page(html), new Reply(200, html) { Url = "http://app/" }));

    [Theory]
    [InlineData("openapi: 3.0.0\npaths:\n  /a:\n\tget: {}\n", "line 4 has a tab")]
    [InlineData("openapi: 3.0.0\r\n\r\npaths:\r\n\t/a:\r\n\t\tget: {}\r\n", "line 4 has a tab")]
    [InlineData("openapi: 3.0.0\ninfo:\n  title: a\n\tversion: b\npaths: {}\n", "line 4 has a tab")]
    [InlineData("openapi: 3.0.0\npaths:\n  /a: b: c\n", "line 3 is no valid YAML")]
    [InlineData("{ \"openapi\": \"3.0.0\",\n\"paths\": {\n  /a }", "line 3 is no valid JSON")]
    public void A_mistake_in_a_document_has_its_line(string text, string words) =>
        Assert.Contains(words, Assert.Single(ApiDocument.Parse(text)!.Skipped));

    [Fact]
    public void An_operation_that_cannot_be_read_is_still_known()
    {
        var document = ApiDocument.Parse("""
            openapi: 3.0.0
            paths:
              /a: { post: { requestBody: { content: { application/json: { schema: { $ref: "#/none" } } } } } }
            """)!;

        Assert.Equal("POST /a", Assert.Single(document.Unreadable).Name);
    }
}

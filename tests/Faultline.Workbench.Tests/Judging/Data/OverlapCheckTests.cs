using Faultline.Model.Nodes;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.Workloads;
using static Faultline.Workbench.Tests.Judging.Data.Shown;

namespace Faultline.Workbench.Tests.Judging.Data;

/// <summary>When a response or an interrupted job is a finding, and which fix its calls suggest.</summary>
public sealed class OverlapCheckTests
{
    private static readonly WriteFacts Write = new("POST /orders", "POST /orders", NodeId.Node(1));

    [Theory]
    [InlineData(500, 201, "", "finding")]
    [InlineData(0, 409, "", "finding")]
    [InlineData(500, 201, "waits", "finding")]
    [InlineData(500, 201, "during", "finding")]
    [InlineData(500, 201, "waits during", "note")]
    [InlineData(500, 201, "alone", "note")]
    [InlineData(500, 500, "", "passed")]
    [InlineData(409, 201, "", "passed")]
    [InlineData(503, 201, "", "passed")]
    [InlineData(504, 201, "", "passed")]
    public void A_server_error_needs_a_serial_order_or_a_timeout(int status, int serial, string how, string expected)
    {
        var reply = new Reply(status, "") { Duration = TimeSpan.FromSeconds(how.Contains("waits") ? 1 : 0) };

        var evidence = Failure(reply, serial) with
        {
            FailedDuringHold = how.Contains("during"),
            FailsWhenOnlyHeld = new(() => how == "alone"),
        };

        Assert.Equal(expected, OutcomeOf(evidence));
    }

    [Theory]
    [InlineData("ERROR: deadlock detected", "", false, "in one order")]
    [InlineData(null, "", true, "in one order")]
    [InlineData(null, "select from tags; insert into tags", false, "between the check and the insert")]
    [InlineData("database is locked", "select from tags; insert into tags", false, "BEGIN IMMEDIATE")]
    [InlineData("TypeError: x is null", "update tags", false, null)]
    public void The_fix_of_a_server_error_follows_from_the_evidence(string? log, string calls, bool waited, string? fix)
    {
        var evidence = Failure(new(500, ""), serial: 201) with
        {
            Write = Write with { Order = OrderOf(calls) },
            Log = log,
            WaitedBetweenLocks = waited,
        };

        AssertAdvice(fix, evidence);
    }

    [Theory]
    [InlineData("select from seats; insert into seats", "unique constraint")]
    [InlineData("select from tokens; update tokens; insert into tokens", "lock the row")]
    [InlineData("update stock; insert into sales", "unique constraint")]
    public void The_fix_of_a_race_follows_from_its_calls(string calls, string? fix)
    {
        var (never, once) = (Run("[]"), Run("[{'n':1}]"));
        var verdict = DataJudge.Of(never.Data, once.Data, once.Data, null).Judge(Run("[{'n':1},{'n':1}]").Data, [once]);
        var rival = new Rival(new Step("order", "POST", "http://shop/orders"), new(201, ""), IsAcknowledged: true);
        var write = Write with { UsesSql = true, Order = OrderOf(calls) };

        AssertAdvice(fix, new RacedWrite(write, rival, rival, verdict) { SerialRefusal = new(409, "") });
    }

    [Theory]
    [InlineData("select from a for update; select from a for update; update a", 1, null)]
    [InlineData("select from a; update a; insert into c; update b", 3, null)]
    [InlineData("insert into c; select from a for update", null, 1)]
    [InlineData("select from a; insert into a", null, null)]
    public void A_request_can_be_held_between_two_locks(string calls, int? second, int? upgrade)
    {
        var order = OrderOf(calls);

        Assert.Equal((second, upgrade), (order.SecondLock?.Point.Occurrence, order.Upgrade?.Point.Occurrence));
    }

    /// <summary>The reference, with the request before the job, has the state "off" and no progress.</summary>
    [Theory]
    [InlineData("on 0", "off 0", "done 0", "finding")]
    [InlineData("on 0", "off 0", "off 0", "passed")]
    [InlineData("on 5", "off 5", "off 5", "note")]
    [InlineData("on 0", "off 0", "off 9", "note")]
    [InlineData("on 0", "stopping 0", "done 0", "note")]
    [InlineData("on 0", null, "off 9", "finding")]
    public void A_job_must_not_undo_a_request(string before, string? after, string end, string expected)
    {
        var evidence = new InterruptedJob(Write, "it is cancelled", Compare(end))
        {
            BeforeRequest = new(Compare(before)),
            AfterRequest = after is null ? null : Compare(after),
            IsAtEnd = true,
        };

        Assert.Equal(expected, OutcomeOf(evidence));

        static DataVerdict Compare(string data) =>
            Judge("{}", Body("off 0"), Body("off 0")).Judge(Run(Body(data)).Data, [Run(Body("off 0"))]);

        static string Body(string data) => $"{{'state':'{data.Split(' ')[0]}','progress':{data.Split(' ')[1]}}}";
    }

    [Theory]
    [InlineData(500, 200, "finding")]
    [InlineData(404, 200, "finding")]
    [InlineData(409, 200, "passed")]
    [InlineData(404, 404, "passed")]
    public void A_listed_object_must_open_as_in_a_reference(int status, int usual, string expected)
    {
        Assert.Equal(expected, OutcomeOf(new BrokenObjects(Write, "it fails", Opened(status), new(Opened(usual)))));

        static List<OpenedObject> Opened(int status) => [new(new(Listing, "", "id"), "GET /orders/*", new(status, ""))];
    }

    [Theory]
    [InlineData(500, 500, "finding")]
    [InlineData(500, 200, "passed")]
    [InlineData(429, 429, "passed")]
    public void A_service_must_outlast_refusals(int first, int later, string expected) => Assert.Equal(
        expected, OutcomeOf(new RepeatedRefusal(Write, new(409, ""), 10, "GET /", [new(first, ""), new(later, "")])));

    [Theory]
    [InlineData(true, true, "finding")]
    [InlineData(true, false, "passed")]
    [InlineData(false, true, "passed")]
    public void A_later_job_must_finish_if_it_usually_does(bool isStuck, bool finishesUsually, string expected) =>
        Assert.Equal(expected, OutcomeOf(new StuckJobs(Write, "", "COMMIT", isStuck, new(() => finishesUsually))));

    [Theory]
    [InlineData("{'n':1,'by':'a'}", "mails mails", "finding")]
    [InlineData("{'n':2,'by':'a'}", "mails", "finding")]
    [InlineData("{'n':1,'by':'b'}", "mails", "passed")]
    public void Replicas_must_do_no_more_than_one(string body, string requests, string expected)
    {
        var single = Run("{'n':1,'by':'a'}", "mails");
        var judge = DataJudge.Of(Run("{}").Data, single.Data, single.Data, looks: null);
        var verdict = judge.Judge(Run(body, requests).Data, [single]);

        Assert.Equal(expected, OutcomeOf(new RepeatedWork(Write, ["a", "b"], verdict)));
    }

    [Theory]
    [InlineData("cancelled", "done", "finding")]
    [InlineData("cancelled", "cancelled", "passed")]
    [InlineData("cancelled", "cleaned", "passed")]
    [InlineData("cancelling", "done", "passed")]
    public void A_job_that_shows_as_cancelled_must_not_finish(string shown, string end, string expected)
    {
        var verdict = Judge("{}", Body("done"), Body("done")).Judge(Run(Body(end)).Data, [Run(Body(shown))]);

        Assert.Equal(expected, OutcomeOf(new IgnoredCancellation(Write, "", verdict, Run(Body("done")).Data)));

        static string Body(string state) => $"{{'state':'{state}'}}";
    }

    /// <summary>One delivery sets the field to 1, and makes the request.</summary>
    [Theory]
    [InlineData("balance", "{'balance':2}", "", "finding")]
    [InlineData("balance", "{'balance':1}", "", "passed")]
    [InlineData("balance", "{'balance':1}", "charges", "finding")]
    [InlineData("balance", "{'balance':1}", "mail/send", "note")]
    [InlineData("events", "{'events':2}", "", "note")]
    public void A_second_delivery_must_not_repeat_work(string field, string twice, string request, string expected)
    {
        var (never, once) = (Run($"{{'{field}':0}}"), Run($"{{'{field}':1}}", request));
        var data = Run(twice, $"{request} {request}").Data;
        var judge = DataJudge.Of(never.Data, once.Data, data, looks: null);

        var evidence = new RedeliveredEvent(Write, "", judge.Judge(data, [once]), judge.Judge(once.Data, [never]));

        Assert.Equal(expected, OutcomeOf(evidence));
    }

    [Theory]
    [InlineData("POST /webhooks/stripe", "", "id type data", "id")]
    [InlineData("POST /api/payment-callback", "", "eventId amount", "eventId")]
    [InlineData("POST /hooks/{source}", "X-Shop-Delivery", "ref", "X-Shop-Delivery")]
    [InlineData("POST /webhooks/stripe", "", "id amount", null)]
    [InlineData("POST /webhooks", "", "url type", null)]
    [InlineData("POST /webhooks/{id}/test", "", "event_id", null)]
    [InlineData("POST /tickets", "", "event_id", null)]
    public void An_event_needs_a_receiver_and_an_id(string route, string header, string fields, string? id) =>
        Assert.Equal(id, WebhookNames.EventIdIn(route, [header], fields.Split(' ')));

    private static FailedOverlap Failure(Reply reply, int serial) =>
        new(Write, "two at once", reply, new([[new Reply(201, ""), new Reply(serial, "")]]));

    /// <summary>Makes one transaction, whose calls are numbered from 0.</summary>
    private static CallOrder OrderOf(string statements) => new(
    [
        .. statements.Split("; ", StringSplitOptions.RemoveEmptyEntries).Select(Sql.OfPostgres).Select(
            static (text, index) => new MadeCall(new(default, default, text.Caption.Name, index), "PostgreSQL", default)
            {
                Access = text.Access,
                LocksRows = text.LocksRows,
                Transaction = new TransactionId(1, 1),
            }),
    ]);

    private static void AssertAdvice(string? words, ScriptEvidence evidence)
    {
        var advice = evidence.Judge().Finding!.Story!.Advice;
        if (words is null) Assert.Empty(advice);
        else Assert.Contains(words, advice);
    }

    private static string OutcomeOf(ScriptEvidence evidence) => evidence.Judge() switch
    {
        { Finding: not null } => "finding",
        { Remarks: [_] } => "note",
        _ => "passed",
    };
}

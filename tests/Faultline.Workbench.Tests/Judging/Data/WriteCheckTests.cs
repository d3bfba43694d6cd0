using Faultline.Model.Nodes;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.Workloads;
using static Faultline.Workbench.Tests.Judging.Data.Shown;

namespace Faultline.Workbench.Tests.Judging.Data;

/// <summary>When a difference in the data is a finding, and when it is only a note.</summary>
public sealed class WriteCheckTests
{
    private static readonly WriteFacts Write = new("POST /orders", "POST /orders", NodeId.Node(1));

    private static readonly Step Order = new("order", "POST", "http://shop/orders");

    [Theory]
    [InlineData("{'n':1}", "charges", "passed")]
    [InlineData("{'n':0}", "charges", "finding")]
    [InlineData("{'n':1}", "charges charges", "finding")]
    [InlineData("{'n':1}", "", "finding")]
    [InlineData("{'n':1}", "charges mail/send", "note: the word `mail` suggests a message")]
    public void An_acknowledged_write_must_look_like_one(string body, string requests, string expected) =>
        AssertResult(expected, Acknowledged(Compare("{'n':1}", "charges", body, requests)));

    [Theory]
    [InlineData(false, false, "note: the written object itself is right")]
    [InlineData(true, false, "finding")]
    [InlineData(false, true, "finding")]
    public void A_count_elsewhere_may_miss_it_unless_nothing_is_left_or_a_worker_has_lost_it(
        bool equalsNever, bool isOfWorker, string expected)
    {
        var verdict = Compare("{'n':1}", "", "{'n':0}", "", Listing with { IsDirect = false });

        AssertResult(
            expected, Acknowledged(verdict) with { EqualsNever = new(() => equalsNever), IsOfWorker = isOfWorker });
    }

    [Theory]
    [InlineData(2, true, true, "note: `n` belongs to the job's own record")]
    [InlineData(2, false, true, "finding")]
    [InlineData(2, true, false, "finding")]
    [InlineData(0, true, true, "finding")]
    [InlineData(42, true, true, "finding")]
    public void A_job_may_count_its_own_tries(int count, bool isOfJob, bool isOwn, string expected)
    {
        var verdict = Compare("{'n':1}", "", $"{{'n':{count}}}", "");
        HashSet<Column> own = isOwn ? [new(Listing, "", "n")] : [];

        AssertResult(expected, Acknowledged(verdict) with { IsOfJob = isOfJob, OwnColumns = own });
    }

    [Theory]
    [InlineData("{'n':2,'why':'late'}", "note: `n` belongs to the job's own record")]
    [InlineData("{'n':9,'why':'late'}", "finding")]
    public void A_job_may_keep_the_error_of_an_earlier_try(string body, string expected)
    {
        var verdict = Compare("{'n':1,'why':null}", "", body, "");
        HashSet<Column> own = [new(Listing, "", "n"), new(Listing, "", "why")];

        AssertResult(expected, Acknowledged(verdict) with { IsOfJob = true, OwnColumns = own });
    }

    [Theory]
    [InlineData("{'n':1}", "{'n':1}", false, "passed")]
    [InlineData("{'n':5}", "{'n':1}", false, "note: it is right after a retry")]
    [InlineData("{'n':1}", "{'n':2}", false, "finding")]
    [InlineData("{'n':1}", "{'n':2}", true, "note: that value only counts recent tries")]
    public void A_retry_must_repair_a_failed_write(string before, string after, bool passes, string expected)
    {
        var evidence = new RetriedWrite(Write, "it fails", new Reply(200, ""), Compare("{'n':1}", "", after, ""))
        {
            BeforeRetry = new(Compare("{'n':1}", "", before, "")),
            Passing = new(passes ? [new(Listing, "", "n")] : new HashSet<Column>()),
        };

        AssertResult(expected, evidence);
        AssertResult("finding", evidence with { IsBlocked = true });
    }

    [Theory]
    [InlineData("{'stock':8,'sales':[{'n':1}]}", "charges", "1", true)]
    [InlineData("{'stock':9,'sales':[{'n':1}]}", "charges charges", "1", true)]
    [InlineData("{'stock':9,'sales':[{'n':1}]}", "charges", "1", false)]
    [InlineData("{'stock':9,'sales':[{'n':2}]}", "charges", "1", false)]
    [InlineData("{'stock':8,'sales':[{'n':1}]}", "charges", "2", false)]
    [InlineData("{'stock':8,'sales':[{'n':1},{'n':1}]}", "charges charges", "1", false)]
    public void A_service_that_recognizes_a_key_must_not_repeat_part_of_the_work(
        string body, string requests, string secondReply, bool isHalfRepeated)
    {
        var (never, once) = (Run("{'stock':10,'sales':[]}"), Run("{'stock':9,'sales':[{'n':1}]}", "charges"));
        var twice = Run(body, requests) with { Replies = [new(201, "1"), new(201, secondReply)] };
        var judge = DataJudge.Of(never.Data, once.Data, twice.Data, looks: null);

        Assert.Equal(isHalfRepeated, KeyedRequest.IsHalfRepeated(judge, never, once, twice));
    }

    [Theory]
    [InlineData("{'n':2}", 200, false, true, "passed")]
    [InlineData("{'n':1}", 200, false, true, "finding")]
    [InlineData("{'n':1}", 500, false, true, "note: a request has failed")]
    [InlineData("{'n':2}", 200, true, true, "passed")]
    [InlineData("{'n':2}", 200, true, false, "finding")]
    public void A_race_must_equal_a_serial_order(
        string body, int status, bool isSecondRefused, bool areEqual, string expected)
    {
        var first = new Rival(Order, new Reply(200, ""), IsAcknowledged: true);
        var second = new Rival(Order, new Reply(status, ""), IsAcknowledged: status == 200);

        AssertResult(expected, new RacedWrite(Write, first, second, Compare("{'n':2}", "", body, ""))
        {
            AreEqual = areEqual,
            SerialRefusal = isSecondRefused ? new Reply(409, "") : null,
        });
    }

    [Theory]
    [InlineData("{'n':2,'x':1}", true, 200, "note: one request has collided")]
    [InlineData("{'n':2,'x':1}", false, 409, "note: one request has collided")]
    [InlineData("{'n':2,'x':1}", false, 200, "finding")]
    [InlineData("{'n':2,'x':7}", true, 200, "finding")]
    [InlineData("{'n':3,'x':0}", true, 200, "finding")]
    [InlineData("{'n':1,'x':1}", true, 200, "finding")]
    public void A_number_that_no_request_changes_may_count_a_collision(
        string body, bool hasRepeatedCall, int status, string expected)
    {
        var (never, once, twice) = (Run("{'n':0,'x':0}"), Run("{'n':1,'x':0}"), Run("{'n':2,'x':0}"));
        var verdict = DataJudge.Of(never.Data, once.Data, twice.Data, looks: null).Judge(Run(body).Data, [twice]);
        var first = new Rival(Order, new Reply(200, ""), IsAcknowledged: true);
        var second = new Rival(Order, new Reply(status, ""), IsAcknowledged: status == 200);

        AssertResult(expected, new RacedWrite(Write, first, second, verdict)
        {
            HasRepeatedCall = hasRepeatedCall,
            ConstantColumns = DataColumns.OfConstants(never.Data, [once.Data, twice.Data]),
        });
    }

    [Theory]
    [InlineData("{'status':'ok'}", "{'status':'ok'}", true)]
    [InlineData("{'status':'ok'}", "{'status':'xyzzy'}", false)]
    [InlineData("{'data':{'id':1}}", "{'data':null,'why':'no'}", false)]
    [InlineData("{'id':1}", "{'why':'no'}", false)]
    [InlineData("{'id':1,'likes':1}", "{'id':2,'likes':7}", true)]
    [InlineData("{'name':'tea'}", "{'name':'coffee'}", true)]
    [InlineData("{'code':0};{'code':0}", "{'code':17}", false)]
    [InlineData("{'liked':true};{'liked':false}", "{'liked':false}", true)]
    [InlineData("{'a':1,'b':2,'c':3,'d':4,'open':true}", "{'a':1,'b':2,'c':3,'open':false}", true)]
    [InlineData("{'a':1,'b':2,'c':3,'d':4,'open':true}", "{'why':'no'}", false)]
    public void The_references_show_what_success_looks_like(string samples, string body, bool fits)
    {
        var success = new SuccessShape([.. samples.Split(';').Select(ReplyOf)], """{"name":"tea"}""");

        Assert.Equal(fits, success.Fits(ReplyOf(body)));

        static Reply ReplyOf(string json) => new(200, json.Replace('\'', '"'));
    }

    [Theory]
    [InlineData("POST", "", "{}", 2, null)]
    [InlineData("PATCH", "", "{}", 2, null)]
    [InlineData("PUT", "", "{}", 1, null)]
    [InlineData("GET", "", "", 0, null)]
    [InlineData("POST", "Idempotency-Key: 7\n", "{}", 1, null)]
    [InlineData("POST", "X-Request-Id: 7\n", "{}", 2, null)]
    [InlineData("POST", "", """{"reference":"7"}""", 2, "reference")]
    public void Each_request_that_may_change_a_service_counts(
        string method, string head, string body, int effects, string? repeatedKey)
    {
        var call = new MadeCall(new(default, default, $"{method} /xyzzy"), "HTTP", default)
        {
            Http = new(method, "/xyzzy", head, body, new Reply(200, "")),
        };

        var records = OutsideEffects.In([call, call], static _ => Bank).ToList();

        Assert.Equal((effects, repeatedKey), (records.Count, records.LastOrDefault()?.View.RepeatedKey));
    }

    private static DataVerdict Compare(
        string usual, string usualRequests, string actual, string requests, DataView? view = null)
    {
        var once = Run(usual, usualRequests, view);
        var judge = DataJudge.Of(Run("{}", "", view).Data, once.Data, once.Data, looks: null);
        return judge.Judge(Run(actual, requests, view).Data, [once]);
    }

    private static AcknowledgedWrite Acknowledged(DataVerdict verdict) =>
        new(Write, "it gets 200", verdict) { EqualsNever = new(() => false), EqualsTwice = new(() => false) };

    private static void AssertResult(string expected, ScriptEvidence evidence)
    {
        var actual = evidence.Judge() switch
        {
            { Finding: not null } => "finding",
            { Remarks: [var note] } => $"note: {note.Text.Split("This is no finding: ")[1]}",
            _ => "passed",
        };
        Assert.StartsWith(expected, actual);
    }
}

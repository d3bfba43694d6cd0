using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Data;
using static Faultline.Workbench.Tests.Judging.Data.Shown;

namespace Faultline.Workbench.Tests.Judging.Data;

/// <summary>The rule for data: only what differs between references is masked.</summary>
public sealed class DataJudgeTests
{
    private const string Old = "{'id':1,'code':'A1','status':'paid','items':['tea'],'at':'10:00:00'}";
    private const string First = "{'id':2,'code':'B2','status':'paid','items':['mug','pen'],'at':'10:00:05'}";
    private const string Second = "{'id':3,'code':'C3','status':'paid','items':['mug','pen'],'at':'10:00:09'}";

    private static readonly DataJudge OfOrders = DataJudge.Of(
        Run($"[{Old}]").Data, Run($"[{Old},{First}]", "charges").Data,
        Run($"[{Old},{First},{Second}]", "charges charges").Data, looks: null);

    [Theory]
    [InlineData("", "", "charges", null)]
    [InlineData("'id':2", "'id':9", "charges", null)]
    [InlineData("B2", "zzz", "charges", null)]
    [InlineData("10:00:05", "11:30:00", "charges", null)]
    [InlineData("'mug','pen'", "'pen','mug'", "charges", null)]
    [InlineData("paid", "open", "charges", "`status: open` instead of `status: paid`")]
    [InlineData(",'pen'", "", "charges", "`items: [mug]` instead of `items: [mug, pen]`")]
    [InlineData("'10:00:05'", "null", "charges", "`at: null` instead of `at: <new>`")]
    [InlineData("B2", "A1", "charges", "`code: A1` instead of `code: <new>`")]
    [InlineData(First, $"{First},{Second}", "charges", "`3 entries` instead of `2 entries`")]
    [InlineData("", "", "charges charges", "bank has received `POST /charges` twice instead of once")]
    [InlineData("", "", "charges xyzzy", "bank has received `POST /xyzzy` once instead of 0 times")]
    public void Only_wrong_data_differs(string usual, string actual, string requests, string? words)
    {
        var order = usual is "" ? First : First.Replace(usual, actual);

        var verdict = OfOrders.Judge(Run($"[{order},{Old}]", requests).Data, [Run($"[{Old},{First}]", "charges")]);

        if (words is null) Assert.True(verdict.HasNoDifference);
        else Assert.EndsWith(words, $"{verdict.Visible[0]}");
    }

    [Fact]
    public void A_duplicate_stays_a_duplicate()
    {
        var twice = Run($"[{Old},{First},{Second}]");

        var verdict = OfOrders.Judge(Run($"[{Old},{First},{Second.Replace("C3", "B2")}]").Data, [twice]);

        Assert.Equal("`GET /orders` shows the same `code` more than once", $"{verdict.Visible[0]}");
    }

    [Theory]
    [InlineData("1,2,3,4,5", false)]
    [InlineData("1,2,3,2,1", true)]
    public void A_duplicate_counts_only_if_many_requests_never_give_one(string often, bool looksRight)
    {
        var judge = Judge(List("1"), List("1,2"), List("1,2,3"));

        judge = judge with { Masks = judge.Masks.WithRecurrences(Run(List("1,2,3")).Data, Run(List(often)).Data) };

        Assert.Equal(looksRight, judge.Judge(Run(List("1,2,2")).Data, [Run(List("1,2,3"))]).LooksRight);
        Assert.Equal(looksRight, judge.Judge(Run(List("1,1")).Data, [Run(List("1,2"))]).LooksRight);

        static string List(string values) => $"[{string.Join(',', values.Split(',').Select(n => $"{{'n':{n}}}"))}]";
    }

    [Fact]
    public void A_value_that_goes_to_another_record_in_a_reference_is_masked()
    {
        var judge = Judge(Loads(0, 0, 0), Loads(1, 0, 0), Loads(1, 1, 0));
        var once = Run(Loads(1, 0, 0));

        var masks = judge.Masks.With(once.Data, Run(Loads(0, 1, 0)).Data, MaskReason.Sequences);

        Assert.False(judge.Judge(Run(Loads(0, 0, 1)).Data, [once]).LooksRight);
        Assert.True((judge with { Masks = masks }).Judge(Run(Loads(0, 0, 1)).Data, [once]).LooksRight);

        static string Loads(params int[] loads) =>
            $"[{string.Join(',', loads.Select((load, id) => $"{{'id':{id},'name':'n{id}','load':{load}}}"))}]";
    }

    [Theory]
    [InlineData("9,3", "0,1", true)]
    [InlineData("9,3", "0,0", false)]
    [InlineData("9,3", "1,1", false)]
    [InlineData("12,0", "0,1", false)]
    public void Only_the_total_counts_if_many_requests_choose_different_objects(
        string often, string actual, bool looksRight)
    {
        var judge = Judge(Tallies("0,0"), Tallies("1,0"), Tallies("2,0"));
        var once = Run(Tallies("1,0"));

        judge = judge with { Masks = judge.Masks.WithChoices(once.Data, Run(Tallies(often)).Data) };

        Assert.Equal(looksRight, judge.Judge(Run(Tallies(actual)).Data, [once]).LooksRight);

        static string Tallies(string counts)
        {
            var all = counts.Split(',').Select((count, id) => $"{{'id':{id},'n':{count}}}").ToList();
            return $"{{'first':{all[0]},'all':[{string.Join(',', all)}]}}";
        }
    }

    [Fact]
    public void The_newest_objects_of_a_long_list_are_no_choice()
    {
        var judge = Judge(Newest(1, 2, 3), Newest(2, 3, 4), Newest(3, 4, 5));
        var (once, twice) = (Run(Newest(2, 3, 4)), Run(Newest(3, 4, 5)));
        var masks = judge.Masks.With(once.Data, Run(Newest(2, 3, 41)).Data, MaskReason.Sequences);

        judge = judge with { Masks = masks.WithChoices(once.Data, Run(Newest(13, 14, 15)).Data) };

        Assert.False(judge.Judge(Run(Newest(3, 4, 4)).Data, [twice]).LooksRight);

        static string Newest(params int[] numbers) =>
            $"[{string.Join(',', numbers.Select(number => $"{{'n':{number},'paid':true}}"))}]";
    }

    [Theory]
    [InlineData("1,9,null", true)]
    [InlineData("1,null,null", false)]
    public void A_time_in_a_chosen_object_counts_only_as_being_there(string actual, bool looksRight)
    {
        var judge = Judge(Times("1,2,null"), Times("5,2,null"), Times("5,6,null"));
        var once = Run(Times("5,2,null"));
        var masks = judge.Masks.With(once.Data, Run(Times("65,2,null")).Data, MaskReason.Clock);

        judge = judge with { Masks = masks.WithChoices(once.Data, Run(Times("7,8,9")).Data) };

        Assert.Equal(looksRight, judge.Judge(Run(Times(actual)).Data, [once]).LooksRight);

        static string Times(string times) =>
            $"[{string.Join(',', times.Split(',').Select((time, id) => $"{{'id':{id},'at':{time}}}"))}]";
    }

    [Theory]
    [InlineData("a,a,b,a", "b", true)]
    [InlineData("a,a,b,a", "c", false)]
    [InlineData("a,a,a,a", "b", false)]
    public void A_new_record_may_have_any_value_that_many_requests_give_it(string often, string actual, bool looksRight)
    {
        var judge = Judge("[]", Arms("a"), Arms("a,a"));
        var once = Run(Arms("a"));

        judge = judge with { Masks = judge.Masks.WithChoices(once.Data, Run(Arms(often)).Data) };

        Assert.Equal(looksRight, judge.Judge(Run(Arms(actual)).Data, [once]).LooksRight);

        static string Arms(string arms) => $"[{string.Join(',', arms.Split(',').Select(arm => $"{{'arm':'{arm}'}}"))}]";
    }

    /// <summary>Each state is the number of tickets, and then the counter.</summary>
    [Theory]
    [InlineData("0 100,1 104,2 104", "2 108", "1 108", true)]
    [InlineData("0 100,1 100,2 104", "2 108", "1 104", true)]
    [InlineData("0 100,1 104,2 104", "2 104", "1 108", false)]
    [InlineData("0 100,1 104,2 104", "2 108", "1 100", false)]
    [InlineData("0 100,1 104,2 104", "2 108", "2 108", false)]
    [InlineData("0 100,1 104,2 104", "1 108", "1 108", false)]
    [InlineData("0 100,1 104,2 108", "2 112", "1 108", false)]
    [InlineData("0 100,1 104,1 104", "1 108", "1 108", false)]
    public void A_counter_may_be_ahead_if_restarts_advance_it_and_not_each_request(
        string references, string restarted, string actual, bool isExplained)
    {
        var runs = Array.ConvertAll(references.Split(','), State);
        var judge = DataJudge.Of(runs[0].Data, runs[1].Data, runs[2].Data, looks: null);
        var blocks = new ReservedBlocks(judge, runs[0], runs[1], runs[2], new(State(restarted).Data));

        var counters = blocks.FindIn(judge.Judge(State(actual).Data, [runs[1]]).Visible);

        judge = judge with { Masks = judge.Masks.WithCounters(counters) };
        Assert.Equal(isExplained, judge.Judge(State(actual).Data, [runs[1]]).LooksRight);

        static SerialRun State(string state) => Run($"{{'tickets':{state.Replace(" ", ",'reserved':")}}}");
    }

    [Theory]
    [InlineData("[{'kg':8}]", "[{'kg':8}]", true)]
    [InlineData("[{'kg':8}]", "[{'kg':4},{'kg':4}]", false)]
    [InlineData("[{'kg':4}]", "[{'kg':4}]", false)]
    [InlineData("[{'kg':4,'by':'ann'}]", "[{'kg':4,'by':'ann'}]", false)]
    [InlineData("[]", "[]", false)]
    public void A_job_may_batch_two_requests_if_it_loses_nothing_and_does_so_without_a_race(
        string actual, string hasty, bool isBatch)
    {
        const string twice = "[{'kg':4},{'kg':4}]";
        var judge = Judge("[]", "[{'kg':4}]", twice);
        var batches = new BatchedWork(judge, Run("[]").Data, [Run(hasty)]);

        var reason = batches.Explain(Run(actual).Data, judge.Judge(Run(actual).Data, [Run(twice)]));

        Assert.Equal(isBatch, reason is not null);
    }

    [Theory]
    [InlineData("b,c,a", "b,c,a", "`3 entries in the order b, c, a` instead of `3 entries in the order c, a, b`")]
    [InlineData("b,c,a", "a,c,b", null)]
    [InlineData("b,c,a'.'n':'1", "b,c,a'.'n':'1", null)]
    public void A_list_of_objects_keeps_its_order_if_the_write_changes_only_that_and_references_agree(
        string once, string later, string? words)
    {
        var twice = once.Replace("b,c,", "c,") + ",b";
        var judge = Judge(Roster("a,b,c"), Roster(once), Roster(twice));
        var masks = judge.Masks.With(Run(Roster(once)).Data, Run(Roster(later)).Data, MaskReason.Clock);

        var verdict = (judge with { Masks = masks }).Judge(Run(Roster(once)).Data, [Run(Roster(twice))]);

        Assert.Equal(words, verdict.Visible.Select(static change => $"{change}".Split(" shows ")[1]).SingleOrDefault());

        static string Roster(string names) =>
            $"[{string.Join(',', names.Split(',').Select(name => $"{{'name':'{name}'}}"))}]".Replace('.', ',');
    }

    [Theory]
    [InlineData(true, "1", "the rows are right")]
    [InlineData(true, "2", null)]
    [InlineData(true, null, null)]
    [InlineData(false, "1", null)]
    public void Statistics_that_differ_are_excused_only_by_right_rows(bool isStatistics, string? row, string? excuse)
    {
        var view = new DataView(ViewKind.Read, "GET /statistics") { IsStatistics = isStatistics };
        var once = RunWith(count: 1, row: "1");
        var judge = DataJudge.Of(RunWith(0, "0").Data, once.Data, RunWith(2, "2").Data, looks: null);

        var verdict = judge.Judge(RunWith(count: 7, row).Data, [once]);

        Assert.False(verdict.LooksRight);
        Assert.Equal(excuse, verdict.Excuse);

        SerialRun RunWith(int count, string? row)
        {
            var run = Run($"{{'count':{count}}}", view: view);
            if (row is null) return run;
            var stored = new DataRecord(new DataView(ViewKind.Table, "totals"), "", [new DataField("total", row)]);
            return run with { Data = new Observation([.. run.Data.Records, stored]) { HasRows = true } };
        }
    }

    [Fact]
    public void Two_lines_of_a_page_are_paired_by_their_positions()
    {
        var changes = DataChange.Between(
            Run("<p>(4)</p><p>(3)</p>").Data.Records, Run("<p>(3)</p><p>(2)</p>").Data.Records);

        Assert.EndsWith("`(4)` instead of `(3)`", $"{Assert.Single(changes)}");
    }

    [Fact]
    public void Two_equal_times_are_no_duplicate_once_the_clock_has_been_varied()
    {
        var (once, twice) = (Run($"[{Old},{First}]"), Run($"[{Old},{First},{Second}]"));
        var later = Run($"[{Old},{First.Replace("10:00:05", "10:01:12")}]");
        var atOnce = Run($"[{Old},{First},{Second.Replace("10:00:09", "10:00:05")}]");

        var measured = OfOrders with { Masks = OfOrders.Masks.With(once.Data, later.Data, MaskReason.Clock) };

        Assert.False(OfOrders.Judge(atOnce.Data, [twice]).LooksRight);
        Assert.True(measured.Judge(atOnce.Data, [twice]).HasNoDifference);
    }

    [Theory]
    [InlineData("conversions", "0", "1", "2")]
    [InlineData("attempts", "0", "1", "2")]
    [InlineData("user_id", "0", "1", "2")]
    [InlineData("free", "2000000000", "1999000000", "1998000000")]
    [InlineData("until", "'2030-01-01T10:00:00Z'", "'2030-02-01T10:00:00Z'", "'2030-03-01T10:00:00Z'")]
    [InlineData("duty", "['a','b','c']", "['b','c','a']", "['c','a','b']")]
    public void A_lost_update_shows_whatever_its_name_and_its_value_look_like(
        string field, string never, string once, string twice)
    {
        var judge = Judge(Body(never), Body(once), Body(twice));

        Assert.Equal(field, Assert.Single(judge.Judge(Run(Body(once)).Data, [Run(Body(twice))]).Visible).Field);

        string Body(string value) => $"{{'{field}':{value}}}";
    }

    [Theory]
    [InlineData("lock_version", false, "the name `lock_version` looks like bookkeeping")]
    [InlineData("attempts", true, "the name `attempts` looks like bookkeeping")]
    public void A_name_can_only_turn_a_finding_into_a_note(string field, bool hasFailure, string reason)
    {
        var judge = Judge(Body(0), Body(1), Body(2)) with { HasFailure = hasFailure };

        var verdict = judge.Judge(Run(Body(2)).Data, [Run(Body(1))]);

        Assert.Equal((true, reason), (verdict.LooksRight, Assert.Single(verdict.SetAside).Reason));

        string Body(int value) => $"{{'{field}':{value}}}";
    }

    [Theory]
    [InlineData("charges oauth/token", "the word `token` suggests that this request changes nothing")]
    [InlineData("charges PUT:receipts", "it only leaves something behind that nobody uses")]
    public void Some_requests_are_only_noted(string requests, string reason)
    {
        var verdict = OfOrders.Judge(Run($"[{Old},{First}]", requests).Data, [Run($"[{Old},{First}]", "charges")]);

        Assert.Equal((true, reason), (verdict.LooksRight, Assert.Single(verdict.SetAside).Reason));
    }

    [Theory]
    [InlineData("{'total':1}", true)]
    [InlineData("{'total':2}", false)]
    public void A_field_that_time_removes_may_be_absent(string actual, bool looksRight)
    {
        var once = Run("{'total':1,'queued':1}");
        var judge = Judge("{'total':0}", "{'total':1,'queued':1}", "{'total':2,'queued':2}");

        judge = judge with { Masks = judge.Masks.With(once.Data, Run("{'total':1}").Data, MaskReason.Age) };

        Assert.Equal(looksRight, judge.Judge(Run(actual).Data, [once]).LooksRight);
        Assert.Equal([new("POST /x", "GET /orders", "queued", MaskReason.Age)], judge.Masks.List("POST /x"));
    }

    [Theory]
    [InlineData("<p>2 likes, 9 seconds ago</p>", true)]
    [InlineData("<p>1 likes, 9 seconds ago</p>", false)]
    public void A_line_of_a_page_loses_only_the_number_that_varies(string actual, bool looksRight)
    {
        var twice = Run("<p>2 likes, 6 seconds ago</p>");
        var judge = DataJudge.Of(
            Run("<p>0 likes, 1 seconds ago</p>").Data, Run("<p>1 likes, 3 seconds ago</p>").Data, twice.Data,
            (twice.Data, Run("<p>2 likes, 8 seconds ago</p>").Data));

        Assert.Equal(looksRight, judge.Judge(Run(actual).Data, [twice]).LooksRight);
    }

    [Fact]
    public void What_only_the_reads_change_is_no_effect_of_the_write()
    {
        var twice = Run("{'views':3}").Data;

        var judge = DataJudge.Of(
            Run("{'views':1}").Data, Run("{'views':2}").Data, twice, (twice, Run("{'views':4}").Data));

        Assert.Empty(judge.Views);
    }

    [Theory]
    [InlineData("{'left':9}", "{'left':8}", "{'left':7}", false)]
    [InlineData("[]", "[{'code':'x'}]", "[{'code':'y'}]", true)]
    public void A_failed_try_explains_only_the_values_of_a_new_record(
        string never, string once, string afterFailure, bool looksRight)
    {
        var judge = Judge(never, once, once);

        judge = judge with { Masks = judge.Masks.With(Run(once).Data, Run(afterFailure).Data, MaskReason.FailedTry) };

        Assert.Equal(looksRight, judge.Judge(Run(afterFailure).Data, [Run(once)]).LooksRight);
    }

    [Theory]
    [InlineData("qwErtyUiop", "true", true)]
    [InlineData("qwErtyUiop", "false", false)]
    public void A_new_id_may_be_a_key(string id, string mayRead, bool looksRight)
    {
        var first = Owned("asDfghJklm", "true");
        var judge = Judge("[]", $"[{first}]", $"[{first},{Owned("zxCvbnMasd", "true")}]");

        Assert.Equal(looksRight, judge.Judge(Run($"[{Owned(id, mayRead)}]").Data, [Run($"[{first}]")]).LooksRight);

        static string Owned(string id, string mayRead) => $"{{'owner':'{id}','readers':{{'{id}':{mayRead}}}}}";
    }

    [Theory]
    [InlineData("xyzzy", "", "pending", "`status: xyzzy`")]
    [InlineData("xyzzy", "charges plugh", "pending", "`POST /plugh`")]
    [InlineData("xyzzy", "charges", "pending", null)]
    [InlineData("xyzzy", "charges charges plugh", "pending", null)]
    [InlineData("cancelled", "", "cancelled", null)]
    [InlineData("paid", "", "pending", null)]
    public void Work_is_given_up_if_it_leaves_a_mark_that_no_reference_has(
        string status, string requests, string halfway, string? mark)
    {
        var givenUp = new GivenUpWork(OfOrders, [Run(With("paid"), "charges")], new(Run(With(halfway)).Data));

        var reason = givenUp.Explain(Run(With(status), requests).Data, [Run($"[{Old}]")]);

        Assert.Equal(mark, reason?.Split(" as ")[^1].Replace(" shows", ""));

        static string With(string status) => $"[{Old},{First.Replace("paid", status)}]";
    }
}

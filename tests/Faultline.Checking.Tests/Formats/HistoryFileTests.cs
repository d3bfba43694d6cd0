using System.Globalization;
using System.Text;
using Faultline.Checking.Formats;
using Faultline.Model.Histories;
using Faultline.Model.Operations;
using Faultline.Model.Randomness;

namespace Faultline.Checking.Tests.Formats;

public sealed class HistoryFileTests
{
    private const string Log = "INFO  jepsen.util - 0\t:invoke\t:write\t3\nINFO  jepsen.util - 1\t:invoke\t:cas\t[3 4]\n"
        + "INFO  jepsen.util - 0\t:ok\t:write\t3\nINFO  jepsen.util - 1\t:fail\t:cas\t[3 4]\nINFO  jepsen.util - 0\t:invoke\t:read\tnil\n"
        + "INFO  jepsen.util - 0\t:fail\t:read\t:timed-out\nINFO  jepsen.util - 1\t:invoke\t:write\t5\nINFO  jepsen.util - 1\t:info\t:write\t:timed-out\n";

    [Theory]
    [InlineData("""{"index":0,"time":0,"process":0,"type":"invoke","op":{"f":"get","key":"k"}}""", "faultline")]
    [InlineData("""{"type":"invoke","f":"txn","value":[["append",3,1]],"process":0,"index":0}""", "elle-json")]
    [InlineData("""[{"type":"invoke","f":"txn","value":[["append",3,1]],"process":0,"index":0}]""", "elle-json")]
    [InlineData("; a comment\n{:process 0, :type :invoke, :f :read, :value nil}", "jepsen")]
    [InlineData("[{:process 0, :type :invoke, :f :read, :value nil}]", "jepsen")]
    [InlineData("({:process 0, :type :invoke, :f :read, :value nil})", "jepsen")]
    [InlineData("{:process 0, :type :invoke, :f :get, :key \"0\", :value nil}", "porcupine-kv")]
    [InlineData("INFO  jepsen.util - 1\t:invoke\t:read\tnil", "porcupine-etcd")]
    [InlineData("r(1,2,3,4)\nw(1,5,3,4)", "plume")]
    [InlineData("3\t:invoke\t:read\tnil\n3\t:ok\t:read\t4\n", "jepsen-text")]
    [InlineData(":nemesis\t:info\t:start\tnil\n3\t:invoke\t:read\tnil\n", "jepsen-text")]
    [InlineData("""{"params":{},"data":[[{"events":[{"Write":{"variable":0,"version":1}}],"committed":true}]]}""", "dbcop")]
    [InlineData("""[[{"events":[["w",0,1]],"committed":true}]]""", "dbcop")]
    [InlineData("// a comment\n[x:=1 y==?]", "dbcop-text")]
    public void The_format_is_found_out_from_what_the_file_holds(string text, string format) => Assert.Equal(format, Read(text).Format);

    [Fact]
    public void An_etcd_log_says_what_failed_and_what_is_unknown() => Assert.Equal(
        [
            "process 0: write 3 -> done @1", "process 1: cas from 3 to 4 -> not equal @2", "process 0: read -> failed: timed-out @5",
            "process 1: write 5 -> unknown: timed-out @7",
        ],
        Read(Log).History.Entries.Select(static entry => $"{entry} @{entry.Line}"));

    [Fact]
    public void Operation_maps_leave_out_the_nemesis_and_keep_times_and_lines()
    {
        var file = Read("""
            {:process :nemesis, :type :info, :f :start, :value nil, :time 5, :index 0}
            {:process 0, :type :invoke, :f :write, :value 1, :time 1000, :index 1}
            {:process 0, :type :ok, :f :write, :value 1, :time 2000, :index 4}
            {:process 1, :type :invoke,
             :f :read, :value nil, :time 3000, :index 6}
            {:process 1, :type :info, :f :read, :value nil, :error :timed-out, :time 3100, :index 7}
            """);

        Assert.True(file.HasTimes);
        Assert.Equal(["process 0: write 1 -> done @2", "process 1: read -> unknown: timed-out @4"],
            file.History.Entries.Select(static entry => $"{entry} @{entry.Line}"));
        Assert.Equal(TimeSpan.FromTicks(20), file.History.Entries[0].Completed.Time);
    }

    /// <summary>The completions come in the opposite order, and the number of operations must not count twice.</summary>
    [Fact]
    public void Completions_without_a_process_belong_to_the_first_open_operation_that_they_repeat()
    {
        const int count = 20_000;
        var text = new StringBuilder("{:type :invoke :f :read}\n{:type :invoke :f :read}\n");
        for (var value = 0; value < count; value++) text.Append(CultureInfo.InvariantCulture, $"{{:type :invoke :f :write :value {value}}}\n");
        for (var value = count - 1; value >= 0; value--) text.Append(CultureInfo.InvariantCulture, $"{{:type :ok :f :write :value {value}}}\n");
        text.Append("{:type :ok :f :read :value 5}\n{:type :ok :f :read :value 6}\n");

        var entries = Read(text.ToString()).History.Entries;

        Assert.Equal(["process 0: read -> 5", "process 1: read -> 6", "process 2: write 0 -> done"], entries.Take(3).Select(static entry => entry.ToString()));
        Assert.Equal(count + 2, entries.Count(static entry => entry.Outcome == OperationOutcome.Ok));
    }

    [Theory]
    [InlineData("{:process 0 :type :invoke :f :write :value [x 1]} {:process 0 :type :ok :f :write :value [x 1]}", "kv", "put x = 1")]
    [InlineData("{:process 0 :type :invoke :f :cas :value [x [1 2]]} {:process 0 :type :ok :f :cas :value [x [1 2]]}", "kv", "cas x from 1 to 2")]
    [InlineData("{:process 0 :type :invoke :f :add :value [1 2]} {:process 1 :type :invoke :f :read} {:process 1 :type :ok :f :read :value #{(1 2)}}", "set", "add [1 2]")]
    [InlineData("{:process 0 :type :invoke :f :enqueue :value [1 2]} {:process 1 :type :invoke :f :dequeue}", null, "enqueue [1 2]")]
    [InlineData("{:process 0 :type :invoke :f :enqueue :value [1 2]} {:process 1 :type :invoke :f :dequeue :value [1 nil]}", null, "enqueue 2 on key 1")]
    [InlineData("{:process 0 :type :invoke :f :write :value [1 2]} {:process 1 :type :invoke :f :read} {:process 1 :type :ok :f :read :value (1 2)}", "register", "write [1 2]")]
    [InlineData("{:process 0 :type :invoke :f :write :value {:a 1}} {:process 1 :type :invoke :f :read} {:process 1 :type :ok :f :read :value {:a 1}}", "register", "write {:a 1}")]
    [InlineData("{:process 0 :type :invoke :f :cas :value [1 2]} {:process 0 :type :ok :f :cas :value [1 2]}", "cas-register", "cas from 1 to 2")]
    [InlineData("{:process 0 :type :invoke :f :add :value 1} {:process 1 :type :invoke :f :read} {:process 1 :type :ok :f :read :value #{1}}", "set", "add 1")]
    [InlineData("{:process 0 :type :invoke :f :add :value 1} {:process 1 :type :invoke :f :read} {:process 1 :type :ok :f :read :value 1}", "counter", "add 1")]
    [InlineData("{:process 0 :type :invoke :f :transfer :value {:from a :to b :amount 3}}", "bank", "transfer 3 from a to b")]
    [InlineData("{:process 0 :type :invoke :f :txn :value [[:w x 1] [:r y nil]]}", "rw-register", "[w x = 1, r y]")]
    [InlineData("{:process 0 :type :invoke :f :txn :value [[:r y nil] [:append x 1]]}", "list-append", "[r y, append 1 to x]")]
    public void What_a_read_is_of_is_found_out_from_the_others(string text, string? model, string first)
    {
        var file = Read(text);

        Assert.Equal((model, first), (file.Model, file.History.Entries[0].Operation.ToString()));
    }

    [Fact]
    public void Lists_may_hold_completions_without_invocations_and_processes()
    {
        var history = Read("""
            {:type :ok, :f :txn, :value [[:append :x 1] [:r :y nil]]}
            {:type :ok, :value [[:append :y 1] [:r :x [1]]]}
            {:type :fail, :value [[:append :y 2]]}
            """).History;

        Assert.Equal(3, history.Entries.Count);
        Assert.Equal(3, history.Entries.Select(static entry => entry.Process).Distinct().Count());
        Assert.All(history.Entries, entry => Assert.All(history.Entries, other => Assert.True(entry.Invoked < other.Completed)));
        var first = Assert.Single(history.Entries, static entry => entry.Line == 1);
        Assert.Empty(((TransactionResult)first.Result!).Steps[1].List!);
    }

    [Theory]
    [InlineData("[:append :x 1]", "[:r :x [1]]", "[:append :x 2]")]
    [InlineData("[:w :x 1]", "[:r :x 1]", "[:w :x 2]")]
    public void Completions_without_invocations_keep_the_order_of_their_process_and_no_other(string first, string second, string third)
    {
        var history = Read($$"""
            {:process 4, :type :ok, :f :txn, :value [{{first}}]}
            {:process 5, :type :ok, :f :txn, :value [{{second}}]}
            {:process 4, :type :ok, :f :txn, :value [{{third}}]}
            """).History;

        Assert.Equal([1, 2, 3], history.Entries.Select(static entry => entry.Line));
        Assert.All(history.Entries, entry => Assert.All(history.Entries, other => Assert.True(entry.Invoked < other.Completed)));
    }

    [Fact]
    public void A_lone_completion_follows_what_its_process_completed_before()
    {
        var history = Read("""
            {:process 4, :type :invoke, :f :txn, :value [[:append :x 1]]}
            {:process 5, :type :invoke, :f :txn, :value [[:append :x 9]]}
            {:process 4, :type :ok, :f :txn, :value [[:append :x 1]]}
            {:process 4, :type :ok, :f :txn, :value [[:append :x 2]]}
            {:process 4, :type :ok, :f :txn, :value [[:append :x 3]]}
            {:process 6, :type :ok, :f :txn, :value [[:append :x 4]]}
            {:process 5, :type :ok, :f :txn, :value [[:append :x 9]]}
            """).History;

        Assert.Equal([6, 1, 2, 4, 5], history.Entries.Select(static entry => entry.Line));
        HistoryEntry[] ofOne = [.. history.Entries.Where(static entry => entry.Process == 4)];
        Assert.All(ofOne.Zip(ofOne.Skip(1)), static pair => Assert.True(pair.First.Completed < pair.Second.Invoked));
        var moments = history.Entries.SelectMany(static entry => new[] { entry.Invoked, entry.Completed }).ToList();
        Assert.Equal(moments.Count, moments.Distinct().Count());
    }

    [Fact]
    public void A_completion_may_list_the_steps_in_the_order_in_which_they_ran()
    {
        var entry = Assert.Single(Read("""
            {:process 3, :type :invoke, :f :txn, :value [[:w 1 70] [:r 1 nil] [:r 2 nil]]}
            {:process 3, :type :ok, :f :txn, :value [[:r 2 5] [:r 1 nil] [:w 1 70]]}
            """).History.Entries);

        Assert.Equal("process 3: [r 2, r 1, w 1 = 70] -> [r 2 = 5, r 1, w 1 = 70]", entry.ToString());
    }

    [Fact]
    public void Clients_that_crash_and_looks_at_partitions_are_no_operations_on_a_log()
    {
        var file = Read("""
            {:process 1, :type :invoke, :f :crash, :value nil}
            {:process 1, :type :info, :f :crash, :value nil}
            {:process 0, :type :invoke, :f :send, :value [[:send :x 7]]}
            {:process 0, :type :ok, :f :send, :value [[:send :x [0 7]]]}
            {:process 0, :type :invoke, :f :debug-topic-partitions, :value [:x]}
            {:process 0, :type :ok, :f :debug-topic-partitions, :value {:x {:leader 1}}}
            """);

        Assert.Equal("log", file.Model);
        Assert.Single(file.History.Entries);
    }

    [Theory]
    [InlineData("1250000000", "1750000000")]
    [InlineData("1.25E9", "1.75E9")]
    [InlineData("\"1250000000\"", "\"1750000000\"")]
    [InlineData("1250000000.4", "1750000000.9")]
    [InlineData("\"1970-01-01T00:00:01.25Z\"", "\"1970-01-01T02:00:01.75+02:00\"")]
    public void Times_may_be_written_in_any_way(string begun, string ended)
    {
        var file = Read($$"""
            {"process":1,"type":"invoke","f":"put","key":"a","value":1,"time":{{begun}}}
            {"process":1,"type":"ok","f":"put","key":"a","value":1,"time":{{ended}}}
            """);

        Assert.True(file.HasTimes);
        var entry = Assert.Single(file.History.Entries);
        Assert.Equal((TimeSpan.FromSeconds(1.25), TimeSpan.FromSeconds(1.75)), (entry.Invoked.Time, entry.Completed.Time));
    }

    [Theory]
    [InlineData("\"2026-03-01T08:00:05Z\"")]
    [InlineData("\"2026-03-01 08:00:05Z\"")]
    [InlineData("\"2026-03-01 08:00:05,000\"")]
    [InlineData("\"2026-03-01 10:00:05+02\"")]
    [InlineData("\"2026-03-01 02:30:05.0 -0530 IST\"")]
    [InlineData("\"2026-03-01 08:00:05 UTC\"")]
    [InlineData("1772352005000000000")]
    public void Dates_count_from_the_first_one(string begun)
    {
        var file = Read($$"""
            {"process":1,"type":"invoke","f":"put","key":"a","value":1,"time":{{begun}}}
            {"process":1,"type":"ok","f":"put","key":"a","value":1,"time":"2026-03-01T08:00:06.5Z"}
            """);

        var entry = Assert.Single(file.History.Entries);
        Assert.Equal(new DateTimeOffset(2026, 3, 1, 8, 0, 5, TimeSpan.Zero), file.Start);
        Assert.Equal((TimeSpan.Zero, TimeSpan.FromSeconds(1.5)), (entry.Invoked.Time, entry.Completed.Time));
    }

    [Theory]
    [InlineData(":f :put :key x :value 1", ":ok :f :put :key y :value 1",
        "the key `y`, but its invocation in line 1 has `x`")]
    [InlineData(":f :put :key x :value 1", ":fail :f :put :key y", "the key `y`, but its invocation in line 1 has `x`")]
    [InlineData(":f :put :key x :value 1", ":ok :f :get :key x", "the f `get`, but its invocation in line 1 has `put`")]
    [InlineData(":f :read :value [1 nil]", ":ok :f :read :value [2 5]",
        "the key `2`, but its invocation in line 1 has `1`")]
    [InlineData(":f :send :value [[:send 1 5]]", ":ok :f :send :value [[:send 2 [0 5]]]",
        "another log than its invocation in line 1")]
    [InlineData(":f :put :key 1 :value 1", ":ok :f :put :key \"1\" :value true", null)]
    [InlineData(":f :put :key x :value 1", ":ok :key nil", null)]
    [InlineData(":f :read :value [1 nil]", ":info :f :read :value [:timeout 5]", null)]
    public void A_completion_must_not_contradict_its_invocation(string invoked, string completed, string? complaint)
    {
        var error = Record.Exception(
            () => Read($"{{:process 0 :type :invoke {invoked}}}\n{{:process 0 :type {completed}}}"));

        Assert.Equal(complaint is null ? null : 2, (error as HistoryFormatException)?.Line);
        Assert.Contains(complaint ?? "", error?.Message ?? "", StringComparison.Ordinal);
    }

    [Fact]
    public void A_completion_in_a_log_of_etcd_has_the_function_of_its_invocation() => Assert.StartsWith(
        "line 2: this completion has the f `:read`",
        Assert.Throws<HistoryFormatException>(
            () => Read("INFO  jepsen.util - 0\t:invoke\t:write\t1\nINFO  jepsen.util - 0\t:ok\t:read\t1")).Message,
        StringComparison.Ordinal);

    [Fact, Slow]
    public void The_limits_of_an_operation_are_not_those_of_a_file()
    {
        var transaction = $$"""{"events":[["r",0,null]],"note":[{{string.Join(',', Enumerable.Repeat('0', 999))}}]}""";
        var transactions = (Faultline.Model.Text.InputLimits.OperationValues / 1_000) + 1;

        var file = Read($$"""{"data":[[{{string.Join(',', Enumerable.Repeat(transaction, transactions))}}]]}""");

        Assert.Equal(transactions, file.History.Entries.Count);
    }

    [Fact]
    public void A_file_may_have_comments_and_come_from_a_web_page() => Assert.Equal(
        ["process 3: get a -> 1"],
        Read("""
            ```json
            // recorded on Monday
            {"process":3,"type":"invoke","f":"get","key":"a"}
            # a comment
            {"process":"3","type":"ok","f":"get","key":"a","value":1}
            ```
            """).History.Entries.Select(static entry => entry.ToString()));

    [Fact]
    public void Operations_may_be_printed_by_python() => Assert.Equal(
        ["process 3: put a = x\" -> done", "process 3: get b -> no value"],
        Read("""
            {'process': 3, 'type': 'invoke', 'f': 'put', 'key': 'a', 'value': 'x"', 'seen': True}
            {'process': 3, 'type': 'ok', 'f': 'put', 'key': 'a', 'value': None, 'seen': False}
            {'process': 3, 'type': 'invoke', 'f': 'get', 'key': 'b'}
            {'process': 3, 'type': 'ok', 'f': 'get', 'key': 'b', 'value': None}
            """).History.Entries.Select(static entry => entry.ToString()));

    [Fact]
    public void Names_may_have_capitals() => Assert.Equal(
        ["process 3: put a = 1 -> done", "process 3: get a -> 1"],
        Read("""
            {"Process":3,"Type":"Invoke","F":"PUT","Key":"a","Value":1}
            {"Process":3,"Type":"OK","F":"PUT","Key":"a","Value":1}
            {"Process":3,"Type":"Invoke","F":"Get","Key":"a"}
            {"Process":3,"Type":"OK","F":"Get","Key":"a","Value":1}
            """).History.Entries.Select(static entry => entry.ToString()));

    [Fact]
    public void Lists_that_grow_share_their_memory_and_others_keep_their_own()
    {
        var entries = Read("""
            {:type :ok, :value [[:r x [1 2]]]}
            {:type :ok, :value [[:r x [1 2 3]]]}
            {:type :ok, :value [[:r x [1 3]]]}
            {:type :ok, :value [[:r x [1]]]}
            {:type :ok, :value [[:append x 9]]}
            """).History.Entries;

        string[] read = [.. entries.Where(static entry => entry.Line < 5).OrderBy(static entry => entry.Line)
            .Select(static entry => string.Join(' ', ((TransactionResult)entry.Result!).Steps[0].List!))];
        Assert.Equal(["1 2", "1 2 3", "1 3", "1"], read);
    }

    [Fact]
    public void Sessions_of_plume_have_their_order_and_no_other()
    {
        var history = Read("w(1,7,10,1)\nr(1,0,20,2)\nw(2,8,10,1)\nw(1,9,20,-1)\n").History;

        Assert.False(history.HasRealTime);
        Assert.Equal(["process 10: [w 1 = 7, w 2 = 8] -> [w 1 = 7, w 2 = 8]", "process 20: [r 1] -> [r 1]", "process 20: [w 1 = 9] -> failed: aborted"],
            history.Entries.Select(static entry => entry.ToString()));
    }

    [Fact]
    public void The_text_of_a_jepsen_test_has_a_line_for_each_map() => Assert.Equal(
        ["process 3: cas from 1 to 2 -> done", "process 4: read -> unknown: timed-out", "process 5: read -> 2"],
        Read("3\t:invoke\t:cas\t[1 2]\n:nemesis\t:info\t:start\tnil\n4\t:invoke\t:read\tnil\n3\t:ok\t:cas\t[1 2]\n4\t:info\t:read\tnil\t:timed-out\n"
            + "5\t:invoke\t:read\tnil\n5\t:ok\t:read\t2\n").History.Entries.Select(static entry => entry.ToString()));

    [Fact]
    public void Sessions_of_dbcop_have_their_order_and_no_other()
    {
        var history = Read("""
            {"params":{"id":0},"info":"","start":"","end":"","data":[
              [{"events":[{"Write":{"variable":0,"version":1}},{"Read":{"variable":1,"version":null}}],"committed":true}],
              [{"events":[{"Read":{"variable":0,"version":1}}],"committed":true},{"events":[{"Write":{"variable":1,"version":2}}],"committed":false}]]}
            """).History;

        Assert.False(history.HasRealTime);
        Assert.Equal(["process 0: [w 0 = 1, r 1] -> [w 0 = 1, r 1]", "process 1: [r 0] -> [r 0 = 1]", "process 1: [w 1 = 2] -> failed: aborted"],
            history.Entries.Select(static entry => entry.ToString()));
    }

    [Theory]
    [InlineData("""{"data":[[{"events":[EVENTS],"committed":true},{"events":[["w","y",2]],"committed":false}],[{"events":[["r","x",1]],"committed":true}]]}""")]
    [InlineData("""[[{"events":[EVENTS],"committed":true},{"events":[["w","y",2]],"committed":false}],[{"events":[["r","x",1]],"committed":true}]]""")]
    [InlineData("// two sessions\r\n[x:=1 y==0] [y:=2]!\r\n\r\n---\r\n  [x==1]")]
    public void Dbcop_has_several_forms_and_version_0_is_the_initial_one(string text) => Assert.Equal(
        ["process 0: [w x = 1, r y] -> [w x = 1, r y]", "process 0: [w y = 2] -> failed: aborted", "process 1: [r x] -> [r x = 1]"],
        Read(text.Replace("EVENTS", """["w","x",1],["r","y",0]""", StringComparison.Ordinal)).History.Entries.Select(static entry => entry.ToString()));

    [Fact]
    public void Version_0_is_a_version_if_somebody_writes_it() => Assert.Equal(
        ["process 0: [w x = 0] -> [w x = 0]", "process 0: [r x] -> [r x = 0]"],
        Read("[x:=0] [x==0]").History.Entries.Select(static entry => entry.ToString()));

    [Theory]
    [InlineData(" \n", "the file is empty")]
    [InlineData("{:process 0 :type :invoke :f :read :index 0}\n{:process 0 :type :ok :f :read :value 1 :index 0}",
        "line 2, column 1: index 0 does not follow index 0 in line 1: sort the operations by index or, if they are in the order of events, leave out")]
    [InlineData("{:stats {:valid? true}, :valid? false}", "these are the results of a Jepsen test, not its history: name history.edn")]
    [InlineData("""{"name":"x","port":80}""", "this is not an operation: an operation has a type (invoke, ok, fail or info), a process and an f")]
    [InlineData("""[{"ClientId":0,"Input":{"op":1},"Call":10,"Output":{},"Return":20}]""", "operations of Porcupine's Go library have inputs")]
    [InlineData("[x:=1 y=2]", "line 1: `y=2` is not valid: write transactions such as [x:=1 y==2 z==?]")]
    [InlineData("[x:=1]\n[x:=1", "line 2: `[x:=1` is not valid")]
    [InlineData("""[[{"events":[["w",0,null]]}]]""", "an event must have the form")]
    [InlineData("hello\nworld", "unknown format: the file begins with `hello`; name one of faultline, jepsen")]
    [InlineData("{:process 0 :type :ok :f :read :value 1}", "line 1: process 0 has no operation open")]
    [InlineData("{:process 0 :type :invoke :f :read}\n{:process 0 :type :invoke :f :read}", "line 2: process 0 has an operation open already, since line 1")]
    [InlineData("{:process 0 :type :invoke :f :read}\n{:process 0 :type :info :f :read}\n{:process 0 :type :invoke :f :read}",
        "line 3: process 0 ended with an unknown outcome in line 2")]
    [InlineData("{:process 0 :type :invoke :f :read :index 4}\n{:process 0 :type :ok :f :read :value 1 :index 4}", "index 4 does not follow index 4")]
    [InlineData("{:process 0 :type :invoke :f :fly :value 1}", "line 1, column 1: `:fly` is not a known operation; known are read, write")]
    [InlineData("{:process 0 :type :begin :f :read}", "the :type of an operation must be invoke, ok, fail or info")]
    [InlineData("{:process 0 :type :invoke :f :txn :value [[:append x]]}", "an append needs a value")]
    [InlineData("{:process 0 :type :invoke :f :txn :value [[:append x 1]]}\n{:process 0 :type :ok :f :txn :value [[:append x 2]]}",
        "line 2, column 1: this completion does not match its invocation in line 1")]
    [InlineData("{:process 1 :type :invoke :f :read}\n{:process 1 :type :ok :f :txn :value [[:append :x 3]]}",
        "line 1, column 1: `read` has no steps, unlike the transactions of this history")]
    [InlineData("{:process 0 :type :invoke :value [[:append x \"1\n\"]]}{:process 0 :type :ok :value [[:append x 2]]}", "`[append 1. to x]`")]
    [InlineData("{:process \"a\nb\" :type :ok :f :read :value 1}", "process a\\u000Ab has no operation open")]
    [InlineData("{:process :nemesis :type :info :f :start}", "the file has no client operations")]
    [InlineData("INFO  jepsen.util - 0\t:invoke\t:write\t3\nwhat is this", "line 2: `what is this` is not a valid line of an etcd log")]
    [InlineData("r(1,2,3,4)\nr(1,2,3)", "line 2: `r(1,2,3)` is not a valid step")]
    public void A_mistake_is_named_with_its_line_and_what_to_do(string text, string message)
    {
        var error = Assert.Throws<HistoryFormatException>(() => Read(text));

        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void Whatever_is_in_a_file_the_answer_is_a_history_or_one_sentence() => ReadDamaged(seed: 3, files: 4_000);

    [Fact(Explicit = true), Slow]
    public void Whatever_is_in_very_many_files_the_answer_is_a_history_or_one_sentence() => ReadDamaged(seed: 5, files: 200_000);

    private static void ReadDamaged(ulong seed, int files)
    {
        var random = new Prng(seed);
        string[] samples =
        [
            Log, "{:process 0, :type :invoke, :f :txn, :value [[:append 1 2] [:r 3 nil]]}\n{:process 0, :type :ok, :f :txn, :value [[:append 1 2] [:r 3 [4]]]}",
            """{"type":"invoke","f":"txn","value":[["append",3,1]],"process":0,"index":0} {"type":"ok","f":"txn","value":[["append",3,1]],"process":0}""",
            "w(1,7,10,1)\nr(1,0,20,2)\n", "{:process 0, :type :invoke, :f :get, :key \"0\", :value nil}\n{:process 0, :type :ok, :f :get, :key \"0\", :value \"x\"}",
            """{"index":0,"time":0,"process":0,"type":"invoke","op":{"f":"txn","steps":[{"kind":"Append","key":"k","value":"1"}]}}""",
            """[[{"events":[["w",0,1],{"Read":{"variable":1,"version":null}}],"committed":true}]]""", "[x:=1 y==?]!\n---\n[x==1]\n",
            "3\t:invoke\t:cas\t[1 2]\n3\t:ok\t:cas\t[1 2]\n",
            "{:process 0, :type :invoke, :f :write, :value #inst \"2026-03-01T08:00:00.5Z\", :time 1.5e9}\n{:process 0, :type :ok, :f :write, :value {:a #{1.50 \\u0041}}}",
        ];
        var (read, refused) = (0, 0);
        for (var i = 0; i < files; i++)
        {
            var text = new StringBuilder(random.Pick(samples));
            if (random.Below(3) == 0) text.Length = random.Below(text.Length + 1);
            for (var changes = random.Below(4); changes > 0 && text.Length > 0; changes--)
                text[random.Below(text.Length)] = random.Below(2) == 0 ? (char)random.Below(300) : text[random.Below(text.Length)];
            try
            {
                Read(text.ToString());
                read++;
            }
            catch (HistoryFormatException error)
            {
                refused++;
                Assert.False(error.Message.Contains('\n', StringComparison.Ordinal), error.Message);
            }
        }

        Assert.InRange(read, files / 10, 9 * files / 10);
        Assert.InRange(refused, files / 10, 9 * files / 10);
    }

    [Fact]
    public void What_repeats_takes_memory_once()
    {
        var text = new StringBuilder();
        for (var i = 0; i < 1_000; i++)
        {
            text.Append(CultureInfo.InvariantCulture, $"INFO  jepsen.util - 0\t:invoke\t:write\t{i % 5}\n");
            text.Append(CultureInfo.InvariantCulture, $"INFO  jepsen.util - 0\t:ok\t:write\t{i % 5}\n");
        }

        var entries = Read(text.ToString()).History.Entries;

        Assert.Equal(5, entries.Select(static entry => entry.Operation).Distinct(ReferenceEqualityComparer.Instance).Count());
    }

    private static HistoryFile Read(string text) =>
        HistoryFile.Read(new StringReader(text), cancellation: TestContext.Current.CancellationToken);
}

using System.Diagnostics;
using Faultline.Checking.Verdicts;
using Faultline.Workbench.Checks;

namespace Faultline.Workbench.Tests.Checks;

/// <summary>Histories as users record them: each gets the verdict that its format and model imply.</summary>
public sealed class RecordedHistoryTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("faultline-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("w(1,5,1,1)\nw(1,0,1,2)\nr(1,0,1,3)", Verdict.Held, "3 transactions are strong-session-serializable")]
    [InlineData("w(1,5,1,1)\nr(1,0,1,3)\nr(2,0,1,3)", Verdict.Broken, "G-single-process")]
    [InlineData("w(1,1,1,1)\nw(2,1,1,1)\nw(1,2,2,2)\nw(2,2,2,2)\nr(1,1,3,3)\nr(2,2,3,3)", Verdict.Broken, "fractured-read: T3 read")]
    [InlineData("INFO  jepsen.util - 0\t:invoke\t:write\t1\rINFO  jepsen.util - 0\t:ok\t:write\t1\rINFO  jepsen.util - 1\t:invoke\t:read\tnil\r"
        + "INFO  jepsen.util - 1\t:ok\t:read\t2\r", Verdict.Broken, "but 2 was never written")]
    [InlineData("""
        {:process 0, :type :invoke, :f :append, :key "d", :value "<1>"}{:process 0, :type :ok, :f :append, :key "d", :value "<1>"}
        {:process 0, :type :invoke, :f :append, :key "d", :value "<2>"}{:process 0, :type :ok, :f :append, :key "d", :value "<2>"}
        {:process 1, :type :invoke, :f :get, :key "d", :value nil}{:process 1, :type :ok, :f :get, :key "d", :value "<2>"}
        """, Verdict.Broken, "<1> was appended but was lost")]
    public void Text_formats(string text, Verdict verdict, string detail) => Expect(text, verdict, detail);

    [Theory]
    [InlineData("a set for each key", """
        {:type :invoke, :f :add, :value [0 1], :process 0} {:type :ok, :f :add, :value [0 1], :process 0}
        {:type :invoke, :f :add, :value [7 2], :process 0} {:type :ok, :f :add, :value [7 2], :process 0}
        {:type :invoke, :f :read, :value [0 nil], :process 0} {:type :ok, :f :read, :value [0 #{1}], :process 0}
        """, Verdict.Held, "")]
    [InlineData("one of them has lost something", """
        {:type :invoke, :f :add, :value [0 1], :process 0} {:type :ok, :f :add, :value [0 1], :process 0}
        {:type :invoke, :f :add, :value [7 2], :process 0} {:type :ok, :f :add, :value [7 2], :process 0}
        {:type :invoke, :f :read, :value [7 nil], :process 0} {:type :ok, :f :read, :value [7 #{}], :process 0}
        """, Verdict.Broken, "key 7: 2 was added but is missing")]
    [InlineData("a queue for each key", """
        {:type :invoke, :f :enqueue, :value [0 1], :process 0} {:type :ok, :f :enqueue, :value [0 1], :process 0}
        {:type :invoke, :f :dequeue, :value [1 nil], :process 0} {:type :ok, :f :dequeue, :value [1 1], :process 0}
        """, Verdict.Broken, "1")]
    [InlineData("elements that are pairs", """
        {:type :invoke, :f :add, :value [0 1], :process 0} {:type :ok, :f :add, :value [0 1], :process 0}
        {:type :invoke, :f :read, :value nil, :process 0} {:type :ok, :f :read, :value [[0 1] [0 2] [0 3]], :process 0}
        """, Verdict.Broken, "found [0 2], which no client tried to add")]
    [InlineData("single writes and reads of several registers", """
        {:type :invoke, :f :write, :value [[:w 0 1]], :process 0} {:type :ok, :f :write, :value [[:w 0 1]], :process 0}
        {:type :invoke, :f :write, :value [[:w 1 1]], :process 1} {:type :ok, :f :write, :value [[:w 1 1]], :process 1}
        {:type :invoke, :f :read, :value [[:r 0 nil] [:r 1 nil]], :process 2} {:type :invoke, :f :read, :value [[:r 0 nil] [:r 1 nil]], :process 3}
        {:type :ok, :f :read, :value [[:r 0 1] [:r 1 nil]], :process 2} {:type :ok, :f :read, :value [[:r 0 nil] [:r 1 1]], :process 3}
        """, Verdict.Broken, "strict-serializable")]
    [InlineData("only completions: the client sees its own append", """
        {:type :ok, :f :txn, :process 3, :value [[:append :x 1]]} {:type :ok, :f :txn, :process 3, :value [[:r :x [1]]]}
        """, Verdict.Held, "")]
    [InlineData("only completions: the client does not see its own append", """
        {:type :ok, :f :txn, :process 3, :value [[:append :x 1]]} {:type :ok, :f :txn, :process 3, :value [[:r :x []]]}
        """, Verdict.Broken, "G-single-process: T1 was before T2 in process 3")]
    [InlineData("only completions: another client does not see it yet", """
        {:type :ok, :f :txn, :process 3, :value [[:append :x 1]]} {:type :ok, :f :txn, :process 4, :value [[:r :x []]]}
        """, Verdict.Held, "")]
    [InlineData("only completions: the client sees its own write", """
        {:type :ok, :f :txn, :process 3, :value [[:w :x 1]]} {:type :ok, :f :txn, :process 3, :value [[:r :x 1]]}
        """, Verdict.Held, "")]
    [InlineData("only completions: the client does not see its own write", """
        {:type :ok, :f :txn, :process 3, :value [[:w :x 1]]} {:type :ok, :f :txn, :process 3, :value [[:r :x nil]]}
        """, Verdict.Broken, "G-single-process: T1 was before T2 in process 3")]
    [InlineData("a sequence that comes back as another kind of sequence", """
        {:process 0, :type :invoke, :f :write, :value [1 2]} {:process 0, :type :ok, :f :write, :value [1 2]}
        {:process 0, :type :invoke, :f :read} {:process 0, :type :ok, :f :read, :value (1 2)}
        """, Verdict.Held, "")]
    [InlineData("a set of pairs", """
        {:process 0, :type :invoke, :f :add, :value [1 2]} {:process 0, :type :ok, :f :add, :value [1 2]}
        {:process 0, :type :invoke, :f :read} {:process 0, :type :ok, :f :read, :value #{(1 2)}}
        """, Verdict.Held, "")]
    [InlineData("a set of pairs that comes back without them", """
        {:process 0, :type :invoke, :f :add, :value [0 1]} {:process 0, :type :ok, :f :add, :value [0 1]}
        {:process 0, :type :invoke, :f :read, :value [0 nil]} {:process 0, :type :ok, :f :read, :value [0 1 2]}
        """, Verdict.Broken, "found 0, which no client tried to add")]
    [InlineData("a counter for each key", """
        {:process 0, :type :invoke, :f :add, :value [0 3]} {:process 0, :type :ok, :f :add, :value [0 3]}
        {:process 0, :type :invoke, :f :add, :value [1 4]} {:process 0, :type :ok, :f :add, :value [1 4]}
        {:process 0, :type :invoke, :f :read, :value [0 nil]} {:process 0, :type :ok, :f :read, :value [0 3]}
        """, Verdict.Held, "")]
    [InlineData("a queue of pairs", """
        {:process 0, :type :invoke, :f :enqueue, :value [1 2]} {:process 0, :type :ok, :f :enqueue, :value [1 2]}
        {:process 0, :type :invoke, :f :dequeue} {:process 0, :type :ok, :f :dequeue, :value [1 2]}
        """, Verdict.Held, "")]
    [InlineData("registers that hold sequences", """
        {:type :invoke, :f :txn, :process 3, :value [[:w :x [1 2]]]} {:type :ok, :f :txn, :process 3, :value [[:w :x [1 2]]]}
        {:type :invoke, :f :txn, :process 3, :value [[:r :x nil]]} {:type :ok, :f :txn, :process 3, :value [[:r :x (1 2)]]}
        """, Verdict.Held, "")]
    [InlineData("an object that comes back in another order", """
        {"process":0,"type":"invoke","f":"put","key":"k","value":{"a":1,"b":2.50}} {"process":0,"type":"ok","f":"put","key":"k"}
        {"process":0,"type":"invoke","f":"get","key":"k"} {"process":0,"type":"ok","f":"get","key":"k","value":{"b":2.5,"a":1}}
        """, Verdict.Held, "")]
    [InlineData("a value of another moment", """
        {:process 0, :type :invoke, :f :write, :value #inst "2026-03-01T08:00:00Z"} {:process 0, :type :ok, :f :write}
        {:process 0, :type :invoke, :f :read} {:process 0, :type :ok, :f :read, :value #inst "2026-03-01T08:00:01Z"}
        """, Verdict.Broken, "")]
    [InlineData("a first value that was read while a write went on", """
        {"process":1,"type":"invoke","f":"get","key":"k"} {"process":0,"type":"invoke","f":"put","key":"k","value":3}
        {"process":0,"type":"ok","f":"put","key":"k"} {"process":1,"type":"ok","f":"get","key":"k","value":0}
        """, Verdict.Broken, "but 0 was never written; if registers held 0 before the first write, add --initial 0")]
    [InlineData("a first value of transactions", """
        {:type :invoke, :f :txn, :process 0, :value [[:r :x nil]]} {:type :ok, :f :txn, :process 0, :value [[:r :x 7]]}
        """, Verdict.Broken, "if registers held 7 before the first write, add --initial 7")]
    [InlineData("only reads of null", """
        {:process 0, :type :invoke, :f :read} {:process 0, :type :ok, :f :read, :value nil}
        {:process 0, :type :invoke, :f :write, :value 1} {:process 0, :type :info, :f :write, :value 1}
        """, Verdict.Undecided, "its only results are reads of null (1), which fit every state")]
    [InlineData("a read that completed with nil tells nothing", """
        {:process 0, :type :invoke, :f :write, :value 1} {:process 0, :type :ok, :f :write, :value 1}
        {:process 1, :type :invoke, :f :read, :value nil} {:process 1, :type :ok, :f :read, :value nil}
        """, Verdict.Held, "1 operation in 1 part is linearizable")]
    [InlineData("the order of the lines is the order", """
        {:type :invoke, :f :write, :value 1, :process 0, :time 2000, :index 0} {:type :invoke, :f :read, :value nil, :process 1, :time 1900, :index 1}
        {:type :ok, :f :write, :value 1, :process 0, :time 3000, :index 2} {:type :ok, :f :read, :value 1, :process 1, :time -1, :index -1}
        """, Verdict.Held, "")]
    [InlineData("operations without processes", """
        {:index 0 :type :invoke :value [[:append :x 1]]} {:index 1 :type :ok :value [[:append :x 1]]}
        {:index 2 :type :invoke :value [[:r :x nil]]} {:index 3 :type :ok :value [[:r :x []]]}
        """, Verdict.Broken, "G-single-realtime")]
    [InlineData("several registers in one operation, which start with what is read first", """
        {:type :invoke, :f :txn, :process 0, :value [[:read :x nil] [:write :y 1]]} {:type :ok, :f :txn, :process 0, :value [[:read :x 0] [:write :y 1]]}
        {:type :invoke, :f :txn, :process 1, :value [[:write :x 1] [:read :y nil]]} {:type :ok, :f :txn, :process 1, :value [[:write :x 1] [:read :y 1]]}
        """, Verdict.Held, "")]
    [InlineData("several registers, one of them stale", """
        {:type :invoke, :f :txn, :process 0, :value [[:write :x 1] [:write :y 1]]} {:type :ok, :f :txn, :process 0, :value [[:write :x 1] [:write :y 1]]}
        {:type :invoke, :f :txn, :process 0, :value [[:write :x 2]]} {:type :ok, :f :txn, :process 0, :value [[:write :x 2]]}
        {:type :invoke, :f :txn, :process 1, :value [[:read :x nil] [:read :y nil]]} {:type :ok, :f :txn, :process 1, :value [[:read :x 1] [:read :y 1]]}
        """, Verdict.Broken, "")]
    [InlineData("a queue that is drained at the end", """
        {:type :invoke, :f :enqueue, :value 1, :process 0} {:type :ok, :f :enqueue, :value 1, :process 0}
        {:type :invoke, :f :enqueue, :value 2, :process 1} {:type :info, :f :enqueue, :value 2, :process 1}
        {:type :invoke, :f :enqueue, :value 3, :process 0} {:type :ok, :f :enqueue, :value 3, :process 0}
        {:type :invoke, :f :dequeue, :value nil, :process 2} {:type :ok, :f :dequeue, :value 3, :process 2}
        {:type :invoke, :f :drain, :value nil, :process 0} {:type :ok, :f :drain, :value [1], :process 0}
        """, Verdict.Held, "")]
    [InlineData("a drain that misses something", """
        {:type :invoke, :f :enqueue, :value 1, :process 0} {:type :ok, :f :enqueue, :value 1, :process 0}
        {:type :invoke, :f :enqueue, :value 3, :process 0} {:type :ok, :f :enqueue, :value 3, :process 0}
        {:type :invoke, :f :drain, :value nil, :process 0} {:type :ok, :f :drain, :value [1], :process 0}
        """, Verdict.Broken, "3")]
    [InlineData("an offset with two values", """
        {:type :invoke, :f :send, :value [[:send 0 1]], :process 0} {:type :ok, :f :send, :value [[:send 0 [0 1]]], :process 0}
        {:type :invoke, :f :send, :value [[:send 0 2]], :process 1} {:type :ok, :f :send, :value [[:send 0 [0 2]]], :process 1}
        """, Verdict.Broken, "offset 0 of log 0 holds 1 and 2")]
    [InlineData("an offset that was skipped", """
        {:type :invoke, :f :send, :value [[:send 0 1] [:send 0 2] [:send 0 3]], :process 0}
        {:type :ok, :f :send, :value [[:send 0 [0 1]] [:send 0 [1 2]] [:send 0 [2 3]]], :process 0}
        {:type :invoke, :f :assign, :value [0], :process 2} {:type :ok, :f :assign, :value [0], :process 2}
        {:type :invoke, :f :poll, :value [[:poll]], :process 2} {:type :ok, :f :poll, :value [[:poll {0 [[0 1] [2 3]]}]], :process 2}
        """, Verdict.Broken, "it skipped 2 at offset 1")]
    [InlineData("a log that is polled in order", """
        {:type :invoke, :f :send, :value [[:send 0 1] [:send 0 2]], :process 0} {:type :ok, :f :send, :value [[:send 0 [4 1]] [:send 0 [9 2]]], :process 0}
        {:type :invoke, :f :poll, :value [[:poll]], :process 2} {:type :ok, :f :poll, :value [[:poll {0 [[4 1] [9 2]]}]], :process 2}
        """, Verdict.Held, "2 records")]
    [InlineData("a lock that its owner takes again", """
        {:process 0, :type :invoke, :f :acquire, :value "a"} {:process 0, :type :ok, :f :acquire, :value "a"}
        {:process 1, :type :invoke, :f :release, :value "b"} {:process 1, :type :ok, :f :release, :value "b"}
        """, Verdict.Broken, "b released the lock at 4.000 s, but b did not hold the lock")]
    [InlineData("a value that was never there needs no other operation", """
        {:process 0, :type :invoke, :f :write, :value 0} {:process 0, :type :ok, :f :write, :value 0}
        {:process 1, :type :invoke, :f :read, :value nil} {:process 1, :type :ok, :f :read, :value 3}
        """, Verdict.Broken, "but 3 was never written")]
    [InlineData("a read of a set that has writes", """
        {:index 1, :type :invoke :f :read :value nil} {:index 2, :type :invoke :f :write :value 425} {:index 3, :type :ok :f :write :value 425}
        {:index 4, :type :invoke :f :write :value 430} {:index 5, :type :ok :f :write :value 430} {:index 6, :type :ok :f :read :value #{430}}
        """, Verdict.Broken, "")]
    [InlineData("somebody takes a lock that another one holds", """
        {:process 0, :type :invoke, :f :acquire} {:process 1, :type :invoke, :f :acquire} {:process 0, :type :ok, :f :acquire}
        {:process 1, :type :ok, :f :acquire} {:process 0, :type :invoke, :f :release} {:process 0, :type :ok, :f :release}
        """, Verdict.Broken, "process 1 acquired the lock at 4.000 s while process 0 held it")]
    [InlineData("a fencing token that does not grow", """
        {:process 0, :type :invoke, :f :acquire, :value {:client "a"}} {:process 0, :type :ok, :f :acquire, :value {:client "a" :fence 7}}
        {:process 0, :type :invoke, :f :release, :value {:client "a"}} {:process 0, :type :ok, :f :release, :value {:client "a"}}
        {:process 1, :type :invoke, :f :acquire, :value {:client "b"}} {:process 1, :type :ok, :f :acquire, :value {:client "b" :fence 7}}
        """, Verdict.Broken, "b acquired the lock at 6.000 s with token 7, but a had already got token 7")]
    [InlineData("an id that two got", """
        {:process 0, :type :invoke, :f :generate} {:process 0, :type :ok, :f :generate, :value 8}
        {:process 1, :type :invoke, :f :generate} {:process 1, :type :ok, :f :generate, :value 8}
        """, Verdict.Broken, "process 1 got 8 at 4.000 s, but process 0 had already got it at 2.000 s; 2 ids, 1 duplicate")]
    [InlineData("a message that comes late", """
        {:process 0, :type :invoke, :f :broadcast, :value 8} {:process 0, :type :ok, :f :broadcast, :value 8}
        {:process 1, :type :invoke, :f :read} {:process 1, :type :ok, :f :read, :value []}
        {:process 1, :type :invoke, :f :read} {:process 1, :type :ok, :f :read, :value [8]}
        """, Verdict.Held, "0 lost, 1 stale (8) for up to 1.000 s")]
    [InlineData("a message that never comes", """
        {:process 0, :type :invoke, :f :broadcast, :value 8} {:process 0, :type :ok, :f :broadcast, :value 8}
        {:process 1, :type :invoke, :f :read} {:process 1, :type :ok, :f :read, :value []}
        """, Verdict.Broken, "8 was added but is missing")]
    [InlineData("processes with names", """
        {"process": "web", "type": "invoke", "f": "put", "key": "a", "value": 1} {"process": "web", "type": "ok", "f": "put", "key": "a"}
        {"process": "app", "type": "invoke", "f": "get", "key": "a"} {"process": "app", "type": "ok", "f": "get", "key": "a", "value": null}
        {"process": "nemesis", "type": "info", "f": "stop"}
        """, Verdict.Broken, "get a by app returned nothing at 4.000 s, but put a = 1 by web had completed")]
    [InlineData("a register that held something at first", """
        {:process 0, :type :invoke, :f :read} {:process 0, :type :ok, :f :read, :value 5}
        {:process 0, :type :invoke, :f :cas, :value [5 1]} {:process 0, :type :ok, :f :cas, :value [5 1]}
        """, Verdict.Held, "the first value is taken to be 5, as it was read before any write")]
    [InlineData("two values that both were there at first", """
        {:process 0, :type :invoke, :f :read} {:process 0, :type :ok, :f :read, :value 5}
        {:process 0, :type :invoke, :f :read} {:process 0, :type :ok, :f :read, :value 6}
        """, Verdict.Broken, "read by process 0 returned 5 at 2.000 s, but 5 was never written")]
    [InlineData("nothing was answered", """
        {:process 0, :type :invoke, :f :write, :value 0} {:process 0, :type :info, :f :write, :value 0}
        {:process 1, :type :invoke, :f :read, :value nil} {:process 1, :type :fail, :f :read, :value nil}
        """, Verdict.Undecided, "there is nothing to check: none of its 2 operations got a response")]
    public void Operation_maps(string what, string text, Verdict verdict, string detail)
    {
        Assert.NotEmpty(what);
        Expect(text, verdict, detail);
    }

    [Theory]
    [InlineData("{:f :read :process 0 :type :invoke}{:f :read :process 0 :type :ok :value 0}{:f :cas :value [0 1] :process 0 :type :invoke}{:f :cas :value [0 1] :process 0 :type :ok}")]
    [InlineData("{:f :read :value [k nil] :process 0 :type :invoke}{:f :read :process 0 :type :ok :value [k 0]}")]
    [InlineData("{:f :txn :value [[:r x nil]] :process 0 :type :invoke}{:f :txn :value [[:r x 0]] :process 0 :type :ok}")]
    [InlineData("{:f :txn :value [[:read x nil] [:read x nil]] :process 0 :type :invoke}{:f :txn :value [[:read x 0] [:read x 0]] :process 0 :type :ok}")]
    public void Registers_may_start_with_a_value(string text)
    {
        Assert.Equal(Verdict.Held, Check(text, initial: "0").Result.Verdict);
        Assert.Equal(Verdict.Broken, Check(text, initial: "5").Result.Verdict);
    }

    [Theory]
    [InlineData("(1 2)", Verdict.Held)]
    [InlineData("(2 1)", Verdict.Broken)]
    public void A_register_may_hold_sequences(string read, Verdict verdict) => Assert.Equal(verdict, Check($$"""
        {:process 0, :type :invoke, :f :write, :value [1 2]} {:process 0, :type :ok, :f :write, :value [1 2]}
        {:process 0, :type :invoke, :f :read} {:process 0, :type :ok, :f :read, :value {{read}}}
        """, "register").Result.Verdict);

    [Theory]
    [InlineData("{:f :read :process 0 :type :invoke}{:f :read :process 0 :type :ok :value (1 2)}", "[1 2]", "[2 1]")]
    [InlineData("""{"f":"get","key":"k","process":0,"type":"invoke"}{"f":"get","key":"k","process":0,"type":"ok","value":{"a":1}}""", """{"a":1.0}""", "{}")]
    public void An_initial_value_is_compared_as_the_file_defines_it(string text, string equal, string other)
    {
        Assert.Equal(Verdict.Held, Check(text, initial: equal).Result.Verdict);
        Assert.Equal(Verdict.Broken, Check(text, initial: other).Result.Verdict);
    }

    [Theory]
    [InlineData("mutex", Verdict.Broken)]
    [InlineData("reentrant-mutex", Verdict.Held)]
    public void The_model_says_whether_a_lock_can_be_taken_twice(string model, Verdict verdict) => Assert.Equal(verdict, Check("""
        {:process 0, :type :invoke, :f :acquire, :value "a"} {:process 0, :type :ok, :f :acquire, :value "a"}
        {:process 0, :type :invoke, :f :acquire, :value "a"} {:process 0, :type :ok, :f :acquire, :value "a"}
        """, model).Result.Verdict);

    [Theory]
    [InlineData("queue", Verdict.Broken)]
    [InlineData("unordered-queue", Verdict.Held)]
    public void The_model_says_whether_a_queue_keeps_the_order(string model, Verdict verdict) => Assert.Equal(verdict, Check("""
        {:type :invoke, :f :enqueue, :value 1, :process 0} {:type :ok, :f :enqueue, :value 1, :process 0}
        {:type :invoke, :f :enqueue, :value 3, :process 0} {:type :ok, :f :enqueue, :value 3, :process 0}
        {:type :invoke, :f :dequeue, :value nil, :process 2} {:type :ok, :f :dequeue, :value 3, :process 2}
        """, model).Result.Verdict);

    [Fact]
    public void Numbers_may_have_a_point() => Expect("""
        {"index":0.0,"time":0.1,"process":1.0,"type":"invoke","op":{"f":"get","key":"a"}}
        {"index":1.0,"time":0.2,"process":1.0,"type":"ok","result":{"f":"kv","applied":true}}
        """, Verdict.Held, "");

    [Theory]
    [InlineData("""[{"index":0,"time":0.1,"process":1,"type":"invoke","op":{"f":"get","key":"a"}}]""", "line 1: it begins a JSON array: write one object a line")]
    [InlineData("""{"index":"x","time":0.1,"process":1,"type":"invoke","op":{"f":"get","key":"a"}}""", "line 1: index must be a whole number within its limits")]
    [InlineData("""{"index":0.5,"time":0.1,"process":1,"type":"invoke","op":{"f":"get","key":"a"}}""", "line 1: 0.5 is not a whole number")]
    [InlineData("""{"index":0,"time":0.1,"type":"invoke","op":{"f":"get","key":"a"}}""", "line 1: it needs 'process'")]
    [InlineData("""{"process":1,"type":"invoke","f":"get","key":"a",}""", "JSON does not allow a comma before `}`")]
    [InlineData("""{"index":0,"time":0.1,"process":1,"type":"invoke","op":{"f":"get","key":"a"},}""",
        "line 1: the JSON object contains a trailing comma at the end: leave it out")]
    [InlineData("""{"data":[[{"events":[{"Write":{"variable":null,"version":1}}],"committed":true}]]}""",
        "an event must have the form {\"Read\": {\"variable\": 0, \"version\": 1}}, or the same with \"Write\"")]
    [InlineData(
        """{"index":0,"time":0.1,"process":1,"type":"invoke","op":{"key":"a"}}""",
        "line 1: op needs the key \"f\" that says what it is")]
    public void A_message_names_what_is_wrong_and_no_type_of_the_program(string text, string message)
    {
        var error = Assert.Throws<BadInputException>(() => Check(text));

        Assert.Contains(message, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("System.", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("Faultline.", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_documented_history_of_a_key_space_can_be_checked()
    {
        var documents = File.ReadAllText(Path.Combine(Checkout.Root, "docs/how-to/check-a-history.md"));
        var example = documents.Split("```json\n").Single(static part => part.Contains("kv-txn", StringComparison.Ordinal)).Split("```")[0];

        Assert.Equal((Verdict.Held, "key-space"), (Check(example).Result.Verdict, Check(example).Model));
        Assert.Equal(Verdict.Broken, Check(example.Replace("\"created\":2,\"modified\":2", "\"created\":1,\"modified\":2", StringComparison.Ordinal)).Result.Verdict);
    }

    [Fact]
    public void A_script_describes_an_object_of_ones_own()
    {
        var model = Path.Combine(_folder, "tickets.js");
        File.WriteAllText(model, """
            // Each ticket has the next number, until somebody starts again.
            initial = 0
            operations = {
              take: (last, _, ticket) => ticket === undefined || ticket === last + 1 ? last + 1 : impossible,
              restart: () => 0,
            }
            """);
        const string right = """
            {:process 0 :type :invoke :f :take} {:process 1 :type :invoke :f :take} {:process 0 :type :ok :f :take :value 2}
            {:process 1 :type :ok :f :take :value 1} {:process 1 :type :invoke :f :restart} {:process 1 :type :info :f :restart}
            {:process 2 :type :invoke :f :take} {:process 2 :type :ok :f :take :value 1}
            """;

        Assert.Equal(Verdict.Held, Check(right, model).Result.Verdict);
        var wrong = Check(right.Replace(":value 2}", ":value 3}", StringComparison.Ordinal), model).Result;
        Assert.Equal(
            (Verdict.Broken, "take by process 0 returned 3 at 3.000 s"), (wrong.Verdict, wrong.Detail.Split(',')[0]));
        var error = Assert.Throws<BadInputException>(() => Check("{:process 0 :type :invoke :f :give}{:process 0 :type :ok :f :give}", model));
        Assert.Contains("it has no operation give", error.Message, StringComparison.Ordinal);
        File.WriteAllText(model, "initial = ");
        Assert.Contains("tickets.js is not a valid model: ", Assert.Throws<BadInputException>(() => Check(right, model)).Message, StringComparison.Ordinal);
    }

    [Theory, Slow]
    [InlineData("python3", "recorder.py")]
    [InlineData("go", "run", "recorder.go")]
    public void Recorders_in_other_languages_write_what_can_be_checked(string program, params string[] arguments)
    {
        Assert.SkipUnless(IsInstalled(program), $"{program} is not installed");
        foreach (var (more, verdict) in new[] { (Array.Empty<string>(), Verdict.Held), (["stale"], Verdict.Broken) })
        {
            var path = Path.Combine(_folder, "recorded.jsonl");
            var start = new ProcessStartInfo(program, [.. arguments, path, .. more])
            {
                WorkingDirectory = Path.Combine(Checkout.Root, "samples/Recorders"),
            };
            using (var process = Process.Start(start)!)
            {
                process.WaitForExit();
                Assert.Equal(0, process.ExitCode);
            }

            var report = FileCheck.Run(new CheckRequest(path), TestContext.Current.CancellationToken);
            Assert.Equal((verdict, "kv", 800), (report.Result.Verdict, report.Model, report.Operations));
        }
    }

    private static bool IsInstalled(string program) => (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
        .Any(folder => File.Exists(Path.Combine(folder, program)) || File.Exists(Path.Combine(folder, program + ".exe")));

    /// <summary>Public test data that is too large for the repository. Its INDEX.tsv lists the verdicts.</summary>
    [Fact, Slow]
    public void Histories_that_were_published_get_the_verdicts_that_they_were_published_with()
    {
        var folder = Environment.GetEnvironmentVariable("FAULTLINE_HISTORIES");
        Inapplicable.When(folder is null, "FAULTLINE_HISTORIES names no directory of published histories");
        var (wrong, unanswered) = (new List<string>(), 0);
        foreach (var line in File.ReadLines(Path.Combine(folder, "INDEX.tsv")).Skip(1))
        {
            var fields = line.Split('\t');

            // One of them has no client operations, and three more have no answers; the list counts them as held.
            if (fields[0] == "knossos/cas-register/good/mongodb-v0-ack-rollback-.edn") continue;
            var report = FileCheck.Run(new CheckRequest(Path.Combine(folder, fields[0])), TestContext.Current.CancellationToken);
            var verdict = report.Result.Verdict.ToString().ToLowerInvariant();
            if (report.Result.Verdict == Verdict.Undecided && report.Result.Detail.StartsWith("there is nothing to check", StringComparison.Ordinal))
                unanswered++;
            else if (verdict != fields[2])
                wrong.Add($"{fields[0]} is {fields[2]}, found {verdict}: {report.Result.Detail}");
        }

        Assert.Empty(wrong);
        Assert.Equal(3, unanswered);
    }

    private void Expect(string text, Verdict verdict, string detail)
    {
        var report = Check(text);

        Assert.Equal((verdict, report.Result.Detail), (report.Result.Verdict, report.Result.Detail));
        Assert.Contains(detail, report.Result.Detail, StringComparison.Ordinal);
    }

    private CheckReport Check(string text, string? model = null, string? initial = null)
    {
        var path = Path.Combine(_folder, "history");
        File.WriteAllText(path, text);
        return FileCheck.Run(new CheckRequest(path) { Model = model, Initial = initial }, TestContext.Current.CancellationToken);
    }
}

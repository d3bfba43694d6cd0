using Faultline.Programs.Stacks;
using Faultline.Programs.Stacks.Runtimes;
using Faultline.Workbench.Experiments.Running;

namespace Faultline.Workbench.Tests.Locating;

/// <summary>What runtimes print becomes the application's frames, or none.</summary>
public sealed class StackReaderTests
{
    private const string GoMain = "\ngoroutine 1 [IO wait]:\nmain.main()\n\tgithub.com/acme/shop/main.go:9 +0x1\n";

    private const string GoCaller = "\ngoroutine 8 [select]:\nnet/http.(*persistConn).roundTrip(0x1)\n"
        + "\tnet/http/transport.go:2 +0x1\nmain.pay()\n\tgithub.com/acme/shop/main.go:30 +0x1\n";

    private const string GoWriter = "SIGABRT: abort\n\ngoroutine 9 [syscall]:\nnet/http.(*persistConn).writeLoop(0x1)\n"
        + "\tnet/http/transport.go:1 +0x1\n";

    [Fact]
    public void Go_has_neither_libraries_nor_arguments()
    {
        var dump = "SIGABRT: abort\n\ngoroutine 0 gp=0x1 m=0 [idle]:\nruntime.futex()\n\truntime/sys.s:1 +0x1\n\n"
            + "goroutine 7 gp=0xc0 m=3 [syscall]:\nsyscall.write(0x7, {0xc000, 0x20})\n\tsyscall/z.go:1 +0x1\n"
            + "github.com/lib/pq.(*conn).send(0xc0)\n\tgithub.com/lib/pq/conn.go:2 +0x1\n"
            + "xorm.io/xorm.(*Session).Get(...)\n\txorm.io/xorm@v1.3.1/get.go:3\n"
            + "github.com/acme/shop/store.(*DB).Star(0x2a)\n\tgithub.com/acme/shop/store/star.go:54 +0x1 fp=0x1\n"
            + "created by main.serve in goroutine 1\n\tgithub.com/acme/shop/main.go:5 +0x1\n" + GoMain;

        Assert.Equal("github.com/acme/shop/store/star.go:54 (*DB).Star", Describe(GoStacks.Parse(dump)));
    }

    [Fact]
    public void Go_names_a_file_without_the_directory_of_its_build()
    {
        const string dump = "SIGABRT: abort\n\ngoroutine 7 [syscall]:\n"
            + "acme.io/shop/models/repo.Star()\n\t/build/work/models/repo/star.go:54 +0x1\n";

        Assert.Equal("models/repo/star.go", Assert.Single(GoStacks.Parse(dump).Frames).FileInModule);
    }

    [Theory]
    [InlineData(GoWriter + GoCaller, "github.com/acme/shop/main.go:30 pay")]
    [InlineData(GoWriter + GoCaller + GoCaller, "Deferred")]
    [InlineData(GoMain, "NoStack")]
    public void The_HTTP_client_of_Go_has_a_line_only_with_one_caller(string dump, string expected) =>
        Assert.Equal(expected, Describe(GoStacks.Parse(dump)));

    [Theory]
    [InlineData(26, "shop/Orders.java:41 Orders.place")]
    [InlineData(27, "shop/Job.java:7 Job.run")]
    [InlineData(2, "NoStack")]
    public void The_JVM_has_the_frames_of_the_sending_thread(int thread, string expected)
    {
        const string dump = "\"web\" #9 nid=0x1a runnable\n   java.lang.Thread.State: RUNNABLE\n"
            + "\tat sun.nio.ch.Net.write(java.base@17/Net.java:1)\n\tat shop.Orders.place(Orders.java:41)\n\n"
            + "\"job\" #10 nid=27 waiting\n\tat shop.Job.run(Job.java:7)\n\nJNI global refs: 1\n";

        Assert.Equal(expected, Describe(JavaStacks.Parse(dump, thread)!));
    }

    [Theory]
    [InlineData("7 direct", false, true, "/app/a.js:3 f")]
    [InlineData("7 inherited", false, false, "/app/a.js:3 f")]
    [InlineData("7 inherited", false, true, "Deferred")]
    [InlineData("7 connection", true, false, "/app/a.js:3 f")]
    [InlineData("7 connection", false, false, "Deferred")]
    [InlineData("7 unknown", true, false, "Deferred")]
    [InlineData("70 direct", true, false, "NoStack")]
    public void Node_gives_no_line_that_is_in_doubt(string word, bool isFirst, bool isInBatch, string lines) =>
        Assert.Equal(
            lines, Describe(NodeStacks.Parse($"faultline-stack\t{word}\t/app/a.js\t3\tf\n", 7, isFirst, isInBatch)));

    [Theory]
    [InlineData("/site-packages/shop/", "", "/site-packages/shop/api.py:3 pay")]
    [InlineData("/site-packages/shop/", "\t/app/main.py\t9\trun", "/app/main.py:9 run")]
    [InlineData("", "", "OnlyLibraries")]
    public void An_installed_package_counts_only_without_other_code(string application, string more, string expected)
    {
        const string frames = "/site-packages/shopdb/db.py\t1\tsend\t/site-packages/shop/api.py\t3\tpay";

        Assert.Equal(expected, Describe(PythonStacks.Parse($"faultline-stack\t{application}\t{frames}{more}\n")!));
    }

    [Theory]
    [InlineData(
        "Traceback (most recent call last):\n  File \"/app/w.py\", line 9, in <module>\n    run()\n"
        + "  File \"/app/w.py\", line 4, in run\n    pop()\n  File \"/usr/lib/python3.11/socket.py\", line 1, in x\n"
        + "Boom: gone", "/app/w.py:4 run, /app/w.py:9 <module>")]
    [InlineData(
        "Boom: gone\n    at P.q (/app/node_modules/pg/i.js:1:2)\n    at async pay (file:///app/a.js:7:3)\n"
        + "    at x (node:internal/y:1:2)", "/app/a.js:7 pay")]
    [InlineData("Boom: gone\n\tat shop.Job.run(Job.java:7)\nlater\n\tat shop.X.y(X.java:1)", "shop/Job.java:7 Job.run")]
    [InlineData(
        "Boom: gone\n   at Npgsql.X.Y()\n   at Shop.Pay(Int32 id) in /src/Shop.cs:line 4", "/src/Shop.cs:4 Pay")]
    [InlineData("Boom: gone\n\tfrom /gems/pg/c.rb:1:in `x'\n\tfrom /app/w.rb:3:in 'Job#run'", "/app/w.rb:3 Job#run")]
    [InlineData("Boom: panic\n\ngoroutine 1 [running]:\nmain.main()\n\t/src/main.go:8 +0x1", "/src/main.go:8 main")]
    [InlineData(
        "Boom: Uncaught E: x in /app/vendor/d.php:2\nStack trace:\n#0 /app/w.php(5): q('secret')", "/app/w.php:5")]
    [InlineData("Other: old\n    at f (/app/a.js:1:1)\nBoom: gone", "")]
    [InlineData("Boom: gone\nOther: new\n    at f (/app/a.js:1:1)", "")]
    public void An_error_in_a_log_has_only_its_own_trace(string log, string expected) =>
        Assert.Equal(expected, Describe(new StackReading(LoggedErrors.StackOf([.. log.Split('\n')], "Boom: "), null)));

    private static string Describe(StackReading reading) => reading.Gap?.ToString()
        ?? string.Join(", ", reading.Frames.Select(static one => $"{one.File}:{one.Line} {one.Function}".Trim()));
}

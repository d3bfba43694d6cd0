using Faultline.Checking.Verdicts;
using Faultline.Model.Nodes;
using Faultline.Model.Randomness;
using Faultline.Programs;
using Faultline.Programs.Supervision;
using Faultline.Workbench.Runs;
using static Faultline.Workbench.Tests.Programs.ClusterFile;

namespace Faultline.Workbench.Tests.Programs;

/// <summary>Programs that were built with a sanitizer, or with Go's race detector.</summary>
public sealed class SanitizerTests : IDisposable
{
    private const string OfClang = """
        ==7==ERROR: AddressSanitizer: heap-buffer-overflow on address 0x6020 at pc 0x55 bp 0x7f sp 0x7f
        READ of size 4 at 0x6020 thread T0
            #0 0x4c3 in __asan_memcpy (/app/server+0xa3c) (BuildId: 12ab)
            #1 0x4c5 in Log::append(int, char const*) /src/log.cc:12:3
            #2 0x4c6 in main (/app/server+0x11b) (BuildId: 12ab)

        allocated by thread T0 here:
            #0 0x4b1 in malloc /build/compiler-rt/lib/asan/asan_malloc_linux.cpp:69:3
            #1 0x4b2 in Log::Log() /src/log.cc:4:9

        SUMMARY: AddressSanitizer: heap-buffer-overflow /src/log.cc:12:3 in Log::append(int, char const*)
        """;

    private readonly ClusterFile _file = new();

    [Theory, Slow]
    [InlineData("address", "use-after-free", "AddressSanitizer for heap-use-after-free in use_buffer at")]
    [InlineData("address", "leak", "LeakSanitizer for memory leaks in make_buffer at")]
    [InlineData("thread", "race serve", "ThreadSanitizer for data race in add_one at")]
    [InlineData("undefined", "overflow serve", "(signed integer overflow) at")]
    public void A_report_is_a_finding_at_once_and_the_correct_twin_holds(string sanitizer, string bug, string words)
    {
        var program = _file.Compile(
            "tests/Faultline.Workbench.Tests/Programs/sanitized.c", "-g", $"-fsanitize={sanitizer}");
        var (broken, correct) = (Run($"{program} {bug}"), Run($"{program} correct"));

        Assert.Contains(words, Invariants(broken).Detail, StringComparison.Ordinal);
        Assert.InRange(broken.Report.VirtualTime.TotalSeconds, 0, 3);
        Assert.Equal(broken.Report.TraceHash, ClusterFile.Run(broken.Setup).Report.TraceHash);
        Assert.Equal(Verdict.Held, correct.Report.Verdict);
        Assert.Equal(["up", "done"], Lines(correct, "n1"));
    }

    [Fact, Slow]
    public void A_race_of_a_server_in_Go_is_a_finding_unless_the_file_allows_it()
    {
        var program = $"PACED=1 {_file.Compile("bench/blind/threads/races.go", "-race")}";
        var allowed = Run($"{program} lost-update", "allow: sanitizers");

        Assert.Contains(
            "Go's race detector for data race in main.main.func1 at", Invariants(Run($"{program} lost-update")).Detail,
            StringComparison.Ordinal);
        Assert.Equal(Verdict.Held, allowed.Report.Verdict);
        Assert.Contains(allowed.Report.Notes, static note =>
            note.Text.EndsWith("(allowed: sanitizers)", StringComparison.Ordinal));
    }

    [Fact]
    public void A_report_is_named_by_the_frames_of_the_program()
    {
        var report = Assert.Single(ReportsIn(OfClang));

        Assert.Equal(
            "was reported by AddressSanitizer for heap-buffer-overflow in Log::Log() and Log::append(int, char const*)",
            report.What);
        Assert.Equal(["Log::append(int, char const*)", "main"], report.Stack);
    }

    [Theory]
    [InlineData("panic: runtime error: index out of range")]
    [InlineData("store.go:12: runtime error: invalid memory address")]
    [InlineData("lua: script.lua:3: runtime error: attempt to index nil")]
    [InlineData("INFO the last build said WARNING: DATA RACE")]
    [InlineData("==7==ERROR: AddressSanitizer: SEGV on unknown address 0x0")]
    [InlineData("==7==WARNING: AddressSanitizer failed to allocate 0x10 bytes")]
    public void Other_lines_are_no_report(string line) => Assert.Empty(ReportsIn(line));

    [Fact]
    public void A_report_that_is_cut_or_mixed_with_other_text_is_still_one()
    {
        var (random, body) = (new Prng(1), OfClang.IndexOf('\n', StringComparison.Ordinal) + 1);
        for (var round = 0; round < 500; round++)
        {
            var text = OfClang[..(body + random.Below(OfClang.Length - body))];
            for (var changes = random.Below(6); changes > 0; changes--)
                text = text.Insert(body + random.Below(text.Length - body + 1), $"{random.Pick([.. "\n (#):/\0"])}");

            Assert.StartsWith("was reported by Address", Assert.Single(ReportsIn(text)).What, StringComparison.Ordinal);
        }
    }

    public void Dispose() => _file.Dispose();

    private static List<ProgramCrash> ReportsIn(string text)
    {
        var found = new List<ProgramCrash>();
        var reports = new SanitizerReports(found.Add);
        foreach (var line in text.Split('\n'))
            reports.Hear(new(default, NodeId.Node(1), IsError: true, default), line, static () => "server");
        reports.End();
        return found;
    }

    private CompletedRun Run(string command, string more = "") => _file.Run($$"""
        nodes: { command: "echo up; {{command}} && echo done && exec sleep 99", ready: output up, processors: 2 }
        clients: { command: sleep 5 }
        check: none
        faults: none
        {{more}}
        """);
}

using System.Collections.Concurrent;

namespace Faultline.Jobs;

/// <summary>Performs the runs of a job.</summary>
public interface IJobRunner
{
    /// <summary>The <see cref="Job.Build"/> of this program on this machine.</summary>
    string Build { get; }

    /// <summary>Performs a run. Several threads call it at once.</summary>
    /// <param name="run">The number of the run.</param>
    /// <param name="lessons">The latest lessons that the run may see, in order.</param>
    /// <returns>The result. In a search, it has a lesson with all marks of the run, unless the run failed.</returns>
    RunResult Perform(int run, IReadOnlyList<Lesson> lessons);
}

/// <summary>The sent program on a worker: it reads the numbers of runs from its input, and writes results to its output.</summary>
public sealed class JobHost
{
    /// <summary>The first argument of a program that a worker starts.</summary>
    public const string Argument = "--serve-job";

    private readonly TextWriter _output;
    private readonly List<Lesson> _lessons = [];
    private readonly Coverage _coverage = new();
    private readonly Lock _gate = new();

    private JobHost(TextWriter output) => _output = output;

    /// <summary>Performs runs until the input ends, as it does with the worker.</summary>
    /// <param name="create">Creates the runner from the <see cref="Job.Order"/>. The message of an exception reaches the user.</param>
    /// <returns>The exit code.</returns>
    public static int Serve(Func<string, IJobRunner> create)
    {
        var host = new JobHost(new StreamWriter(Console.OpenStandardOutput()));
        Console.SetOut(Console.Error);
        host.Guard(() => host.Read(create));
        return 0;
    }

    private void Read(Func<string, IJobRunner> create)
    {
        using var input = new StreamReader(Console.OpenStandardInput());
        var runs = new BlockingCollection<int>();
        while (input.ReadLine() is { } text && JobLine.Parse(text) is { } line)
        {
            if (line.Order is { } order) Start(create(order), line.Threads, runs);
            lock (_gate)
            {
                _lessons.AddRange(line.Lessons ?? []);
                foreach (var lesson in line.Lessons ?? []) _coverage.Add(lesson);
            }

            foreach (var run in line.Runs ?? []) runs.Add(run);
        }
    }

    private void Start(IJobRunner runner, int threads, BlockingCollection<int> runs)
    {
        new JobLine { Build = runner.Build }.WriteTo(_output);
        for (var i = 0; i < threads; i++) new Thread(() => Guard(() => Work(runner, runs))) { IsBackground = true }.Start();
    }

    private void Work(IJobRunner runner, BlockingCollection<int> runs)
    {
        foreach (var run in runs.GetConsumingEnumerable())
        {
            var result = runner.Perform(run, SeenBy(run));
            new JobLine { Result = result with { Lesson = result.Lesson is { } lesson ? News(lesson) : null } }.WriteTo(_output);
        }
    }

    /// <summary>Most runs reach nothing new, and the coordinator need not see their marks. Only earlier runs can make a mark old.</summary>
    private Lesson? News(Lesson lesson)
    {
        lock (_gate) return _lessons is [.., var last] && last.Run >= lesson.Run ? lesson : _coverage.News(lesson);
    }

    private List<Lesson> SeenBy(int run)
    {
        lock (_gate)
        {
            var end = _lessons.FindLastIndex(lesson => lesson.Run < Lesson.SeenBefore(run)) + 1;
            return _lessons[Math.Max(0, end - Lesson.Kept)..end];
        }
    }

    private void Guard(Action action)
    {
        try
        {
            action();
        }
        catch (Exception error)
        {
            new JobLine { Error = error.Message }.WriteTo(_output);
        }
    }
}

namespace Faultline.Workbench.Workloads;

/// <summary>Explains each <see cref="WriteGap"/>.</summary>
internal static class WriteGapWords
{
    /// <summary>Gets the reason as a clause about one write.</summary>
    public static string Describe(this WriteGap gap) => gap switch
    {
        WriteGap.NeedsLogin => "it needs a login, or more rights",
        WriteGap.NoValidRequest => "no request for it has worked",
        WriteGap.NoObject => "no object is known for its path",
        WriteGap.InvalidDocument => "its part of the OpenAPI document cannot be read",
        WriteGap.SearchEnded => "the search for requests ended before its turn",
        WriteGap.Stopped => "the test ran out of time, or was stopped",
        WriteGap.Setup => "it only logs in, logs out or prepares data",
        WriteGap.SharedRoute => "another request with its method and route was tested instead",
        WriteGap.FailsAlone => "it fails when it is sent alone",
        WriteGap.NoVisibleEffect => "no read shows its effect",
        WriteGap.NoCalls => "it makes no call to hold or break, as with data in memory",
        WriteGap.NoWritingCall => "a read shows its effect, but none of its calls is recognized as a write",
        WriteGap.NotSelected => "--only, --shard or --checks leaves out its experiments",
        WriteGap.NoVerdict => "one of its experiments was undecided, or had no effect",
        _ => throw new ArgumentOutOfRangeException(nameof(gap)),
    };

    /// <summary>Gets what the user can do, as a sentence without a full stop.</summary>
    public static string Remedy(this WriteGap gap) => gap switch
    {
        WriteGap.NeedsLogin => "Give --requests a file with a login, or give --header a token",
        WriteGap.NoValidRequest => "Read its last error in the report, and give --requests a valid request",
        WriteGap.NoObject => "Give --requests a request that creates the object",
        WriteGap.InvalidDocument => "Correct the document, or give --requests a request for it",
        WriteGap.SearchEnded => "Give --requests a request for it",
        WriteGap.Stopped => "Give a longer --time-limit, or split the test with --shard",
        WriteGap.Setup => "A login needs no test. Give any other to --requests, without `# @setup`",
        WriteGap.SharedRoute => "If it is another operation, give it a title such as `### POST /api/buy`",
        WriteGap.FailsAlone => "Give it to --requests, after the requests that it needs",
        WriteGap.NoVisibleEffect => "Give --requests a read that shows what it changes",
        WriteGap.NoCalls => "If the application can use a database, test it with one",
        WriteGap.NoWritingCall => "If it writes in a function or a batch, send each change as a statement of its own",
        WriteGap.NotSelected => "Run the other parts too, or leave these options out",
        WriteGap.NoVerdict => "Read that experiment's reason in the report",
        _ => throw new ArgumentOutOfRangeException(nameof(gap)),
    };
}

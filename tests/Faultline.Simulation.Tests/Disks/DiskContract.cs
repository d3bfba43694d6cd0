using Faultline.Simulation.Disks;

namespace Faultline.Tests;

/// <summary>A case of the disk's contract: what is done to files, and all that a power loss may leave of it.</summary>
/// <param name="Name">What it shows.</param>
/// <param name="Script">
/// Steps, of which those before <c>|</c> are durable. Offsets and lengths count sectors, and a letter fills a sector.
/// <c>begin</c> is a sync that has not ended, and <c>fail</c> one that fails. Files stay open until <c>close</c>.
/// </param>
/// <param name="Ext4">
/// The possible states, without the file <c>t</c>. A sector of zeros is <c>0</c>, and one of mixed bytes <c>?</c>.
/// </param>
/// <param name="Xfs">The further states on XFS.</param>
/// <param name="Posix">The further states with POSIX.</param>
internal sealed record DiskContract(string Name, string Script, string Ext4, string Xfs = "", string Posix = "")
{
    /// <summary>The cases for all who have files: programs, services and, as far as they have no names, nodes.</summary>
    public static readonly DiskContract[] All =
    [
        new("a sync keeps data and length", "write a 0 o | write a 0 nn; sync a", "a=nn"),
        new("but only when it ends", "write a 0 o | write a 0 n; begin a", "a=o, a=n"),
        new("and not later writes", "write a 0 o | write a 0 m; sync a; write a 0 n", "a=m, a=n"),
        new("a write is torn at sectors", "write a 0 oo | write a 0 nn", "a=oo, a=no, a=on, a=nn"),
        new("a sector is never mixed", "write a 0 o | write a 0 m; write a 0 n", "a=o, a=m, a=n"),
        new(
            "pages overtake each other", "write a 0 ooooooooo | write a 8 d; write a 0 h",
            "a=ooooooooo, a=ooooooood, a=hoooooooo, a=hoooooood"),
        new("the length comes before the data", "write a 0 o | write a 1 n", "a=o, a=o0, a=on", Posix: "a=o?"),
        new("old data is written back", "write a 0 o | write a 0 n; wait 31", "a=n", Posix: "a=o"),
        new("but not sooner", "write a 0 o | write a 0 n; wait 25", "a=o, a=n"),
        new("no later sync repeats a failed one", "write a 0 o | write a 0 n; fail a; sync a", "a=o, a=n"),
        new("nor does the write-back", "write a 0 o | write a 0 n; fail a; wait 31", "a=o, a=n"),
        new("unless the page is written again", "write a 0 oo | write a 0 n; fail a; write a 1 m; sync a", "a=nm"),
        new("a new file needs a sync of its folder", "| write a 0 n; sync a", "a=n", Posix: "none"),
        new("which is enough", "| write a 0 n; sync a; sync .", "a=n"),
        new("and keeps no data", "| write a 0 n; sync .", "a=, a=0, a=n", Posix: "a=?"),
        new("a rename that replaces", "write a 0 o | write t 0 n; rename t a", "a=o, a=0, a=n", "a=", "a=?"),
        new("and a sync of its folder", "write a 0 o | write t 0 n; rename t a; sync .", "a=0, a=n", "a=", "a=?"),
        new("and a later one", "write a 0 o | write t 0 n; rename t a; wait 1; sync .", "a=n", "a=, a=0", "a=?"),
        new(
            "and a sync of other data", "write a 0 o; write b 0 o | write t 0 n; rename t a; write b 1 n; sync b",
            "a=n b=on", "a= b=on, a=0 b=on", "a=o b=on, a=? b=on"),
        new("and the next commit", "write a 0 o | write t 0 n; rename t a; wait 7", "a=n", "a=o, a=, a=0", "a=?"),
        new("a rename to a new name", "| write t 0 n; rename t a", "none, a=, a=0, a=n", Posix: "a=?"),
        new("a rename is atomic", "write a 0 o | write t 0 n; sync t; rename t a", "a=o, a=n"),
        new("and durable with its folder", "write a 0 o | write t 0 n; sync t; rename t a; sync .", "a=n"),
        new("names keep their order", "write a 0 o; write b 0 o | remove a; remove b", "a=o b=o, b=o, none", Posix: "a=o"),
        new("one name always does", "write a 0 o | remove a; write a 0 n; sync a", "a=n", Posix: "a=o, none"),
        new("a link comes first", "write a 0 o | link a b; remove a", "a=o, a=o b=o, b=o", Posix: "none"),
        new("another file's sync", "write a 0 o; write b 0 o | write b 0 n; remove a; sync b", "b=n", "a=o b=n"),
        new("an append waits for the journal", "write a 0 o; write b 0 o | remove a; write b 1 n; sync b", "b=on", Posix: "a=o b=on"),
        new("ext4 commits after 5 s", "write a 0 o | remove a; wait 6", "none", "a=o"),
        new("a file is emptied first", "write a 0 oo | resize a 0; write a 0 n", "a=oo, a=, a=0, a=n", Posix: "a=?"),
        new("and closed", "write a 0 oo | resize a 0; write a 0 n; close", "a=oo, a=, a=0, a=n", Posix: "a=?"),
        new("and then written back", "write a 0 oo | resize a 0; write a 0 n; close; wait 7", "a=n", "a=oo, a=, a=0",
            "a=?"),
        new("but not while it is open", "write a 0 oo | resize a 0; write a 0 n; wait 7", "a=, a=0, a=n", "a=oo",
            "a=?"),
        new("a clean file commits nothing", "write a 0 o; write b 0 o | remove a; sync b", "a=o b=o, b=o"),
        new("nor does an overwrite alone", "write a 0 o; write b 0 o | remove a; write b 0 n; datasync b",
            "a=o b=n, b=n"),
        new("even of a renamed file", "write t 0 o | rename t a; write a 0 n; datasync a", "none, a=n"),
        new("but an append does", "write a 0 o; write b 0 o | remove a; write b 1 n; datasync b", "b=on",
            Posix: "a=o b=on"),
        new("and a new file", "| write a 0 n; datasync a", "a=n", Posix: "none"),
        new("and a hole", "write a 0 o; write b 0 o; resize b 9 | remove a; write b 8 n; datasync b", "b=o0000000n",
            Posix: "a=o b=o0000000n"),
        new("what was cut off stays away", "write a 0 oo | write a 1 n; resize a 1; resize a 2; sync a", "a=o0"),
    ];

    /// <summary>The steps, with <c>settle</c> for the point up to which all is durable.</summary>
    public IEnumerable<string[]> Steps => Script.Replace("|", "; settle;", StringComparison.Ordinal)
        .Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).Select(static step => step.Split(' '));

    /// <summary>The steps as <c>contract.c</c> takes them.</summary>
    public string Words => string.Join(';', Steps.Select(static step => string.Join(' ', step)));

    /// <summary>Gets the possible states, in order.</summary>
    public string[] States(DiskModel model) =>
    [
        .. new[] { Ext4, Xfs, Posix }.Take((int)model + 1)
            .SelectMany(static states => states.Split(", ", StringSplitOptions.RemoveEmptyEntries)).Order(StringComparer.Ordinal),
    ];
}

using System.Diagnostics;
using System.Globalization;
using Faultline.Benchmarks.Bugs;
using Faultline.Benchmarks.Chains;
using Faultline.Benchmarks.Checks;
using Faultline.Benchmarks.Coins;
using Faultline.Benchmarks.Echo;
using Faultline.Benchmarks.Gossip;
using Faultline.Benchmarks.Hour;
using Faultline.Benchmarks.Ids;
using Faultline.Benchmarks.Internet;
using Faultline.Benchmarks.Measuring;
using Faultline.Benchmarks.Networks;
using Faultline.Benchmarks.Objectives;
using Faultline.Benchmarks.Pbft;
using Faultline.Benchmarks.Programs;
using Faultline.Benchmarks.Real;
using Faultline.Benchmarks.Searches;
using Faultline.Benchmarks.Seeds;
using Faultline.Benchmarks.Signatures;
using Faultline.Benchmarks.Speed;
using Faultline.Benchmarks.Stepping;
using Faultline.Benchmarks.Testing;
using Faultline.Benchmarks.Texts;

// Before the first socket, as in the command.
Environment.SetEnvironmentVariable("DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS", "1");

const int Met = 0, Missed = 1, BadInput = 4;

(string Name, Func<bool> Run)[] benchmarks =
    [
        ("echo", EchoBenchmark.Run), ("hour", HourBenchmark.Run), ("seeds", SeedsBenchmark.Run), ("txn", TransactionsBenchmark.Run),
        (CheckBenchmark.Name, CheckBenchmark.Run), ("signatures", SignaturesBenchmark.Run), ("headers", HeadersBenchmark.Run),
        (CoinsBenchmark.Name, CoinsBenchmark.Run), (PbftBenchmark.Name, PbftBenchmark.Run), (BitcoinBenchmark.Name, BitcoinBenchmark.Run),
        (GervaisBenchmark.Name, GervaisBenchmark.Run), (RealBenchmark.Name, RealBenchmark.Run),
        (OutagesBenchmark.Name, OutagesBenchmark.Run), (QuorumBenchmark.Name, QuorumBenchmark.Run),
        (StoresBenchmark.Name, StoresBenchmark.Run), (TextBenchmark.Name, TextBenchmark.Run),
        (TestingBenchmark.Name, TestingBenchmark.Run), (IdsBenchmark.Name, IdsBenchmark.Run),
        (DatabasesBenchmark.Name, DatabasesBenchmark.Run), (ObjectivesBenchmark.Name, ObjectivesBenchmark.Run),
        (BackBenchmark.Name, BackBenchmark.Run), ("feedback", FindingBenchmark.ShowCost),
        (GossipBenchmark.Name, GossipBenchmark.Run), (MailBenchmark.Name, MailBenchmark.Run),
        (DnsBenchmark.Name, DnsBenchmark.Run), (PhoneBenchmark.Name, PhoneBenchmark.Run), (SpeechBenchmark.Name, SpeechBenchmark.Run),
        (ArenaBenchmark.Name, ArenaBenchmark.Run), (ProgramsBenchmark.Name, ProgramsBenchmark.Run),
        (InstalledBenchmark.Name, InstalledBenchmark.Run), (ImagesBenchmark.Name, ImagesBenchmark.Run),
        (LabsBenchmark.Name, LabsBenchmark.Run),
    ];
if (args is [CheckBenchmark.Name, var row])
{
    CheckBenchmark.RunRow(int.Parse(row, CultureInfo.InvariantCulture));
    return Met;
}

if (args is [FindingBenchmark.Name, var results, .. var minutes])
{
    var limit = minutes is [var number] ? int.Parse(number, CultureInfo.InvariantCulture) : 6;
    return FindingBenchmark.Run(results, TimeSpan.FromMinutes(limit)) ? Met : Missed;
}

if (args is [BugsBenchmark.Name, .. var more])
{
    Console.WriteLine($"{BugsBenchmark.Name}: {Machine.Description}, {Machine.Load}");
    var limit = more is [_, var number, ..] ? int.Parse(number, CultureInfo.InvariantCulture) : 15;
    return new BugsBenchmark(more.FirstOrDefault("artifacts/bugs"), limit).Run([.. more.Skip(2)]) ? Met : Missed;
}

if (args is [BlindBenchmark.Name, .. var blind])
    return new BlindBenchmark(blind.FirstOrDefault("artifacts/blind")).Run([.. blind.Skip(1)]) ? Met : Missed;

if (args is [ScenarioRecorder.Name, .. var parts])
{
    var tries = parts is [var number, ..] ? int.Parse(number, CultureInfo.InvariantCulture) : 200;
    return new ScenarioRecorder(tries).Run([.. parts.Skip(1)]) ? Met : Missed;
}

if (args is [ExperimentsBenchmark.Name, var project])
{
    Console.WriteLine($"{ExperimentsBenchmark.Name}: {Machine.Description}, {Machine.Load}");
    return ExperimentsBenchmark.Run(project) ? Met : Missed;
}

if (args is [HarBenchmark.Name])
{
    Console.WriteLine($"{HarBenchmark.Name}: {Machine.Description}, {Machine.Load}");
    return HarBenchmark.Run() ? Met : Missed;
}

if (args is [RecordingBenchmark.Name, var recordedProject, var har])
{
    Console.WriteLine($"{RecordingBenchmark.Name}: {Machine.Description}, {Machine.Load}");
    return RecordingBenchmark.Run(recordedProject, har) ? Met : Missed;
}

if (args is [DataBenchmark.Name, var application, var stride])
{
    Console.WriteLine($"{DataBenchmark.Name}: {Machine.Description}, {Machine.Load}");
    return DataBenchmark.Run(application, int.Parse(stride, CultureInfo.InvariantCulture)) ? Met : Missed;
}

if (args is [BranchesBenchmark.Name, .. var chosen])
{
    Console.WriteLine($"{BranchesBenchmark.Name}: {Machine.Description}, {Machine.Load}");
    var seconds = chosen is [var number, ..] ? int.Parse(number, CultureInfo.InvariantCulture) : 300;
    return new BranchesBenchmark(seconds).Run([.. chosen.Skip(1)]) ? Met : Missed;
}

if (args is [WorkBenchmark.Name, .. var given])
{
    Console.WriteLine($"{WorkBenchmark.Name}: {Machine.Description}, {Machine.Load}");
    var seconds = given is [var number, ..] ? int.Parse(number, CultureInfo.InvariantCulture) : 120;
    return new WorkBenchmark(seconds).Run([.. given.Skip(1)]) ? Met : Missed;
}

if (args is [SpeedBenchmark.Name, var builds, .. var rest] && rest is [] or ["--only-build"])
    return SpeedBenchmark.Run(builds, onlyBuilds: rest.Length > 0) ? Met : Missed;

if (args is [ProgramsBenchmark.Name, var tool])
{
    Console.WriteLine($"{ProgramsBenchmark.Name}: {Machine.Description}, {Machine.Load}");
    return ProgramsBenchmark.Run([tool]) ? Met : Missed;
}

if (args is [InstalledBenchmark.Name, _, ..])
{
    Console.WriteLine($"{InstalledBenchmark.Name}: {Machine.Description}, {Machine.Load}");
    return InstalledBenchmark.Run(args[1..]) ? Met : Missed;
}

if (args is [StoresBenchmark.Name, var megabytes, var valueBytes])
{
    Console.WriteLine($"{StoresBenchmark.Name}: {Machine.Description}, {Machine.Load}");
    return StoresBenchmark.Run(int.Parse(megabytes, CultureInfo.InvariantCulture), int.Parse(valueBytes, CultureInfo.InvariantCulture)) ? Met : Missed;
}

var wanted = args is [var only] ? only : "";
if (wanted == "all")
{
    // Each benchmark runs in its own process, so that it does not inherit peak memory, compiled code or heap from another.
    var allMet = true;
    foreach (var (name, _) in benchmarks)
    {
        using var process = Process.Start(Environment.ProcessPath!, name);
        process.WaitForExit();
        allMet &= process.ExitCode == Met;
    }

    return allMet ? Met : Missed;
}

foreach (var (name, run) in benchmarks)
{
    if (name != wanted) continue;
    Console.WriteLine($"{name}: {Machine.Description}, {Machine.Load}");
    var isMet = run();
    Console.WriteLine();
    return isMet ? Met : Missed;
}

Console.Error.WriteLine(
    "which benchmark? give one of: echo, hour, seeds, txn, check, coins, pbft, signatures, headers, bitcoin, gervais, real, "
    + "outages, quorum, stores, text, testing, databases, ids, objectives, back, feedback, gossip, mail, dns, phone, speech, arena, "
    + "programs, images, all; or finding FILE [MINUTES], which keeps its results in FILE and goes on from there; "
    + "or bugs [FOLDER [MINUTES [SYSTEM...]]], which keeps its results in FOLDER; "
    + "or blind [FOLDER [PART...]], which does too; "
    + "or record [RUNS [PATH-PART...]], which finds new seeds for scenarios that no longer break; "
    + "or test FILE, or test SERVICES for a project with that number of them; "
    + "or branches [SECONDS [PART...]]; or work [SECONDS [PART...]]; "
    + "or stores MEGABYTES VALUE-BYTES; or speed FOLDER [--only-build], which keeps its two builds in FOLDER");
return BadInput;

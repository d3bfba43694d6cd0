using Faultline.Simulation.Faults;
using Faultline.Workbench;
using Spectre.Console;

namespace Faultline.App.Screens;

/// <summary>Prints what is available.</summary>
internal static class ListScreen
{
    public static void ShowAll()
    {
        var systems = new PlainTable("system", "what it is");
        foreach (var system in SystemRegistry.All) systems.Add(system.Name, $"{system.Summary} ({system.Source})");
        systems.Write();

        if (SystemRegistry.InstalledSummaries is { Count: > 0 } installed)
        {
            var programs = new PlainTable("installed system", "what it is", "to install it");
            foreach (var (name, summary, install) in installed) programs.Add(name, summary, install);
            programs.Write();
        }

        var faults = new PlainTable("fault", "group", "what goes wrong");
        foreach (var kind in FaultKinds.All) faults.Add(kind.Name, kind.Group, kind.Summary);
        faults.Write();
        PlainTable.WriteGrey("inject some of them (`all` means all except byzantine ones):");
        Console.Out.WriteLine("  " + Words.Command($"faultline run {SystemRegistry.All[0].Name} --faults network,crash"));
        PlainTable.WriteGrey("show the guarantees and options of a system:");
        Console.Out.WriteLine("  " + Words.Command($"faultline list {SystemRegistry.All[0].Name}"));
    }

    public static void Show(SystemDefinition system)
    {
        AnsiConsole.MarkupLineInterpolated($"[bold]{system.Name}[/]: {system.Summary}");
        var nodes = $"{system.DefaultNodes} nodes by default, {system.LeastNodes} to {system.MostNodes} possible";
        AnsiConsole.MarkupLineInterpolated($"[grey]{system.Source}; {nodes}[/]");
        AnsiConsole.WriteLine();
        var cluster = Cluster.Create(system.DefaultNodes, 1, new SystemOptions(system.Options));
        var guarantees = Words.Table("guarantees");
        foreach (var guarantee in system.Promises(cluster)) guarantees.AddRow(new Text(guarantee.Statement));
        AnsiConsole.Write(guarantees);
        var tolerance = system.Tolerates(cluster);
        AnsiConsole.MarkupLineInterpolated(
            $"  [grey]tolerated: {tolerance.LyingNodes} malicious nodes, {tolerance.DamagedDisks} damaged disks[/]");
        AnsiConsole.WriteLine();

        if (system.Options.Count == 0) return;
        var options = Words.Table("option", "default", "what it is");
        foreach (var option in system.Options)
        {
            var allowed = option.Allowed.Count > 0 ? $" ({string.Join(", ", option.Allowed)})" : "";
            options.AddRow(new Text(option.Name), new Text(option.Default), new Text(option.Description + allowed));
        }

        AnsiConsole.Write(options);
    }
}

// Written for the packages of the second release. It must compile and do the same with every later one: do not change it.
using System.Text.Json;
using Faultline.Workbench;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Clusters;
using Faultline.Workbench.Comparisons;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;

var system = SystemRegistry.Find("kv-async");
var settings = RunSetup.DefaultsOf(system) with { Duration = TimeSpan.FromSeconds(30), Faults = "partition" };
var report = Campaign.Run(system, settings, CampaignSeeds.Parse("1..20"));
Console.WriteLine($"{report.Verdict}, with {LocalCluster.DefaultNodesOf(system)} nodes in a cluster");
Console.WriteLine(ComparisonWords.Number(1234.5));
Console.WriteLine(JsonSerializer.Serialize(new OperationCounts(3, 2, 1), FileJson.Default.OperationCounts));

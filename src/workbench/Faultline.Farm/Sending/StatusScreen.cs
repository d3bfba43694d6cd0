namespace Faultline.Farm.Sending;

/// <summary>Prints the state of a farm.</summary>
internal static class StatusScreen
{
    private const int MaxCampaigns = 20;

    public static void Show(FarmStatus status)
    {
        Console.WriteLine($"workers: {status.Machines.Count:N0}, threads: {status.Machines.Sum(static machine => machine.Threads):N0}");
        foreach (var campaign in status.Campaigns.Take(MaxCampaigns))
        {
            var tally = campaign.Tally;
            var commit = campaign.Commit is null ? "" : $", commit {campaign.Commit}";
            var behaviors = tally.Behaviors == 0 ? "" : $", {tally.Behaviors:N0} behaviours";
            Console.WriteLine();
            Console.WriteLine($"{campaign.Id}  {campaign.Title}");
            Console.WriteLine($"  started {campaign.Started:yyyy-MM-dd HH:mm} UTC{commit}");
            Console.WriteLine($"  {(tally.IsOver ? "over" : $"{tally.RunsPerSecond:N1} runs/s")}: {tally.Runs:N0} runs{behaviors}");
            foreach (var machine in status.Machines.Where(machine => machine.Refusals.ContainsKey(campaign.Id)))
                Console.WriteLine($"  {machine.Name} does not take part: {machine.Refusals[campaign.Id]}");
            foreach (var finding in tally.Findings) Console.WriteLine($"  {status.Describe(campaign, finding)}");
        }
    }
}

using System.Globalization;
using Faultline.Farm.Benchmarks;

switch (args)
{
    case ["coordinator", var store, var workers, var rate]:
        await CoordinatorLoad.RunAsync(store, int.Parse(workers, CultureInfo.InvariantCulture), int.Parse(rate, CultureInfo.InvariantCulture));
        return 0;
    case ["overhead", .. var command] when command.Length > 0:
        Overhead.Run(command);
        return 0;
    default:
        Console.Error.WriteLine("write `coordinator STORE WORKERS RESULTS-PER-SECOND-OF-EACH`, or `overhead` and a command with --seeds");
        return 2;
}

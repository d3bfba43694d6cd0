using Faultline.Checking.Linearizability;
using Faultline.Checking.Linearizability.Models;
using Faultline.Checking.Linearizability.Online;
using Faultline.Model.Operations;
using Faultline.Simulation.Clients;
using Faultline.Simulation.Worlds;

namespace Faultline.Workbench.Runs;

/// <summary>Ends a run at its first violation of linearizability.</summary>
/// <remarks>It is found during the run, in memory that does not grow with the run; the report then checks everything up to it.</remarks>
internal static class FirstViolation
{
    public static void Watch(World world, ClientLoad load) => load.Invoked = first =>
    {
        if (first.Operation is MemberOperation) return;
        if (KeySpaceModel.Has(first.Operation)) Watch(world, load, new KeySpaceModel());
        else if (first.Operation is KvOperation) Watch(world, load, new KeyValueModel());
        else load.Invoked = static _ => { };
        load.Invoked!(first);
    };

    private static void Watch<TState>(World world, ClientLoad load, SequentialModel<TState> model)
    {
        var checker = new OnlineChecker<TState>(model);
        load.Invoked = entry =>
        {
            if (entry.Operation is not MemberOperation) checker.Invoked(entry);
        };
        load.Completed = entry =>
        {
            if (entry.Operation is not MemberOperation && checker.Completed(entry) is not null) world.Stop();
        };
    }
}

using Faultline.Programs.Sessions;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Chooses where to hold a request that has one lock and wants another, so that a deadlock can show.</summary>
internal static class LockHolds
{
    /// <summary>Gets that call; null if the partner takes its locks in the same order.</summary>
    public static MadeCall? Find(ProjectOutline project, OperationStudy study, Move partner)
    {
        var order = DataStory.OrderOf(study);
        var other = study.Rehearsal.StepOf(partner.Step);
        if (other.Key != study.Step.Key)
            return HasOtherOrder(order.LockedTables, project.WritesOf(other)) ? order.SecondLock : null;

        // Another request of the same operation may name the same rows the other way round.
        return other.Name == study.Step.Name ? order.Upgrade : order.SecondLock;
    }

    /// <summary>Gets whether a partner writes the first of some tables after another one of them.</summary>
    private static bool HasOtherOrder(List<string> tables, IEnumerable<string> writes)
    {
        var shared = writes.Select(static name => name.Split(' ', '.')[^1]).Where(tables.Contains).Distinct().ToList();
        return shared.Count > 1 && shared.IndexOf(tables[0]) > 0;
    }
}

using System.Text.Json.Nodes;

namespace Faultline.Programs.BuiltIn;

/// <summary>Reads once at each of some targets, and exits.</summary>
/// <param name="Targets">Each request, and whether its node may not have the object.</param>
/// <param name="IsSet">Whether a read returns many numbers.</param>
/// <param name="Timeout">The longest wait for an answer.</param>
internal sealed record FinalReader(IReadOnlyList<(Request Read, bool IsOptional)> Targets, bool IsSet, TimeSpan Timeout)
    : BuiltInProgram
{
    public override void Start(BuiltInProcess process)
    {
        var operations = new Operations(process, IsSet, Timeout);
        ReadFrom(0);

        void ReadFrom(int place)
        {
            if (place == Targets.Count)
            {
                process.Exit(0);
                return;
            }

            var ((read, isOptional), fields) = (Targets[place], new JsonObject { [Operations.Mark] = place });
            operations.Read(read, fields, _ => process.Soon(() => ReadFrom(place + 1)), isOptional);
        }
    }
}

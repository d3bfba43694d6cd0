using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Faultline.Model.Operations;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;

namespace Faultline.Workbench.Files;

/// <summary>The JSON settings of files that hold a run.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    AllowOutOfOrderMetadataProperties = true,
    GenerationMode = JsonSourceGenerationMode.Metadata,
    Converters =
    [
        typeof(DurationConverter), typeof(NodeIdConverter), typeof(ChanceConverter), typeof(LatencyRangeConverter),
        typeof(LatencyDistributionConverter), typeof(VertexConverter), typeof(BandwidthConverter), typeof(QueueLimitConverter),
        typeof(TopologyConverter), typeof(CutConverter), typeof(PartitionShapeConverter),
    ])]
[JsonSerializable(typeof(RunFile))]
[JsonSerializable(typeof(CorpusFile))]
[JsonSerializable(typeof(Confirming.Confirmation))]
[JsonSerializable(typeof(Campaigns.FarmOrder))]
[JsonSerializable(typeof(Experiments.Running.ExperimentTrial))]
[JsonSerializable(typeof(Searches.FailedTrial))]
[JsonSerializable(typeof(Searches.KeptTrial))]
internal sealed partial class RunJson : JsonSerializerContext
{
    /// <summary>The settings for indented JSON with unescaped characters such as <c>&gt;</c>.</summary>
    public static RunJson Readable => field ??= new RunJson(new JsonSerializerOptions(Default.Options!)
    {
        WriteIndented = true,
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    });

    /// <summary>Run files, with the operations that systems of other assemblies bring along.</summary>
    public static JsonTypeInfo<RunFile> RunFileWithOwnOperations =>
        (JsonTypeInfo<RunFile>)OperationTypes.Extend(Readable.Options).GetTypeInfo(typeof(RunFile));
}

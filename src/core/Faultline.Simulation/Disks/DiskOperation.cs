using System.Text.Json.Serialization;
using Faultline.Simulation.Networks;

namespace Faultline.Simulation.Disks;

/// <summary>The requests to a disk that can fail.</summary>
[JsonConverter(typeof(DiskOperationConverter))]
public enum DiskOperation
{
    /// <summary>A sync, a synchronous write, or the replacement of a file.</summary>
    Sync,

    /// <summary>A read.</summary>
    Read,

    /// <summary>A write. Only for Linux programs.</summary>
    Write,
}

/// <summary>Converts a request to a disk to and from text such as <c>sync</c>.</summary>
public sealed class DiskOperationConverter()
    : WordConverter<DiskOperation>("a request to a disk", "sync", "read", "write");

using System.Text.Json.Serialization;
using Faultline.Workbench.Experiments;

namespace Faultline.Workbench.Workloads;

/// <summary>Why the data of a write was not checked, or was checked only in part.</summary>
[JsonConverter(typeof(CamelCaseConverter<WriteGap>))]
public enum WriteGap
{
    /// <summary>Its requests were denied.</summary>
    NeedsLogin,

    /// <summary>Its requests have failed for another reason.</summary>
    NoValidRequest,

    /// <summary>No request was sent, because no object is known for its path.</summary>
    NoObject,

    /// <summary>Its part of the OpenAPI document cannot be read.</summary>
    InvalidDocument,

    /// <summary>The search for requests has reached one of its limits, or has failed, before its turn.</summary>
    SearchEnded,

    /// <summary>The time limit or the user has stopped the test.</summary>
    Stopped,

    /// <summary>It only logs in, logs out or prepares data.</summary>
    Setup,

    /// <summary>An earlier request with its method and route was tested in its place.</summary>
    SharedRoute,

    /// <summary>It works while the workload is made, but not in the references.</summary>
    FailsAlone,

    /// <summary>No read shows its effect.</summary>
    NoVisibleEffect,

    /// <summary>It makes no call that could be held or broken, as with data in memory.</summary>
    NoCalls,

    /// <summary>A read shows its effect, but none of its calls is recognized as a write.</summary>
    NoWritingCall,

    /// <summary>The options of the test leave out some or all of its experiments.</summary>
    NotSelected,

    /// <summary>One of its experiments was undecided, or had no effect.</summary>
    NoVerdict,
}

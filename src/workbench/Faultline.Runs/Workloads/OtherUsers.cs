using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads;

/// <summary>Turns a step into the same request of the second account.</summary>
internal static class OtherUsers
{
    /// <summary>Gets that request; null if no earlier step shows how another user sends requests there.</summary>
    public static Step? Of(Step step, RequestList requests)
    {
        var sample = requests.Before(step).FindLast(other => other.User != step.User && !other.IsLogin
            && other.User is not "" && Routes.OriginOf(other.Url) == Routes.OriginOf(step.Url));
        if (sample is null) return null;

        var headers = step.Headers.Where(static header => !IsOfSession(header.Name))
            .Concat(sample.Headers.Where(static header => IsOfSession(header.Name)));
        return step with { User = sample.User, Headers = [.. headers] };
    }

    private static bool IsOfSession(string header) => HeaderNames.IsCredential(header) || TokenNames.IsCsrf(header);
}

using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sources.Apis;

namespace Faultline.Workbench.Workloads.Entering;

/// <summary>Finds requests that an API denies to a stranger. They show later whether a login has worked.</summary>
internal static class DeniedRequests
{
    private const int MaxReads = 12, MaxWrites = 4, MaxDenied = 4;

    /// <summary>Gets a few of them; none if the API is open, or if its site has a session already.</summary>
    public static List<Step> Of(Api api, IReadOnlyList<ApiOperation> logins)
    {
        var site = api.Site;
        var denied = new List<Step>();
        foreach (var operation in CandidatesOf(api, logins))
        {
            if (!operation.IsRead && denied.Count > 0) break;
            var sent = api.Explorer.Send(RequestFor(api, operation));
            if (operation.IsRead) site.OfferAsGuard(sent);
            else if (sent.HasWorked) api.Explorer.Undo();
            if (site.Guard is not null) return [];
            if (Site.IsDenial(sent.Reply)) denied.Add(sent.Step);
            if (Site.AsksForLogin(sent.Reply)) api.Explorer.Reach.Signs |= WriteSigns.Login;
        }

        // The routes in one directory usually take the same kind of key.
        var directories = denied.GroupBy(static step => step.Url[..step.Url.LastIndexOf('/')]);
        var spread = directories.SelectMany(static same => same.Index()).OrderBy(static ranked => ranked.Index);
        return [.. spread.Select(static ranked => ranked.Item).Take(MaxDenied)];
    }

    /// <summary>Gets the simplest reads, and then the simplest writes.</summary>
    private static IEnumerable<ApiOperation> CandidatesOf(Api api, IReadOnlyList<ApiOperation> logins)
    {
        var operations = api.Document.Operations.Except(logins).Where(IsHarmless).OrderBy(RankOf).ToList();
        var reads = operations.Where(static operation => operation.IsRead);
        return reads.Take(MaxReads).Concat(operations.Where(IsCheckedWrite).Take(MaxWrites));
    }

    private static bool IsHarmless(ApiOperation operation) =>
        !OperationNames.IsHazard(operation.Address) && !OperationNames.IsWizard(operation.Address);

    /// <summary>A request of GraphQL is valid, and so would really sign up.</summary>
    private static bool IsCheckedWrite(ApiOperation operation) =>
        operation is { Method: "POST", IsRead: false, Schema: not null }
        && (operation.Call is null || !OperationNames.IsSignUp(operation.Address));

    private static (int, bool, bool, int) RankOf(ApiOperation operation) =>
        (operation.Depth, operation.HasObject, OperationNames.IsForAdmins(operation.Route), operation.Address.Length);

    /// <summary>GraphQL checks the arguments before the rights, so it needs a valid request.</summary>
    private static Step RequestFor(Api api, ApiOperation operation)
    {
        var path = api.BasePath + operation.Route;
        return operation.Call is null
            ? api.Site.Request(operation.Method, PathBinder.SampleOf(path), path)
            : api.RequestFor(operation, new ApiPath(path, path), new Attempt());
    }
}

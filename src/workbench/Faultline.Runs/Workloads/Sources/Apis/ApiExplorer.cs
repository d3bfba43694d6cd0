using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>
/// Generates the workload of an API: it creates objects, reads them, and then tries each write alone.
/// </summary>
internal sealed class ApiExplorer(Api api)
{
    private const int TriesOfRead = 3;

    private IEnumerable<ApiOperation> Reads => api.Document.Operations
        .Where(static read => read.IsRead && !OperationNames.IsLogout(read.Address))
        .OrderBy(static read => (read.Depth, read.HasObject));

    /// <param name="mayWrite">False for a service that only other services should change.</param>
    /// <param name="logins">The operations that log in. They are not tested like the others.</param>
    public void Run(bool mayWrite, IReadOnlyList<ApiOperation> logins)
    {
        foreach (var operation in api.Document.Operations.Where(operation => mayWrite || operation.IsRead))
            api.Explorer.Reach.Expect(api.Site.Node, api.NameOf(operation), operation.IsRead);
        foreach (var operation in api.Document.Unreadable.Where(operation => mayWrite || operation.IsRead))
            api.Skip(operation, WriteGap.InvalidDocument);
        foreach (var operation in logins) api.Skip(operation, WriteGap.Setup);

        var writes = api.Document.Operations.Where(operation => mayWrite && !operation.IsRead).Except(logins)
            .OrderBy(static write => (write.Depth, write.Method != "POST", write.Route.AsSpan().Count('/'))).ToList();
        foreach (var read in Reads.Where(static read => !read.HasObject).OrderBy(static read => read.Address.Length))
            List(read);
        var maker = new ObjectMaker(api);
        maker.Run(writes);

        writes.RemoveAll(maker.Queries.Contains);
        foreach (var write in writes) api.Bind(write);
        foreach (var read in Reads.Concat(maker.Queries)) AddRead(read);
        api.Paths.Learns = false;
        if (writes.Count == 0) return;

        var worked = new AloneWrites(api, maker).Add(writes);
        api.Explorer.Undo();
        new BodyVariants(api).Add(worked);
    }

    /// <summary>Learns the objects that exist already.</summary>
    private void List(ApiOperation read)
    {
        if (read.Method == "GET")
        {
            api.Paths.List(read, api.Bind(read)[0]);
            return;
        }

        if (read.Fields().Any(static input => input.IsRequired)) return;
        var found = api.Search(read, new Attempt(), tries: 1).FirstOrDefault();
        if (found is not null && api.Objects.AddListed(found.Sent, read.Route))
            api.Explorer.Keep(found.Step with { IsSetup = true });
    }

    private void AddRead(ApiOperation read)
    {
        // Writes also refer to the second and the third object of a kind.
        var count = (read.HasObject && api.IsSmall) || (read.IsGuessed && read.Call is null) ? 3 : 1;
        var tries = read.IsGuessed ? 2 * TriesOfRead : TriesOfRead;
        foreach (var (sent, _, _) in api.Search(read, new Attempt(), tries).Take(count))
        {
            api.Site.OfferAsGuard(sent);
            if (sent.Step.IsRead && !sent.Reply.IsCut) api.Explorer.Add(sent.Step);
        }
    }
}

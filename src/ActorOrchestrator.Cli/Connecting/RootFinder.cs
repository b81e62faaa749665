using System.Text;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Connecting;

/// <summary>Finds the roots of the orchestrators that use an etcd.</summary>
/// <remarks>Roots are not registered anywhere, so this reads the names of keys. At the end of each page it skips the
/// rest of that folder, so a large store costs a few pages. A root inside a skipped folder is missed.</remarks>
internal static class RootFinder
{
    private const int PageSize = 1_000;
    private const int MaxPages = 50;
    private const int MaxCandidates = 200;

    private static readonly string Reserved = $"/{new OrchestratorOptions().Advanced.ReservedPath}/";

    /// <summary>Whether a root has jobs, or a process that runs jobs.</summary>
    public static Task<bool> HasJobsAsync(IEtcdClient etcd, string root, CancellationToken stop) =>
        HasKeysAsync(etcd, $"{root}{Reserved[1..]}jobs/", stop);

    public static async Task<bool> HasMembersOrJobsAsync(IEtcdClient etcd, string root, CancellationToken stop) =>
        await HasKeysAsync(etcd, $"{root}{Reserved[1..]}member/", stop) || await HasJobsAsync(etcd, root, stop);

    public static async Task<bool> HasKeysAsync(IEtcdClient etcd, string prefix, CancellationToken stop)
    {
        var keys = KeyRange.Prefix(prefix);
        RangeResponse found = await etcd.Kv.RangeAsync(
            new RangeRequest { Key = keys.Key, RangeEnd = keys.End, CountOnly = true }, cancellationToken: stop);
        return found.Count > 0;
    }

    /// <returns>The roots that pass the test, in order; none if the login may not read all keys.</returns>
    public static async Task<ImmutableArray<string>> FindAsync(
        IEtcdClient etcd, Func<IEtcdClient, string, CancellationToken, Task<bool>> test, CancellationToken stop)
    {
        try
        {
            List<string> roots = [];
            foreach (string candidate in (await CandidatesAsync(etcd, stop)).Take(MaxCandidates))
            {
                if (KeyPrefix.FaultOf(candidate) is null && await test(etcd, candidate, stop))
                {
                    roots.Add(candidate);
                }
            }

            return [.. roots];
        }
        catch (EtcdException denied) when (denied.Status is GrpcStatusCode.PermissionDenied)
        {
            return [];
        }
    }

    /// <summary>The remedy for a root under which nothing was found.</summary>
    public static string? RemedyOf(ImmutableArray<string> roots) =>
        roots.IsEmpty ? null : $"Choose one of these roots with --root: {string.Join(", ", roots)}.";

    private static async Task<SortedSet<string>> CandidatesAsync(IEtcdClient etcd, CancellationToken stop)
    {
        SortedSet<string> candidates = new(StringComparer.Ordinal);
        var all = KeyRange.Prefix("/");
        var request = new RangeRequest { Key = all.Key, RangeEnd = all.End, KeysOnly = true, Limit = PageSize };
        for (int pages = 0; pages < MaxPages; pages++)
        {
            RangeResponse page = await etcd.Kv.RangeAsync(request, cancellationToken: stop);
            candidates.UnionWith(page.Kvs.Select(pair => RootOf(pair.Key.ToStringUtf8())).OfType<string>());
            if (!page.More)
            {
                break;
            }

            ByteString last = page.Kvs[^1].Key;
            request.Key = ByteString.CopyFrom([.. last.Span, 0]);

            // At first a folder such as /registry/pods/ is skipped; if there are many of those, all of /registry/.
            string? folder = FolderToSkip(last.ToStringUtf8(), depth: pages < MaxPages / 2 ? 2 : 1);
            if (folder is not null && last.Span.StartsWith(Encoding.UTF8.GetBytes(folder)))
            {
                // The folder may be a root whose reserved keys sort after the page.
                candidates.Add(folder);
                request.Key = KeyRange.Prefix(folder).End;
            }
        }

        return candidates;
    }

    private static string? RootOf(string key) =>
        key.IndexOf(Reserved, StringComparison.Ordinal) is >= 0 and var at ? key[..(at + 1)] : null;

    private static string? FolderToSkip(string key, int depth)
    {
        if (RootOf(key) is { } root)
        {
            return root + Reserved[1..];
        }

        string[] folders = key.Split('/')[1..^1];
        return folders is [] ? null : $"/{string.Join('/', folders.Take(depth))}/";
    }
}

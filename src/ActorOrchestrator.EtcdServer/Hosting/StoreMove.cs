namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Words the commands that move a data folder into the store that a host is configured for. Pure.</summary>
/// <remarks>All of them restore. Copying the keys into a running etcd would change their revisions and versions, which
/// fencing tokens and inboxes rely on.</remarks>
internal static class StoreMove
{
    private const string Restore = "ao store snapshot restore";

    public static ServerException Refusal(string folder, string reason, string remedy, Exception? cause = null) =>
        new("AO-SRV-7018", $"The folder is {folder}. {reason} {remedy}", cause);

    /// <summary>For the store of a connection string.</summary>
    public static string ToServer(string folder) =>
        $"To move the data, run `{Restore} {Quoted(folder)} --data-dir shared.etcd`, and serve the result at the "
        + "configured address with `ao etcd --data-dir shared.etcd`. For etcd itself, run "
        + $"`ao store snapshot export {Quoted(folder)} etcd.db` and "
        + "`etcdutl snapshot restore etcd.db --data-dir shared.etcd` (etcdctl before etcd 3.5). A restore creates a "
        + "new store, so it must not replace an etcd that other applications use.";

    /// <summary>For a private store in another folder.</summary>
    public static string ToFolder(string folder, string target) =>
        $"To move the data, run `{Restore} {Quoted(folder)} --data-dir {Quoted(target)}`. If the target has files, "
        + "move them away first.";

    /// <summary>For the members of <see cref="EtcdServerOptions.InitialCluster"/>.</summary>
    /// <param name="folder">Has the data.</param>
    /// <param name="target">The data folder of a member, which may be the same.</param>
    /// <param name="options">Of a member, or of a client of the members.</param>
    public static string ToMembers(string folder, string target, EtcdServerOptions options)
    {
        ILookup<string, string> members = Founding.Named(options);
        string name = members.Contains(options.Name) ? options.Name : members.First().Key;
        string flags = $"--name {Quoted(name)} --initial-cluster {Quoted(string.Join(',', options.InitialCluster))}";
        if (options.InitialClusterToken is { } token)
        {
            flags += $" --initial-cluster-token {Quoted(token)}";
        }

        bool isInPlace = folder.Equals(target, StringComparison.Ordinal);
        string source = Quoted(isInPlace ? $"{folder}.private" : folder);
        string rename = isInPlace ? $"mv {Quoted(folder)} {source} && " : "";
        return "To move the data, stop all members, and move away the data folders that they have created. Then copy "
            + "this folder to each member, and run there, with that member's name: "
            + $"`{rename}{Restore} {source} --data-dir {Quoted(target)} {flags}`.";
    }

    private static string Quoted(string text) =>
        text.All(letter => char.IsLetterOrDigit(letter) || "/.,:=-_".Contains(letter, StringComparison.Ordinal))
            ? text
            : $"\"{text}\"";
}

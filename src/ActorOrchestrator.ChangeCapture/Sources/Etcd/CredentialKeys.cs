using System.Text;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.ChangeCapture.Sources.Etcd;

/// <summary>Recognizes the keys in which the product stores credentials. Pure.</summary>
/// <remarks>A capture reads etcd with its own permissions, so without this filter anyone who may post a feed could
/// send these keys to their own sink. Feed definitions need no entry: no prefix may overlap <c>/cdc/</c>.</remarks>
internal static class CredentialKeys
{
    /// <summary>The API token, relative to the root of any cluster.</summary>
    public const string ApiToken = $"{ReservedKeys.DefaultPath}/api-token";

    private const string MigrationRoot = "/dm/";

    private static readonly ByteString ApiTokenBytes = ByteString.CopyFromUtf8(ApiToken);
    private static readonly ByteString MigrationRootBytes = ByteString.CopyFromUtf8(MigrationRoot);

    // Relative to /dm/{cluster}/. This package does not reference migration, so a test compares the list with its keys.
    private static readonly ImmutableArray<string> MigrationPaths =
        ["work/source/config/", "task/", "work/subtask/config/", "work/command/", "operation/", ApiToken];

    public static Finding Warning { get; } = new(
        "AO-CAP-8129",
        "The prefix covers keys with the cluster's credentials, which the feed skips: API tokens, and the sources, "
        + "tasks and commands of migration.")
    {
        IsWarning = true,
    };

    public static bool Contains(ByteString key)
    {
        if (key.Span.EndsWith(ApiTokenBytes.Span))
        {
            return true;
        }

        return key.Span.StartsWith(MigrationRootBytes.Span)
            && PathInCluster(Encoding.UTF8.GetString(key.Span)) is { } path
            && MigrationPaths.Any(secret => path.StartsWith(secret, StringComparison.Ordinal));
    }

    /// <summary>Whether a prefix covers credentials of migration, including those that are stored later.</summary>
    public static bool OverlapsMigration(string prefix) => Overlap(prefix, MigrationRoot)
        && (PathInCluster(prefix) is not { } path || MigrationPaths.Any(secret => Overlap(path, secret)));

    /// <returns>What follows <c>/dm/{cluster}/</c>; null if the text ends before that.</returns>
    private static string? PathInCluster(string key) => key.Split('/', 4) is [_, _, _, var path] ? path : null;

    private static bool Overlap(string one, string other) =>
        one.StartsWith(other, StringComparison.Ordinal) || other.StartsWith(one, StringComparison.Ordinal);
}

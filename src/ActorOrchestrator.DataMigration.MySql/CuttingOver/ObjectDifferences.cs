using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Servers;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Compares the views, routines, events and triggers that a target has with those of its sources.</summary>
/// <param name="servers">Of the task.</param>
/// <param name="equivalent">See <see cref="VerifyRecord.EquivalentObjects"/>.</param>
internal sealed class ObjectDifferences(TaskServers servers, ImmutableArray<string> equivalent)
{
    private readonly List<TableResult> _results = [];
    private readonly Dictionary<MissingObject, string> _digests = [];

    /// <summary>A result for each object that differs, or that needs a note.</summary>
    public ImmutableArray<TableResult> Results => [.. _results];

    /// <summary>For each object whose two texts differ, the digest of that pair.</summary>
    public ImmutableDictionary<MissingObject, string> Digests => _digests.ToImmutableDictionary();

    /// <summary>Notes an object that no source has.</summary>
    public void AddExtra(StoredProgram there) => _results.Add(
        there.Kind is ObjectKind.Trigger && servers.Tables.Contains(there.Name with { Table = there.Table })
            ? new TableResult(there.Name) { Mismatches = ["Only the target has this trigger. Drop it there."] }
            : new TableResult(there.Name) { Remarks = [$"Only the target has this {WordOf(there)}."] });

    /// <param name="original">Of a source, with its text.</param>
    /// <param name="there">Its counterpart in the target.</param>
    /// <param name="stop">Cancels the read.</param>
    public async Task CompareAsync(MovedProgram original, StoredProgram there, CancellationToken stop)
    {
        string subject = $"The target's {WordOf(there)}";
        if (await StoredPrograms.ShowAsync(servers.Target, there, stop).ConfigureAwait(false) is not { } text)
        {
            _results.Add(new TableResult(there.Name) { Remarks = [$"{subject} is not compared: it cannot be read."] });
            return;
        }

        try
        {
            if (DigestIfDifferent(original, there, text) is { } digest
                && !equivalent.Contains(digest, StringComparer.Ordinal))
            {
                _digests[original.Object] = digest;
                _results.Add(new TableResult(there.Name)
                {
                    Mismatches = [$"{subject} differs from the source's. Drop it there, and the cutover creates it."],
                });
            }
        }
        catch (DdlException wrong)
        {
            _results.Add(new TableResult(there.Name) { Remarks = [$"{subject} is not compared: {wrong.Reason}"] });
        }
    }

    private static string WordOf(StoredProgram program) => program.Kind.ToString().ToLowerInvariant();

    private string? DigestIfDifferent(MovedProgram original, StoredProgram there, ProgramText text)
    {
        ProgramText routed = original.Text! with { Sql = original.Object.Sql };
        (ServerProfile source, ServerProfile target) = (original.Source.Server.Profile, servers.Target.Profile);
        bool isSameRelease = source.Flavor == target.Flavor && source.Version == target.Version;
        return Essence(routed, isSameRelease).Is(Essence(text, isSameRelease))
            ? null
            : SqlText.Digest(Essence(routed, isExact: true), Essence(text, isExact: true));

        string Essence(ProgramText of, bool isExact) =>
            string.Join('\0', ObjectText.Essence(there.Kind, of, there.Name.Schema, isExact));
    }
}

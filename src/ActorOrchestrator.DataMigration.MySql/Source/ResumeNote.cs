using System.Globalization;
using System.IO.Hashing;
using System.Text;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>What a position notes besides file, offset and GTIDs. As text <c>g7-1a2b3c4d</c>: <c>g</c> or <c>f</c> and
/// the server, then the digest of the open transaction, then those of prepared ones, the gaps and the proof, each
/// behind a hyphen. Version 0.2.0 takes the last two for digests of prepared transactions, and keeps them.</summary>
/// <param name="ByGtid">Whether reading resumes by the GTID set, which may be empty.</param>
/// <param name="ServerId">The server that file and offset belong to.</param>
internal sealed record ResumeNote(bool ByGtid, long ServerId)
{
    private static readonly ImmutableDictionary<string, LogGaps> GapNames =
        Enum.GetValues<LogGaps>().Skip(1).ToImmutableDictionary(gap => $"{gap}", StringComparer.Ordinal);

    /// <summary>The digest of the GTID that the position lies in; empty between transactions.</summary>
    public string Open { get; init; } = "";

    /// <summary>Digests of the XA transactions that were seen prepared, and not yet decided.</summary>
    public ImmutableArray<string> Prepared { get; init; } = [];

    public LogGaps Gaps { get; init; }

    /// <summary>Null in a position of version 0.2.0.</summary>
    public LogProof? Proof { get; init; }

    /// <exception cref="RunnerException">AO-SRC-4611.</exception>
    public static ResumeNote Of(LogPosition position, SourceScope scope)
    {
        string[] parts = position.Note.Split('-');
        return parts[0] is ['g' or 'f', .. var id] && long.TryParse(id, CultureInfo.InvariantCulture, out long server)
            ? new ResumeNote(parts[0][0] is 'g', server)
            {
                Open = parts.ElementAtOrDefault(1) ?? "",
                Prepared = [.. parts.Skip(2).Where(one => LogProof.Parse(one) is null && !GapNames.ContainsKey(one))],
                Gaps = parts.Skip(2).Aggregate(LogGaps.None, (all, part) => all | GapNames.GetValueOrDefault(part)),
                Proof = parts.Skip(2).Select(LogProof.Parse).LastOrDefault(proof => proof is not null),
            }
            : throw new RunnerException(
                "AO-SRC-4611", $"The checkpoint \"{position}\" is not a position in a binlog, so {scope.StartOver}");
    }

    public static string Digest(string text) =>
        XxHash32.HashToUInt32(Encoding.UTF8.GetBytes(text)).ToString("x8", CultureInfo.InvariantCulture);

    /// <summary>The position at which a task begins.</summary>
    public static LogPosition First(BinlogCheckpoint place, LogProof proof) =>
        new ResumeNote(place.Gtids is not null, proof.ServerId) { Proof = proof }.At(place, 1);

    /// <summary>The position before a transaction.</summary>
    public LogPosition At(BinlogCheckpoint place, long transaction) =>
        new(place.Position?.File ?? "", place.Position?.Offset ?? 0)
        {
            Transaction = transaction,
            Gtid = place.Gtids?.ToString() ?? "",
            Note = ToString(),
        };

    public override string ToString()
    {
        string prepared = Prepared.IsEmpty ? "" : $"{string.Join('-', Prepared)}-";
        string gaps = Gaps is LogGaps.None ? "" : $"{Gaps}-".Replace(", ", "-", StringComparison.Ordinal);
        return string.Create(
            CultureInfo.InvariantCulture, $"{(ByGtid ? 'g' : 'f')}{ServerId}-{Open}-{prepared}{gaps}{Proof?.Text}")
            .TrimEnd('-');
    }
}

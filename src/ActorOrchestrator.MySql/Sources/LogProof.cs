using System.Globalization;

namespace ActorOrchestrator.MySql.Sources;

/// <summary>Something that a log had, and that another log with the same GTIDs and offsets has not. It is stored beside
/// a checkpoint, and stays true however far the checkpoint moves on (decision 0026).</summary>
/// <param name="ServerId">The server whose log it was taken from.</param>
internal abstract record LogProof(long ServerId)
{
    /// <summary>Reads what <see cref="Text"/> wrote.</summary>
    /// <returns>Null for any other text.</returns>
    public static LogProof? Parse(string? text)
    {
        List<ulong> numbers = [];
        foreach (string part in text is [_, .. string rest] ? rest.Split('.') : [])
        {
            if (!ulong.TryParse(part, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out ulong number))
            {
                return null;
            }

            numbers.Add(number);
        }

        return (text?.FirstOrDefault(), numbers) switch
        {
            ('o', [var server, var file, var offset, var created]) =>
                new FileProof((long)server, (long)file, (long)offset, (long)created),
            ('t', [var server, var origin, var writer, var number, var identity, var content]) => new TransactionProof(
                (long)server, (uint)origin, (uint)writer, number, (uint)identity, (uint)content),
            _ => null,
        };
    }

    /// <summary>A letter that is no hexadecimal digit, then hexadecimal numbers with dots between them.</summary>
    public abstract string Text { get; }
}

/// <summary>A file of the log, for where no transaction with a GTID has been read. A server begins a new file at each
/// start, so a file that was created at the same time and is as long has the same content.</summary>
/// <param name="ServerId">The server.</param>
/// <param name="File">The number in the file's name.</param>
/// <param name="Offset">How long it was at least.</param>
/// <param name="CreatedAt">The Unix time of its format event.</param>
internal sealed record FileProof(long ServerId, long File, long Offset, long CreatedAt) : LogProof(ServerId)
{
    public override string Text =>
        string.Create(CultureInfo.InvariantCulture, $"o{ServerId:x}.{File:x}.{Offset:x}.{CreatedAt:x}");
}

/// <summary>The last transaction that was read, whole or in part.</summary>
/// <param name="ServerId">The server.</param>
/// <param name="Origin">The origin of its GTID, as <see cref="Positions.GtidSet.OriginOf"/> gives it.</param>
/// <param name="Writer">MariaDB: the server id in the GTID before it.</param>
/// <param name="Number">MySQL: the number of its GTID. MariaDB: that of the GTID before it; 0 for none.</param>
/// <param name="Identity">A hash of its GTID and its time, which replicas keep; 0 if they do not.</param>
/// <param name="Content">A hash of those and of its first bytes, which a replica may log in another way.</param>
internal sealed record TransactionProof(
    long ServerId, uint Origin, uint Writer, ulong Number, uint Identity, uint Content) : LogProof(ServerId)
{
    public override string Text => field ??= string.Create(
        CultureInfo.InvariantCulture, $"t{ServerId:x}.{Origin:x}.{Writer:x}.{Number:x}.{Identity:x}.{Content:x}");

    /// <returns>Null if the two cannot be compared.</returns>
    public bool? IsSameAs(TransactionProof other) => this switch
    {
        _ when ServerId == other.ServerId => Content == other.Content,
        _ when Identity is 0 || other.Identity is 0 => null,
        _ => Identity == other.Identity,
    };
}

using System.IO.Compression;
using System.IO.Hashing;
using System.Numerics;
using System.Text;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Definitions;

namespace ActorOrchestrator.ChangeCapture.Keys;

/// <summary>Some of the definitions of a checkpoint. Its key is made of its content, so it never changes.</summary>
internal sealed record DefinitionPage : StoredRecord
{
    /// <summary>A JSON array of <see cref="StoredDefinition"/>, in gzip. Release 0.3.0 reads nothing else.</summary>
    public byte[] Tables { get; init; } = [];

    /// <summary>A part of <see cref="TableDefinitions.History"/>, in the same form.</summary>
    public byte[]? History { get; init; }

    /// <inheritdoc cref="TableDefinitions.IsComplete"/>
    public bool IsComplete { get; init; }

    /// <inheritdoc cref="TableDefinitions.HasTemporaryTables"/>
    public bool HasTemporaryTables { get; init; }
}

/// <summary>Cuts definitions into pages by the hashes of their names, so that a DDL replaces only one, and the last
/// page of the history. Pure.</summary>
internal sealed class DefinitionPages
{
    /// <summary>Few enough for the widest tables to fit into one value of etcd.</summary>
    private const int TablesOfPage = 256;

    /// <summary>Comments can be long and compress poorly, so a page with more of them is split.</summary>
    private const int CommentCharsOfPage = 200_000;

    // The pages of the last call by their first entry, so that only changed ones are serialized.
    private Dictionary<StoredDefinition, (StoredDefinition[] Entries, ulong Hash)> _last = [];

    public static TableDefinitions Read(IReadOnlyList<DefinitionPage> pages)
    {
        StoredDefinition[] all = [.. pages.SelectMany(page => Unpack(page.Tables))];

        // A server with a database for each tenant has few different tables, which share their definitions.
        var tables = ImmutableDictionary.CreateRange(
            from entry in all
            where entry.Table is not ""
            group entry by (entry.Sql, string.Join(',', entry.Typed ?? [with(StringComparer.Ordinal)]),
                DeclarationsOf(entry)) into same
            let definition = same.First().Parse()
            from entry in same
            select KeyValuePair.Create(entry.Name, definition));
        var charsets = all.Where(one => one.Table is "")
            .ToImmutableDictionary(one => one.Database, one => one.Sql!, StringComparer.Ordinal);
        return new TableDefinitions(tables, charsets)
        {
            IsComplete = pages.Any(page => page.IsComplete),
            HasTemporaryTables = pages.Any(page => page.HasTemporaryTables),
            History = [.. pages.Select(page => page.History).OfType<byte[]>().SelectMany(Unpack)],
        };
    }

    /// <returns>Each with the digest that names it.</returns>
    public List<(string Digest, Func<DefinitionPage> Page)> Of(TableDefinitions definitions)
    {
        (Dictionary<StoredDefinition, (StoredDefinition[] Entries, ulong Hash)> former, _last) = (_last, []);
        ulong flags = (definitions.IsComplete ? 1UL : 0) | (definitions.HasTemporaryTables ? 2UL : 0);
        List<(string, Func<DefinitionPage>)> pages = [];
        IEnumerable<StoredDefinition[]> cut = CutTables(definitions).Concat(CutHistory(definitions.History));
        foreach (StoredDefinition[] entries in cut.SelectMany(SplitByComments))
        {
            (StoredDefinition[]? old, ulong hash) = former.GetValueOrDefault(entries[0]);
            if (old?.SequenceEqual(entries) is not true)
            {
                hash = XxHash64.HashToUInt64(JsonSerializer.SerializeToUtf8Bytes(entries, StoredJson.Options));
            }

            _last[entries[0]] = (entries, hash);
            pages.Add(($"{hash ^ flags:x16}", () => PageOf(entries, definitions)));
        }

        return pages;
    }

    private static IEnumerable<StoredDefinition[]> CutTables(TableDefinitions definitions)
    {
        uint count = BitOperations.RoundUpToPowerOf2(1 + (uint)(definitions.Tables.Count / TablesOfPage));
        return definitions.Charsets.Keys.Select(database => new QualifiedName(database, ""))
            .Concat(definitions.Tables.Keys).Select(name => StoredDefinition.Of(definitions, name))
            .OrderBy(one => one.Database, StringComparer.Ordinal).ThenBy(one => one.Table, StringComparer.Ordinal)
            .GroupBy(one => HashOfName(one) % count)
            .Select(page => page.ToArray());
    }

    /// <summary>The entries choose where a page ends, so removing old ones leaves the later pages as they are.
    /// </summary>
    private static IEnumerable<StoredDefinition[]> CutHistory(ImmutableList<StoredDefinition> history)
    {
        List<StoredDefinition> page = [];
        foreach ((int at, StoredDefinition entry) in history.Index())
        {
            page.Add(entry);
            bool isBoundary = (entry.Statement ^ HashOfName(entry)) % TablesOfPage is 0;
            if (isBoundary || page.Count is TablesOfPage || at == history.Count - 1)
            {
                yield return [.. page];
                page.Clear();
            }
        }
    }

    private static IEnumerable<StoredDefinition[]> SplitByComments(StoredDefinition[] page)
    {
        long chars = page.Sum(entry => entry.Declared?.Values.Sum(column => column.Comment?.Length) ?? 0L);
        return chars <= CommentCharsOfPage || page.Length is 1
            ? [page]
            : page.Chunk((page.Length + 1) / 2).SelectMany(SplitByComments);
    }

    private static string DeclarationsOf(StoredDefinition entry) =>
        JsonSerializer.Serialize(entry.Declared, StoredJson.Options);

    private static uint HashOfName(StoredDefinition entry) =>
        XxHash32.HashToUInt32(Encoding.UTF8.GetBytes(entry.Database + entry.Table));

    private static DefinitionPage PageOf(StoredDefinition[] entries, TableDefinitions definitions)
    {
        bool isHistory = entries[0].Statement is not null;
        return new DefinitionPage
        {
            Tables = Pack(isHistory ? [] : entries),
            History = isHistory ? Pack(entries) : null,
            IsComplete = definitions.IsComplete,
            HasTemporaryTables = definitions.HasTemporaryTables,
        };
    }

    private static byte[] Pack(StoredDefinition[] entries)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Optimal))
        {
            JsonSerializer.Serialize(gzip, entries, StoredJson.Options);
        }

        return packed.ToArray();
    }

    private static StoredDefinition[] Unpack(byte[] packed)
    {
        using var gzip = new GZipStream(new MemoryStream(packed), CompressionMode.Decompress);
        return JsonSerializer.Deserialize<StoredDefinition[]>(gzip, StoredJson.Options) ?? [];
    }
}

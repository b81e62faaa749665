using System.Globalization;
using System.Numerics;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Runs the queries of a table on its servers, all servers at once, and adds up the shards.</summary>
internal sealed class TableReader(ComparedTable table)
{
    public ComparedTable Table => table;

    public TableSql Sql { get; } = new(table);

    private IEnumerable<int> SourceSides => Enumerable.Range(0, table.TargetSide);

    public async Task<(RowSum Source, RowSum Target)> SumAsync(Func<int, string> condition, CancellationToken stop)
    {
        List<object[]>[] sides = await AskAllAsync(side => Sql.Sum(side, condition(side)), stop).ConfigureAwait(false);
        return (RowSum.Of(sides[..^1].SelectMany(rows => rows)), RowSum.Of(sides[^1]));
    }

    /// <summary>The buckets in which the sides may differ, each with the number of its rows.</summary>
    public async Task<List<(int Bucket, long Rows)>> UnequalBucketsAsync(
        Func<int, string> condition, CancellationToken stop)
    {
        static int NumberOf(object[] row) => Convert.ToInt32(row[0], CultureInfo.InvariantCulture);

        List<object[]>[] sides = await AskAllAsync(side => Sql.BucketSums(side, condition(side)), stop)
            .ConfigureAwait(false);
        ILookup<int, object[]> sources = sides[..^1].SelectMany(rows => rows).ToLookup(NumberOf);
        ILookup<int, object[]> targets = sides[^1].ToLookup(NumberOf);
        IEnumerable<(int, long)> unequal =
            from bucket in Enumerable.Range(0, TableSql.Buckets)
            let source = RowSum.Of(sources[bucket])
            let target = RowSum.Of(targets[bucket])
            where source != target || (table.HasDocuments && source.Rows > 0)
            select (bucket, Math.Max(source.Rows, target.Rows));
        return [.. unequal];
    }

    /// <summary>The keys whose rows are not the same on both sides at this moment.</summary>
    public async Task<IEnumerable<string>> UnequalKeysAsync(Func<int, string> condition, CancellationToken stop)
    {
        List<object[]>[] sides = await AskAllAsync(side => Sql.List(side, condition(side)), stop).ConfigureAwait(false);
        (Dictionary<string, KeyRows> source, Dictionary<string, KeyRows> target) =
            (KeyRows.Of(sides[..^1].SelectMany(rows => rows)), KeyRows.Of(sides[^1]));
        return source.Keys.Union(target.Keys, StringComparer.Ordinal)
            .Where(key => source.GetValueOrDefault(key) != target.GetValueOrDefault(key));
    }

    public async Task<Dictionary<string, KeyRows>> SourceRowsAsync(
        IReadOnlyCollection<string> keys, CancellationToken stop) =>
        KeyRows.Of(await AskSourcesAsync(side => Sql.List(side, Sql.WithKeys(side, keys)), stop).ConfigureAwait(false));

    public async Task<Dictionary<string, KeyRows>> TargetRowsAsync(
        IReadOnlyCollection<string> keys, CancellationToken stop) =>
        KeyRows.Of(await table.Target.Server
            .ReadAsync(Sql.List(table.TargetSide, Sql.WithKeys(table.TargetSide, keys)), stop).ConfigureAwait(false));

    /// <summary>Whether a side has rows of these keys that it does not find by them, as with a damaged index.</summary>
    public async Task<bool> HidesAsync(Func<int, string> condition, string[] keys, CancellationToken stop) =>
        (await AskAllAsync(side => Sql.Hidden(side, condition(side), keys), stop).ConfigureAwait(false))
            .Any(rows => Convert.ToInt64(rows[0][0], CultureInfo.InvariantCulture) > 0);

    public async Task<IEnumerable<object[]>> AskSourcesAsync(Func<int, string> query, CancellationToken stop) =>
        (await AskAsync(SourceSides, query, stop).ConfigureAwait(false)).SelectMany(rows => rows);

    private Task<List<object[]>[]> AskAllAsync(Func<int, string> query, CancellationToken stop) =>
        AskAsync(SourceSides.Append(table.TargetSide), query, stop);

    private async Task<List<object[]>[]> AskAsync(
        IEnumerable<int> sides, Func<int, string> query, CancellationToken stop)
    {
        var answers = new List<object[]>[sides.Count()];
        await Task.WhenAll(sides.GroupBy(side => table.Sides[side].Server).Select(async server =>
        {
            foreach (int side in server)
            {
                answers[side] = await server.Key.ReadAsync(query(side), stop).ConfigureAwait(false);
            }
        })).ConfigureAwait(false);
        return answers;
    }
}

/// <summary>How many rows there are, and the sum of their hashes.</summary>
internal readonly record struct RowSum(long Rows, BigInteger Hashes)
{
    /// <param name="answers">Each ends with a count and a sum.</param>
    public static RowSum Of(IEnumerable<object[]> answers) => answers.Aggregate(default(RowSum), (sum, row) => new(
        sum.Rows + Convert.ToInt64(row[^2], CultureInfo.InvariantCulture),
        sum.Hashes + BigInteger.Parse($"0{ComparedServer.TextOf(row[^1])}", CultureInfo.InvariantCulture)));
}

/// <summary>The rows of one key on one side, as a multiset of their hashes. The default is no row.</summary>
/// <param name="Count">How many.</param>
/// <param name="Hashes">Each hash with the number of its rows, sorted.</param>
internal readonly record struct KeyRows(long Count, string? Hashes)
{
    /// <param name="answers">Of <see cref="TableSql.List"/>.</param>
    public static Dictionary<string, KeyRows> Of(IEnumerable<object[]> answers) => answers
        .GroupBy(row => ComparedServer.TextOf(row[0]), StringComparer.Ordinal)
        .ToDictionary(key => key.Key, OfKey, StringComparer.Ordinal);

    /// <summary>Whether the other side has a row like each of its own.</summary>
    public bool IsIn(KeyRows other) =>
        Count <= other.Count && !Distinct().Except(other.Distinct(), StringComparer.Ordinal).Any();

    private static KeyRows OfKey(IEnumerable<object[]> rows)
    {
        KeyValuePair<string, long>[] counts =
        [
            .. rows.AggregateBy(HashOf, 0L, (sum, row) => sum + Convert.ToInt64(row[2], CultureInfo.InvariantCulture))
                .OrderBy(hash => hash.Key, StringComparer.Ordinal),
        ];
        return new KeyRows(
            counts.Sum(one => one.Value), string.Join(',', counts.Select(one => $"{one.Key}*{one.Value}")));
    }

    private static string HashOf(object[] row) =>
        ComparedServer.TextOf(row[1]) + string.Concat(row[3..].Select(text => $"+{DocumentForm.Hash(text as byte[])}"));

    private IEnumerable<string> Distinct() => Hashes?.Split(',').Select(one => one.Split('*')[0]) ?? [];
}

using System.Globalization;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>A transaction in words, for transcripts. Keys are shown without the prefix that all have.</summary>
internal static class TxnText
{
    private const string Prefix = "/app/";

    public static string Of(TxnRequest request) =>
        $"if   {string.Join(", ", request.Compare.Select(Of))}\n"
        + $"then {string.Join(", ", request.Success.Select(Of))}\n"
        + $"else {(request.Failure.Count == 0 ? "nothing" : string.Join(", ", request.Failure.Select(Of)))}";

    private static string Of(Compare compare) => string.Create(
        CultureInfo.InvariantCulture,
        $"{Number(compare)} {Name(compare.Key, compare.RangeEnd)} {Sign(compare.Result)} {Revision(compare)}");

    private static string Number(Compare compare) => IsCreate(compare) ? "create" : "mod";

    private static long Revision(Compare compare) => IsCreate(compare) ? compare.CreateRevision : compare.ModRevision;

    private static bool IsCreate(Compare compare) => compare.Target is Compare.Types.CompareTarget.Create;

    private static string Sign(Compare.Types.CompareResult result) => result switch
    {
        Compare.Types.CompareResult.Equal => "=",
        Compare.Types.CompareResult.Less => "<",
        _ => throw new InvalidOperationException($"The core compares by {result}?"),
    };

    private static string Of(RequestOp op) => op switch
    {
        { RequestPut: { IgnoreLease: true } put } => $"put {Name(put.Key)} {Words(put.Value)} @same",
        { RequestPut: { } put } =>
            $"put {Name(put.Key)} {Words(put.Value)}{(put.Lease > 0 ? $" @{put.Lease}" : "")}",
        { RequestDeleteRange: { } delete } => $"delete {Name(delete.Key, delete.RangeEnd)}",
        { RequestRange: { } range } =>
            $"read {Name(range.Key, range.RangeEnd)}{(range.KeysOnly ? "" : " with its value")}",
        { RequestTxn: { Compare: [var compare], Success: [var success], Failure.Count: 0 } } =>
            $"({Of(success)} if {Of(compare)})",
        _ => throw new InvalidOperationException($"The core sends {op}?"),
    };

    private static string Words(ByteString value) => value.ToStringUtf8().Replace('\0', ' ').Trim();

    private static string Name(ByteString key, ByteString? end = null) => end is { IsEmpty: false }
        ? $"[{Name(key)}, {Name(end)})"
        : key.ToStringUtf8().Replace(Prefix, "", StringComparison.Ordinal);
}

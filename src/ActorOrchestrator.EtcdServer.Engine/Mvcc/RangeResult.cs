using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>What a range has found.</summary>
/// <param name="Records">The pairs of the answer, in its order.</param>
/// <param name="Count">How many keys are in the range.</param>
/// <param name="HasMore">Whether the limit has cut something off.</param>
/// <param name="IsKeysOnly">Whether values are left out.</param>
internal readonly record struct RangeResult(List<Record> Records, long Count, bool HasMore, bool IsKeysOnly)
{
    /// <summary>The answer, for where a message is needed.</summary>
    public RangeResponse ToMessage(ResponseHeader? header)
    {
        var response = new RangeResponse { Header = header, Count = Count, More = HasMore };
        response.Kvs.Capacity = Records.Count;
        foreach (Record record in Records)
        {
            response.Kvs.Add(record.ToMessage(IsKeysOnly));
        }

        return response;
    }
}

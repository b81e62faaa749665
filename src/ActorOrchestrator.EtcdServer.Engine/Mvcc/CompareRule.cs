using Google.Protobuf.Collections;
using static ActorOrchestrator.Etcd.Protocol.Compare.Types;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>Whether the compares of a transaction hold (T1).</summary>
internal static class CompareRule
{
    /// <summary>Whether each of them holds.</summary>
    public static bool AllHold(RepeatedField<Compare> compares, KeyTree keys)
    {
        foreach (Compare compare in compares.AsSpan())
        {
            if (!Holds(compare, keys))
            {
                return false;
            }
        }

        return true;
    }

    // Of a range every key has to hold. Without any it is compared once, as an absent key.
    private static bool Holds(Compare compare, KeyTree keys)
    {
        bool isAbsent = true;
        foreach (Record newest in keys.In(KeyRange.Of(compare.Key, compare.RangeEnd)))
        {
            if (newest.IsTombstone)
            {
                continue;
            }

            isAbsent = false;
            if (!Holds(compare.Result, Order(compare, newest)))
            {
                return false;
            }
        }

        // An absent key has no value, not even an empty one: nothing can be said about it, not even that it differs.
        return !isAbsent
            || (compare.Target is not CompareTarget.Value && Holds(compare.Result, Order(compare, record: null)));
    }

    // A union that does not fit the target has the zero value of it.
    private static int Order(Compare compare, Record? record) => compare.Target switch
    {
        CompareTarget.Version => (record?.Version ?? 0).CompareTo(compare.Version),
        CompareTarget.Create => (record?.Created ?? 0).CompareTo(compare.CreateRevision),
        CompareTarget.Mod => (record?.Main ?? 0).CompareTo(compare.ModRevision),
        CompareTarget.Lease => (record?.Lease ?? 0).CompareTo(compare.Lease),
        CompareTarget.Value => record?.Value.Span.SequenceCompareTo(compare.Value.Span) ?? 0,
        _ => 0,
    };

    private static bool Holds(CompareResult result, int order) => result switch
    {
        CompareResult.Equal => order == 0,
        CompareResult.NotEqual => order != 0,
        CompareResult.Greater => order > 0,
        CompareResult.Less => order < 0,
        _ => true,
    };
}

using ActorOrchestrator.Etcd;
using Google.Protobuf;

namespace ActorOrchestrator.Keys;

/// <summary>Ranges of keys that consist of a prefix and a <see cref="JobAddress"/>. Pure.</summary>
internal static class JobRanges
{
    /// <summary>The keys of one kind, or of all kinds for null.</summary>
    public static KeyRange Of(string prefix, string? kind) =>
        KeyRange.Prefix(kind is null ? prefix : $"{prefix}{IdText.Escape(kind)}/");

    /// <summary>Those of these keys that are not before a start, if there is one; null if none is left.</summary>
    public static KeyRange? From(ByteString? start, string prefix, string? kind)
    {
        KeyRange all = Of(prefix, kind);
        if (start is null || start.Span.SequenceCompareTo(all.Key.Span) <= 0)
        {
            return all;
        }

        return start.Span.SequenceCompareTo(all.End.Span) < 0 ? KeyRange.Between(start, all.End) : null;
    }
}

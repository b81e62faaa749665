using System.Text;
using System.Text.Unicode;

namespace ActorOrchestrator.Keys;

/// <summary>The form of a family's keys below its prefix, such as <c>changefeed/info/{id*}</c>.</summary>
/// <remarks>
/// A name in braces is one whole segment, or with a star all segments that are left. A template without a name is one
/// key.
/// </remarks>
internal sealed class KeyTemplate
{
    // Half a character has no bytes of its own: all such ids would be one key.
    private static readonly UTF8Encoding Strict = new(false, throwOnInvalidBytes: true);

    private readonly string[] _segments;
    private readonly int _hole;
    private readonly byte[] _head;
    private readonly byte[] _tail;
    private readonly bool _isRest;

    private KeyTemplate(KeyPrefix prefix, string text, string[] segments, int hole)
    {
        Text = text;
        _segments = segments;
        _hole = hole;
        _isRest = hole >= 0 && IsRest(segments[hole]);
        string head = hole < 0 ? text : string.Join('/', segments[..hole]) + (hole > 0 ? "/" : "");
        string tail = hole < 0 || hole == segments.Length - 1 ? "" : "/" + string.Join('/', segments[(hole + 1)..]);
        _head = Encoding.UTF8.GetBytes(prefix.Text + head);
        _tail = Encoding.UTF8.GetBytes(tail);
    }

    public string Text { get; }

    public bool HasHole => _hole >= 0;

    /// <summary>What all keys of the form begin with, the prefix included.</summary>
    public ReadOnlySpan<byte> Head => _head;

    /// <summary>Reads a template.</summary>
    /// <exception cref="ArgumentException">It has an empty segment, several names, or one that is not alone in its
    /// segment.</exception>
    public static KeyTemplate Parse(KeyPrefix prefix, string text)
    {
        ArgumentException.ThrowIfNullOrEmpty(text);
        string[] segments = text.Split('/');
        int[] holes = [.. segments.Index().Where(s => s.Item.Contains('{', StringComparison.Ordinal))
            .Select(s => s.Index)];
        string? fault = segments.Contains("", StringComparer.Ordinal) ? "has an empty segment"
            : holes.Length > 1 ? "has more than one name in braces"
            : holes is [var hole] && !IsHole(segments[hole]) ? "has a name in braces that is not a whole segment"
            : holes is [var rest] && IsRest(segments[rest]) && rest < segments.Length - 1 ? "continues after a star"
            : null;
        return fault is null
            ? new KeyTemplate(prefix, text, segments, holes is [var at] ? at : -1)
            : throw new ArgumentException(
                $"The template \"{text}\" {fault}. Use a form like account/{{id}} or info/{{path*}}.", nameof(text));
    }

    /// <summary>The key of an id.</summary>
    /// <exception cref="ArgumentException">The id is empty, has an empty segment, or is no whole text.</exception>
    public EtcdKey Format(string id)
    {
        if (id.Length == 0 || (_isRest && HasEmptySegment(id)))
        {
            throw new ArgumentException($"\"{id}\" is not an id of {Text}: it has an empty segment.", nameof(id));
        }

        byte[] middle = Strict.GetBytes(_isRest ? id : IdText.Escape(id));
        byte[] key = [.. _head, .. middle, .. _tail];
        return new EtcdKey(Google.Protobuf.UnsafeByteOperations.UnsafeWrap(key));
    }

    /// <summary>The id of a key; null if the key has another form, or is not the one that <see cref="Format"/> makes of
    /// the id: two keys never have the same.</summary>
    public string? Match(EtcdKey key)
    {
        ReadOnlySpan<byte> bytes = key.Span;
        if (!HasHole || bytes.Length <= _head.Length + _tail.Length || !bytes.StartsWith(_head)
            || !bytes.EndsWith(_tail))
        {
            return null;
        }

        ReadOnlySpan<byte> middle = bytes[_head.Length..^_tail.Length];
        if (!Utf8.IsValid(middle) || (!_isRest && middle.Contains((byte)'/')))
        {
            return null;
        }

        string text = Encoding.UTF8.GetString(middle);
        return !_isRest ? IdText.Unescape(text) : HasEmptySegment(text) ? null : text;
    }

    /// <summary>Whether a key has this form.</summary>
    public bool Fits(EtcdKey key) => HasHole ? Match(key) is not null : key.Span.SequenceEqual(_head);

    /// <summary>Whether one key can have both forms.</summary>
    public bool Overlaps(KeyTemplate other)
    {
        for (int i = 0; i < _segments.Length && i < other._segments.Length; i++)
        {
            if (IsRest(_segments[i]) || IsRest(other._segments[i]))
            {
                return true;
            }

            if (!IsHole(_segments[i]) && !IsHole(other._segments[i])
                && !_segments[i].Equals(other._segments[i], StringComparison.Ordinal))
            {
                return false;
            }
        }

        return _segments.Length == other._segments.Length;
    }

    private static bool HasEmptySegment(string path) =>
        path.StartsWith('/') || path.EndsWith('/') || path.Contains("//", StringComparison.Ordinal);

    private static bool IsHole(string segment) =>
        segment is ['{', _, .., '}'] && !segment.AsSpan(1, segment.Length - 2).ContainsAny('{', '}');

    private static bool IsRest(string segment) => segment is ['{', .., '*', '}'];
}

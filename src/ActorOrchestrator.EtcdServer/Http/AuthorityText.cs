using System.Buffers;
using System.Text;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>Reads by which name a client calls the server, also if it is a whole URL.</summary>
/// <remarks><para>That is what etcdctl 3.4 sends where it asks one endpoint, such as for its status. Go clients of
/// 3.5.0 send a list of endpoints. Kestrel would refuse both.</para></remarks>
internal sealed class AuthorityText : Encoding
{
    private const string Header = ":authority";

    private static readonly AuthorityText Instance = new();

    private static readonly SearchValues<byte> NameCharacters =
        SearchValues.Create("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_~!$&'()"u8);

    private static readonly SearchValues<byte> AddressCharacters = SearchValues.Create("0123456789abcdefABCDEF.:"u8);

    private static ReadOnlySpan<byte> AfterScheme => "://"u8;

    // gRPC is served under any name. The JSON gateway must not trust this one, so it has a dot.
    private static ReadOnlySpan<byte> Unknown => "x.invalid"u8;

    /// <summary>How Kestrel reads a header; null for its own way.</summary>
    public static Encoding? For(string header) =>
        header.Equals(Header, StringComparison.Ordinal) ? Instance : null;

    /// <inheritdoc/>
    public override int GetCharCount(byte[] bytes, int index, int count) => HostOf(bytes.AsSpan(index, count)).Length;

    /// <inheritdoc/>
    public override int GetChars(byte[] bytes, int byteIndex, int byteCount, char[] chars, int charIndex) =>
        Latin1.GetChars(HostOf(bytes.AsSpan(byteIndex, byteCount)), chars.AsSpan(charIndex));

    /// <inheritdoc/>
    public override int GetMaxCharCount(int byteCount) => Math.Max(byteCount, Unknown.Length);

    /// <inheritdoc/>
    public override int GetByteCount(char[] chars, int index, int count) => Latin1.GetByteCount(chars, index, count);

    /// <inheritdoc/>
    public override int GetBytes(char[] chars, int charIndex, int charCount, byte[] bytes, int byteIndex) =>
        Latin1.GetBytes(chars, charIndex, charCount, bytes, byteIndex);

    /// <inheritdoc/>
    public override int GetMaxByteCount(int charCount) => charCount;

    private static ReadOnlySpan<byte> HostOf(ReadOnlySpan<byte> authority)
    {
        int scheme = authority.IndexOf(AfterScheme);
        ReadOnlySpan<byte> host = scheme < 0 ? authority : authority[(scheme + AfterScheme.Length)..];
        return IsHostAndPort(host) ? host : Unknown;
    }

    private static bool IsHostAndPort(ReadOnlySpan<byte> text)
    {
        int end = text.IndexOfAnyExcept(NameCharacters);
        if (text is [(byte)'[', .. var inside])
        {
            int length = inside.IndexOfAnyExcept(AddressCharacters);
            if (length < "::1".Length || inside[length] is not (byte)']')
            {
                return false;
            }

            end = length + "[]".Length;
        }

        if (end < 0 || end == text.Length)
        {
            return true;
        }

        return end > 0 && text[end..] is [(byte)':', .. { IsEmpty: false } port]
            && !port.ContainsAnyExceptInRange((byte)'0', (byte)'9');
    }
}

namespace ActorOrchestrator.EtcdServer.Peering;

/// <summary>How a stored peer URL follows its member from plaintext to TLS. Pure.</summary>
/// <remarks>A member that restarts with TLS cannot be called at its stored <c>http</c> URL, so it would never hear the
/// leader, and could not ask for a change of that URL. It therefore gives the new URL in its greeting.</remarks>
internal static class PeerUrl
{
    private const string Plain = "http://";

    public static string WithTls(string url) =>
        url.StartsWith(Plain, StringComparison.OrdinalIgnoreCase) ? $"https://{url[Plain.Length..]}" : url;

    public static Member WithTls(Member member)
    {
        Member secured = member.Clone();
        secured.PeerURLs.Clear();
        secured.PeerURLs.AddRange(member.PeerURLs.Select(WithTls).Distinct(StringComparer.OrdinalIgnoreCase));
        return secured;
    }

    /// <param name="stored">In the table of members.</param>
    /// <param name="announced">In the member's last greeting. Only a move to TLS is believed.</param>
    public static ImmutableArray<string> Choose(IEnumerable<string> stored, ImmutableArray<string> announced) =>
    [
        .. stored.Select(url =>
            announced.Contains(WithTls(url), StringComparer.Ordinal) && !announced.Contains(url, StringComparer.Ordinal)
                ? WithTls(url)
                : url),
    ];
}

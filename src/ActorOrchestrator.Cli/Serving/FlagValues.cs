using System.Globalization;
using System.Net.Security;
using ActorOrchestrator.Cli.Grammar;

namespace ActorOrchestrator.Cli.Serving;

/// <summary>Values of flags as etcd takes them. Pure.</summary>
/// <remarks>Each throws a <see cref="FormatException"/> that says what is allowed.</remarks>
internal static class FlagValues
{
    private const string FreePort = ":0";

    /// <summary>Any text but none.</summary>
    public static string Text(string value) =>
        value.Length > 0 ? value : throw new FormatException("Allowed: any non-empty text.");

    /// <summary>A number in its bounds.</summary>
    public static long Number(string value, long first, long last) =>
        long.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out long number)
            && number >= first && number <= last
            ? number
            : throw new FormatException($"Allowed: {first} to {last}.");

    /// <summary>A duration in its bounds.</summary>
    public static TimeSpan Duration(string value, TimeSpan first, TimeSpan last) =>
        (IsZero(value) ? TimeSpan.Zero : Durations.Parse(value)) is var duration
            && duration >= first && duration <= last
            ? duration
            : throw new FormatException(string.Create(
                CultureInfo.InvariantCulture, $"Allowed: {first.TotalMilliseconds}ms to {last.TotalHours}h."));

    /// <summary>Whether a duration is none, which Go also takes without a unit.</summary>
    public static bool IsZero(string duration) => duration is "0" or "0s";

    /// <summary>Features, each with whether it is on.</summary>
    public static ImmutableArray<(string Gate, bool IsOn)> Gates(string value) => [.. Names(value).Select(gate =>
        gate.Split('=', 2, StringSplitOptions.TrimEntries) is [{ Length: > 0 } name, var isOn]
            ? (name, Switch(isOn))
            : throw new FormatException("Allowed: names with true or false, such as InitialCorruptCheck=true."))];

    /// <summary>On or off, as Go reads it.</summary>
    public static bool Switch(string value) => value switch
    {
        "true" or "TRUE" or "True" or "t" or "T" or "1" => true,
        "false" or "FALSE" or "False" or "f" or "F" or "0" => false,
        _ => throw new FormatException("Allowed: true or false."),
    };

    /// <summary>One of some words.</summary>
    /// <returns>Which one.</returns>
    public static int OneOf(string value, params ImmutableArray<string> words) =>
        words.IndexOf(value) is >= 0 and var at
            ? at
            : throw new FormatException($"Allowed: {Suggestions.Or(words)}.");

    /// <summary>Addresses to listen on. Port 0 takes a free one.</summary>
    public static ImmutableArray<EtcdEndpoint> Endpoints(string value) => [.. Split(value).Select(url =>
        url.EndsWith(FreePort, StringComparison.Ordinal)
            ? EtcdEndpoint.Parse(url[..^FreePort.Length]) with { Port = 0 }
            : EtcdEndpoint.Parse(url))];

    /// <summary>Addresses that are told to others, as they were given.</summary>
    public static ImmutableArray<string> Urls(string value)
    {
        string[] urls = Split(value);
        Array.ForEach(urls, url => EtcdEndpoint.Parse(url));
        return [.. urls];
    }

    /// <summary>Names of machines; none is none.</summary>
    public static ImmutableArray<string> Names(string value) =>
        [.. value.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)];

    /// <summary>Ciphers of TLS by the names of their standard; Go has shorter ones for two of them.</summary>
    public static ImmutableArray<TlsCipherSuite> CipherSuites(string value) => [.. Names(value).Select(name =>
        Enum.TryParse(name.EndsWith("_POLY1305", StringComparison.Ordinal) ? $"{name}_SHA256" : name, out TlsCipherSuite
            suite) && Enum.IsDefined(suite)
            ? suite
            : throw new FormatException(
                $"'{name}' is unknown. Allowed: names such as {TlsCipherSuite.TLS_AES_128_GCM_SHA256} and "
                + $"{TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384}."))];

    /// <summary>The members of a cluster: a name and an address each; who has several addresses is named
    /// again.</summary>
    public static ImmutableArray<(string Name, string Url)> Members(string value) => [.. Split(value).Select(one =>
        one.Split('=', 2) is [{ Length: > 0 } name, var url] && Urls(url) is [_]
            ? (name, url)
            : throw new FormatException("Allowed: a name and an address, such as default=http://localhost:2380."))];

    private static string[] Split(string value) => Text(value).Split(',', StringSplitOptions.TrimEntries);
}

using System.Globalization;
using System.Text;
using ActorOrchestrator.Cli.Grammar;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.Cli.Serving;

/// <summary>From etcd's configuration file to the flags that say the same. Pure.</summary>
/// <remarks>Its keys are the flags' names in any case, except in its sections. What etcd ignores in a file is
/// ignored here too, with a warning, so that one file means the same to both.</remarks>
internal sealed class ConfigFile
{
    private const string Client = "client-transport-security";
    private const string Peer = "peer-transport-security";
    private const int CharactersMax = 1 << 20;
    private const decimal MillisecondNanoseconds = 1_000_000;

    private static readonly ImmutableArray<string> SecurityKeys =
    [
        "cert-file", "key-file", "client-cert-file", "client-key-file", "client-cert-auth", "trusted-ca-file",
        "auto-tls", "allowed-cn", "allowed-hostname", "skip-client-san-verification",
    ];

    private readonly List<FlagValue> _values = [];
    private readonly string _path;
    private readonly ServerSetting _setting;

    private ConfigFile(string path, ServerSetting setting) => (_path, _setting) = (path, setting);

    /// <summary>Reads one.</summary>
    /// <param name="path">As it was given.</param>
    /// <param name="open">Opens it.</param>
    /// <param name="setting">Takes warnings and errors.</param>
    public static List<FlagValue> Read(string path, Func<string, TextReader> open, ServerSetting setting)
    {
        var file = new ConfigFile(path, setting);
        try
        {
            using TextReader reader = open(path);
            char[] text = new char[CharactersMax + 1];
            int length = reader.ReadBlock(text);
            if (length > CharactersMax)
            {
                throw new FormatException($"It has more than {CharactersMax} characters.");
            }

            YamlMapping root = YamlReader.Read(new string(text, 0, length), CharactersMax, asEtcd: true);
            foreach (YamlField field in root.Fields)
            {
                file.ReadTop(field.Name.ToLowerInvariant(), field);
            }
        }
        catch (DecoderFallbackException)
        {
            setting.Errors.Add($"The configuration file {path} {FileText.Problem} {FileText.Fix}");
        }
        catch (Exception wrong) when (wrong is FormatException or IOException or UnauthorizedAccessException)
        {
            string line = wrong is YamlFormatException { Place.Line: > 0 and var number } ? $"line {number}: " : "";
            setting.Errors.Add($"The configuration file {path} cannot be read: {line}{wrong.Message}");
        }

        return file._values;
    }

    private static EtcdFlag? FlagOf(string section, string key) => (section, key) switch
    {
        (Client or Peer, _) when !SecurityKeys.Contains(key, StringComparer.Ordinal) => null,
        (Client, "allowed-cn" or "allowed-hostname") => EtcdFlags.Find("client-cert-allowed-hostname"),
        (Client, "skip-client-san-verification") => EtcdFlags.Find($"peer-{key}"),
        (Peer, "allowed-cn" or "allowed-hostname") => EtcdFlags.Find($"peer-cert-{key}"),
        (Peer, _) => EtcdFlags.Find($"peer-{key}"),
        ("socket-options", _) => EtcdFlags.Find($"socket-{key}"),
        _ => EtcdFlags.Find(key),
    };

    /// <summary>A single value, or the items of a list with commas between them; null for anything else.</summary>
    private static string? TextOf(YamlNode node) => node switch
    {
        YamlScalar { IsPlain: true, Text: "~" or "null" or "Null" or "NULL" } => "",
        YamlScalar scalar => scalar.Text.Trim(),
        YamlList list when list.Items.All(item => item is YamlScalar) => string.Join(',', list.Items.Select(TextOf)),
        _ => null,
    };

    // YAML has more words for on and off than flags have, and Go reads a number for a duration as nanoseconds.
    private static string TextOf(EtcdFlag flag, string text) => text.ToLowerInvariant() switch
    {
        "yes" or "y" or "on" when flag.IsSwitch => "true",
        "no" or "n" or "off" when flag.IsSwitch => "false",
        _ when flag.Value is "TIME" && long.TryParse(text, CultureInfo.InvariantCulture, out long number) && number > 0
            => string.Create(CultureInfo.InvariantCulture, $"{number / MillisecondNanoseconds}ms"),
        _ when flag.Value is "N" or "MS" or "SECONDS" && WholeNumber(text) is { } whole => whole,
        _ => text,
    };

    // YAML also writes 10_000, and Helm 8.589934592e+09.
    private static string? WholeNumber(string text) =>
        decimal.TryParse(
            text.Replace("_", "", StringComparison.Ordinal), NumberStyles.Float, CultureInfo.InvariantCulture,
            out decimal number) && decimal.IsInteger(number)
            ? number.ToString("0", CultureInfo.InvariantCulture)
            : null;

    private void ReadTop(string key, YamlField field)
    {
        if (key is Client or Peer or "socket-options" or "discovery-config")
        {
            ReadSection(key, field);
        }
        else if (SectionOf(key) is { } section)
        {
            _setting.Warnings.Add($"{Said(key, field)} is ignored, as in etcd: it belongs below {section}.");
        }
        else if (key is "enable-v2")
        {
            // The sample files of 3.4 and 3.5 switch it on, and 3.6 knows no such key.
            _setting.Ignored.Add(Said(key, field));
        }
        else
        {
            Add(EtcdFlags.Find(key), key, field, EtcdFlags.All.Select(flag => flag.Name));
        }
    }

    private static string? SectionOf(string key) => EtcdFlags.Find(key) is { Set: not null } flag
        ? ((string[])[Client, Peer]).FirstOrDefault(section => SecurityKeys.Any(own => FlagOf(section, own) == flag))
        : null;

    private void ReadSection(string section, YamlField whole)
    {
        if (TextOf(whole.Value) is not ("" or null))
        {
            _setting.Errors.Add($"{Said(section, whole)} is a section. Write its settings below it, indented.");
        }

        foreach (YamlField field in (whole.Value as YamlMapping)?.Fields ?? [])
        {
            EtcdFlag? flag = FlagOf(section, field.Name.ToLowerInvariant());
            Add(flag, $"{section}.{field.Name}", field, SecurityKeys.Select(own => $"{section}.{own}"));
        }
    }

    private void Add(EtcdFlag? flag, string key, YamlField field, IEnumerable<string> known)
    {
        string? text = TextOf(field.Value);
        if (text is "" || field.Value is YamlMapping { Fields: [] })
        {
            return; // The sample file has many keys without a value.
        }

        if (flag is null)
        {
            _setting.Warnings.Add($"{Said(key, field)} is unknown, and ignored.{Suggestions.Question(key, known)}");
        }
        else if (text is null)
        {
            _setting.Errors.Add($"{Said(key, field)} takes a value, and no settings below it.");
        }
        else
        {
            _values.Add(new(flag, Said(key, field), TextOf(flag, text)));
        }
    }

    private string Said(string key, YamlField field) => $"{_path}:{field.Place.Line}: {key}";
}

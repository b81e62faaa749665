using System.Globalization;
using System.Net.Security;
using System.Reflection;
using Microsoft.Extensions.Configuration;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Reads <see cref="EtcdServerOptions"/> from a section of the host's configuration.</summary>
/// <remarks>The standard binder skips unknown keys and invalid list items, appends to the defaults of lists, and reads
/// the duration "10" as ten days.</remarks>
internal static class SectionBinder
{
    private static readonly (string Unit, double Milliseconds)[] Units =
        [("ms", 1), ("s", 1_000), ("m", 60_000), ("h", 3_600_000)];

    private static readonly PropertyInfo[] Options =
    [
        .. typeof(EtcdServerOptions).GetProperties().Where(
            option => option.Name is not (nameof(EtcdServerOptions.Time) or nameof(EtcdServerOptions.Log))),
    ];

    public static IEnumerable<string> OptionNames => Options.Select(option => option.Name);

    /// <exception cref="ServerException">AO-SRV-7001, with each setting that is unknown or invalid.</exception>
    public static void Bind(IConfigurationSection section, EtcdServerOptions options)
    {
        List<string> errors = string.IsNullOrEmpty(section.Value) ? [] : [$"{section.Path} must be a section."];
        BindAll(section, options, Options, errors);
        if (errors.Count > 0)
        {
            throw new ServerException("AO-SRV-7001", string.Join(' ', errors));
        }
    }

    private static void BindAll(IConfigurationSection section, object target, PropertyInfo[] known, List<string> errors)
    {
        foreach (IConfigurationSection setting in section.GetChildren())
        {
            if (Array.Find(known, one => one.Name.Equals(setting.Key, StringComparison.OrdinalIgnoreCase))
                is not { } property)
            {
                string allowed = string.Join(", ", known.Select(one => one.Name));
                errors.Add($"{setting.Path} is not a setting. Allowed: {allowed}.");
                continue;
            }

            try
            {
                BindOne(setting, target, property, errors);
            }
            catch (Exception invalid) when (invalid is FormatException or OverflowException)
            {
                errors.Add($"{setting.Path} is invalid. {invalid.Message.TrimEnd('.')}.");
            }
        }
    }

    private static void BindOne(
        IConfigurationSection setting, object target, PropertyInfo property, List<string> errors)
    {
        switch (property.GetValue(target))
        {
            case IList<string>
                when property.Name is nameof(EtcdServerOptions.InitialCluster) && !ItemsOf(setting).Any():
                throw new FormatException("It is empty, which would give each replica a private store.");
            case IList<string> texts:
                Replace(texts, ItemsOf(setting));
                break;
            case IList<EtcdEndpoint> endpoints:
                Replace(endpoints, ItemsOf(setting).Select(ParseListenUrl));
                break;
            case var _ when property.PropertyType == typeof(EtcdServerTlsOptions):
                property.SetValue(target, TlsOf(setting, errors));
                break;
            case var _ when property.PropertyType == typeof(IReadOnlyList<TlsCipherSuite>):
                Type suite = typeof(TlsCipherSuite);
                property.SetValue(target, ItemsOf(setting).Select(name => ParseEnum(suite, name))
                    .Cast<TlsCipherSuite>().ToArray());
                break;
            default:
                property.SetValue(target, Parse(property.PropertyType, ValueOf(setting)));
                break;
        }
    }

    private static EtcdServerTlsOptions TlsOf(IConfigurationSection setting, List<string> errors)
    {
        var tls = new EtcdServerTlsOptions(CertFile: "", KeyFile: "");
        BindAll(setting, tls, typeof(EtcdServerTlsOptions).GetProperties(), errors);
        return tls is { CertFile: "" } or { KeyFile: "" }
            ? throw new FormatException("It needs CertFile and KeyFile.")
            : tls;
    }

    private static string ValueOf(IConfigurationSection setting) =>
        setting.GetChildren().Any() || string.IsNullOrEmpty(setting.Value)
            ? throw new FormatException("It takes a single value.")
            : setting.Value;

    // A text with commas wins over an array, so that one environment variable can replace a list of a file.
    private static IEnumerable<string> ItemsOf(IConfigurationSection setting) => string.IsNullOrEmpty(setting.Value)
        ? setting.GetChildren().Select(ValueOf)
        : setting.Value.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private static void Replace<T>(IList<T> list, IEnumerable<T> items)
    {
        List<T> parsed = [.. items];
        list.Clear();
        parsed.ForEach(list.Add);
    }

    // Port 0 takes a free one, which a client's endpoint cannot have.
    private static EtcdEndpoint ParseListenUrl(string url) => url.EndsWith(":0", StringComparison.Ordinal)
        ? EtcdEndpoint.Parse(url[..^2]) with { Port = 0 }
        : EtcdEndpoint.Parse(url);

    private static object Parse(Type type, string text) => type switch
    {
        { IsEnum: true } => ParseEnum(type, text),
        _ when type == typeof(TimeSpan) => ParseDuration(text),
        _ => Convert.ChangeType(text, type, CultureInfo.InvariantCulture),
    };

    private static object ParseEnum(Type type, string text) =>
        char.IsAsciiLetter(text[0]) && Enum.TryParse(type, text, ignoreCase: true, out object? value)
            ? value
            : throw new FormatException($"'{text}' is not a value of {type.Name}.");

    private static TimeSpan ParseDuration(string text)
    {
        foreach ((string unit, double milliseconds) in Units)
        {
            if (text.EndsWith(unit, StringComparison.Ordinal) && double.TryParse(
                text[..^unit.Length], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out double count)
                && double.IsFinite(count))
            {
                return TimeSpan.FromMilliseconds(count * milliseconds);
            }
        }

        return text.Contains(':', StringComparison.Ordinal)
            ? TimeSpan.Parse(text, CultureInfo.InvariantCulture)
            : throw new FormatException($"'{text}' needs a unit, as in 250ms, 10s, 5m or 1h.");
    }
}

using System.Globalization;
using System.Reflection;
using System.Text;
using System.Text.Json.Nodes;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Converts between the shapes of an <see cref="IVersioned"/> type. Pure.</summary>
/// <remarks>From version 2 on, the JSON follows a prefix such as <c>v2 </c>. A member would not do: an older program
/// would carry it along, and so mark its own changes as the newer shape. No program can read the prefix by mistake.
/// </remarks>
/// <param name="oldest">The version from which the first upgrade leads.</param>
internal sealed class JsonVersions(int oldest, IReadOnlyList<JsonUpgrade> upgrades)
{
    /// <summary>Of the type.</summary>
    public int Current => oldest + upgrades.Count;

    /// <summary>In which values are written.</summary>
    public int Written { get; } = oldest + upgrades.Count - upgrades.Reverse().TakeWhile(HasDowngrade).Count();

    /// <exception cref="InvalidOperationException">The versions of its upgrades do not follow each other.</exception>
    public static JsonVersions Of(Type type)
    {
        if (!type.IsAssignableTo(typeof(IVersioned)))
        {
            return new(oldest: 1, []);
        }

        MethodInfo read = typeof(JsonVersions).GetMethod(nameof(UpgradesOf))!.MakeGenericMethod(type);
        var upgrades = (JsonUpgrade[])read.Invoke(null, BindingFlags.DoNotWrapExceptions, null, null, null)!;
        int[] versions = [.. upgrades.Select((step, at) => step.HasVersion ? step.Version : at + 2)];
        int first = versions.FirstOrDefault(2);
        return first >= 2 && versions.SequenceEqual(Enumerable.Range(first, versions.Length))
            ? new(first - 1, upgrades)
            : throw new InvalidOperationException(
                $"The upgrades of {TypeNames.Of(type)} lead to the versions {string.Join(", ", versions)}. They must "
                + "begin at 2 or later, and count up by one.");
    }

    public static JsonUpgrade[] UpgradesOf<T>()
        where T : IVersioned => [.. T.Upgrades];

    /// <param name="json">What follows the prefix.</param>
    public static int VersionOf(ReadOnlySpan<byte> stored, out ReadOnlySpan<byte> json)
    {
        int end = stored is [(byte)'v', ..] ? stored.IndexOf((byte)' ') : -1;
        if (end > 0 && int.TryParse(stored[1..end], NumberStyles.None, CultureInfo.InvariantCulture, out int version)
            && version > 1)
        {
            json = stored[(end + 1)..];
            return version;
        }

        json = stored;
        return 1;
    }

    public static byte[] WithPrefix(int version, byte[] json) =>
        version == 1 ? json : [.. Encoding.UTF8.GetBytes(FormattableString.Invariant($"v{version} ")), .. json];

    public static byte[] BytesOf(JsonNode json) => Encoding.UTF8.GetBytes(json.ToJsonString());

    /// <exception cref="UnknownMemberException">A newer program has written it.</exception>
    public ReadOnlySpan<byte> ToCurrent(ReadOnlySpan<byte> stored, out int version)
    {
        version = VersionOf(stored, out ReadOnlySpan<byte> json);
        if (version > Current)
        {
            throw new UnknownMemberException(
                $"It is stored in version {version}, and this program knows its type up to version {Current}. Deploy "
                + "a program that has the upgrade.");
        }

        if (version < oldest)
        {
            throw new FormatException(
                $"It is stored in version {version}, and the upgrade to version {version + 1} was deleted. Put it "
                + "back.");
        }

        return version == Current ? json : Convert(json, upgrades.Skip(version - oldest).Select(step => step.Upgrade));
    }

    public byte[] ToStored(byte[] json)
    {
        IEnumerable<Action<JsonObject>> steps = upgrades.Skip(Written - oldest).Reverse().Select(one => one.Downgrade!);
        return WithPrefix(Written, Written == Current ? json : Convert(json, steps));
    }

    private static bool HasDowngrade(JsonUpgrade step) => step.Downgrade is not null;

    private static byte[] Convert(ReadOnlySpan<byte> json, IEnumerable<Action<JsonObject>> steps)
    {
        JsonObject value = JsonNode.Parse(json) as JsonObject
            ?? throw new FormatException("Only a JSON object can be upgraded.");
        foreach (Action<JsonObject> step in steps)
        {
            step(value);
        }

        return BytesOf(value);
    }
}

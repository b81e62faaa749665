using System.Globalization;
using System.Reflection;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Converts between the shapes of an <see cref="IVersioned"/> type. Pure.</summary>
/// <remarks>From version 2 on, the JSON follows a prefix such as <c>v2 </c>. A member would not do: an older program
/// would carry it along, and so mark its own changes as the newer shape. No program can read the prefix by mistake.
/// </remarks>
internal sealed class JsonVersions(IReadOnlyList<JsonUpgrade> upgrades)
{
    /// <summary>Of the type.</summary>
    public int Current => upgrades.Count + 1;

    /// <summary>In which values are written.</summary>
    public int Written { get; } = upgrades.Count + 1 - upgrades.Reverse().TakeWhile(HasDowngrade).Count();

    public static JsonVersions Of(Type type)
    {
        if (!type.IsAssignableTo(typeof(IVersioned)))
        {
            return new([]);
        }

        MethodInfo read = typeof(JsonVersions).GetMethod(nameof(UpgradesOf))!.MakeGenericMethod(type);
        return new((JsonUpgrade[])read.Invoke(null, BindingFlags.DoNotWrapExceptions, null, null, null)!);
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

    /// <returns>A versioned type inside this one, whose upgrades would never run; null if there is none.</returns>
    public static Type? FindNested(JsonShape? root)
    {
        HashSet<JsonShape> seen = [];
        Stack<JsonShape?> open = new([root]);
        while (open.TryPop(out JsonShape? shape))
        {
            if (shape is null || !seen.Add(shape))
            {
                continue;
            }

            JsonShape?[] parts = [shape.Element, .. shape.Restored.Select(member => member.Shape)];
            if (Array.Find(parts, part => part?.Contract.Type.IsAssignableTo(typeof(IVersioned)) is true) is { } nested)
            {
                return nested.Contract.Type;
            }

            IEnumerable<JsonShape?> derived =
                shape.Contract.PolymorphismOptions?.DerivedTypes.Select(one => shape.Of(one.DerivedType)) ?? [];
            foreach (JsonShape? next in parts.Concat(derived))
            {
                open.Push(next);
            }
        }

        return null;
    }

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

        return version == Current ? json : Convert(json, upgrades.Skip(version - 1).Select(step => step.Upgrade));
    }

    public byte[] ToStored(byte[] json) => WithPrefix(
        Written,
        Written == Current ? json : Convert(json, upgrades.Skip(Written - 1).Reverse().Select(one => one.Downgrade!)));

    private static bool HasDowngrade(JsonUpgrade step) => step.Downgrade is not null;

    private static byte[] Convert(ReadOnlySpan<byte> json, IEnumerable<Action<JsonObject>> steps)
    {
        JsonObject value = JsonNode.Parse(json) as JsonObject
            ?? throw new FormatException("Only a JSON object can be upgraded.");
        foreach (Action<JsonObject> step in steps)
        {
            step(value);
        }

        return JsonSerializer.SerializeToUtf8Bytes(value, CheckedOptions.Plain);
    }
}

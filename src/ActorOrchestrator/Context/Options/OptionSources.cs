using System.Runtime.CompilerServices;

namespace ActorOrchestrator.Context.Options;

/// <summary>Where the values of options came from: code outweighs what comes from outside, and messages name the place.
/// </summary>
internal sealed class OptionSources
{
    private readonly Dictionary<string, OptionSource> _sources = new(StringComparer.Ordinal);

    /// <summary>Called by the setter of an option.</summary>
    public T ByCode<T>(T value, [CallerMemberName] string name = "")
    {
        _sources[name] = new OptionSource("code");
        return value;
    }

    public void Set(string name, OptionSource source) => _sources[name] = source;

    /// <summary>Null while an option has its default.</summary>
    public OptionSource? Of(string name) => _sources.GetValueOrDefault(name);
}

/// <summary>A place where a value was written.</summary>
/// <param name="Name">The file or variable, or <c>code</c>.</param>
internal sealed record OptionSource(string Name)
{
    public override string ToString() => Name;
}

/// <summary>Something in the configuration that is not usable.</summary>
/// <param name="Code">AO-CFG-0001 to 0009.</param>
/// <param name="Text">What is wrong with which value, what is allowed, what to type.</param>
/// <param name="Source">Where it stands; null if it is missing.</param>
internal sealed record OptionFault(string Code, string Text, OptionSource? Source = null);

using System.Globalization;
using System.Reflection;
using ActorOrchestrator.Context.Options;

namespace ActorOrchestrator.Configuration;

/// <summary>One option of a class: how it is called, read and written, and what it may be.</summary>
internal sealed class Option
{
    private readonly PropertyInfo _property;
    private readonly Func<object, object> _ownerIn;
    private readonly Type _type;

    private Option(PropertyInfo property, OptionKind kind, object defaults, Func<object, object> ownerIn)
    {
        _property = property;
        _ownerIn = ownerIn;
        _type = TypeOf(property);
        Kind = kind;
        Key = OptionText.Kebab(property.Name);
        Allowed = property.GetCustomAttribute<AllowedAttribute>();
        Default = Get(defaults);
    }

    /// <summary>Of the property.</summary>
    public string Name => _property.Name;

    /// <summary>In HOCON.</summary>
    public string Key { get; }

    public OptionKind Kind { get; }

    /// <summary>Null if it has no bounds.</summary>
    public AllowedAttribute? Allowed { get; }

    /// <summary>Null if it follows from others.</summary>
    public object? Default { get; }

    /// <summary>The options of a class and of its <c>Advanced</c> part; those that only code can set are left out.
    /// </summary>
    public static ImmutableArray<Option> Of<T>(T defaults, Func<T, object> advancedOf)
        where T : notnull
    {
        Func<object, object>[] owners = [options => options, options => advancedOf((T)options)];
        IEnumerable<Option> all =
            from ownerIn in owners
            from property in ownerIn(defaults).GetType().GetProperties(BindingFlags.Public | BindingFlags.Instance)
            let kind = KindOf(property)
            where kind is not null
            select new Option(property, kind.Value, defaults, ownerIn);
        return [.. all];
    }

    public object? Get(object options) => _property.GetValue(_ownerIn(options));

    public void Set(object options, object value) => _property.SetValue(_ownerIn(options), value);

    /// <inheritdoc cref="OptionText.Read"/>
    public string? Read(string text, out object value) => OptionText.Read(Kind, _type, text, out value);

    public string Write(object value) =>
        Kind is OptionKind.Size ? OptionText.WriteSize(value) : OptionText.Write(value);

    /// <summary>A bound, in the measure of <see cref="Measure"/>.</summary>
    /// <param name="bound">A value, or another option of the same class, or a part of it.</param>
    /// <param name="options">Where the other option is read.</param>
    /// <param name="all">The options of the class.</param>
    public double Resolve(string bound, object options, ImmutableArray<Option> all)
    {
        if (Read(bound, out object value) is null)
        {
            return Measure(value);
        }

        string[] parts = bound.Split(" / ");
        Option other = all.First(one => one.Key.Equals(parts[0], StringComparison.Ordinal));
        double divisor = parts is [_, var part] ? double.Parse(part, CultureInfo.InvariantCulture) : 1;
        return Measure(other.Get(options)!) / divisor;
    }

    /// <summary>Makes values comparable, whatever they are.</summary>
    public static double Measure(object value) =>
        value is TimeSpan span ? span.Ticks : Convert.ToDouble(value, CultureInfo.InvariantCulture);

    private static Type TypeOf(PropertyInfo property) =>
        Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType;

    private static OptionKind? KindOf(PropertyInfo property) => TypeOf(property) switch
    {
        var type when type == typeof(TimeSpan) => OptionKind.Duration,
        var type when type == typeof(int) || type == typeof(long) || type == typeof(double) =>
            property.Name.EndsWith("Bytes", StringComparison.Ordinal) ? OptionKind.Size : OptionKind.Number,
        var type when type == typeof(bool) => OptionKind.Switch,
        { IsEnum: true } => OptionKind.Choice,
        var type when type == typeof(KeyPrefix) => OptionKind.Prefix,
        var type when type == typeof(string) => OptionKind.Text,
        _ => null,
    };
}

/// <summary>What the value of an option is.</summary>
internal enum OptionKind
{
    Duration,
    Size,
    Number,
    Switch,
    Choice,
    Prefix,
    Text,
}

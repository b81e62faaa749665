using System.Collections;
using System.Collections.ObjectModel;
using System.Reflection;
using System.Text.Json;

namespace ActorOrchestrator.Keys.Json;

/// <summary>The elements of a collection type, and how it treats new ones. Thread-safe.</summary>
internal sealed class CollectionLayout
{
    private static readonly Type[] ReadOnlyInterfaces =
        [typeof(IEnumerable<>), typeof(IReadOnlyCollection<>), typeof(IReadOnlyList<>), typeof(IReadOnlyDictionary<,>)];

    private readonly Type _element;
    private readonly JsonSerializerOptions _options;
    private readonly MethodInfo? _toArray;
    private readonly PropertyInfo? _comparer;
    private readonly PropertyInfo? _wrapped;
    private readonly object? _defaultComparer;
    private readonly object? _unset;
    private readonly bool _isSet;
    private readonly bool _isSorted;
    private readonly bool _isOrderedDictionary;

    private CollectionLayout(Type type, Type element, MethodInfo? toArray, JsonSerializerOptions options)
    {
        IsReadOnly = IsReadOnlyInterface(type) || type.Name.StartsWith("ReadOnly", StringComparison.Ordinal)
            || type.Namespace is "System.Collections.Immutable" or "System.Collections.Frozen";
        _options = options;
        _element = element;
        _toArray = toArray;
        _unset = ArgumentsOf(type, typeof(ImmutableArray<>)) is null ? null : Activator.CreateInstance(type);
        _isSet = ArgumentsOf(type, typeof(ISet<>)) is not null;
        _isOrderedDictionary =
            ArgumentsOf(type, typeof(IDictionary<,>)) is not null && ArgumentsOf(type, typeof(IList<>)) is not null;

        // A read-only wrapper looks keys up in the collection that it documents as a protected property.
        if ((ArgumentsOf(type, typeof(ReadOnlyDictionary<,>)) ?? ArgumentsOf(type, typeof(ReadOnlySet<>))) is not null)
        {
            _wrapped = type.GetProperty(_isSet ? "Set" : "Dictionary", BindingFlags.Instance | BindingFlags.NonPublic);
        }

        PropertyInfo? comparer = Array.Find(type.GetProperties(), one => one.Name is "Comparer" or "KeyComparer");
        if (comparer?.PropertyType is { GenericTypeArguments: [var key] } declared)
        {
            _comparer = comparer;
            _isSorted = declared.GetGenericTypeDefinition() == typeof(IComparer<>);
            _defaultComparer = (_isSorted ? typeof(Comparer<>) : typeof(EqualityComparer<>)).MakeGenericType(key)
                .GetProperty(nameof(Comparer<>.Default))!.GetValue(obj: null);
        }
    }

    public bool IsReadOnly { get; }

    public TypeLayout Elements => field ??= TypeLayout.Of(_element, _options);

    /// <summary>Null unless the elements are pairs of a key and a value.</summary>
    public TypeLayout? Values => ArgumentsOfElement is [_, var value] ? field ??= TypeLayout.Of(value, _options) : null;

    private Type[] ArgumentsOfElement => field ??= ArgumentsOf(_element, typeof(KeyValuePair<,>)) ?? [];

    private Func<IEnumerable, IEnumerable, bool> SequenceEqual => field ??= typeof(CollectionLayout)
        .GetMethod(nameof(AreEqual))!.MakeGenericMethod(_element)
        .CreateDelegate<Func<IEnumerable, IEnumerable, bool>>();

    /// <returns>Null if the type has no elements.</returns>
    public static CollectionLayout? Of(Type type, JsonSerializerOptions options)
    {
        if ((ArgumentsOf(type, typeof(Memory<>)) ?? ArgumentsOf(type, typeof(ReadOnlyMemory<>))) is [var item])
        {
            return new CollectionLayout(type, item, type.GetMethod(nameof(Memory<>.ToArray)), options);
        }

        return ElementTypeOf(type) is { } element ? new CollectionLayout(type, element, toArray: null, options) : null;
    }

    /// <returns>Null if the type cannot be enumerated.</returns>
    public static Type? ElementTypeOf(Type type) => type.IsAssignableTo(typeof(IEnumerable))
        ? ArgumentsOf(type, typeof(IEnumerable<>))?[0] ?? typeof(object)
        : null;

    public static bool AreEqual<T>(IEnumerable elements, IEnumerable again) =>
        ((IEnumerable<T>)elements).SequenceEqual((IEnumerable<T>)again);

    /// <summary>Whether a program that knows only the declared type cannot tell this collection from the other.
    /// </summary>
    /// <remarks>The serializer picks its own class for an interface. That one has the same elements in the same order,
    /// but may put the next element elsewhere, or accept it twice.</remarks>
    public bool MayComeBackAs(CollectionLayout? other, Type declared)
    {
        if (other is null)
        {
            return false;
        }

        return IsReadOnlyInterface(declared)
            || (_isSet == other._isSet && _isSorted == other._isSorted
                && _isOrderedDictionary == other._isOrderedDictionary);
    }

    /// <returns>Null if it has none, or the one that it gets by default.</returns>
    public object? CustomComparerOf(object collection)
    {
        if (_wrapped?.GetValue(collection) is { } inner)
        {
            return TypeLayout.Of(inner.GetType(), _options).Collection?.CustomComparerOf(inner);
        }

        object? comparer = _comparer?.GetValue(collection);
        bool isDefault = Equals(comparer, _defaultComparer) || (!_isSorted && StringComparer.Ordinal.Equals(comparer));
        return isDefault ? null : comparer;
    }

    /// <summary>Whether it is the default of an immutable array, which cannot be enumerated.</summary>
    public bool IsUnset(object? collection) => _unset?.Equals(collection) is true;

    public IEnumerable ElementsOf(object collection) => (IEnumerable)(_toArray?.Invoke(collection, []) ?? collection);

    /// <summary>A shortcut that boxes no element. False says nothing.</summary>
    public bool HasEqualSimpleElements(IEnumerable elements, IEnumerable again) =>
        Elements.IsSimple && SequenceEqual(elements, again);

    private static bool IsReadOnlyInterface(Type type) =>
        type.IsGenericType && ReadOnlyInterfaces.Contains(type.GetGenericTypeDefinition());

    private static Type[]? ArgumentsOf(Type type, Type generic) => type.GetInterfaces().Prepend(type)
        .FirstOrDefault(one => one.IsGenericType && one.GetGenericTypeDefinition() == generic)?.GenericTypeArguments;
}

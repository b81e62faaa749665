using System.Collections;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Collections.ObjectModel;
using System.Reflection;
using System.Text;

namespace ActorOrchestrator.Tests.Keys.Json;

/// <param name="Type">As the state is declared.</param>
/// <param name="Create">Makes a value, in which no member has its default.</param>
/// <param name="Describe">All that a program can see of a value, also after it has added an element.</param>
/// <param name="MustBeKept">Whether a refusal would be a fault.</param>
internal sealed record GeneratedState(Type Type, Func<object> Create, Func<object?, string> Describe, bool MustBeKept);

/// <summary>Nests the classes of <see cref="Holders"/>, collections and interfaces at random.</summary>
internal sealed class StateGenerator(Random random)
{
    public const BindingFlags Helpers = BindingFlags.NonPublic | BindingFlags.Static;

    private static readonly GeneratedState[] Leaves =
    [
        Leaf(7), Leaf(long.MinValue), Leaf(1.10m), Leaf("é😀"), Leaf(DayOfWeek.Friday), Leaf(TimeSpan.FromTicks(1)),
        Leaf(new DateTimeOffset(2030, 1, 2, 3, 4, 5, TimeSpan.FromHours(2))), Leaf<int?>(0),
        Leaf<object>(7) with { MustBeKept = false }, Leaf("😀"[..1]) with { MustBeKept = false },
        new(typeof(StringBuilder), () => new StringBuilder("text"), text => $"{text}", MustBeKept: false),
    ];

    public GeneratedState Next(int depth)
    {
        if (depth == 0)
        {
            return Pick(Leaves);
        }

        GeneratedState inner = Next(depth - 1);
        string family = Pick([nameof(Holders.Around), nameof(Holders.Around), nameof(Sequences), nameof(Dictionaries)]);
        Type owner = family is nameof(Holders.Around) ? typeof(Holders) : typeof(StateGenerator);
        MethodInfo choices = owner.GetMethod(family, Helpers)!.MakeGenericMethod(inner.Type);
        return Pick((GeneratedState[])choices.Invoke(obj: null, [inner])!);
    }

    private static GeneratedState Leaf<T>(T value) =>
        new(typeof(T), () => value!, read => $"{read?.GetType().Name} {read}", MustBeKept: true);

    private static GeneratedState[] Sequences<T>(GeneratedState inner)
    {
        return
        [
            Of<T[]>(items => items), Of<List<T>>(items => [.. items]), Of<Queue<T>>(items => new(items)),
            Of<ImmutableArray<T>>(items => [.. items]), Of<ImmutableList<T>>(items => [.. items]),
            Of<IEnumerable<T>>(items => items.Select(item => item)), Of<IReadOnlyList<T>>(items => [.. items]),
            Of<IReadOnlyCollection<T>>(items => new Queue<T>(items)),
            Of<IList<T>>(items => new Collection<T>([.. items])),
            Of<ICollection<T>>(items => new LinkedList<T>(items)),
            Of<IImmutableList<T>>(items => ImmutableArray.Create(items)),
            Of<ICollection<T>>(items => new HashSet<T>(items), isPlain: false),
            Of<ISet<T>>(items => new SortedSet<T>(items, Comparer<T>.Create((_, _) => 0)), isPlain: false),
            Of<Stack<T>>(items => new([.. items, default!]), isPlain: false),
            Of<Holders.Basket<T>>(items => new Holders.Basket<T>(items), isPlain: false),
            Of<IReadOnlyList<T>>(items => new Holders.Basket<T>(items), isPlain: false),
        ];

        GeneratedState Of<TDeclared>(Func<T[], TDeclared> create, bool isPlain = true) => new(
            typeof(TDeclared), () => create([(T)inner.Create(), (T)inner.Create()])!,
            value => Describe(value, canAdd: typeof(TDeclared).IsAssignableTo(typeof(ICollection<T>))),
            isPlain && inner.MustBeKept);

        string Describe(object? value, bool canAdd)
        {
            if (value is null or ImmutableArray<T> { IsDefault: true })
            {
                return "none";
            }

            T[] items = [.. (IEnumerable<T>)value];
            int count = items.Length;
            if (canAdd && value is ICollection<T> { IsReadOnly: false } collection)
            {
                collection.Add(items[0]);
                count = collection.Count;
            }

            string elements = string.Join(", ", items.Select(item => inner.Describe(item)));
            return $"[{elements}] then {count}, discount {(value as Holders.Basket<T>)?.Discount}";
        }
    }

    private static GeneratedState[] Dictionaries<T>(GeneratedState inner)
    {
        return
        [
            Of<Dictionary<string, T>>(items => items), Of<SortedDictionary<string, T>>(items => new(items)),
            Of<IDictionary<string, T>>(items => items), Of<SortedList<string, T>>(items => new(items)),
            Of<ConcurrentDictionary<string, T>>(items => new(items)),
            Of<ImmutableSortedDictionary<string, T>>(items => items.ToImmutableSortedDictionary()),
            Of<IImmutableDictionary<string, T>>(items => items.ToImmutableDictionary()),
            Of<IReadOnlyDictionary<string, T>>(items => items.ToImmutableDictionary()),
            Of<IDictionary<string, T>>(items => new SortedDictionary<string, T>(items), isPlain: false),
            Of<IDictionary<string, T>>(items => new SortedList<string, T>(items), isPlain: false),
            Of<IImmutableDictionary<string, T>>(items => items.ToImmutableSortedDictionary(), isPlain: false),
            Of<Dictionary<string, T>>(items => new(items, StringComparer.OrdinalIgnoreCase), isPlain: false),
            Of<IReadOnlyDictionary<string, T>>(
                items => items.ToImmutableDictionary(StringComparer.OrdinalIgnoreCase), isPlain: false),
        ];

        GeneratedState Of<TDeclared>(Func<Dictionary<string, T>, TDeclared> create, bool isPlain = true) => new(
            typeof(TDeclared),
            () => create(new(StringComparer.Ordinal) { ["c"] = (T)inner.Create(), ["b"] = (T)inner.Create() })!,
            Describe, isPlain && inner.MustBeKept);

        string Describe(object? value)
        {
            if (value is not IDictionary entries)
            {
                return "none";
            }

            bool isSorted = value.GetType().Name.Contains("Sorted", StringComparison.Ordinal);
            return $"{{{entries.Count}: {inner.Describe(entries["b"])}, {inner.Describe(entries["c"])}}} "
                + $"sorted {isSorted}, ignores case {entries.Contains("B")}";
        }
    }

    private T Pick<T>(T[] choices) => choices[random.Next(choices.Length)];
}

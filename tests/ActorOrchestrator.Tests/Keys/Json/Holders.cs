using System.Text.Json.Serialization;

namespace ActorOrchestrator.Tests.Keys.Json;

/// <summary>The ways in which a class can hold one value. Each has a public member too, so none looks empty.</summary>
internal static class Holders
{
    private interface IHolder<T>
    {
        T? Read();

        void Write(T value);
    }

    [JsonDerivedType(typeof(Labelled), "labelled")]
    private interface IKnown;

    internal static GeneratedState[] Around<T>(GeneratedState inner)
    {
        return
        [
            Of<PublicProperty<T>>(isStored: true), Of<PublicField<T>>(isStored: true),
            Of<BackedProperty<T>>(isStored: true), Of<IncludedField<T>>(isStored: true),
            Of<Struct<T>>(isStored: true), Of<FromPublic<T>>(isStored: true), Of<FromIncluded<T>>(isStored: true),
            Of<Cached<T>>(isStored: true), Of<PrivateField<T>>(), Of<PrivateProperty<T>>(), Of<PrivateSetter<T>>(),
            Of<FromPrivateField<T>>(), Of<FromPrivateProperty<T>>(), Of<EqualByNumber<T>>(), Of<Hiding<T>>(),
            Of<Hiding<T>>() with { Type = typeof(PublicProperty<T>) },
            Of<PublicProperty<T>>() with { Type = typeof(IHolder<T>) },
            Made(value => new Positional<T>(value), holder => holder.Value),
            Made(value => (1, value), holder => holder.value),
            Made(value => new Positional<(IKnown, T)>((new Labelled(), value)), holder => holder.Value.Item2),
            Made(value => new Captured<T>(value), holder => holder.Read(), isStored: false),
        ];

        GeneratedState Of<THolder>(bool isStored = false)
            where THolder : IHolder<T>, new() => new(
                typeof(THolder),
                () =>
                {
                    var holder = new THolder();
                    holder.Write((T)inner.Create());
                    return holder;
                },
                value => value is IHolder<T> holder ? $"{value.GetType()}({inner.Describe(holder.Read())})" : "none",
                isStored && inner.MustBeKept);

        GeneratedState Made<THolder>(Func<T, THolder> create, Func<THolder, T?> read, bool isStored = true) => new(
            typeof(THolder), () => create((T)inner.Create())!,
            value => value is THolder holder ? $"({inner.Describe(read(holder))})" : "none",
            isStored && inner.MustBeKept);
    }

    internal sealed class Basket<T> : List<T>
    {
        public Basket()
        {
        }

        public Basket(T[] items)
            : base(items) => Discount = 1;

        public int Discount { get; }
    }

    private sealed record Positional<T>(T Value);

    private sealed record Labelled(int Number = 1) : IKnown;

    private abstract class Numbered
    {
        public int Number { get; set; } = 1;
    }

    private struct Struct<T> : IHolder<T>
    {
        public T? Value { get; set; }

        public readonly T? Read() => Value;

        public void Write(T value) => Value = value;
    }

    private class PublicProperty<T> : Numbered, IHolder<T>
    {
        public T? Value { get; set; }

        public virtual T? Read() => Value;

        public virtual void Write(T value) => Value = value;
    }

    private sealed class PublicField<T> : Numbered, IHolder<T>
    {
        public T? Value;

        public T? Read() => Value;

        public void Write(T value) => Value = value;
    }

    private class PrivateField<T> : Numbered, IHolder<T>
    {
        private T? _value;

        public T? Read() => _value;

        public void Write(T value) => _value = value;
    }

    private class IncludedField<T> : Numbered, IHolder<T>
    {
        [JsonInclude]
        private T? _value;

        public T? Read() => _value;

        public void Write(T value) => _value = value;
    }

    private class PrivateProperty<T> : Numbered, IHolder<T>
    {
        private T? Value { get; set; }

        public T? Read() => Value;

        public void Write(T value) => Value = value;
    }

    private sealed class PrivateSetter<T> : Numbered, IHolder<T>
    {
        public T? Value { get; private set; }

        public T? Read() => Value;

        public void Write(T value) => Value = value;
    }

    private sealed class BackedProperty<T> : PrivateField<T>
    {
        public T? Value { get => Read(); set => Write(value!); }
    }

    private sealed class FromPublic<T> : PublicProperty<T>;

    private sealed class FromIncluded<T> : IncludedField<T>;

    private sealed class FromPrivateField<T> : PrivateField<T>;

    private sealed class FromPrivateProperty<T> : PrivateProperty<T>;

    private sealed class EqualByNumber<T> : PrivateField<T>
    {
        public override bool Equals(object? obj) => obj is Numbered other && other.Number == Number;

        public override int GetHashCode() => Number;
    }

    private sealed class Hiding<T> : PublicProperty<T>
    {
        private T? _own;

        public override T? Read() => _own;

        public override void Write(T value)
        {
            base.Write(value);
            _own = value;
        }
    }

    private sealed class Cached<T> : PublicProperty<T>
    {
        [JsonIgnore]
        private int _writes;

        [JsonIgnore]
        public int Writes { get; private set; }

        public override void Write(T value)
        {
            base.Write(value);
            Writes = ++_writes;
        }
    }

    private sealed class Captured<T>(T? value) : Numbered
    {
        public Captured()
            : this(default)
        {
        }

        public T? Read() => value;
    }
}

namespace ActorOrchestrator.Keys.Snapshots;

/// <summary>A view with its fold, for who does not know its type. Immutable.</summary>
internal abstract record ViewSlot(Type Type)
{
    /// <summary>Why it cannot be read; null if it can.</summary>
    public string? Fault { get; init; }

    public abstract object Value { get; }

    /// <summary>The slot of a view that has seen nothing.</summary>
    public static ViewSlot Of<TView>()
        where TView : class, IView<TView> => new Slot<TView>(TView.Empty);

    /// <summary>The view after one more change. What the view throws comes out.</summary>
    public abstract ViewSlot Apply(in KeyChange change);

    /// <summary>The view of nothing.</summary>
    public abstract ViewSlot Clear();

    private sealed record Slot<TView>(TView View) : ViewSlot(typeof(TView))
        where TView : class, IView<TView>
    {
        public override object Value => View;

        public override ViewSlot Apply(in KeyChange change)
        {
            TView next = View.Apply(change);
            return ReferenceEquals(next, View) ? this : new Slot<TView>(next);
        }

        public override ViewSlot Clear() => new Slot<TView>(TView.Empty);
    }
}

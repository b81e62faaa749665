namespace ActorOrchestrator.Interop.Tests.Scenarios;

/// <summary>The keys of an application, and reactors that are functions.</summary>
internal static class App
{
    public static readonly KeyPrefix Prefix = KeyPrefix.Of("/app/");
    private static readonly KeySchema Schema = KeySchema.Under(Prefix);
    public static readonly SingleKey<long> N = Schema.Single("n", Codec.Int64);
    public static readonly KeyFamily<string, string> Texts = Schema.Table<string, string>("text/{id}", Codec.Utf8);
    public static readonly KeyFamily<string, long> Numbers = Schema.Table<string, long>("number/{id}", Codec.Int64);

    /// <summary>Adds a reactor that is a function.</summary>
    public static void Run(
        this OrchestratorOptions options, Func<Snapshot, TickContext, TickResult> tick,
        ReactorScope scope = ReactorScope.Owner, Action<ReactorOptions>? configure = null) =>
        options.AddReactor("app", Prefix, () => new Function(tick), scope, configure);

    /// <summary>Adds a reactor that does nothing.</summary>
    public static void Idle(OrchestratorOptions options) => options.Run((_, _) => TickResult.Nothing);

    public static PatchGroup Set<T>(KeyFamily<string, T> family, string id, T value) =>
        PatchGroup.Named(id).Mutate(family, id, _ => Patch.Set(value));

    private sealed class Function(Func<Snapshot, TickContext, TickResult> tick) : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) => tick(snapshot, context);
    }
}

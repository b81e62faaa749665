using ActorOrchestrator.Reactors;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Testing.Clusters;
using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Tests.Context.Telemetry;

/// <summary>One process on an etcd in memory. Its reactor writes down what it is sent, and throws while a note says so.
/// </summary>
internal sealed class SimulatedBank
{
    private static readonly KeySchema Schema = KeySchema.Under(KeyPrefix.Of("/bank/"));
    private static readonly KeyFamily<string, string> Notes = Schema.Table<string, string>("note/{id}", Codec.Utf8);
    private SimulatedProcess _process = null!;

    /// <param name="name">Of process and reactor: listeners hear every test, and know theirs by it.</param>
    /// <param name="options">Of the reactor; null for the defaults.</param>
    /// <param name="scope">When it runs.</param>
    public SimulatedBank(string name, ReactorOptions? options = null, ReactorScope scope = ReactorScope.Owner)
    {
        Etcd.Time.Run(() =>
        {
            var all = new OrchestratorOptions();
            all.Reactors.Add(new ReactorRegistration(
                name, KeyPrefix.Of("/bank/"), scope, options ?? new ReactorOptions(), _ => new Writer()));
            _process = new SimulatedProcess(Etcd, name, seed: 1, all, Log);
            return Task.CompletedTask;
        });
        Advance(seconds: 5);
    }

    public ModelEtcd Etcd { get; } = new();

    public RecordingLog Log { get; } = new();

    public void Tell(ILocalMessage command) => _ = _process.Ask(command);

    /// <summary>Asks, and lets the time go on until the answer must be there.</summary>
    public object Ask(ILocalMessage command, double seconds = 0.1)
    {
        Task<object> answer = _process.Ask(command);
        Advance(seconds);
        Assert.True(answer.IsCompletedSuccessfully);
        return answer.GetAwaiter().GetResult();
    }

    public void Advance(double seconds) => Etcd.Time.Advance(TimeSpan.FromSeconds(seconds));

    /// <summary>What is not as it should be.</summary>
    public IEnumerable<(string Code, bool IsFatal)> Troubles() =>
        ((OrchestratorStatus)Ask(new OrchestratorProtocol.GetStatus())).Trees
            .SelectMany(tree => tree.Troubles).Select(trouble => (trouble.Code, trouble.IsFatal));

    private sealed class Writer : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) =>
            snapshot.All(Notes).Any(note => note.Value is "throw") ? throw new InvalidOperationException("as told")
            : context.Inputs is [string text, ..]
                ? TickResult.Commit(PatchGroup.Named("note").Mutate(Notes, "a", _ => Patch.Set(text)))
            : TickResult.Nothing;
    }
}

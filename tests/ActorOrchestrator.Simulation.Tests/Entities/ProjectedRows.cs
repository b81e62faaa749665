using ActorOrchestrator.Simulation.Tests.Durable;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>A projection that checks each change, and fails as its test says.</summary>
internal sealed class ProjectedRows : IProjection<List<string>>
{
    public const string Name = "rows";

    private readonly Dictionary<string, string> _newestText = new(StringComparer.Ordinal);

    public Dictionary<string, EntityChange<List<string>>> ById { get; } = new(StringComparer.Ordinal);

    public List<string> SmallerRevisions { get; } = [];

    public List<string> OlderStates { get; } = [];

    public Func<Task> AfterApply { get; set; } = () => Task.CompletedTask;

    /// <summary>A batch with such an id fails as a whole.</summary>
    public Func<string, bool> Refuses { get; set; } = _ => false;

    public Action BeforeSweep { get; set; } = () => { };

    public int Calls { get; private set; }

    public int Applied { get; private set; }

    public int Sweeps { get; private set; }

    /// <summary>Stores states without activating their entities.</summary>
    public static void Seed(EntityCluster test, int count, string text = "1")
    {
        IEnumerable<ForeignWrite> puts = Enumerable.Range(0, count).Select(
            number => new ForeignWrite($"{Mailroom.Root}entity/state/logs/e{number:00000}", $"\n+[\"{text}\"]"));
        foreach (ForeignWrite[] transaction in puts.Chunk(128))
        {
            test.Cluster.Etcd.Foreign(transaction);
        }
    }

    public static void Pause(EntityCluster test) => test.Cluster.Time.Run(() => test.Jobs.PauseAsync(Name, Name));

    public static void Resume(EntityCluster test) => test.Cluster.Time.Run(() => test.Jobs.ResumeAsync(Name, Name));

    public static void Rebuild(EntityCluster test) =>
        test.Cluster.Time.Run(() => test.Client.RebuildProjectionAsync(Name));

    public Task<EntityCluster> StartAsync(int members = 1, ModelEtcdOptions? etcd = null) => EntityCluster.StartAsync(
        members: members, etcd: etcd, options: o => o.AddProjection<ProjectedRows, List<string>>(Name),
        services: new ServiceCollection().AddSingleton(this).BuildServiceProvider());

    public void AssertEqualsStates(EntityCluster test)
    {
        List<EntityChange<List<string>>> states = test.Run(client => client.ReadAllAsync().ToListAsync().AsTask());
        Assert.Empty(SmallerRevisions);
        Assert.Equal(Describe(states), Describe(ById.Values.Where(row => !row.IsDeleted)));

        static IEnumerable<string> Describe(IEnumerable<EntityChange<List<string>>> all) =>
            all.Select(one => $"{one.Id}: {string.Join(' ', one.State!)}").Order(StringComparer.Ordinal);
    }

    public Task ApplyAsync(IReadOnlyList<EntityChange<List<string>>> changes, CancellationToken cancel)
    {
        Calls++;
        if (changes.Any(change => Refuses(change.Id)))
        {
            throw new InvalidDataException("invalid byte sequence");
        }

        foreach (EntityChange<List<string>> change in changes)
        {
            Applied++;
            if (change.Revision < ById.GetValueOrDefault(change.Id)?.Revision)
            {
                SmallerRevisions.Add(change.Id);
            }

            if (change.State is [.., var text])
            {
                if (string.CompareOrdinal(text, _newestText.GetValueOrDefault(change.Id)) < 0)
                {
                    OlderStates.Add(change.Id);
                }

                _newestText[change.Id] = text;
            }

            ById[change.Id] = change;
        }

        return AfterApply();
    }

    public Task SweepAsync(long revision, CancellationToken cancel)
    {
        BeforeSweep();
        Sweeps++;
        Assert.All(ById.Where(row => row.Value.Revision < revision).ToList(), row => ById.Remove(row.Key));
        return Task.CompletedTask;
    }
}

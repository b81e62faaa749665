using System.Collections.Concurrent;
using System.Reflection;
using System.Reflection.Emit;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.ChangeCapture.Tests.Handlers.Deploys;

/// <summary>The rows of a read model by their ids, each with the values that its last writer has got, by name.
/// </summary>
internal sealed class ReadModel : ConcurrentDictionary<long, Dictionary<string, int?>>;

/// <summary>A version of a service whose row type has a nullable member for each column.</summary>
/// <param name="Removed">The table of the version before it, if that is another one.</param>
internal sealed record ServiceVersion(string Table, string[] Columns, string? Removed = null)
{
    public const int Owners = 3;

    private static readonly ConcurrentDictionary<string, Type> Types = new(StringComparer.Ordinal);

    public override string ToString() => $"{Table}({string.Join(',', Columns)})";

    public void AddTo(IServiceCollection services, IEtcdClient etcd, string connectionString) =>
        GetType().GetMethod(nameof(Add))!.MakeGenericMethod(Types.GetOrAdd(string.Join(',', Columns), Emit))
            .Invoke(this, [services, etcd, connectionString]);

    public void Add<T>(IServiceCollection services, IEtcdClient etcd, string connectionString)
        where T : RowBase
    {
        services.AddActorOrchestrator("shop", o =>
        {
            o.DrainTimeout = TimeSpan.FromSeconds(1); // A killed host cannot drain.
            o.UseEtcd(etcd).AddEntities<Owner<T>, ReadModel>("owners", owners =>
            {
                owners.Partitions = 2;
                owners.RedeliveryDelay = TimeSpan.FromMilliseconds(100);
            });
        });
        services.AddChangeCapture("default", o => o
            .Configure(capture => capture.UseEtcd(etcd).DrainTimeout = TimeSpan.FromSeconds(1))
            .AddMySqlFeed("app", connectionString, feed => (Removed is null ? feed : feed.RemoveTable(Removed))
                .Accept(Table, "truncates") // Columns swap their names, but not the one that chooses the entity.
                .Handle<T, Handler<T>>(Table).RouteToEntities<T>(Table, "owners", row => $"{row.Owner}")));
    }

    private static Type Emit(string columns)
    {
        TypeBuilder type = AssemblyBuilder.DefineDynamicAssembly(new AssemblyName("Rows"), AssemblyBuilderAccess.Run)
            .DefineDynamicModule("Rows").DefineType("Row", TypeAttributes.Public, typeof(RowBase));
        foreach (string column in columns.Split(',', StringSplitOptions.RemoveEmptyEntries))
        {
            type.DefineField(column, typeof(int?), FieldAttributes.Public);
        }

        return type.CreateType();
    }

    private static void Apply<T>(ReadModel model, Change<T> change)
        where T : RowBase
    {
        if (change.After is { } row)
        {
            model[row.Id] = typeof(T).GetFields()
                .ToDictionary(field => field.Name, field => (int?)field.GetValue(row), StringComparer.Ordinal);
        }
        else
        {
            model.TryRemove(change.Row.Id, out _);
        }
    }

    private sealed class Handler<T>(ReadModel model) : IChangeHandler<T>
        where T : RowBase
    {
        public async Task HandleAsync(Change<T> change, CancellationToken cancel) => Apply(model, change);
    }

    private sealed class Owner<T> : EntityActor<ReadModel>
        where T : RowBase
    {
        public Owner(ConcurrentQueue<string> log)
            : base(new ReadModel()) => Command<Change<T>>(change =>
        {
            log.Enqueue($"   entity {Id} gets {change.Kind} {change.Row.Id} of {change.Table} at {change.Ts}");
            Apply(State, change);
        });
    }
}

/// <summary>What all versions of the row have. It is public, so that generated types can derive from it.</summary>
public class RowBase
{
    public long Id { get; set; }

    public int Owner { get; set; }
}

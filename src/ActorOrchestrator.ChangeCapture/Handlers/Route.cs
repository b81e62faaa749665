using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>Where in the application the changes of some tables go.</summary>
/// <param name="Name">The subject of error messages.</param>
/// <param name="Row">The type that rows are mapped to.</param>
internal abstract record Route(TableRule Tables, string Name, Type Row)
{
    public virtual bool TakesTruncates => false;

    /// <summary>Identifies its receiver across versions, which may rename the type of the rows.</summary>
    public string Receiver => Name.Split('<')[0];
}

internal sealed record HandlerRoute(
    TableRule Tables, Type Row, Type Handler, Func<IChangeHandler, Change, CancellationToken, Task> Handle)
    : Route(Tables, TypeNames.Of(Handler), Row)
{
    public override bool TakesTruncates => Implements(nameof(IChangeHandler.OnTruncateAsync));

    /// <summary>Whether the handler replaces the default implementation of an optional method.</summary>
    public bool Implements(string method) => Handler.IsInterface
        || !Array.Exists(
            Handler.GetInterfaceMap(typeof(IChangeHandler)).TargetMethods,
            target => (target.DeclaringType, target.Name) == (typeof(IChangeHandler), method));
}

internal sealed record StreamRoute(TableRule Tables, Type Row, StreamQueue Queue, Func<Change, object> Map)
    : Route(Tables, Queue.Name, Row);

/// <summary>To jobs or entities.</summary>
internal sealed record ActorRoute(
    TableRule Tables, string Name, Type Row, Func<IServiceProvider, Change, IEnumerable<JobCommand>> Map)
    : Route(Tables, Name, Row);

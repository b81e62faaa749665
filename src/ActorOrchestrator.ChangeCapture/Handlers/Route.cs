using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>Where in the application the changes of some tables go.</summary>
/// <param name="Name">The subject of error messages.</param>
internal abstract record Route(TableRule Tables, string Name);

internal sealed record HandlerRoute(
    TableRule Tables, Type Handler, Func<IChangeHandler, Change, CancellationToken, Task> Handle)
    : Route(Tables, TypeNames.Of(Handler))
{
    /// <summary>Whether the handler replaces the default implementation of an optional method.</summary>
    public bool Implements(string method) => Handler.IsInterface
        || !Array.Exists(
            Handler.GetInterfaceMap(typeof(IChangeHandler)).TargetMethods,
            target => (target.DeclaringType, target.Name) == (typeof(IChangeHandler), method));
}

internal sealed record StreamRoute(TableRule Tables, StreamQueue Queue, Func<Change, object> Map)
    : Route(Tables, Queue.Name);

internal sealed record JobRoute(
    TableRule Tables, string Kind, Func<IServiceProvider, Change, IEnumerable<JobCommand>> Map)
    : Route(Tables, $"The route to the jobs \"{Kind}\"");

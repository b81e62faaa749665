using System.Collections.Concurrent;
using System.Reflection;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.Entities.Typed;

/// <summary>Checks the typed commands of one kind where the compiler cannot. Thread-safe.</summary>
internal sealed class CommandContracts(string kind, Type state)
{
    private readonly ConcurrentDictionary<Type, Contract> _contracts = [];

    /// <summary>The commands that the assemblies of the state and of the actor declare.</summary>
    public Type[] FindCommands(Type actor)
    {
        Type marker = typeof(IEntityCommand<>).MakeGenericType(state);
        return
        [
            .. from home in new[] { state, actor }.Where(type => !TypeLayout.IsOfDotNet(type))
                   .Select(type => type.Assembly).Distinct()
               from type in TypesOf(home)
               where type is { IsAbstract: false, ContainsGenericParameters: false } && type.IsAssignableTo(marker)
               select type,
        ];
    }

    /// <returns>Null unless the command declares that it is for other entities.</returns>
    public string? FindMisfit(Type command) => ContractOf(command).OtherState is { } other
        ? $"{TypeNames.Of(command)} is a command for the entities of {TypeNames.Of(other)}, but {kind} have "
            + $"{TypeNames.Of(state)}."
        : null;

    /// <summary>The same for a handler, which must also return the declared reply.</summary>
    public string? FindMisfit(Type command, Type reply) =>
        ContractOf(command).Reply is { } declared && declared != reply
            ? $"The handler of {TypeNames.Of(command)} must return {TypeNames.Of(declared)}. For a derived type or "
                + $"another collection, write On<{TypeNames.Of(command)}, {TypeNames.Of(declared)}>(...)."
            : FindMisfit(command);

    private static IEnumerable<Type> TypesOf(Assembly assembly)
    {
        try
        {
            return assembly.GetTypes();
        }
        catch (ReflectionTypeLoadException partly)
        {
            return partly.Types.OfType<Type>(); // A type that cannot be loaded cannot be sent either.
        }
    }

    private static Type[][] ArgumentsOf(Type command, Type marker) =>
    [
        .. command.GetInterfaces().Where(one => one.IsGenericType && one.GetGenericTypeDefinition() == marker)
            .Select(one => one.GenericTypeArguments),
    ];

    private Contract ContractOf(Type command) => _contracts.GetOrAdd(
        command,
        static (command, state) =>
        {
            Type[] states = [.. ArgumentsOf(command, typeof(IEntityCommand<>)).Select(types => types[0])];
            Type[]? withReply = Array.Find(ArgumentsOf(command, typeof(IEntityCommand<,>)), types => types[0] == state);
            return new Contract(states.Contains(state) ? null : states.FirstOrDefault(), withReply?[1]);
        },
        state);

    private sealed record Contract(Type? OtherState, Type? Reply);
}

/// <summary>What a handler without a reply returns. It has no instances.</summary>
internal abstract class NoReply;

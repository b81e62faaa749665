using System.Buffers.Binary;
using System.Reflection;
using System.Runtime.CompilerServices;
using Akka.Actor;

namespace ActorOrchestrator.Running.Actors;

/// <summary>Finds out whether an actor's code mentions <see cref="StopJob"/>.</summary>
/// <remarks>At run time, an actor that ignores the message looks like one that has begun a long shutdown. An actor
/// that never names the type cannot have begun one. In doubt the answer is yes, which only costs the stop timeout.
/// </remarks>
internal static class StopJobScanner
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance
        | BindingFlags.Static | BindingFlags.DeclaredOnly;

    // The last byte of a metadata token names its table (ECMA-335, II.22).
    private const byte TypeRefTable = 0x01, MethodSpecTable = 0x2B;

    private static readonly ConditionalWeakTable<Type, StrongBox<bool>> Known = [];

    /// <summary>The children count too, because the actor may forward everything to them.</summary>
    public static bool MayHandle(Type actor, IEnumerable<IActorRef> children) =>
        Known.GetValue(actor, static type => new StrongBox<bool>(MentionsWithBases(type))).Value
        || children.Any(child => child is not ActorRefWithCell { Underlying: var cell }
            || MayHandle(cell.Props.Type, cell.ChildrenContainer.Children));

    private static bool MentionsWithBases(Type actor)
    {
        for (Type? type = actor; type is not null && type.Assembly != typeof(ActorBase).Assembly; type = type.BaseType)
        {
            if (Mentions(type))
            {
                return true;
            }
        }

        // An actor of Akka's own, such as one made of functions, has its code elsewhere.
        return actor.Assembly == typeof(ActorBase).Assembly;
    }

    // Lambdas and asynchronous methods are compiled into nested types.
    private static bool Mentions(Type type) =>
        type.GetMethods(Declared).Concat<MethodBase>(type.GetConstructors(Declared)).Any(Mentions)
        || type.GetNestedTypes(Declared).Any(Mentions);

    private static bool Mentions(MethodBase method)
    {
        byte[] code = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        for (int at = 1; at + sizeof(int) <= code.Length; at++)
        {
            if (code[at + 3] is TypeRefTable or MethodSpecTable
                && IsStopJob(method, BinaryPrimitives.ReadInt32LittleEndian(code.AsSpan(at))))
            {
                return true;
            }
        }

        return false;
    }

    private static bool IsStopJob(MethodBase method, int token)
    {
        try
        {
            object? member = method.Module.ResolveMember(
                token, method.DeclaringType!.GetGenericArguments(),
                method.IsGenericMethod ? method.GetGenericArguments() : null);
            return typeof(StopJob).Equals(member)
                || (member is MethodInfo generic && generic.GetGenericArguments().Contains(typeof(StopJob)));
        }
        catch (Exception fault) when (fault is ArgumentException or BadImageFormatException or TypeLoadException
            or IOException or MissingMemberException)
        {
            // The code is not decoded into instructions, so most four bytes are not a token of this method.
            return false;
        }
    }
}

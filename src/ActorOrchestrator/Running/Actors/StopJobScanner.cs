using System.Buffers.Binary;
using System.Reflection;
using System.Runtime.CompilerServices;
using Akka.Actor;

namespace ActorOrchestrator.Running.Actors;

/// <summary>Finds out whether an actor's code can recognize a <see cref="StopJob"/>.</summary>
/// <remarks>At run time, an actor that ignores the message looks like one that has begun a long shutdown. An actor
/// cannot have begun one if neither it nor any code that it might call tests for the type. In doubt the answer is yes,
/// which only costs the stop timeout.</remarks>
internal static class StopJobScanner
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance
        | BindingFlags.Static | BindingFlags.DeclaredOnly;

    // Instructions (ECMA-335, III), and the tables that the last byte of a metadata token names (II.22).
    private const byte CastClass = 0x74, IsInst = 0x75, LdToken = 0xD0, Call = 0x28, CallVirt = 0x6F;
    private const byte TypeRefTable = 0x01, MethodSpecTable = 0x2B;

    // By actor type and by assembly. Many actors stop together, and the first one scans for all.
    private static readonly ConditionalWeakTable<object, Lazy<bool>> Known = [];

    /// <summary>The children count too, because the actor may forward everything to them.</summary>
    public static bool MayHandle(Type actor, IEnumerable<IActorRef> children) =>
        IsTestedByActors(actor, children) || AppDomain.CurrentDomain.GetAssemblies().Any(
            assembly => Known.GetValue(assembly, _ => new(() => IsTestedByHelpers(assembly))).Value);

    private static bool IsTestedByActors(Type actor, IEnumerable<IActorRef> children) =>
        Known.GetValue(actor, _ => new(() => IsTestedWithBases(actor))).Value
        || children.Any(child => child is not ActorRefWithCell { Underlying: var cell }
            || IsTestedByActors(cell.Props.Type, cell.ChildrenContainer.Children));

    private static bool IsTestedWithBases(Type actor)
    {
        for (Type? type = actor; type is not null && type.Assembly != typeof(ActorBase).Assembly; type = type.BaseType)
        {
            if (IsTestedBy(type, skipsActors: false))
            {
                return true;
            }
        }

        // An actor of Akka's own, such as one made of functions, has its code elsewhere.
        return actor.Assembly == typeof(ActorBase).Assembly;
    }

    // Any class that is not an actor may be called by the actor, also through an interface or a delegate.
    private static bool IsTestedByHelpers(Assembly assembly)
    {
        string core = typeof(StopJob).Assembly.GetName().Name!;
        if (assembly.IsDynamic || string.Equals(assembly.GetName().Name, $"{core}.Testing", StringComparison.Ordinal)
            || !assembly.GetReferencedAssemblies().Any(name => core.Equals(name.Name, StringComparison.Ordinal)))
        {
            return false;
        }

        try
        {
            return assembly.GetTypes().Any(type => !type.IsNested && IsTestedBy(type, skipsActors: true));
        }
        catch (Exception fault) when (fault is ReflectionTypeLoadException or TypeLoadException or IOException)
        {
            return true;
        }
    }

    // Lambdas and asynchronous methods are compiled into nested types.
    private static bool IsTestedBy(Type type, bool skipsActors) =>
        !(skipsActors && type.IsSubclassOf(typeof(ActorBase)))
        && (type.GetMethods(Declared).Concat<MethodBase>(type.GetConstructors(Declared)).Any(IsTestedBy)
            || type.GetNestedTypes(Declared).Any(nested => IsTestedBy(nested, skipsActors)));

    private static bool IsTestedBy(MethodBase method)
    {
        byte[] code = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        for (int at = 0; at + sizeof(int) < code.Length; at++)
        {
            if ((code[at], code[at + sizeof(int)])
                    is (CastClass or IsInst or LdToken, TypeRefTable) or (Call or CallVirt, MethodSpecTable)
                && IsStopJob(method, BinaryPrimitives.ReadInt32LittleEndian(code.AsSpan(at + 1))))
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
            // The code is not decoded into instructions, so these bytes need not be a token of this method.
            return false;
        }
    }
}

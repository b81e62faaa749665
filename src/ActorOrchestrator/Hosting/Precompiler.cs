using System.Reflection;
using System.Runtime.CompilerServices;

namespace ActorOrchestrator.Hosting;

/// <summary>Has the JIT compiler compile the methods of a type without running them.</summary>
internal static class Precompiler
{
    private const BindingFlags Declared = BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic
        | BindingFlags.Instance | BindingFlags.Static;

    // These are internal to the runtime. Where one is missing, its part is compiled when it first runs.
    private static readonly Type? BuilderCore = RuntimeType("System.Runtime.CompilerServices.AsyncMethodBuilderCore");
    private static readonly Type? NoResult = RuntimeType("System.Threading.Tasks.VoidTaskResult");
    private static readonly Type? Box =
        typeof(AsyncTaskMethodBuilder<>).GetNestedType("AsyncStateMachineBox`1", Declared);

    /// <summary>Compiles a type with its lambdas and asynchronous methods. Generic methods are left out.</summary>
    public static void Compile(Type type)
    {
        if (type.ContainsGenericParameters || type.IsSubclassOf(typeof(Delegate)))
        {
            return;
        }

        MethodBase[] methods = [.. type.GetMethods(Declared), .. type.GetConstructors(Declared)];
        foreach (MethodBase method in methods.Where(method => !method.IsAbstract && !method.ContainsGenericParameters))
        {
            Prepare(method);
        }

        if (type.IsValueType && type.IsAssignableTo(typeof(IAsyncStateMachine)))
        {
            CompileBuilder(type);
        }

        Array.ForEach(type.GetNestedTypes(Declared), Compile);
    }

    // A state machine is a struct, so the runtime's generic code is compiled again for each asynchronous method.
    private static void CompileBuilder(Type machine)
    {
        Type[] fields = [.. machine.GetFields(Declared).Select(field => field.FieldType)];
        Type? builder = fields.FirstOrDefault(field => field.Name.Contains("MethodBuilder", StringComparison.Ordinal));
        if (builder is null || BuilderCore is null || NoResult is null || Box is null)
        {
            return;
        }

        Type result = builder.GenericTypeArguments.FirstOrDefault(NoResult);
        Type[] owners = [builder, typeof(AsyncTaskMethodBuilder<>).MakeGenericType(result), BuilderCore];
        Type[] awaiters = [.. fields.Where(field => field.IsAssignableTo(typeof(ICriticalNotifyCompletion)))];
        foreach (MethodInfo method in owners.SelectMany(owner => owner.GetMethods(Declared)))
        {
            switch (method.Name, method.GetGenericArguments().Length)
            {
                case ("Start" or "GetStateMachineBox", 1):
                    Prepare(method.MakeGenericMethod(machine));
                    break;
                case ("AwaitUnsafeOnCompleted", 2):
                    Array.ForEach(awaiters, awaiter => Prepare(method.MakeGenericMethod(awaiter, machine)));
                    break;
            }
        }

        Compile(Box.MakeGenericType(result, machine));
    }

    private static void Prepare(MethodBase method)
    {
        Type[] ofMethod = method.IsGenericMethod ? method.GetGenericArguments() : [];
        IEnumerable<Type> arguments = method.DeclaringType!.GenericTypeArguments.Concat(ofMethod);
        if (method.IsVirtual)
        {
            // The runtime prepares only a method that has an entry point, and a virtual one gets that on demand.
            _ = method.MethodHandle.GetFunctionPointer();
        }

        RuntimeHelpers.PrepareMethod(method.MethodHandle, [.. arguments.Select(argument => argument.TypeHandle)]);
    }

    private static Type? RuntimeType(string name) => typeof(object).Assembly.GetType(name);
}

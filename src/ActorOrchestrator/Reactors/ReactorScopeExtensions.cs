using System.Diagnostics.CodeAnalysis;

namespace ActorOrchestrator;

/// <summary>Adds the name <c>ReactorScope.Unfenced</c>.</summary>
/// <remarks>A second enum member with the same value would make its name in logs and JSON undefined.</remarks>
[SuppressMessage("Design", "CA1034", Justification = "An extension block is not a nested type.")]
public static class ReactorScopeExtensions
{
    extension(ReactorScope)
    {
        /// <summary>The reactor always runs, and its transactions are not fenced. Patterns, constants, logs and JSON
        /// use the name <see cref="ReactorScope.Standalone"/>.</summary>
        public static ReactorScope Unfenced => ReactorScope.Standalone;
    }
}

namespace ActorOrchestrator;

/// <summary>Makes the type arguments part of a message's default name, such as <c>Change&lt;Order&gt;</c>. Other
/// generic types keep their plain name, under which applications have stored them.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class GenericMessageAttribute : Attribute;

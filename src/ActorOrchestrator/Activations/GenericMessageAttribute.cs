namespace ActorOrchestrator;

/// <summary>Makes the type arguments part of a message's default name, such as <c>Change&lt;Order&gt;</c>. Other
/// generic types keep their plain name, under which applications have stored them.</summary>
/// <param name="codec">The generic definition of its default codec, which takes the same type arguments.</param>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class GenericMessageAttribute(Type codec) : Attribute
{
    public Type Codec => codec;

    /// <inheritdoc cref="Inboxes.MessageHeader.KeepsOrder"/>
    public bool KeepsOrder { get; set; }
}

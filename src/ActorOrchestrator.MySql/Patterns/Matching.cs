namespace ActorOrchestrator.MySql.Patterns;

/// <summary>By which rules filters and routes match. It is stored with them, so that those of an older version choose
/// the same tables until they are updated.</summary>
internal enum Matching
{
    /// <summary>Those of the first versions, which stored no such field: capitals count, <c>[</c> is a letter, schemas
    /// of the database itself are chosen, and a filter with <c>Do</c> takes what either of its lists names.</summary>
    First,

    /// <summary>The case of letters does not matter.</summary>
    AnyCase,

    /// <summary>The case of letters matters.</summary>
    SameCase,
}

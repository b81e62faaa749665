namespace ActorOrchestrator.MySql.Schemas;

/// <summary>A table as a statement names it.</summary>
/// <param name="Schema">Its database; empty if neither the statement nor its session names one.</param>
/// <param name="Table">Its name, without quotes; empty for the database itself.</param>
public readonly record struct QualifiedName(string Schema, string Table)
{
    /// <summary>The name as SQL: <c>`db`.`t`</c>, with quotes inside of names doubled.</summary>
    public override string ToString() => $"{Quoted.Write(Schema)}.{Quoted.Write(Table)}";
}

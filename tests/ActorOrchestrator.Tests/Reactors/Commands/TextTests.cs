using System.Reflection;
using System.Runtime.CompilerServices;
using ActorOrchestrator.Testing;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Reactors.Commands;

/// <summary>
/// Goal: what is logged, or shown as a problem, says in words what has happened.
/// Method: the texts of some answers, and a look at all records with lists, which would print the name of a type.
/// </summary>
public sealed class TextTests
{
    [Fact]
    public void A_refused_submission_says_why()
    {
        var submitted = new Submitted(
        [
            new SettledGroup("a", new GroupOutcome.Rejected("AO-TXN-3014", "the key /x is not below /app/.")),
            new SettledGroup("b", new GroupOutcome.Committed(7, 1)),
        ]);

        Assert.Equal(
            "a: rejected, AO-TXN-3014  the key /x is not below /app/.; b: committed at revision 7", $"{submitted}");
        Assert.Equal("nothing", $"{new Submitted([])}");
    }

    [Fact]
    public void A_report_names_only_what_there_is()
    {
        Assert.Equal("groups: 6 committed, 1 abandoned", $"{new FinishReport(6, 0, 0, 0, 1, 0)}");
        Assert.Equal("no groups", $"{new FinishReport(0, 0, 0, 0, 0, 0)}");
    }

    [Fact]
    public void Records_with_lists_have_texts_of_their_own()
    {
        Type[] records =
        [
            .. from assembly in new[] { typeof(IReactor).Assembly, typeof(ReactorTester).Assembly }
               from type in assembly.GetExportedTypes()
               where type.GetMethod("<Clone>$") is not null
               where type.GetProperties().Any(property => property.PropertyType is { IsGenericType: true } list
                   && list.GetGenericTypeDefinition() == typeof(ImmutableArray<>))
               select type,
        ];

        Assert.Contains(typeof(Submitted), records);
        Assert.All(records, record => Assert.Null(
            record.GetMethod(nameof(ToString), [])!.GetCustomAttribute<CompilerGeneratedAttribute>(inherit: false)));
    }
}

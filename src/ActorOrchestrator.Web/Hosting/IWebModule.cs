using System.Text.Json.Serialization;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Dashboard.Views;
using Google.Protobuf;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard;

/// <summary>Adds a product to the dashboard: its routes, and its part of each poll (decision 0042).</summary>
internal interface IWebModule
{
    /// <summary>Identifies the module's part of a <see cref="Look"/>.</summary>
    Area Area { get; }

    /// <summary>The types that its routes return.</summary>
    JsonSerializerContext Json { get; }

    /// <summary>The descriptions of the parameters that only modules use, by name.</summary>
    ImmutableDictionary<string, string> ParameterDescriptions { get; }

    /// <summary>The prefix of the module's keys for a cluster; null if the module shows nothing for it.</summary>
    KeyPrefix? RootOf(KeyPrefix clusterRoot);

    /// <summary>Adds its routes below <c>api/v1</c>.</summary>
    void Map(RouteGroupBuilder api);

    /// <summary>Called only for a cluster for which <see cref="RootOf"/> is not null.</summary>
    ModuleReader CreateReader(Subject subject, TimeProvider time);

    /// <summary>Fills in its counts, by which the page decides what its menu offers.</summary>
    ClusterInfo AddCounts(ClusterInfo cluster, Look look);

    /// <summary>Words in the names of JSON properties that are secrets in this key, besides the usual ones.</summary>
    ImmutableArray<string> SecretWordsOf(ByteString key);

    /// <summary>Null if the code is not one of the module's product.</summary>
    AoError? FindError(string code);
}

/// <summary>Reads a module's keys for one poll. Calls do not overlap.</summary>
/// <param name="before">The result of the previous poll; null if there is none.</param>
/// <param name="revision">Of the store, just before this call.</param>
/// <param name="stop">Cancels the reads.</param>
internal delegate Task<IModuleLook?> ModuleReader(IModuleLook? before, long revision, CancellationToken stop);

/// <summary>What a module has read in one poll.</summary>
internal interface IModuleLook
{
    WorkloadReport Report { get; }

    /// <summary>The rate and the lag of each item, for the charts.</summary>
    IEnumerable<Flow> Flows { get; }

    /// <summary>What has changed since an earlier poll of the same module.</summary>
    IEnumerable<NodeEvent> EventsSince(IModuleLook before);
}

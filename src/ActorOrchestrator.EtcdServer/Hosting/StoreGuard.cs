using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Keeps a host from starting its server on the wrong store. It runs before the server, and writes nothing, so
/// that a refused host is refused again.</summary>
/// <param name="options">Completed by the plan.</param>
/// <param name="plan">What the host would run.</param>
internal sealed class StoreGuard(EtcdServerOptions options, StorePlan plan)
{
    private readonly string? _dataDir = FullPathOf(options.DataDir);
    private readonly bool _hasSeveralMembers = Founding.Named(options).Count > 1;

    /// <summary>Whether the code or the configuration has asked for this store, or the environment needs no asking.
    /// </summary>
    public required bool MayCreate { get; init; }

    /// <summary>Whether the orchestrators of <c>UseConfiguredEtcd</c> connect to the etcd that it names.</summary>
    public required bool HasConnectionString { get; init; }

    /// <summary>The folder that the host uses without any setting.</summary>
    public string? DefaultDataDir { get; init; }

    public StorePlan Plan => plan;

    private bool RunsServer => plan.WhyNoServer is null;

    /// <returns>The folders that the host would leave behind. Each orchestrator compares them with its store.</returns>
    /// <exception cref="ServerException">The host must not start.</exception>
    public ImmutableArray<FormerStore> Check(CancellationToken stop)
    {
        if (RunsServer)
        {
            OptionsCheck.ThrowIfWrong(options);
        }

        bool createsStore = RunsServer && (_dataDir is null || StoreFolder.IdentityOf(_dataDir) is null);
        if (createsStore && !MayCreate && !_hasSeveralMembers)
        {
            throw _dataDir is null ? InMemory() : StorePlan.NotConfigured();
        }

        if (RunsServer && !createsStore && new DataFolder(_dataDir!).Moved is var mark && File.Exists(mark))
        {
            throw new ServerException(
                "AO-SRV-7001",
                $"The data of {_dataDir} was moved to another store, so this folder is out of date. Set "
                + $"{EmbeddedAccess.ConnectionSettings[0]} or {StorePlan.Section} to that store. To use the folder "
                + $"anyway, without what was written since, delete {mark}.");
        }

        if (plan.IsMember && !createsStore)
        {
            RequireFolderOfMember(_dataDir!, stop);
        }

        if (RunsServer && !_hasSeveralMembers && HasConnectionString)
        {
            ServerLog.ConnectionStringUnused(options.Log);
        }

        ImmutableArray<FormerStore>.Builder found = ImmutableArray.CreateBuilder<FormerStore>();
        foreach (string folder in UnusedFolders())
        {
            if (Read(folder, stop) is not { } former)
            {
                continue;
            }

            // A new store has nothing to compare, and its folder would be in the way of the restore.
            bool mayHaveData = former.Keys?.Values.Any(stored => stored.Lease == 0) ?? true;
            if (createsStore && mayHaveData)
            {
                throw former.Refuse("It has data, and the configured store would begin empty.");
            }

            bool isServed = former.Keys is null || (RunsServer && folder.Equals(_dataDir, StringComparison.Ordinal));
            if (!isServed)
            {
                ServerLog.FormerStore(options.Log, folder);
            }

            found.Add(isServed ? former : former with { MarkAsMoved = () => MarkAsMoved(folder) });
        }

        return found.ToImmutable();
    }

    private static ServerException InMemory() => new(
        "AO-SRV-7001",
        "AddEmbeddedEtcd has no data folder, so all data would be lost when the process stops. That is the default "
        + "only in Development. Call AddEmbeddedEtcd(\"data\") to keep the data, or AddInMemoryEtcd() if it may be "
        + "lost, as in a test.");

    private static string? FullPathOf(string? folder) =>
        string.IsNullOrEmpty(folder) ? null : Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));

    // A host that loses its setting would otherwise answer from the old folder, and its writes would be left there.
    private void MarkAsMoved(string folder)
    {
        try
        {
            File.WriteAllBytes(new DataFolder(folder).Moved, []);
        }
        catch (Exception failed) when (StorageErrors.IsOfDisk(failed))
        {
            // A folder that cannot be written cannot be started on either.
            ServerLog.FormerStoreNotMarked(options.Log, folder, failed.Message);
        }
    }

    private IEnumerable<string> UnusedFolders()
    {
        // A connection string leads a member to its own cluster, but leads away from a private store.
        bool usesDataDir = RunsServer && (_hasSeveralMembers || !HasConnectionString);
        if (_dataDir is not null && !usesDataDir)
        {
            yield return _dataDir;
        }

        if (FullPathOf(DefaultDataDir) is { } folder && !folder.Equals(_dataDir, StringComparison.Ordinal))
        {
            yield return folder;
        }
    }

    // InitialCluster applies only to a new folder. On the folder of a private store, this member would stay a cluster
    // of its own, and the clients of all members would see either its data or that of the others.
    private void RequireFolderOfMember(string folder, CancellationToken stop)
    {
        // Founders and restored members are known by their ids, which spares them reading the folder twice.
        MemberIdentity? identity = StoreFolder.IdentityOf(folder);
        if (options.ForceNewCluster || identity?.MemberId == Founding.IdOfFounder(options))
        {
            return;
        }

        // A member that was forced into a new cluster is alone as well, but at its configured address.
        using Backup? store = StoreFolder.Open(folder, stop);
        if (store?.OnlyMember is { } alone && !Founding.IsAt(alone, options))
        {
            throw StoreMove.Refusal(
                folder, "It has a private store, which cannot become a member of the configured cluster as it is.",
                RemedyFor(folder));
        }
    }

    private FormerStore? Read(string folder, CancellationToken stop)
    {
        string remedy = RemedyFor(folder);
        try
        {
            return StoreFolder.Read(folder, remedy, stop);
        }
        catch (ServerException unreadable)
        {
            throw StoreMove.Refusal(folder, $"It cannot be read: {unreadable.Reason}", remedy, unreadable);
        }
    }

    private string RemedyFor(string folder)
    {
        if (_hasSeveralMembers)
        {
            return StoreMove.ToMembers(folder, _dataDir ?? "DIR", options);
        }

        return HasConnectionString ? StoreMove.ToServer(folder) : StoreMove.ToFolder(folder, _dataDir!);
    }
}

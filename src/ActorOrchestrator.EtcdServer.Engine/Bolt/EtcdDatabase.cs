using System.Buffers.Binary;
using System.Text;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Leases;
using ActorOrchestrator.EtcdServer.Mvcc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>The content of etcd's database, in the types of this server.</summary>
/// <remarks><para>Every member throws <see cref="ServerException"/> if the file is damaged.</para></remarks>
internal sealed class EtcdDatabase
{
    /// <summary>The longest time to live that etcd grants, in seconds: 285 years.</summary>
    public const long LongestTtl = 9_000_000_000;

    private readonly BoltReader _file;

    /// <summary>Checks that the file is etcd's, and of a version that is known.</summary>
    public EtcdDatabase(BoltReader file)
    {
        _file = file;
        if (!file.Has(EtcdSchema.Changes) || !file.Has(EtcdSchema.Meta))
        {
            throw new ServerException("AO-RFT-6020", $"{file.Path} is the bbolt database of another program.");
        }

        if (file.Find(EtcdSchema.Meta, EtcdSchema.StorageVersion) is { } stored)
        {
            Version version = Version.TryParse(Encoding.ASCII.GetString(stored), out Version? parsed)
                ? parsed
                : throw file.Damaged("its storage version is not a number.");
            if (version >= new Version(3, 8))
            {
                throw new ServerException("AO-RFT-6022", $"{file.Path} has storage version {version}.");
            }
        }

        FinishedCompaction = CompactionAt(EtcdSchema.FinishedCompaction);
        CompactRevision = Math.Max(FinishedCompaction, CompactionAt(EtcdSchema.ScheduledCompaction));
    }

    /// <summary>The last compaction that was asked for; −1 for none.</summary>
    public long CompactRevision { get; }

    /// <summary>The last compaction that has deleted all that it had to; −1 for none.</summary>
    public long FinishedCompaction { get; }

    /// <summary>Reads all changes of keys, in the order of revisions.</summary>
    public IEnumerable<Record> Changes(CancellationToken stop)
    {
        foreach (BoltItem item in _file.Items(EtcdSchema.Changes))
        {
            stop.ThrowIfCancellationRequested();
            (long main, int sub, bool isTombstone) = EtcdSchema.ReadRevision(item.Key.Span)
                ?? throw _file.Damaged("a change has an invalid revision.");

            // `etcdutl snapshot restore --bump-revision` leaves a change without a key, and compacts up to it.
            if (item.Value.IsEmpty && main <= CompactRevision)
            {
                continue;
            }

            KeyValue pair = Parse(item, static bytes => KeyValue.Parser.ParseFrom(bytes), "a change");
            bool isPut = pair.ModRevision == main && pair.Version > 0
                && pair.CreateRevision > 0 && pair.CreateRevision <= main;
            if (pair.Key.IsEmpty || (isTombstone ? pair.Version != 0 : !isPut))
            {
                throw _file.Damaged($"the change at revision {main} is invalid.");
            }

            yield return isTombstone
                ? Record.Tombstone(pair.Key.Span, main, sub)
                : Record.Put(pair.Key.Span, pair.Value.Span, main, sub, pair.CreateRevision, pair.Version, pair.Lease);
        }
    }

    /// <summary>Reads the leases.</summary>
    public IEnumerable<LeaseItem> Leases()
    {
        Dictionary<long, long> remainders = BackupBucket.Remainders(_file);
        foreach (BoltItem item in _file.Items(EtcdSchema.Leases))
        {
            LeaseItem lease = Parse(item, EtcdSchema.ReadLease, "a lease");
            lease = lease with { Remaining = remainders.GetValueOrDefault(lease.Id, lease.Remaining) };
            yield return lease is { Id: not 0, Ttl: >= 0 and <= LongestTtl, Remaining: >= 0 and <= LongestTtl }
                && item.Key.Span.SequenceEqual(EtcdSchema.Number(lease.Id))
                    ? lease
                    : throw _file.Damaged($"lease {lease.Id:x} is invalid.");
        }
    }

    /// <summary>Reads users and roles.</summary>
    public AuthImage ReadAuth()
    {
        ImmutableArray<Role> roles = Named(EtcdSchema.Roles, Role.Parser, role => role.Name, "a role");
        HashSet<string> known = new(roles.Select(role => role.Name.ToStringUtf8()), StringComparer.Ordinal)
        {
            AuthView.Root,
        };
        IEnumerable<User> users = Named(EtcdSchema.Users, User.Parser, user => user.Name, "a user")
            .Select(user => new User
            {
                Name = user.Name,
                Password = PasswordOf(user),

                // etcd ignores a role that does not exist; this server expects each to be there.
                Roles = { user.Roles.Where(known.Contains) },
            });
        bool isEnabled = _file.Find(EtcdSchema.Auth, EtcdSchema.AuthEnabled) switch
        {
            null or [0] => false,
            [1] => true,
            _ => throw _file.Damaged("it does not say whether authentication is enabled."),
        };
        long revision = _file.Find(EtcdSchema.Auth, EtcdSchema.AuthRevision) switch
        {
            null => 1,
            { Length: sizeof(long) } bytes => Math.Max(1, BinaryPrimitives.ReadInt64BigEndian(bytes)),
            _ => throw _file.Damaged("the revision of its users and roles is invalid."),
        };
        return new AuthImage(isEnabled, revision, [.. users], roles);
    }

    // Here an empty hash means that the user can never have a password. In etcd, that is an option of its own.
    private static ByteString PasswordOf(User user) =>
        user.Options is { NoPassword: true } ? ByteString.Empty
        : Passwords.IsHash(user.Password.ToStringUtf8()) ? user.Password
        : ByteString.CopyFromUtf8(Passwords.Unusable);

    private long CompactionAt(ReadOnlySpan<byte> key) => _file.Find(EtcdSchema.Meta, key) is { } bytes
        ? EtcdSchema.ReadRevision(bytes)?.Main ?? throw _file.Damaged("its compact revision is invalid.")
        : -1;

    private ImmutableArray<T> Named<T>(string bucket, MessageParser<T> parser, Func<T, ByteString> nameOf, string what)
        where T : IMessage<T> =>
    [
        .. _file.Items(bucket).Select(item =>
            Parse(item, bytes => parser.ParseFrom(bytes), what) is var found
            && nameOf(found).Span.SequenceEqual(item.Key.Span)
                ? found
                : throw _file.Damaged($"{what} is stored under another name.")),
    ];

    private T Parse<T>(BoltItem item, Func<ReadOnlySpan<byte>, T> parse, string what)
    {
        try
        {
            return parse(item.Value.Span);
        }
        catch (InvalidProtocolBufferException invalid)
        {
            throw _file.Damaged($"{what} cannot be decoded. {invalid.Message}");
        }
    }
}

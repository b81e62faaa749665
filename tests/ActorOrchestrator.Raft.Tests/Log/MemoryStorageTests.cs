namespace ActorOrchestrator.Raft.Tests;

/// <summary>
/// Goal: the log answers as a plain list would, and what it has given away never changes.
/// Method: random operations on it and on a list; the seed of a failure is in its message.
/// </summary>
public sealed class MemoryStorageTests
{
    [Fact]
    public void It_answers_like_a_list()
    {
        Seeds.ForEach(20, first: 0, test: seed =>
        {
            var random = new Random(seed);
            var storage = new MemoryStorage(ConfState.Of(1));
            var model = new Model();
            var given = new List<(ReadOnlyMemory<Entry> Entries, Entry[] Copy)>();
            for (int step = 0; step < 40; step++)
            {
                Change(storage, model, term: step + 2, random);
                Assert.True(model.IsLike(storage), $"seed {seed}, step {step}");
                if (storage.FirstIndex <= storage.LastIndex)
                {
                    long from = random.NextInt64(storage.FirstIndex, storage.LastIndex + 1);
                    ReadOnlyMemory<Entry> entries = storage.Entries(from, storage.LastIndex, long.MaxValue);
                    given.Add((entries, entries.ToArray()));
                }
            }

            Assert.All(given, pair => Assert.Equal(pair.Copy, pair.Entries.ToArray()));
        });
    }

    [Fact]
    public void Entries_are_given_up_to_a_limit_and_at_least_one()
    {
        var storage = new MemoryStorage();
        storage.Append([Of(1, 100), Of(2, 100), Of(3, 100)]);

        Assert.Equal(1, storage.Entries(1, 3, bytesMax: 0).Length);
        Assert.Equal(2, storage.Entries(1, 3, bytesMax: 2 * (100 + 24)).Length);
        Assert.Equal(2, storage.Entries(1, 2, bytesMax: long.MaxValue).Length);
    }

    [Fact]
    public void What_would_leave_a_gap_is_refused()
    {
        var storage = new MemoryStorage(ConfState.Of(1));
        storage.Append([Of(2, 0), Of(3, 0)]);

        Assert.Throws<ArgumentOutOfRangeException>(() => storage.Append([Of(5, 0)]));
        Assert.Throws<ArgumentOutOfRangeException>(() => storage.Append([Of(1, 0)]));
        Assert.Throws<ArgumentOutOfRangeException>(() => storage.Compact(2));
        Assert.Throws<ArgumentOutOfRangeException>(() => storage.CreateSnapshot(4, ConfState.Of(1)));
        Assert.Throws<ArgumentOutOfRangeException>(() => storage.Entries(3, 4, 0));
    }

    private static Entry Of(long index, int length) => new(1, index, EntryKind.Data, new byte[length]);

    private static void Change(MemoryStorage storage, Model model, long term, Random random)
    {
        long last = storage.LastIndex;
        switch (random.Next(10))
        {
            case 0:
                long index = last + random.Next(100);
                storage.ApplySnapshot(new SnapshotMeta(index, term, ConfState.Of(1)));
                model.Begin(index, term);
                break;
            case 1 or 2:
                long upTo = random.NextInt64(Math.Max(storage.Snapshot.Index, storage.FirstIndex - 1), last + 1);
                storage.CreateSnapshot(upTo, ConfState.Of(1));
                storage.Compact(upTo);
                model.Begin(upTo, model.TermAt(upTo), model.TermsAfter(upTo));
                break;
            default:
                long from = random.NextInt64(Math.Max(storage.FirstIndex, last - 700), last + 2);
                Entry[] entries = [.. Enumerable.Range(0, random.Next(1, 700))
                    .Select(at => new Entry(term, from + at, EntryKind.Data, default))];
                storage.Append(entries);
                model.Append(from, term, entries.Length);
                break;
        }
    }

    /// <summary>The terms of the entry before the first, and of all after it.</summary>
    private sealed class Model
    {
        private long _before = 1;
        private List<long> _terms = [1];

        public long TermAt(long index) => _terms[(int)(index - _before)];

        public long[] TermsAfter(long index) => [.. _terms[(int)(index - _before + 1)..]];

        public void Begin(long index, long term, params long[] after) => (_before, _terms) = (index, [term, .. after]);

        public void Append(long from, long term, int count) =>
            _terms = [.. _terms[..(int)(from - _before)], .. Enumerable.Repeat(term, count)];

        public bool IsLike(MemoryStorage storage) =>
            (storage.FirstIndex - 1, storage.LastIndex) == (_before, _before + _terms.Count - 1)
            && Enumerable.Range(0, _terms.Count).All(at => storage.TermAt(_before + at) == _terms[at])
            && storage.TermAt(_before - 1) == -1
            && storage.TermAt(_before + _terms.Count) == -1;
    }
}

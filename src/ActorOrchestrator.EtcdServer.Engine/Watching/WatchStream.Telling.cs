using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Mvcc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Watching;

/// <content>What clients are told.</content>
internal sealed partial class WatchStream
{
    // Worth a system call, and little enough to see soon that a client does not read.
    private const int FlushBytes = 64 * 1024;
    private const int FramePrefix = 5;

    private readonly List<Watcher> _found = [];
    private readonly List<Watcher> _told = [];
    private int _unsent;

    // H4
    private async ValueTask TellAsync(WatchBatch batch)
    {
        Sort(batch);
        foreach (Watcher watcher in _told)
        {
            if (watcher.Found is { } events)
            {
                watcher.Found = null;
                await TellAsync(watcher, batch.HeaderFrom(_access), events).ConfigureAwait(false);
            }
        }

        _told.Clear();
    }

    private void Sort(WatchBatch batch)
    {
        foreach (WatchEvent told in batch.Events)
        {
            _index.Find(told.Change.KeySpan, _found);
            foreach (Watcher watcher in _found)
            {
                if (!watcher.IsBehind && batch.Revision >= watcher.Next && watcher.Wants(told))
                {
                    Add(watcher, told, batch.Events);
                }
            }

            _found.Clear();
        }

        // Usually they are in order, since they were found as they came.
        for (int i = 1; i < _told.Count; i++)
        {
            if (_told[i].Id < _told[i - 1].Id)
            {
                _told.Sort(static (one, other) => one.Id.CompareTo(other.Id));
                break;
            }
        }
    }

    private void Add(Watcher watcher, in WatchEvent told, List<WatchEvent> all)
    {
        if (watcher.Found is null)
        {
            _told.Add(watcher);
            watcher.Found = all.Count == 1 ? all : [];
        }

        if (all.Count > 1)
        {
            watcher.Found.Add(told);
        }
    }

    // H6
    private async ValueTask CatchUpAsync()
    {
        IHistory history = _hub.Newest;
        var pass = new HistoryPass(history, _hub.Options);
        for (int count = Math.Min(_behind.Count, _hub.Options.WatchersPerPass); count > 0; count--)
        {
            Watcher watcher = _behind.Dequeue();
            if (watcher.IsCanceled)
            {
                continue;
            }

            if (watcher.Next < history.CompactRevision)
            {
                EndCompacted(watcher, history.CompactRevision);
                continue;
            }

            pass.Add(watcher);
        }

        pass.Run();
        byte[] header = _access.Header(history.Revision).ToByteArray();
        foreach (HistoryPass.Reader reader in pass.Readers)
        {
            if (reader.Events is { } events)
            {
                await TellAsync(reader.Watcher, header, events).ConfigureAwait(false);
            }

            if (reader.Watcher.IsBehind)
            {
                _behind.Enqueue(reader.Watcher);
            }
        }
    }

    private async ValueTask TellAsync(Watcher watcher, byte[] header, List<WatchEvent> events)
    {
        watcher.IsBusy = true;
        _feed.Sent += events.Count;
        int end = 0;
        int sizeMax = int.MaxValue;
        while (end < events.Count)
        {
            var reply = new EventsReply(header, watcher, events, end, sizeMax);
            if (end == 0 && watcher.WithFragments && reply.Size >= _hub.Options.FragmentBytes)
            {
                // H8
                sizeMax = _hub.Options.FragmentBytes;
                reply = new EventsReply(header, watcher, events, end, sizeMax);
            }

            end = reply.End;
            Write(new Reply(reply));
            await FlushAsync(FlushBytes).ConfigureAwait(false);
        }
    }

    private void Write(WatchResponse response) => Write(new Reply(response));

    private void Write(in Reply reply)
    {
        _unsent += FramePrefix + reply.CalculateSize();
        _stream.Write(reply);
    }

    // Takes as long as the client needs.
    private ValueTask FlushAsync(int atLeast = 1)
    {
        if (_unsent < atLeast)
        {
            return ValueTask.CompletedTask;
        }

        _unsent = 0;
        return _stream.FlushAsync();
    }
}

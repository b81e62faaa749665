using System.Diagnostics;
using Google.Protobuf;

namespace ActorOrchestrator.Etcd.Channels;

/// <content>How a try fails and is repeated, and how the call ends.</content>
internal sealed partial class UnaryCall<TRequest, TResponse>
    where TRequest : class, IMessage<TRequest>
    where TResponse : class, IMessage<TResponse>
{
    /// <inheritdoc/>
    protected internal override void OnDeadline()
    {
        TimeSpan left = Left();
        if (!_checksTerm || left <= TimeSpan.Zero)
        {
            TimeOut();
            return;
        }

        bool isSent;
        bool isOutdated;
        // Outside the wheel, this object is not used again. Once it is back there, it may become another call.
        lock (_gate)
        {
            if (_ended)
            {
                return;
            }

            isSent = _call is not null;
            isOutdated = isSent
                && (_calls.Store.Term > _termAtSend || (_hasProbed && _calls.Terms.IsBehind(_endpoint!)));
            _hasProbed = isSent;
            if (!isOutdated)
            {
                _checksTerm = left > TermProbe.Interval;
                _calls.Wheel.Add(this, _checksTerm ? TermProbe.Interval : left);
            }
        }

        if (isOutdated)
        {
            OnElection(left);
        }
        else if (isSent)
        {
            _calls.Terms.Ask();
        }
    }

    private void OnElection(TimeSpan left)
    {
        if (!TryEnd(out IEtcdCall? call))
        {
            return;
        }

        call?.Abort();
        SendState sent = call is { MayHaveLeft: true } ? SendState.MaybeSent : SendState.NotSent;
        var end = new CallEnd(
            GrpcStatusCode.Unavailable, "no answer, and etcd has elected a new leader", sent, CallFailure.Lost);
        EtcdException failure = OfAllTries(CallFailures.Of(Facts(), end));
        _calls.Terms.AvoidThoseBehind(failure.Text);
        Finish(failure.Class.ToString(), reusable: false);
        _isInDoubt = failure.Class is ErrorClass.Ambiguous;
        if (RetryPlan.RepeatsAtElection(_method, _options) || (!_isInDoubt && _options.Repeat is not RepeatRule.Never))
        {
            _calls.Instruments.Repeated(_method);
            _ = RepeatAsNewCallAsync(left);
        }
        else
        {
            _source.SetException(failure);
        }
    }

    // After the abort, the transport may still call this object, so the next try needs another.
    private async Task RepeatAsNewCallAsync(TimeSpan left)
    {
        TResponse response;
        try
        {
            response = await _calls.UnaryAsync(_method, _request!, _options with { Deadline = left }, _cancellation)
                .ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            _source.SetException(failure is EtcdException failed ? OfAllTries(failed) : failure);
            return;
        }

        _source.SetResult(response);
    }

    private void TimeOut()
    {
        if (!TryEnd(out IEtcdCall? call))
        {
            return;
        }

        // Asked after the abort: until then another thread can still send the request.
        call?.Abort();
        bool mayHaveLeft = call is { MayHaveLeft: true };
        _retry?.Dispose();
        EtcdException failure = OfAllTries(_calls.Failures.DeadlinePassed(Facts(), mayHaveLeft, _lastFailure));
        if (call is not null)
        {
            // A member that does not answer is left for another one. The text of a call that was not sent lists the
            // failures of all endpoints, and would grow with each call if it became one of them.
            _calls.EndpointFailed(_endpoint!, mayHaveLeft ? failure.Text : "no connection within the deadline");
            _calls.Tokens.Unanswered(_token);
        }

        Finish(failure.Class.ToString(), reusable: false);
        _source.SetException(failure);
    }

    private void OnCancelled()
    {
        if (!TryEnd(out IEtcdCall? call))
        {
            return;
        }

        call?.Abort();
        _retry?.Dispose();
        Finish("Cancelled", reusable: false);
        // Always with the caller's token.
        _source.SetException(new OperationCanceledException(_cancellation));
    }

    private void Succeed(TResponse response)
    {
        if (!_options.IsProbe)
        {
            _calls.EndpointAnswered(_endpoint!);
        }

        if (!TryEnd(out _))
        {
            return;
        }

        if (response is IEtcdResponse { Header: { } header })
        {
            _calls.Store.Observe(header, IsLinearizable() ? _revisionAtStart : 0);
            _activity?.SetTag("revision", header.Revision);
        }

        Finish("OK", reusable: true);
        _source.SetResult(response);
    }

    private void OnFailure(in CallEnd end)
    {
        EtcdException failure = CallFailures.Of(Facts(), end);
        if (CallFailures.MovesOn(failure, end.Failure))
        {
            _calls.EndpointFailed(_endpoint!, failure.Text);
        }
        else if (!_options.IsProbe)
        {
            _calls.EndpointAnswered(_endpoint!);
        }

        if (failure.Status is GrpcStatusCode.DeadlineExceeded)
        {
            _calls.Tokens.Unanswered(_token);
        }

        if (!_renewedToken && _options.Token is null && _calls.Tokens.IsRefusal(_method, failure, _token))
        {
            _renewedToken = true;
            string? refused = _token;
            lock (_gate)
            {
                _call = null;
            }

            _ = TryAgainWithNewTokenAsync(refused);
            return;
        }

        TimeSpan? wait = _calls.IsClosed ? null : RetryPlan.Next(
            failure.Class, _options.Repeat, RetryPlan.IsRepeatable(_method), _tries, Left(), _calls.NextRandom());
        if (wait is { } pause)
        {
            _calls.Instruments.Repeated(_method);
            TryAgainAfter(pause, failure);
        }
        else
        {
            Fail(failure, reusable: true);
        }
    }

    // A try of its own: the one that was refused has ended.
    private Task TryAgainWithNewTokenAsync(string? refused)
    {
        lock (_gate)
        {
            if (_ended)
            {
                return Task.CompletedTask;
            }

            _tries++;
            _response = null;
            _unreadable = null;
        }

        return SendWithNewTokenAsync(refused);
    }

    private void TryAgainAfter(TimeSpan pause, EtcdException failure)
    {
        ITimer timer = _calls.Time.CreateTimer(
            static call => ((UnaryCall<TRequest, TResponse>)call!).TryOnce(),
            this,
            Timeout.InfiniteTimeSpan,
            Timeout.InfiniteTimeSpan);
        lock (_gate)
        {
            _retry?.Dispose();
            if (_ended)
            {
                timer.Dispose();
                return;
            }

            _call = null;
            _lastFailure = failure;
            _isInDoubt |= failure.Class is ErrorClass.Ambiguous;
            _retry = timer;
            timer.Change(pause, Timeout.InfiniteTimeSpan);
        }
    }

    private void Fail(EtcdException failure, bool reusable)
    {
        if (!TryEnd(out _))
        {
            return;
        }

        failure = OfAllTries(failure);
        if (failure.Class is ErrorClass.Ambiguous)
        {
            _calls.Instruments.Ambiguous(_method);
        }

        Finish(failure.Class.ToString(), reusable);
        _source.SetException(failure);
    }

    // That the last try did nothing says nothing about an earlier one whose answer was lost.
    private EtcdException OfAllTries(EtcdException last) =>
        _isInDoubt && last.Class is ErrorClass.Transient ? CallFailures.InDoubt(Facts(), last) : last;

    private bool TryEnd(out IEtcdCall? call)
    {
        lock (_gate)
        {
            call = _call;
            bool first = !_ended;
            _ended = true;
            return first;
        }
    }

    // What is left before the caller is told. A deadline or a cancellation that is on its way at this moment still
    // holds this object, so it is not used again then.
    private void Finish(string outcome, bool reusable)
    {
        bool unwatched = _deadline == Timeout.InfiniteTimeSpan || _calls.Wheel.Remove(this);
        bool unregistered = !_cancellation.CanBeCanceled || _registration.Unregister();
        _retry?.Dispose();
        _reusable = reusable && unwatched && unregistered;
        _calls.CallEnded();
        _calls.Instruments.CallEnded(_method, outcome, _calls.Time.GetElapsedTime(_startedAt));
        if (_activity is { } activity)
        {
            activity.SetTag("endpoint", _endpoint?.ToString());
            activity.SetStatus(outcome is "OK" ? ActivityStatusCode.Ok : ActivityStatusCode.Error, outcome);
            activity.Dispose();
        }
    }

    private CallEnd Unreadable() => new(
        GrpcStatusCode.Internal,
        _unreadable is null ? "the server answered without a message" : $"the answer cannot be read: {_unreadable}",
        SendState.MaybeSent,
        CallFailure.Lost);

    private CallFacts Facts() => new(
        _method,
        _endpoint,
        _calls.Time.GetElapsedTime(_startedAt),
        _tries,
        IsWrite: !RetryPlan.IsRead(_method),
        IsLocal());

    private bool IsLocal() => _request is RangeRequest { Serializable: true };

    private bool IsLinearizable() => _request switch
    {
        RangeRequest range => !range.Serializable,
        PutRequest or DeleteRangeRequest => true,
        // A transaction of serializable reads only is answered like one of them.
        TxnRequest txn => txn.Success.Concat(txn.Failure).Any(op => op.RequestRange is not { Serializable: true }),
        _ => false,
    };
}

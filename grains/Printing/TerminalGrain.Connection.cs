namespace Actors.Printing;

// Manages the terminal's connection and the rotation of its QR tokens.
internal sealed partial class TerminalGrain
{
    private const int MaxQrTokenGenerationAttempts = 16;

    /// <summary>
    /// Expired QR tokens are normally freed by a timer. Once the terminal holds this many QR tokens, the expired ones
    /// are freed immediately.
    /// </summary>
    private const int QrTokenCleanupThreshold = 50;

    /// <summary>
    /// The maximum number of unused claims per terminal. At this limit, a new claim invalidates the oldest.
    /// </summary>
    private const int MaxClaims = 30;

    /// <summary>
    /// How long a connection stays active without renewal. The lease runs out if, for example, the API process crashes.
    /// </summary>
    private static readonly TimeSpan s_connectionLeaseDuration = TimeSpan.FromSeconds(90);

    /// <summary>The interval at which jobs and commands are resent until the terminal confirms receipt.</summary>
    private static readonly TimeSpan s_redeliveryInterval = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long to wait before freeing expired QR tokens. When many terminals connect at once, the delay lets all of
    /// them get a QR token before any cleanup starts.
    /// </summary>
    private static readonly TimeSpan s_cleanupDelay = TimeSpan.FromSeconds(1);

    private TerminalConnection? _connection;
    private IGrainTimer? _rotationTimer;
    private IGrainTimer? _cleanupTimer;

    private bool IsConnected =>
        _connection is { } connection && time.GetUtcNow() - connection.RenewedAt < s_connectionLeaseDuration;

    private TimeSpan QrTokenDisplayDuration => TimeSpan.FromSeconds(_options.QrTokenTtl);

    private TimeSpan QrTokenGracePeriod => TimeSpan.FromSeconds(_options.QrTokenDelay);

    public async Task<ConnectOutcome> ConnectAsync(ConnectTerminal command, IPushObserver observer)
    {
        if (IsConnected && _connection!.Id != command.Connection)
        {
            if (!command.IsRepeated || _connection.CompetingConnectionId != command.Connection)
            {
                _connection.CompetingConnectionId = command.Connection;
                _connection.HasAnsweredPing = false;
                await _connection.Observer.OnPushAsync(new PingRequestPush());
                return new(ConnectStatus.Asked, Token: null);
            }

            if (_connection.HasAnsweredPing)
            {
                return new(ConnectStatus.Taken, Token: null);
            }

            LogReplaced(Id);
            await _connection.Observer.OnPushAsync(new ConnectionReplacedPush());
        }

        await CancelJobsAsync(job => !job.IsTaken && job.IsOverdueBadge(time.GetUtcNow()));
        var next = await WithNextQrTokenAsync(_state.Disconnect(time.GetUtcNow()));
        if (!command.Abilities.Reports)
        {
            // A print-api terminal may have taken over the API token of a kiosk, and would never correct its reports.
            next = next.WithoutPrinterReport();
        }

        await SaveStateAndPropagateAsync(next with { SeenAt = time.GetUtcNow() });
        SetConnection(command.Connection, observer, command.Abilities);
        await PushPendingItemsAsync();
        return new(ConnectStatus.Connected, GetDisplayedQrToken());
    }

    public async Task<bool> RenewConnectionAsync(RenewTerminalConnection command, IPushObserver observer)
    {
        if (IsConnected)
        {
            if (_connection!.Id != command.Connection)
            {
                return false;
            }

            _connection.RenewedAt = time.GetUtcNow();
        }
        else
        {
            // This activation does not know the connection: the grain was reactivated, or the lease ran out. Register
            // the connection again.
            SetConnection(command.Connection, observer, command.Abilities);
            if (GetDisplayedQrToken() is not { } token || token.ShownUntil <= time.GetUtcNow())
            {
                await RotateQrTokenAsync();
            }
        }

        if (time.GetUtcNow() - _connection!.ItemsSentAt >= s_redeliveryInterval)
        {
            await PushPendingItemsAsync();
        }

        return true;
    }

    public Task MarkPingAnsweredAsync(Guid connection)
    {
        if (_connection?.Id == connection)
        {
            _connection.HasAnsweredPing = true;
        }

        return Task.CompletedTask;
    }

    public async Task SetAbilitiesAsync(Guid connection, TerminalAbilities abilities)
    {
        if (_connection?.Id == connection)
        {
            _connection.Abilities = abilities;
            await PushPendingItemsAsync();
        }
    }

    public async Task DisconnectAsync(Guid connection)
    {
        if (_connection?.Id == connection)
        {
            _connection = null;
            StopTimers();
            var now = time.GetUtcNow();
            await SaveStateAndPropagateAsync(_state.Disconnect(now) with { SeenAt = now });
        }
    }

    public async Task<bool> ExchangeQrTokenForClaimAsync(string token, string claim, TimeSpan lifetime)
    {
        var now = time.GetUtcNow();
        var valid = _state.Tokens.RemoveAll(known => known.GoodUntil <= now);
        if (!valid.Any(known => known.Text == token && !known.IsClaim))
        {
            // If this call is a retry, the first attempt has already consumed the QR token and stored the claim.
            return valid.Any(known => known.Text == claim);
        }

        await GrainFactory.GetQrTokenGrain(claim).ReserveAsync(Id, now + lifetime);
        var oldest = valid.Where(known => known.IsClaim).ElementAtOrDefault(MaxClaims - 1);
        var others = _state.Tokens.Select(known => known.Text == token || known == oldest ? known.Invalidate() : known);
        var next = _state with { Tokens = [new StoredQrToken(claim, now, now + lifetime, IsClaim: true), .. others] };
        if (IsConnected)
        {
            next = await WithNextQrTokenAsync(next);
        }

        await SaveStateAndPropagateAsync(next);
        await PushQrTokenAsync();
        return true;
    }

    private QrToken? GetDisplayedQrToken() =>
        _state.Tokens is [.., var last] ? new QrToken(last.Text, last.ShownUntil) : null;

    private void SetConnection(Guid connection, IPushObserver observer, TerminalAbilities abilities)
    {
        _connection = new TerminalConnection(connection, observer)
        {
            Abilities = abilities,
            RenewedAt = time.GetUtcNow(),
        };
        StopTimers();
        _rotationTimer = this.RegisterGrainTimer(RotateQrTokenAsync, QrTokenDisplayDuration, QrTokenDisplayDuration);
        ScheduleQrTokenCleanup();
    }

    /// <summary>
    /// Starts the cleanup timer unless it is already running. Restarting it each time could postpone the cleanup
    /// forever on a busy terminal.
    /// </summary>
    private void ScheduleQrTokenCleanup() =>
        _cleanupTimer ??= this.RegisterGrainTimer(CleanUpQrTokensAsync, s_cleanupDelay, Timeout.InfiniteTimeSpan);

    private void StopTimers()
    {
        _rotationTimer?.Dispose();
        _cleanupTimer?.Dispose();
        _rotationTimer = null;
        _cleanupTimer = null;
    }

    private async Task RotateQrTokenAsync()
    {
        if (IsConnected)
        {
            await SaveStateAndPropagateAsync(
                await WithNextQrTokenAsync(_state with { SeenAt = _connection!.RenewedAt })
            );
            await PushQrTokenAsync();
        }
        else
        {
            StopTimers();
        }
    }

    /// <summary>
    /// Returns the state with a new QR token to display. The previous QR token stays valid for another
    /// <c>Print:QR_TOKEN_DELAY</c> seconds.
    /// </summary>
    private async Task<TerminalState> WithNextQrTokenAsync(TerminalState before)
    {
        if (before.Tokens.Length >= QrTokenCleanupThreshold)
        {
            before = await ReleaseExpiredQrTokensAsync(before);
        }

        var now = time.GetUtcNow();
        var shownUntil = now + QrTokenDisplayDuration;
        var validUntil = shownUntil + QrTokenGracePeriod;
        var spare = before.Spare;
        if (spare is null || spare.GoodUntil < validUntil)
        {
            spare = new StoredQrToken(await ReserveQrTokenAsync(validUntil), shownUntil, validUntil);
        }

        var graceEnd = now + QrTokenGracePeriod;
        var kept = before.Tokens.Select(token =>
            !token.IsClaim && token.GoodUntil > graceEnd ? token with { ShownUntil = now, GoodUntil = graceEnd } : token
        );
        if (before.Spare is { } old && old != spare)
        {
            kept = kept.Prepend(old.Invalidate());
        }

        if (_rotationTimer is not null)
        {
            _rotationTimer.Change(QrTokenDisplayDuration, QrTokenDisplayDuration);
            ScheduleQrTokenCleanup();
        }

        return before with
        {
            Tokens = [.. kept, new StoredQrToken(spare.Text, shownUntil, validUntil)],
            Spare = null,
        };
    }

    /// <summary>
    /// Frees used and expired QR tokens, and reserves the next QR token to display. Runs on a timer, so that no request
    /// waits for this work.
    /// </summary>
    private async Task CleanUpQrTokensAsync()
    {
        _cleanupTimer?.Dispose();
        _cleanupTimer = null;

        // Update only the in-memory state. After a crash, an expired QR token is freed again, or the spare QR token
        // expires unused. Both are harmless.
        _state = await ReleaseExpiredQrTokensAsync(_state);
        if (_state.Spare is null && IsConnected)
        {
            // The reservation must cover three periods: the wait while the current QR token is displayed, the new
            // token's own time on the screen, and its grace period.
            var until = time.GetUtcNow() + QrTokenDisplayDuration + QrTokenDisplayDuration + QrTokenGracePeriod;
            _state = _state with { Spare = new StoredQrToken(await ReserveQrTokenAsync(until), until, until) };
        }
    }

    /// <summary>Frees the expired QR tokens for reuse, and returns the state without them.</summary>
    private async Task<TerminalState> ReleaseExpiredQrTokensAsync(TerminalState before)
    {
        var now = time.GetUtcNow();
        var expired = before.Tokens.RemoveAll(token => token.GoodUntil > now);
        await Task.WhenAll(expired.Select(token => GrainFactory.GetQrTokenGrain(token.Text).ReleaseAsync(Id)));
        return before with { Tokens = before.Tokens.RemoveAll(expired.Contains) };
    }

    /// <summary>Generates a random QR token and reserves it for this terminal, retrying on a collision.</summary>
    private async Task<string> ReserveQrTokenAsync(DateTimeOffset until)
    {
        for (var attempt = 0; attempt < MaxQrTokenGenerationAttempts; attempt++)
        {
            var text = RandomNumberGenerator.GetString(_options.QrTokenSymbols, _options.QrTokenLength);
            if (
                _state.Spare?.Text != text
                && _state.Tokens.All(token => token.Text != text)
                && await GrainFactory.GetQrTokenGrain(text).ReserveAsync(Id, until)
            )
            {
                return text;
            }
        }

        throw new InvalidOperationException(
            $"No free QR token was found in {MaxQrTokenGenerationAttempts} attempts. Increase Print:QR_TOKEN_LENGTH."
        );
    }

    private async Task PushQrTokenAsync()
    {
        if (IsConnected && GetDisplayedQrToken() is { } token)
        {
            await _connection!.Observer.OnPushAsync(new QrTokenPush(token));
        }
    }

    private async Task PushPendingItemsAsync(QrToken? token = null)
    {
        await WithdrawExpiredFilesAsync();
        if (IsConnected && _state.Items.Any(NeedsDelivery))
        {
            _connection!.ItemsSentAt = time.GetUtcNow();
            await _connection.Observer.OnPushAsync(
                new PendingItemsPush(
                    [.. _state.Items.Where(NeedsDelivery).Select(item => item.WithoutFetchedFiles)],
                    token
                )
            );
        }
    }

    /// <remarks>
    /// A terminal drops a job if its page reloads, or if a crash loses the answer to its acknowledgement. A member can
    /// enter the PIN again, but a badge would be lost. It is therefore resent until the terminal reports its end. The
    /// terminal remembers the IDs of the badges that it has finished.
    /// </remarks>
    private bool NeedsDelivery(StoredQueueItem item) =>
        !item.IsTaken
        || (_connection!.Abilities.Reports && BadgeJob.IsBadge(item.Item) && !item.IsOverdueBadge(time.GetUtcNow()));

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Terminal {Terminal} did not respond on its old connection, which was replaced by a new one."
    )]
    private partial void LogReplaced(string terminal);
}

/// <summary>
/// A terminal's active connection. It is kept only in memory, and expires unless the API process renews it.
/// </summary>
internal sealed record TerminalConnection(Guid Id, IPushObserver Observer)
{
    public required TerminalAbilities Abilities { get; set; }

    public required DateTimeOffset RenewedAt { get; set; }

    /// <summary>When the pending jobs and commands were last sent to the terminal.</summary>
    public DateTimeOffset ItemsSentAt { get; set; }

    /// <summary>
    /// The ID of a newer connection, which replaces this one unless the terminal answers a ping here.
    /// </summary>
    public Guid? CompetingConnectionId { get; set; }

    /// <summary>Whether the terminal has answered the latest ping on this connection.</summary>
    public bool HasAnsweredPing { get; set; }
}

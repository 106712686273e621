namespace Actors.Printing;

/// <summary>The connection, and the code that it shows.</summary>
internal sealed partial class TerminalGrain
{
    private const int MaxDraws = 16;

    /// <summary>So many codes at most wait to be freed.</summary>
    private const int MaxTokens = 50;

    /// <summary>With more open claims than this the oldest ends.</summary>
    private const int MaxClaims = 30;

    /// <summary>A connection that was not renewed for so long is gone with its process.</summary>
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(90);

    /// <summary>What a terminal has not taken is offered to it again after so long.</summary>
    private static readonly TimeSpan BetweenOffers = TimeSpan.FromSeconds(30);

    /// <summary>Many terminals that come at once show their codes first.</summary>
    private static readonly TimeSpan BeforeTidying = TimeSpan.FromSeconds(1);

    private TerminalConnection? _connection;
    private IGrainTimer? _rotation;
    private IGrainTimer? _tidying;

    private bool IsConnected => _connection is { } connection && time.GetUtcNow() - connection.RenewedAt < Lease;

    private TimeSpan Shown => TimeSpan.FromSeconds(_options.QrTokenTtl);

    private TimeSpan GoodAfter => TimeSpan.FromSeconds(_options.QrTokenDelay);

    public async Task<ConnectOutcome> ConnectAsync(ConnectTerminal command, IPushObserver observer)
    {
        if (IsConnected && _connection!.Id != command.Connection)
        {
            if (!command.IsRepeated || _connection.Challenger != command.Connection)
            {
                (_connection.Challenger, _connection.IsSeen) = (command.Connection, false);
                await _connection.Observer.OnPushAsync(new ChallengePush());
                return new(ConnectStatus.Asked, Token: null);
            }

            if (_connection.IsSeen)
            {
                return new(ConnectStatus.Taken, Token: null);
            }

            LogReplaced(Id);
            await _connection.Observer.OnPushAsync(new ReplacedPush());
        }

        var next = await ShowNextAsync(_state.Lose(time.GetUtcNow()));
        await StoreAsync(next with { SeenAt = time.GetUtcNow() });
        Adopt(command.Connection, observer, command.Abilities);
        await PushItemsAsync();
        return new(ConnectStatus.Connected, OnScreen());
    }

    public async Task<bool> RenewAsync(RenewTerminal command, IPushObserver observer)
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
            // the grain has moved, or its silo is gone
            Adopt(command.Connection, observer, command.Abilities);
            if (OnScreen() is not { } token || token.ShownUntil <= time.GetUtcNow())
            {
                await RotateAsync();
            }
        }

        if (time.GetUtcNow() - _connection!.OfferedAt >= BetweenOffers)
        {
            await PushItemsAsync();
        }

        return true;
    }

    public Task MarkSeenAsync(Guid connection)
    {
        if (_connection?.Id == connection)
        {
            _connection.IsSeen = true;
        }

        return Task.CompletedTask;
    }

    public async Task HelloAsync(Guid connection, TerminalAbilities abilities)
    {
        if (_connection?.Id == connection)
        {
            _connection.Abilities = abilities;
            await PushItemsAsync();
        }
    }

    public async Task DisconnectAsync(Guid connection)
    {
        if (_connection?.Id == connection)
        {
            _connection = null;
            StopTimers();
            var now = time.GetUtcNow();
            await StoreAsync(_state.Lose(now) with { SeenAt = now });
        }
    }

    public async Task<bool> ClaimAsync(string token, string claim, TimeSpan lifetime)
    {
        var now = time.GetUtcNow();
        var good = _state.Tokens.RemoveAll(known => known.GoodUntil <= now);
        if (!good.Any(known => known.Text == token && !known.IsClaim))
        {
            return good.Any(known => known.Text == claim);
        }

        await GrainFactory.GetQrTokenGrain(claim).BindAsync(Id, now + lifetime);
        var oldest = good.Where(known => known.IsClaim).ElementAtOrDefault(MaxClaims - 1);
        var others = _state.Tokens.Select(known => known.Text == token || known == oldest ? known.Used() : known);
        var next = _state with { Tokens = [new StoredQrToken(claim, now, now + lifetime, IsClaim: true), .. others] };
        await StoreAsync(IsConnected ? await ShowNextAsync(next) : next);
        await PushTokenAsync();
        return true;
    }

    private QrToken? OnScreen() => _state.Tokens is [.., var last] ? new QrToken(last.Text, last.ShownUntil) : null;

    private void Adopt(Guid connection, IPushObserver observer, TerminalAbilities abilities)
    {
        _connection = new TerminalConnection(connection, observer)
        {
            Abilities = abilities,
            RenewedAt = time.GetUtcNow(),
        };
        StopTimers();
        _rotation = this.RegisterGrainTimer(RotateAsync, Shown, Shown);
        TidySoon();
    }

    /// <summary>Not later for each job that comes meanwhile: a terminal that prints without a pause would never be tidied.</summary>
    private void TidySoon() => _tidying ??= this.RegisterGrainTimer(TidyAsync, BeforeTidying, Timeout.InfiniteTimeSpan);

    private void StopTimers()
    {
        _rotation?.Dispose();
        _tidying?.Dispose();
        (_rotation, _tidying) = (null, null);
    }

    private async Task RotateAsync()
    {
        if (IsConnected)
        {
            await StoreAsync(await ShowNextAsync(_state with { SeenAt = _connection!.RenewedAt }));
            await PushTokenAsync();
        }
        else
        {
            StopTimers();
        }
    }

    /// <summary>The state with a new code on the screen; the one before it is good a little longer.</summary>
    private async Task<TerminalState> ShowNextAsync(TerminalState before)
    {
        if (before.Tokens.Length >= MaxTokens)
        {
            before = await FreeAsync(before);
        }

        var now = time.GetUtcNow();
        var shownUntil = now + Shown;
        var spare = before.Spare;
        if (spare is null || spare.GoodUntil < shownUntil + GoodAfter)
        {
            spare = new StoredQrToken(await DrawAsync(shownUntil + GoodAfter), shownUntil, shownUntil + GoodAfter);
        }

        var good = now + GoodAfter;
        var kept = before.Tokens.Select(token =>
            !token.IsClaim && token.GoodUntil > good ? token with { ShownUntil = now, GoodUntil = good } : token
        );
        if (before.Spare is { } old && old != spare)
        {
            kept = kept.Prepend(old.Used());
        }

        if (_rotation is not null)
        {
            _rotation.Change(Shown, Shown);
            TidySoon();
        }

        return before with
        {
            Tokens = [.. kept, new StoredQrToken(spare.Text, shownUntil, shownUntil + GoodAfter)],
            Spare = null,
        };
    }

    /// <summary>What nobody waits for: frees the codes that were used or have left the screen, and draws the one after the next.</summary>
    private async Task TidyAsync()
    {
        _tidying?.Dispose();
        _tidying = null;
        // stored with the next change: what is freed twice or drawn for nothing harms nobody
        _state = await FreeAsync(_state);
        if (_state.Spare is null && IsConnected)
        {
            // it is shown when this one leaves the screen, and good as long as any
            var until = time.GetUtcNow() + Shown + Shown + GoodAfter;
            _state = _state with { Spare = new StoredQrToken(await DrawAsync(until), until, until) };
        }
    }

    /// <summary>The state without the codes that are good no more; others may draw them.</summary>
    private async Task<TerminalState> FreeAsync(TerminalState before)
    {
        var now = time.GetUtcNow();
        var gone = before.Tokens.RemoveAll(token => token.GoodUntil > now);
        await Task.WhenAll(gone.Select(token => GrainFactory.GetQrTokenGrain(token.Text).ReleaseAsync(Id)));
        return before with { Tokens = before.Tokens.RemoveAll(gone.Contains) };
    }

    private async Task<string> DrawAsync(DateTimeOffset until)
    {
        for (var draw = 0; draw < MaxDraws; draw++)
        {
            var text = RandomNumberGenerator.GetString(_options.QrTokenSymbols, _options.QrTokenLength);
            if (
                _state.Spare?.Text != text
                && _state.Tokens.All(token => token.Text != text)
                && await GrainFactory.GetQrTokenGrain(text).BindAsync(Id, until)
            )
            {
                return text;
            }
        }

        throw new InvalidOperationException(
            $"Of {MaxDraws} QR tokens none was free: make them longer (Print:QR_TOKEN_LENGTH)."
        );
    }

    private async Task PushTokenAsync()
    {
        if (IsConnected && OnScreen() is { } token)
        {
            await _connection!.Observer.OnPushAsync(new TokenPush(token));
        }
    }

    private async Task PushItemsAsync(QrToken? token = null)
    {
        if (IsConnected && _state.Items.Any(item => !item.IsTaken))
        {
            _connection!.OfferedAt = time.GetUtcNow();
            await _connection.Observer.OnPushAsync(
                new ItemsPush([.. _state.Items.Where(item => !item.IsTaken).Select(item => item.Rest)], token)
            );
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Terminal {Terminal} did not answer on its old connection; a new one has its place."
    )]
    private partial void LogReplaced(string terminal);
}

/// <summary>The live connection of a terminal; it lives in memory, and its other end renews it.</summary>
internal sealed record TerminalConnection(Guid Id, IPushObserver Observer)
{
    public required TerminalAbilities Abilities { get; set; }

    public required DateTimeOffset RenewedAt { get; set; }

    public DateTimeOffset OfferedAt { get; set; }

    /// <summary>The connection that wants its place, and was told to ask again.</summary>
    public Guid? Challenger { get; set; }

    /// <summary>Whether the terminal answered on this one since then.</summary>
    public bool IsSeen { get; set; }
}

/// <inheritdoc cref="IQrTokenGrain"/>
internal sealed class QrTokenGrain(
    [PersistentState("qr-token")] IPersistentState<QrTokenState> state,
    TimeProvider time
) : Grain, IQrTokenGrain, IMayBeEmpty
{
    private QrTokenState? Live => state.RecordExists && state.State.Until > time.GetUtcNow() ? state.State : null;

    bool IMayBeEmpty.IsEmpty => !state.RecordExists;

    public async Task<bool> BindAsync(string terminal, DateTimeOffset until)
    {
        if (Live is { } present && present.Terminal != terminal)
        {
            return false;
        }

        await this.StoreAsync(state, new QrTokenState { Terminal = terminal, Until = until });
        // most codes are never scanned, and a thousand terminals have two thousand of them
        DeactivateOnIdle();
        return true;
    }

    public Task<string?> FindAsync() => Task.FromResult(Live?.Terminal);

    public async Task ReleaseAsync(string terminal)
    {
        if (state.RecordExists && state.State.Terminal == terminal)
        {
            await this.OrDeactivateAsync(state.ClearStateAsync);
        }

        DeactivateOnIdle();
    }
}

/// <summary>Who has the symbols of a QR token, as stored.</summary>
[GenerateSerializer, Alias("actors.printing.qr-token-state")]
internal sealed class QrTokenState
{
    [Id(0)]
    public string Terminal { get; set; } = "";

    [Id(1)]
    public DateTimeOffset Until { get; set; }
}

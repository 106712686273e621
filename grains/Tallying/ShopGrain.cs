namespace Actors.Tallying;

/// <inheritdoc cref="IShopGrain"/>
/// <remarks>
/// A timer works in short rounds, between which commands run. Every round can be repeated, and its cursors are stored
/// after its effects. A reminder activates the grain again after a crash.
/// </remarks>
[CampaignPlacement]
[GrainType("shop")]
internal sealed partial class ShopGrain(
    [PersistentState(ShopState.Name)] IPersistentState<ShopState> state,
    IShop shop,
    ShopPreviewer previewer,
    ShopOrderFeed feed,
    ShopScanSender sender,
    ShopTicketRemover remover,
    ShopTicketStore store,
    ShopPace pace,
    RestoreGate gate,
    ILogger<ShopGrain> logger
) : Grain, IShopGrain, IRemindable, IMayBeEmpty
{
    private const string ResumeReminder = "resume";
    private static readonly TimeSpan s_resumeInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_pausedInterval = TimeSpan.FromMinutes(15);

    private IGrainTimer? _timer;

    /// <summary>The doors that wait for the next round.</summary>
    private TaskCompletionSource<bool>? _waitingDoors;
    private Task<bool> _catchUp = Task.FromResult(false);

    private string Slug => this.GetId();

    private ShopState State => state.State;

    private ShopSubscription Subscription => State.Subscription ?? throw new ShopException(ShopFailure.NotConnected);

    bool IMayBeEmpty.IsEmpty => !state.RecordExists;

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        if ((State.Subscription ?? State.Removal) is not null)
        {
            Schedule(TimeSpan.Zero);
        }

        return Task.CompletedTask;
    }

    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        if (State.Subscription is { IsPaused: true } && await HasLateScansAsync())
        {
            await ResumeAsync(Subscription, CancellationToken.None);
        }
        else if (State.Subscription is not { IsPaused: false })
        {
            Schedule(TimeSpan.Zero);
        }
    }

    public async Task<ShopStatus> GetStatusAsync()
    {
        var current = State;
        var access = current.Access;
        var status = new ShopStatus(current.GetStage(), [], access?.Address, access?.Account, access?.DeviceName);
        if (current.Subscription is not { } subscription)
        {
            return status;
        }

        CheckIfStillPaused();
        var rules = await GetRulesAsync();
        return status with
        {
            Limitations = subscription.GetLimitations(current.GetAccess(), ShopPolicy.From(rules), rules),
            Event = subscription.Event,
            List = subscription.List,
            SyncedAt = subscription.SyncedAt,
            Failure = pace.Failure,
            RetryAt = subscription.IsPaused ? null : pace.RetryAt,
            OrdersRead = subscription.Load?.OrdersRead ?? 0,
            Orders = subscription.Load?.Orders ?? 0,
            ScanCursor = subscription.ScanCursor,
        };
    }

    public Task<ShopFailure?> ConnectAsync(string setUpCode) =>
        RunCommandAsync(async () =>
        {
            var codeHash = TextHash.ToHex(setUpCode.Trim());
            if (codeHash == State.CodeHash && pace.Failure != ShopFailure.Revoked)
            {
                return;
            }

            var former = State.Access;
            var access = await shop.ConnectAsync(setUpCode, CancellationToken.None);
            if (State.Subscription is not null && !State.HasAccountOf(access))
            {
                await TryRevokeAsync(access);
                throw new ShopException(ShopFailure.OtherAccount);
            }

            await this.StoreAsync(state, State.WithDevice(access, codeHash));
            pace.Reset();
            Schedule(TimeSpan.Zero);
            await TryRevokeAsync(former);
        });

    public Task<ShopAnswer<ShopEvent[]>> ListEventsAsync() =>
        AskAsync(() => shop.ListEventsAsync(State.GetAccess(), CancellationToken.None));

    public Task<ShopAnswer<ShopList[]>> ListCheckInListsAsync(string eventId) =>
        AskAsync(() => shop.ListCheckInListsAsync(State.GetAccess(), eventId, CancellationToken.None));

    public Task<ShopAnswer<ShopPreview>> PreviewAsync(ShopChoice choice) =>
        AskAsync(() => previewer.PreviewAsync(State.GetLink(Slug, choice), choice, CancellationToken.None));

    public Task<ShopFailure?> StartAsync(ShopChoice choice) =>
        RunCommandAsync(async () =>
        {
            if (State.Subscription?.Choice == choice)
            {
                return;
            }

            if ((State.Subscription ?? State.Removal) is not null)
            {
                throw new ShopException(ShopFailure.AlreadyStarted);
            }

            var (subscription, _) = await previewer.PrepareAsync(
                State.GetLink(Slug, choice),
                choice,
                CancellationToken.None
            );
            pace.Reset();
            await ResumeAsync(subscription, CancellationToken.None);
        });

    public Task<ShopFailure?> RefreshAsync(bool readsEverything) =>
        RunCommandAsync(() =>
            ResumeAsync(
                readsEverything ? Subscription with { Load = new(IsRequested: true) } : Subscription,
                CancellationToken.None
            )
        );

    public Task<bool> CatchUpAsync()
    {
        CheckIfStillPaused();
        if (_catchUp.IsCompleted)
        {
            if (State.Subscription is not { OrderCursor: not null, IsPaused: false } || !pace.TryCatchUp())
            {
                return Task.FromResult(false);
            }

            _waitingDoors = new(TaskCreationOptions.RunContinuationsAsynchronously);
            _catchUp = _waitingDoors.Task;
            Schedule(TimeSpan.Zero);
        }

        return WaitForCatchUpAsync();
    }

    public async Task DisconnectAsync(bool removesTickets, bool keepsDevice)
    {
        if (State.Access is not { } access)
        {
            return;
        }

        await RemindAsync(s_resumeInterval, CancellationToken.None);
        var next = State with
        {
            Subscription = null,
            Removal = State.Removal ?? (removesTickets ? State.Subscription : null),
        };
        await this.StoreAsync(state, keepsDevice ? next : next with { Access = null, CodeHash = null });
        pace.Reset();
        Schedule(TimeSpan.Zero);
        await store.UnsubscribeAsync(Slug, CancellationToken.None);
        await TryRevokeAsync(keepsDevice ? null : access);
    }

    public async Task ClearAsync()
    {
        if (state.RecordExists)
        {
            await TryRevokeAsync(State.Access);
            await this.ClearIfStoredAsync(state);
            state.State = new();
            await StopAsync(CancellationToken.None);
        }
    }

    private static async Task<ShopAnswer<T>> AskAsync<T>(Func<Task<T>> read)
        where T : class
    {
        try
        {
            return new(await read());
        }
        catch (ShopException exception)
        {
            return new(Value: null, exception.Failure);
        }
    }

    private async Task<ShopFailure?> RunCommandAsync(Func<Task> command)
    {
        if (await FindLifecycleAsync() is not { Stage: CampaignStage.Open })
        {
            return ShopFailure.CampaignClosed;
        }

        try
        {
            await command();
            return null;
        }
        catch (ShopException exception)
        {
            return exception.Failure;
        }
    }

    /// <summary>A deactivation waits for this call but runs no more rounds, so the wait needs a limit.</summary>
    private async Task<bool> WaitForCatchUpAsync()
    {
        try
        {
            return await _catchUp.WaitAsync(ShopPace.PollInterval / 2, TimeProvider.System);
        }
        catch (TimeoutException)
        {
            return false;
        }
    }

    private void CheckIfStillPaused()
    {
        if (State.Subscription is { IsPaused: true })
        {
            Schedule(TimeSpan.Zero);
        }
    }

    private void Schedule(TimeSpan wait)
    {
        var stopped = new GrainTimerCreationOptions(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan)
        {
            KeepAlive = true,
        };
        _timer ??= this.RegisterGrainTimer(RunRoundAsync, stopped);
        _timer.Change(wait > pace.ImposedWait ? wait : pace.ImposedWait, Timeout.InfiniteTimeSpan);
    }

    private async Task RunRoundAsync(CancellationToken cancellationToken)
    {
        // An event's erasure activates this grain, which must not send scans before that is done.
        if (!gate.IsOpen)
        {
            Schedule(TimeSpan.FromSeconds(1));
            return;
        }

        // A pass that has already begun may lack the ticket that a door is waiting for.
        var isMidPass = feed.HasMoreChanges && State.Subscription is not null;
        var doors = isMidPass ? null : Interlocked.Exchange(ref _waitingDoors, null);
        try
        {
            await AdvanceAsync(doors, cancellationToken);
        }
        catch (Exception exception)
            when (exception is not OutOfMemoryException && !cancellationToken.IsCancellationRequested)
        {
            Fail(exception);
        }
        finally
        {
            doors?.TrySetResult(false);
        }
    }

    private async Task AdvanceAsync(TaskCompletionSource<bool>? doors, CancellationToken cancellationToken)
    {
        if (State.Removal is { } removal)
        {
            if (await remover.RemoveBatchAsync(Slug, removal, cancellationToken))
            {
                await this.StoreAsync(state, State with { Removal = null });
            }

            Schedule(TimeSpan.Zero);
        }
        else if (State.Subscription is null)
        {
            await StopAsync(cancellationToken);
        }
        else if (!Subscription.IsPaused)
        {
            if (await SynchroniseAsync(doors, cancellationToken) && await IsOverAsync())
            {
                await SaveAsync(Subscription with { IsPaused = true });
                await RemindAsync(s_pausedInterval, cancellationToken);
            }
        }
        else if (!await IsOverAsync())
        {
            await ResumeAsync(Subscription, cancellationToken);
        }
    }

    /// <summary>Exchanges one batch in each direction, and schedules the next round.</summary>
    /// <returns>False if there is work that should be finished even if the event is over.</returns>
    private async Task<bool> SynchroniseAsync(TaskCompletionSource<bool>? doors, CancellationToken cancellationToken)
    {
        try
        {
            var link = State.GetLink(Slug, Subscription.Choice);
            if (Subscription.OrderCursor is not null)
            {
                var isUrgent = doors is not null;
                await SaveAsync(await feed.ReadChangesAsync(link, Subscription, isUrgent, cancellationToken));
                doors?.TrySetResult(true);
            }

            if (Subscription.Load is not null)
            {
                await SaveAsync(await feed.LoadAsync(link, Subscription, cancellationToken));
            }

            var isBehind = Subscription.OrderCursor is null || feed.HasMoreChanges;
            var isBusy = isBehind || await SendScansAsync(link, cancellationToken) || Subscription.Load is not null;
            var interval = isBusy ? ShopPace.BusyInterval : ShopPace.PollInterval;
            pace.Reset();
            Schedule(isBehind || _waitingDoors is not null ? TimeSpan.Zero : interval);
            return !isBusy;
        }
        catch (ShopException exception)
        {
            var isRepeated = pace.Failure is not null;
            Fail(exception);
            return isRepeated && exception.Failure != ShopFailure.RateLimited;
        }
    }

    /// <returns>Whether more scans are waiting.</returns>
    private async Task<bool> SendScansAsync(ShopLink link, CancellationToken cancellationToken)
    {
        var progress = await sender.SendAsync(link, Subscription.ScanCursor, cancellationToken);
        await SaveAsync(Subscription with { ScanCursor = progress.Cursor });
        return progress.HasMore;
    }

    /// <summary>A phone can upload its scans days after the event, and staff can still undo one.</summary>
    private async Task<bool> HasLateScansAsync() =>
        pace.Failure != ShopFailure.Revoked
        && await FindLifecycleAsync() is { Stage: CampaignStage.Open, IsArchived: false }
        && await sender.HasWorkAsync(
            State.GetLink(Slug, Subscription.Choice),
            Subscription.ScanCursor,
            CancellationToken.None
        );

    private void Fail(Exception exception)
    {
        var ofShop = exception as ShopException;
        var failure = ofShop?.Failure ?? ShopFailure.Interrupted;
        if (failure != pace.Failure)
        {
            LogFailed(exception, Slug, failure);
        }

        _waitingDoors?.TrySetResult(false);
        Schedule(pace.Fail(failure, ofShop?.RetryAfter));
    }

    private Task SaveAsync(ShopSubscription next)
    {
        var mustBeStored = next.MustBeStoredAfter(Subscription);
        state.State = State with { Subscription = next };
        return mustBeStored ? this.StoreAsync(state, State) : Task.CompletedTask;
    }

    private async Task ResumeAsync(ShopSubscription subscription, CancellationToken cancellationToken)
    {
        // Register the reminder first. After a crash, it either continues the work or removes the row.
        await RemindAsync(s_resumeInterval, cancellationToken);
        await store.SubscribeAsync(Slug, subscription.Source, cancellationToken);
        await this.StoreAsync(state, State with { Subscription = subscription with { IsPaused = false } });
        feed.ForgetCatalogue();
        Schedule(TimeSpan.Zero);
    }

    private async Task StopAsync(CancellationToken cancellationToken)
    {
        if (await this.GetReminder(ResumeReminder, cancellationToken) is { } reminder)
        {
            await store.UnsubscribeAsync(Slug, cancellationToken);
            await this.UnregisterReminder(reminder, cancellationToken);
        }
    }

    private async Task RemindAsync(TimeSpan interval, CancellationToken cancellationToken) =>
        await this.RegisterOrUpdateReminder(ResumeReminder, interval, interval, cancellationToken);

    private async Task TryRevokeAsync(ShopAccess? access)
    {
        try
        {
            if (access is not null)
            {
                await shop.RevokeAsync(access, CancellationToken.None);
            }
        }
        catch (ShopException exception)
        {
            LogNotRevoked(Slug, exception.Failure);
        }
    }

    private async Task<bool> IsOverAsync() =>
        await FindLifecycleAsync() is not { Stage: CampaignStage.Open, IsArchived: false }
        || pace.IsOver((await GetRulesAsync()).Event);

    private async Task<CampaignLifecycle?> FindLifecycleAsync() =>
        (await GrainFactory.GetCampaignGrain(Slug).GetAsync())?.Lifecycle;

    private async Task<EntryRules> GetRulesAsync() =>
        (await GrainFactory.GetEntryRulesGrain(Slug).GetAsync()).GetCurrent();

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Campaign {Campaign} failed to synchronise with its shop: {Failure}. It will try again."
    )]
    private partial void LogFailed(Exception exception, string campaign, ShopFailure failure);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The former device of campaign {Campaign} could not be revoked in its shop: {Failure}."
    )]
    private partial void LogNotRevoked(string campaign, ShopFailure failure);
}

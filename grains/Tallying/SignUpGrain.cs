using Orleans.Concurrency;

namespace Actors.Tallying;

/// <inheritdoc cref="ISignUpGrain"/>
/// <remarks>
/// The grain is reentrant, so that tickets and emails delay no other sign-up. <see cref="PlaceTransactions"/> puts the
/// decisions in order. A reminder runs only while sign-ups are unfinished. See ADR 95.
/// </remarks>
[Reentrant]
[CampaignPlacement]
[GrainType("signup")]
internal sealed partial class SignUpGrain(
    PlaceStore store,
    SignUpStore signUps,
    EventSessionStore sessionStore,
    SignUpFollowUps followUps,
    SignUpTickets tickets,
    CertificateSecrets secrets,
    EntryRulesCache rules,
    TimeProvider time,
    ILogger<SignUpGrain> logger
) : Grain, ISignUpGrain, IRemindable
{
    private const string Reminder = "refresh";
    private const int FollowUpsPerCall = 50;
    private const int FollowUpsPerTick = 1_000;
    private static readonly TimeSpan s_interval = TimeSpan.FromMinutes(1);

    private PlaceTransactions _places = null!;
    private TicketAddressFilter _addresses = null!;
    private bool _hasReminder;

    private string Slug => this.GetId();

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _places = new(Slug, store, rules, time, UpdateReminderAsync);
        _addresses = new(Slug, store);
        return Task.CompletedTask;
    }

    public async Task<SaveSignUpStatus> SaveSettingsAsync(SignUpSettings settings, string site)
    {
        if (!SignUpRules.IsValid(settings))
        {
            return SaveSignUpStatus.Invalid;
        }

        if (await secrets.FindAsync(Slug) is null || (await rules.GetAsync(Slug)).IsClosed)
        {
            return SaveSignUpStatus.CampaignClosed;
        }

        await _places.ApplyAsync(ledger => ledger.Configure(settings, site));
        await CatchUpAsync(FollowUpsPerCall);
        return SaveSignUpStatus.Saved;
    }

    public Task FollowMoveAsync(SignUpTimes times) => _places.ApplyAsync(ledger => ledger.FollowMove(times));

    public Task<SignUpPlaces> PreviewAsync(SignUpSettings settings) => _places.PreviewAsync(settings);

    public async Task<SignUpPlaces> GetPlacesAsync() =>
        _places.RecentPlaces ?? await _places.DecideAsync(ledger => ledger.GetPlaces());

    public async Task<ImmutableDictionary<Guid, SignUpPlaces>> GetSessionPlacesAsync(ImmutableArray<Guid> sessions)
    {
        var found = await sessionStore.FindManyAsync(Slug, sessions.Cast<Guid?>(), CancellationToken.None);
        var counts = await sessionStore.CountTicketsAsync(found.Values, CancellationToken.None);
        var phase = (await GetPlacesAsync()).Phase;
        return found.Values.ToImmutableDictionary(session => session.Id, Count);

        SignUpPlaces Count(EventSession session)
        {
            var taken = counts.GetValueOrDefault(session.Id);
            var free = taken > session.Places ? 0 : session.Places - taken;
            return new(phase, new(Type: null, session.Places, taken, Held: 0, Offered: 0, Waiting: 0, free), []);
        }
    }

    public Task CloseAsync(Guid? session) => _places.ApplyAsync(ledger => ledger.Close(session));

    public async Task<ConfirmSignUpStatus> GivePlaceAsync(Guid signUp)
    {
        var status = await _places.DecideAsync(ledger => ledger.GivePlace(signUp));
        return await FollowUpAsync(signUp) >= SignUpState.Issuing ? ConfirmSignUpStatus.Booked : status;
    }

    public async Task<SignUpPlaces> RefreshAsync()
    {
        await CatchUpAsync(FollowUpsPerCall);
        return await GetPlacesAsync();
    }

    public async Task<SubmitSignUpStatus> SubmitAsync(SubmitSignUp command)
    {
        if (await secrets.FindAsync(Slug) is not { } secret)
        {
            return SubmitSignUpStatus.Closed;
        }

        var status = await _places.DecideAsync(ledger => ledger.Submit(command, secret));
        if (status == SubmitSignUpStatus.Accepted)
        {
            await followUps.AnswerFormAsync(Slug, command.Id, secret, CancellationToken.None);
        }

        return status;
    }

    public async Task<ConfirmSignUpStatus> ConfirmAsync(Guid id)
    {
        var hasTicket = await tickets.HasOtherTicketAsync(Slug, id, _addresses, CancellationToken.None);
        var status = await _places.DecideAsync(ledger => ledger.Confirm(id, hasTicket));

        // The row has the last word, because the ledger does not load old bookings.
        return await FollowUpAsync(id) switch
        {
            null => ConfirmSignUpStatus.Expired,
            >= SignUpState.Issuing => ConfirmSignUpStatus.Booked,
            _ => status,
        };
    }

    public async Task<bool> WithdrawAsync(Guid id)
    {
        await _places.ApplyAsync(ledger => ledger.Withdraw(id));
        await CatchUpAsync(FollowUpsPerCall);
        return await signUps.FindAsync(Slug, id, CancellationToken.None) is null;
    }

    public async Task<CancelTicketStatus> CancelTicketAsync(Guid certificate)
    {
        var status = await tickets.CancelAsync(Slug, certificate, CancellationToken.None);
        if (status == CancelTicketStatus.Cancelled)
        {
            await CatchUpAsync(FollowUpsPerCall);
        }

        return status;
    }

    public Task ResendTicketsAsync(string email, string? language) =>
        followUps.ResendTicketsAsync(Slug, email, language, CancellationToken.None);

    public Task ReceiveReminder(string reminderName, TickStatus status)
    {
        _hasReminder = true;
        return CatchUpAsync(FollowUpsPerTick);
    }

    /// <summary>Applies what is due, and creates missing tickets and emails. The reminder retries failures.</summary>
    private async Task CatchUpAsync(int limit)
    {
        var due = await _places.DecideAsync(ledger =>
            ledger
                .Claims.Where(claim => claim.IsMailDue || claim.State == SignUpState.Issuing)
                .Shuffle()
                .Take(limit)
                .ToList()
        );
        try
        {
            await FanOut.RunAndCountAsync(
                due,
                FanOut.DefaultLimit,
                async claim => await FollowUpAsync(claim.Id) is not null,
                CancellationToken.None
            );
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogInterrupted(exception, Slug);
        }
    }

    private async Task<SignUpState?> FollowUpAsync(Guid id)
    {
        var state = await followUps.RunAsync(Slug, id, CancellationToken.None);
        if (state is SignUpState.Waiting or SignUpState.Offered or SignUpState.Issuing)
        {
            await _places.ApplyAsync(ledger => ledger.Complete(id, state.Value));
        }

        return state;
    }

    /// <summary>The reminder is registered before work is stored, and removed only after its end is stored.</summary>
    private async Task UpdateReminderAsync(PlaceLedger ledger)
    {
        if (!_hasReminder && ledger.NeedsReminder)
        {
            await this.RegisterOrUpdateReminder(Reminder, s_interval, s_interval);
            _hasReminder = true;
        }
        else if (_hasReminder && ledger.Changes.IsEmpty && !ledger.NeedsReminder)
        {
            if (await this.GetReminder(Reminder) is { } reminder)
            {
                await this.WriteOrDeactivateAsync(() => this.UnregisterReminder(reminder));
            }

            _hasReminder = false;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Some sign-ups of campaign {Campaign} lack their tickets or email. They are retried within a minute."
    )]
    private partial void LogInterrupted(Exception exception, string campaign);
}

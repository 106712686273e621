using Orleans.Concurrency;

namespace Actors.Tallying;

/// <inheritdoc cref="ISignUpGrain"/>
/// <remarks>
/// The grain is reentrant, so that tickets and emails delay no other sign-up. <see cref="PlaceTransactions"/> puts the
/// decisions in order. A reminder runs only while sign-ups are unfinished.
/// </remarks>
[Reentrant]
[CampaignPlacement]
[GrainType("signup")]
internal sealed partial class SignUpGrain(
    PlaceStore store,
    SignUpStore signUps,
    SignUpAnswerStore answerStore,
    SignUpAnswerPublisher answerPublisher,
    TicketStore ticketStore,
    SignUpFollowUps followUps,
    SignUpTickets tickets,
    DateChanges dateChanges,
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
    private bool _hasReminder;
    private int _runningAnswerWrites;

    private string Slug => this.GetId();

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _places = new(Slug, store, rules, time, UpdateReminderAsync);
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

        await _places.ApplyAsync(PlaceScope.None, ledger => ledger.Configure(settings, site));
        await CatchUpAsync(PlaceScope.Everything, FollowUpsPerCall);
        return SaveSignUpStatus.Saved;
    }

    public Task FollowMoveAsync(SignUpTimes times) =>
        _places.ApplyAsync(PlaceScope.None, ledger => ledger.FollowMove(times));

    public async Task<SignUpPlaces> PreviewAsync(SignUpSettings settings)
    {
        var ledger = await _places.PreviewAsync(PlaceScope.Everything, stored => stored with { Setup = new(settings) });
        return ledger.GetPlaces();
    }

    public async Task<ImmutableDictionary<Guid, SignUpPlaces>> PreviewResizeAsync(
        ImmutableArray<Guid> sessions,
        int? places
    )
    {
        var scope = PlaceScope.Everything with { Sessions = sessions };
        var ledger = await _places.PreviewAsync(scope, stored =>
            stored with
            {
                Sessions = [.. stored.Sessions.Select(Resize)],
            }
        );
        return ledger.GetPlaces(sessions);

        EventSession Resize(EventSession session) =>
            sessions.Contains(session.Id) ? session with { Places = places } : session;
    }

    public async Task<SignUpPlaces> GetPlacesAsync() =>
        _places.RecentPlaces ?? await _places.DecideAsync(PlaceScope.None, ledger => ledger.GetPlaces());

    public Task<ImmutableDictionary<Guid, SignUpPlaces>> GetSessionPlacesAsync(ImmutableArray<Guid> sessions) =>
        _places.DecideAsync(new() { Sessions = sessions }, ledger => ledger.GetPlaces(sessions));

    public Task CloseAsync(Guid? session) => _places.ApplyAsync(PlaceScope.None, ledger => ledger.Close(session));

    public Task<ConfirmSignUpStatus> GivePlaceAsync(Guid signUp) =>
        BookAsync(signUp, ledger => ledger.GivePlace(signUp));

    public async Task<SignUpPlaces> RefreshAsync()
    {
        await CatchUpAsync(PlaceScope.Everything, FollowUpsPerCall);
        return await GetPlacesAsync();
    }

    public async Task<SubmitSignUpStatus> SubmitAsync(SubmitSignUp command)
    {
        if (await secrets.FindAsync(Slug) is not { } secret)
        {
            return SubmitSignUpStatus.Closed;
        }

        var scope = new PlaceScope { Sessions = command.Sessions };
        var (status, waitingOnly) = await _places.DecideAsync(scope, ledger =>
            (ledger.Submit(command, secret), ledger.ListWaitingOnly(command.Id))
        );
        if (status != SubmitSignUpStatus.Accepted)
        {
            return status;
        }

        var form = await signUps.ListFormAsync(Slug, command.Id, CancellationToken.None);
        if (form.Any(signUp => signUp.State == SignUpState.Booked))
        {
            // The ledger does not load old bookings, so it may have made a hold that the store has ignored.
            await CatchUpAsync(PlaceScope.Everything, FollowUpsPerCall);
        }

        if (!command.IsFromOwner)
        {
            await followUps.AskToConfirmAsync(form, waitingOnly, CancellationToken.None);
        }

        return status;
    }

    public Task<ImmutableArray<SignUpOutlook>> ReviewAsync(Guid id) =>
        _places.DecideAsync(PlaceScope.ForSignUp(id), ledger => ledger.Review(id));

    public Task<ImmutableArray<Guid>> ListWaitingOnlyAsync(Guid form) =>
        _places.DecideAsync(PlaceScope.ForSignUp(form), ledger => ledger.ListWaitingOnly(form).ToImmutableArray());

    public async Task<bool> ChangeAnswersAsync(Guid id, ImmutableArray<string> answers, ImmutableArray<int> disclosed)
    {
        var settings = await _places.DecideAsync(PlaceScope.None, ledger => ledger.Setup.Settings);
        var signUp = await signUps.FindAsync(Slug, id, CancellationToken.None);
        if (signUp is null || !SignUpAnswers.AreValid(settings, answers))
        {
            return false;
        }

        var pairs = SignUpAnswers.ToPairs(settings, answers);
        var changed = SignUpAnswers.Change(signUp, pairs, SignUpAnswers.ListQuestions(settings, disclosed));
        await WriteAnswersAsync(() => answerStore.SaveAsync(changed, CancellationToken.None));
        return true;
    }

    public Task DiscloseAnswersAsync(string question) =>
        WriteAnswersAsync(() => answerStore.DiscloseAsync(Slug, question, CancellationToken.None));

    public Task<ConfirmSignUpStatus> ConfirmAsync(Guid id) => BookAsync(id, ledger => ledger.Confirm(id));

    public async Task<bool> WithdrawAsync(Guid id)
    {
        await _places.ApplyAsync(PlaceScope.ForSignUp(id), ledger => ledger.Withdraw(id));
        await CatchUpAsync(PlaceScope.None, FollowUpsPerCall);
        return await signUps.FindAsync(Slug, id, CancellationToken.None) is null;
    }

    public async Task<CancelTicketStatus> CancelTicketAsync(Guid certificate)
    {
        if (await ticketStore.FindAsync(Slug, certificate, CancellationToken.None) is not { } ticket)
        {
            return CancelTicketStatus.NotCancellable;
        }

        var status = await tickets.CancelAsync(Slug, ticket, CancellationToken.None);
        if (status == CancelTicketStatus.Cancelled)
        {
            await CatchUpAsync(PlaceScope.ForSession(ticket.SessionId), FollowUpsPerCall);
        }

        return status;
    }

    public async Task<ChangeDateStatus> ChangeDateAsync(ChangeDate command)
    {
        if (
            command.Certificates.Length is 0 or > SignUpLimits.MaxUpcomingPlaces
            || await secrets.FindAsync(Slug) is not { } secret
            || await signUps.FindAsync(Slug, command.SignUp, CancellationToken.None) is not { } owner
            || await dateChanges.ListUnmovedAsync(Slug, command) is not { } party
        )
        {
            return ChangeDateStatus.NotChangeable;
        }

        // Ask first, so that trying full sessions does not use up the day's changes.
        var scope = DateChangeLedger.GetScope(command, owner, secret);
        if (await _places.DecideAsync(scope, ledger => Open(ledger).FindRefusal()) is { } obstacle)
        {
            return obstacle;
        }

        if (!await dateChanges.TryCountAsync(party, CancellationToken.None))
        {
            return ChangeDateStatus.TooMany;
        }

        var (refusal, claims) = await _places.DecideAsync(scope, ledger => Open(ledger).Apply());
        if (refusal is not null)
        {
            return refusal.Value;
        }

        foreach (var change in claims.GroupBy(claim => claim.GetForm()))
        {
            await FollowUpAsync([.. change]);
        }

        await CatchUpAsync(scope, FollowUpsPerCall);
        return await dateChanges.ListUnmovedAsync(Slug, command) is []
            ? ChangeDateStatus.Changed
            : ChangeDateStatus.NotChangeable;

        DateChangeLedger Open(PlaceLedger ledger) => new(ledger, command, owner, secret);
    }

    public Task ResendTicketsAsync(string email, string? language) =>
        followUps.ResendTicketsAsync(Slug, email, language, CancellationToken.None);

    public Task SendNewLinkAsync(Guid replacement) =>
        followUps.SendNewLinkAsync(Slug, replacement, CancellationToken.None);

    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        _hasReminder = true;
        await CatchUpAsync(PlaceScope.Everything, FollowUpsPerTick);
        await PublishAnswersAsync(FollowUpsPerTick);
    }

    /// <summary>Runs a write once the reminder exists, which then publishes whatever this call leaves.</summary>
    private async Task WriteAnswersAsync(Func<Task> write)
    {
        _runningAnswerWrites++;
        try
        {
            await _places.ApplyAsync(PlaceScope.None, _ => { });
            await write();
        }
        finally
        {
            _runningAnswerWrites--;
        }

        await PublishAnswersAsync(FollowUpsPerCall);
    }

    private async Task<bool> HasUnpublishedAnswersAsync() =>
        await answerStore.ListUnpublishedAsync(Slug, limit: 1, CancellationToken.None) is not [];

    private async Task PublishAnswersAsync(int limit)
    {
        try
        {
            await answerPublisher.PublishAsync(Slug, limit, CancellationToken.None);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogAnswersUnpublished(exception, Slug);
        }
    }

    /// <summary>Runs a command that can book a sign-up, and creates the tickets and emails of its form.</summary>
    private async Task<ConfirmSignUpStatus> BookAsync(Guid id, Func<PlaceLedger, ConfirmSignUpStatus> command)
    {
        var (status, claims) = await _places.DecideAsync(PlaceScope.ForSignUp(id), ledger =>
            (command(ledger), ledger.Book.ListForm(id))
        );
        var due = claims.FindAll(claim => claim.NeedsFollowUp());
        if (due.Count > 0 && !await FollowUpAsync(due))
        {
            return ConfirmSignUpStatus.Closed;
        }

        // The row has the last word, because the ledger does not load old bookings.
        var wasBooked =
            status == ConfirmSignUpStatus.Expired
            && await signUps.FindAsync(Slug, id, CancellationToken.None) is { State: >= SignUpState.Issuing };
        return wasBooked ? ConfirmSignUpStatus.Booked : status;
    }

    /// <summary>Applies what is due, and creates missing tickets and emails. The reminder retries failures.</summary>
    private async Task CatchUpAsync(PlaceScope scope, int limit)
    {
        var due = await _places.DecideAsync(scope, ledger =>
            ledger.Claims.Where(claim => claim.NeedsFollowUp()).ToList()
        );
        var forms = due.GroupBy(claim => claim.GetForm()).Shuffle().Take(limit).ToList();
        try
        {
            await FanOut.RunAndCountAsync(
                forms,
                FanOut.DefaultLimit,
                form => FollowUpAsync([.. form]),
                CancellationToken.None
            );
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogInterrupted(exception, Slug);
        }
    }

    /// <summary>Follows up claims of one form. Returns false if all were deleted or called off meanwhile.</summary>
    private async Task<bool> FollowUpAsync(List<PlaceClaim> due)
    {
        var form = await signUps.ListFormAsync(Slug, due[0].GetForm(), CancellationToken.None);
        var stored = form.IntersectBy(due.Select(claim => claim.Id), signUp => signUp.Id).ToList();
        List<SignUp> calledOff = [];
        if (due[0].FormerSessionId is null)
        {
            calledOff = await followUps.RunAsync(stored, CancellationToken.None);
        }
        else if (stored.Count > 0)
        {
            await dateChanges.CompleteAsync(stored[0], due, CancellationToken.None);
        }

        if (stored.TrueForAll(signUp => signUp.State == SignUpState.Waiting))
        {
            // This saves a write for most people in a rush. If it is lost, the mail queue ignores the repeat.
            _places.Defer(Complete);
        }
        else
        {
            await _places.ApplyAsync(PlaceScope.None, Complete);
        }

        return calledOff.Count < stored.Count;

        void Complete(PlaceLedger ledger)
        {
            calledOff.ForEach(signUp => ledger.Abandon(signUp.Id));
            stored.ForEach(signUp => ledger.Complete(signUp.Id, signUp.State));
        }
    }

    /// <summary>The reminder is registered before work is stored, and removed only after its end is stored.</summary>
    private async Task UpdateReminderAsync(PlaceLedger ledger)
    {
        var hasWork = ledger.NeedsReminder || _runningAnswerWrites > 0;
        if (!_hasReminder && hasWork)
        {
            await this.RegisterOrUpdateReminder(Reminder, s_interval, s_interval);
            _hasReminder = true;
        }
        else if (_hasReminder && ledger.Changes.IsEmpty && !hasWork && !await HasUnpublishedAnswersAsync())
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

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Scanners lack changed answers of campaign {Campaign}. They are retried within a minute."
    )]
    private partial void LogAnswersUnpublished(Exception exception, string campaign);
}

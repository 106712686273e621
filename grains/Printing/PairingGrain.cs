namespace Actors.Printing;

/// <inheritdoc cref="IPairingGrain"/>
internal sealed class PairingGrain([PersistentState("pairing")] IPersistentState<PairedKiosk> state, TimeProvider time)
    : Grain,
        IPairingGrain,
        IRemindable,
        IMayBeEmpty
{
    private const string Expiry = "expiry";
    private static readonly TimeSpan ExpiryRetry = TimeSpan.FromHours(1);

    private PairedKiosk? Live => state.RecordExists && state.State.Until > time.GetUtcNow() ? state.State : null;

    bool IMayBeEmpty.IsEmpty => !state.RecordExists;

    public async Task<bool> OpenAsync(string kiosk, DateTimeOffset until)
    {
        if (Live is { } present && present.Kiosk != kiosk)
        {
            return false;
        }

        // first what ends it: nobody may come for it
        await this.RegisterOrUpdateReminder(Expiry, until - time.GetUtcNow(), ExpiryRetry);
        await this.StoreAsync(state, new PairedKiosk { Kiosk = kiosk, Until = until });
        return true;
    }

    public Task<bool> ConfirmAsync(string name) => ConfirmByAsync(name, confirmedBy: null, tokenExpiresAt: null);

    public async Task<bool> ConfirmByAsync(string name, string? confirmedBy, DateTimeOffset? tokenExpiresAt)
    {
        if (Live is not { } kiosk)
        {
            return false;
        }

        await this.StoreAsync(
            state,
            new PairedKiosk
            {
                Kiosk = kiosk.Kiosk,
                Until = kiosk.Until,
                Name = name,
                ConfirmedBy = confirmedBy,
                TokenExpiresAt = tokenExpiresAt,
            }
        );
        return true;
    }

    public async Task<PairingState> ClaimAsync(string kiosk)
    {
        if (Live is not { } present || present.Kiosk != kiosk)
        {
            return new(IsKnown: false, Name: null);
        }

        if (present.Name is not null)
        {
            // before the token is made: of two that ask at once one gets it
            await this.OrDeactivateAsync(state.ClearStateAsync);
        }

        return new(IsKnown: true, present.Name, present.ConfirmedBy, present.TokenExpiresAt);
    }

    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        if (Live is not null)
        {
            // another kiosk has the code meanwhile
            return;
        }

        if (state.RecordExists)
        {
            await this.OrDeactivateAsync(state.ClearStateAsync);
        }

        if (await this.GetReminder(Expiry) is { } reminder)
        {
            await this.UnregisterReminder(reminder);
        }

        DeactivateOnIdle();
    }
}

/// <summary>A kiosk that waits for its token, as stored.</summary>
[GenerateSerializer, Alias("actors.printing.paired-kiosk")]
internal sealed class PairedKiosk
{
    /// <summary>What only the kiosk knows, hashed.</summary>
    [Id(0)]
    public string Kiosk { get; set; } = "";

    /// <summary>When its code is free again.</summary>
    [Id(1)]
    public DateTimeOffset Until { get; set; }

    /// <summary>What the staff call it, once they have confirmed it.</summary>
    [Id(2)]
    public string? Name { get; set; }

    /// <summary>Who confirmed it.</summary>
    [Id(3)]
    public string? ConfirmedBy { get; set; }

    /// <summary>When its token must expire, or null for never.</summary>
    [Id(4)]
    public DateTimeOffset? TokenExpiresAt { get; set; }
}

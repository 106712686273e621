namespace Actors.Printing;

/// <inheritdoc cref="IPairingGrain"/>
internal sealed class PairingGrain(
    [PersistentState("pairing")] IPersistentState<PendingPairing> state,
    TimeProvider time
) : Grain, IPairingGrain, IRemindable, IMayBeEmpty
{
    private const string ExpiryReminder = "expiry";
    private static readonly TimeSpan s_expiryRetryInterval = TimeSpan.FromHours(1);

    private PendingPairing? UnexpiredPairing =>
        state.RecordExists && state.State.Until > time.GetUtcNow() ? state.State : null;

    bool IMayBeEmpty.IsEmpty => !state.RecordExists;

    public async Task<bool> ReserveCodeAsync(string kioskSecretHash, DateTimeOffset until)
    {
        if (UnexpiredPairing is { } existing && existing.Kiosk != kioskSecretHash)
        {
            return false;
        }

        // Register the reminder before writing the state, so that an abandoned pairing is always deleted.
        await this.RegisterOrUpdateReminder(ExpiryReminder, until - time.GetUtcNow(), s_expiryRetryInterval);
        await this.StoreAsync(state, new PendingPairing { Kiosk = kioskSecretHash, Until = until });
        return true;
    }

    public async Task<bool> ConfirmAsync(string name, string? confirmedBy, DateTimeOffset? tokenExpiresAt)
    {
        if (UnexpiredPairing is not { } kiosk)
        {
            return false;
        }

        await this.StoreAsync(
            state,
            new PendingPairing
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

    public async Task<PairingState> PollAndConsumeAsync(string kioskSecretHash)
    {
        if (UnexpiredPairing is not { } existing || existing.Kiosk != kioskSecretHash)
        {
            return new(IsKnown: false, Name: null);
        }

        if (existing.Name is not null)
        {
            // Clear the state before the API process creates the kiosk's API token. Otherwise two concurrent polls
            // could each obtain a token.
            await this.WriteOrDeactivateAsync(state.ClearStateAsync);
        }

        return new(IsKnown: true, existing.Name, existing.ConfirmedBy, existing.TokenExpiresAt);
    }

    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        if (UnexpiredPairing is not null)
        {
            // The pairing code was reserved again after this reminder was set, and has not expired yet.
            return;
        }

        if (state.RecordExists)
        {
            await this.WriteOrDeactivateAsync(state.ClearStateAsync);
        }

        await this.UnregisterReminderIfExistsAsync(ExpiryReminder);
        DeactivateOnIdle();
    }
}

namespace Actors.Printing;

/// <inheritdoc cref="IQrTokenGrain"/>
internal sealed class QrTokenGrain(
    [PersistentState("qr-token")] IPersistentState<QrTokenState> state,
    TimeProvider time
) : Grain, IQrTokenGrain, IMayBeEmpty
{
    private QrTokenState? UnexpiredReservation =>
        state.RecordExists && state.State.Until > time.GetUtcNow() ? state.State : null;

    bool IMayBeEmpty.IsEmpty => !state.RecordExists;

    public async Task<bool> ReserveAsync(string terminal, DateTimeOffset until)
    {
        if (UnexpiredReservation is { } existing && existing.Terminal != terminal)
        {
            return false;
        }

        await this.StoreAsync(state, new QrTokenState { Terminal = terminal, Until = until });

        // Deactivate to save memory. Most QR tokens are never scanned, so this grain is rarely needed again soon.
        DeactivateOnIdle();
        return true;
    }

    public Task<string?> FindTerminalAsync() => Task.FromResult(UnexpiredReservation?.Terminal);

    public async Task ReleaseAsync(string terminal)
    {
        if (state.RecordExists && state.State.Terminal == terminal)
        {
            await this.WriteOrDeactivateAsync(state.ClearStateAsync);
        }

        DeactivateOnIdle();
    }
}

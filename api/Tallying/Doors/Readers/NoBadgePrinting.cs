namespace Actors.Api.Tallying.Doors;

/// <summary>The default for a host without the printing module: no reader is paired with a printer.</summary>
internal sealed class NoBadgePrinting : IReaderBadgePrinting
{
    public Task<bool> IsPairedAsync(Guid reader, CancellationToken cancellationToken) => Task.FromResult(false);

    public Task MovePairingAsync(Guid reader, Guid replacement, CancellationToken cancellationToken) =>
        Task.CompletedTask;
}

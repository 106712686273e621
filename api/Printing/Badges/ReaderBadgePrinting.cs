namespace Actors.Api.Printing;

/// <inheritdoc cref="IReaderBadgePrinting"/>
internal sealed class ReaderBadgePrinting(BadgePairingStore pairings, OrganisationProvider organisation)
    : IReaderBadgePrinting
{
    public async Task<bool> IsPairedAsync(Guid reader, CancellationToken cancellationToken) =>
        organisation.Current.IsEnabled(PrintingGrainModule.Product)
        && await pairings.FindAsync(reader, cancellationToken) is not null;

    public Task MovePairingAsync(Guid reader, Guid replacement, CancellationToken cancellationToken) =>
        pairings.MoveAsync(reader, replacement, cancellationToken);
}

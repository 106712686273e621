namespace Actors.Tallying.Events;

/// <summary>Makes phones and API processes discard their copies of a campaign's attendees.</summary>
/// <remarks>
/// A new generation makes every phone of the campaign download a snapshot, so it is only for bulk changes. Phones learn
/// about a single erasure from the certificates feed.
/// </remarks>
internal sealed class DataGenerations(DataGenerationStore store, IGrainFactory grains)
{
    /// <summary>Starts a new generation. Call it after the data has changed. Repeating it is harmless.</summary>
    public async Task AdvanceAsync(string campaign, CancellationToken cancellationToken)
    {
        await store.AdvanceAsync(campaign, cancellationToken);
        await grains.GetReaderDirectoryGrain(campaign).NotifyConfigurationAsync();
    }
}

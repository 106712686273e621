using Actors.Privacy;

namespace Actors.Printing;

/// <summary>Lists and deletes members' files, including files that were never uploaded.</summary>
public sealed class MemberFiles(FileExpiryStore expiries, IGrainFactory grains)
{
    private const int MaxConcurrency = 16;
    private const int FilesPerCall = 1_000;

    /// <summary>Deletes up to a thousand files of these members, newest first. Returns whether none is left.</summary>
    public async Task<bool> DeleteAsync(IEnumerable<long> members, CancellationToken cancellationToken)
    {
        var pins = await expiries.ListOwnedPinsAsync(members, FilesPerCall, cancellationToken);
        await FanOut.RunAndCountAsync(
            pins,
            MaxConcurrency,
            async owned =>
            {
                await grains.GetPrintFileGrain(owned.Pin).DeleteIfOwnedByAsync(owned.Member);
                return true;
            },
            cancellationToken
        );
        return pins.Length < FilesPerCall;
    }

    /// <summary>Returns a member's newest files, up to one more than an export holds.</summary>
    internal async Task<List<PrintFileInfo>> ListAsync(long member, CancellationToken cancellationToken) =>
        await ReadAsync(
            await expiries.ListOwnedPinsAsync([member], PersonalDataSection.MaxItems + 1, cancellationToken),
            cancellationToken
        );

    /// <summary>Returns the owners of files who are no longer in the list of members.</summary>
    internal async Task<IEnumerable<PrintOwner>> ListFormerOwnersAsync(CancellationToken cancellationToken)
    {
        var pins = await expiries.ListPinsOfFormerMembersAsync(PersonalDataSection.MaxItems, cancellationToken);
        return (await ReadAsync(pins, cancellationToken)).Select(file => file.Owner!).Distinct();
    }

    private async Task<List<PrintFileInfo>> ReadAsync(IEnumerable<OwnedPin> pins, CancellationToken cancellationToken)
    {
        var files = new List<PrintFileInfo>();
        foreach (var batch in pins.Distinct().Chunk(MaxConcurrency))
        {
            var found = await Task.WhenAll(batch.Select(FindAsync)).WaitAsync(cancellationToken);
            files.AddRange(found.OfType<PrintFileInfo>());
        }

        return files;
    }

    /// <summary>Returns the file, or null if the PIN is free or now belongs to another owner's file.</summary>
    private async Task<PrintFileInfo?> FindAsync(OwnedPin owned)
    {
        var file = await grains.GetPrintFileGrain(owned.Pin).GetAsync();
        return file?.Owner?.Id == owned.Member ? file : null;
    }
}

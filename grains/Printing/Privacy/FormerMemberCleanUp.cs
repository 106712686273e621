using Actors.Privacy;

namespace Actors.Printing;

/// <summary>Erases the members who are inactive or no longer in the list.</summary>
internal sealed class FormerMemberCleanUp(
    MemberDirectory members,
    MemberDataStore data,
    MemberEraser eraser,
    FileExpiryStore expiries,
    ErasureStore erasures
)
{
    private const int MembersPerBatch = 500;

    public async Task RequestMissedErasuresAsync(CancellationToken cancellationToken)
    {
        foreach (var id in await data.ListDeletedIdsAsync(cancellationToken))
        {
            await erasures.RequestAsync(MemberDataHandler.KindName, $"{id}", cancellationToken);
        }
    }

    public async Task EraseInactiveMembersAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        while (await members.DeleteInactiveAsync(before, MembersPerBatch, cancellationToken) is [_, ..] ids)
        {
            await EraseAsync(ids, cancellationToken);
        }
    }

    /// <summary>
    /// Erases the limits and printers that have no member, which an import or an interrupted run left behind. It waits
    /// until the files have expired, because their PINs still work.
    /// </summary>
    public async Task EraseFormerMembersAsync(CancellationToken cancellationToken)
    {
        foreach (var ids in (await data.ListFormerIdsAsync(cancellationToken)).Chunk(MembersPerBatch))
        {
            var pins = await expiries.ListOwnedPinsAsync(ids, limit: int.MaxValue, cancellationToken);
            if (ids.Except(pins.Select(pin => pin.Member)).ToImmutableArray() is [_, ..] withoutFiles)
            {
                await EraseAsync(withoutFiles, cancellationToken);
            }
        }
    }

    private async Task EraseAsync(ImmutableArray<long> ids, CancellationToken cancellationToken)
    {
        while (!await eraser.EraseAsync(ids, cancellationToken))
        {
            cancellationToken.ThrowIfCancellationRequested();
        }
    }
}

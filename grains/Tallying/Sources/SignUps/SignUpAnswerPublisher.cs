namespace Actors.Tallying.Sources;

/// <summary>Makes scanners fetch the tickets whose sign-up answers have changed. Every method can be retried.</summary>
internal sealed class SignUpAnswerPublisher(SignUpAnswerStore store, BookingStore bookings, Tickets tickets)
{
    /// <summary>Publishes the changes of at most <paramref name="limit"/> sign-ups.</summary>
    public async Task PublishAsync(string campaign, int limit, CancellationToken cancellationToken)
    {
        var changes = await store.ListUnpublishedAsync(campaign, limit, cancellationToken);
        await FanOut.ForEachByKeyAsync(
            changes.ToAsyncEnumerable(),
            change => change.Id,
            FanOut.DefaultLimit,
            change => PublishAsync(change, cancellationToken),
            cancellationToken
        );
    }

    /// <summary>Takes a sign-up's answers off the scanners before it is erased. Its tickets may stay.</summary>
    public async Task WithdrawAsync(Guid signUp, CancellationToken cancellationToken)
    {
        if (await store.MakePrivateAsync(signUp, cancellationToken) is { } change)
        {
            await PublishAsync(change, cancellationToken);
        }
    }

    private async Task PublishAsync(AnswerChange change, CancellationToken cancellationToken)
    {
        foreach (var ticket in await bookings.ListTicketsAsync(change.Campaign, change.Booking, cancellationToken))
        {
            await tickets.RepublishAsync(change.Campaign, ticket.Id);
        }

        await store.MarkPublishedAsync(change, cancellationToken);
    }
}

using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Platform.Tests.Stores;

public abstract class MailStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private MailStore Store => Storage.GetService<MailStore>();

    private DateTimeOffset Now => Storage.Clock.GetUtcNow();

    [Fact]
    public async Task Enqueue_DuplicateId_IsRejected()
    {
        Assert.True(await Store.EnqueueAsync("a", [1], Now, Cancellation));

        Assert.False(await Store.EnqueueAsync("a", [2], Now, Cancellation));
        Assert.Equal([1], (await Store.ReadAsync("a", Cancellation))!.Payload);
        Assert.Null(await Store.ReadAsync("b", Cancellation));
    }

    [Fact]
    public async Task AreLatestFailing_CountsOnlyAttemptedMailWithThePrefix()
    {
        await Store.EnqueueAsync("a:1", [1], Now, Cancellation);
        await Store.EnqueueAsync("a:2", [1], Now, Cancellation);
        Assert.False(await Store.AreLatestFailingAsync("a:", limit: 2, Cancellation));

        await Store.MarkFailedAsync("a:1", "refused", Now.AddMinutes(1), Cancellation);
        Assert.True(await Store.AreLatestFailingAsync("a:", limit: 2, Cancellation));
        Assert.False(await Store.AreLatestFailingAsync("b:", limit: 2, Cancellation));

        await Store.MarkSentAsync("a:2", Cancellation);
        Assert.False(await Store.AreLatestFailingAsync("a:", limit: 2, Cancellation));
    }

    [Fact]
    public async Task ClaimDue_ClaimsUpToTheLimit_EarliestFirst()
    {
        await Store.EnqueueAsync("later", [3], Now.AddMinutes(1), Cancellation);
        await Store.EnqueueAsync("second", [2], Now, Cancellation);
        await Store.EnqueueAsync("first", [1], Now.AddMinutes(-1), Cancellation);
        Assert.Equal(Now.AddMinutes(-1), await Store.GetNextDueTimeAsync(Cancellation));

        var claimed = await Store.ClaimDueAsync(Now, Now.AddMinutes(5), 10, Cancellation);

        Assert.Equal([("first", 1), ("second", 1)], claimed.Select(mail => (mail.Id, mail.Tries)));
        Assert.All(claimed, mail => Assert.Equal(Now.AddMinutes(5), mail.NextAttemptAt));
        Assert.Empty(await Store.ClaimDueAsync(Now, Now.AddMinutes(5), 10, Cancellation));
        Assert.Equal(
            ["later"],
            (await Store.ClaimDueAsync(Now.AddHours(1), Now.AddHours(2), 1, Cancellation)).Select(mail => mail.Id)
        );
    }

    [Fact]
    public async Task ExpiringMail_OvertakesOlderMail_AndIsDeletedOnceExpired()
    {
        await Store.EnqueueAsync("mailing", [1], Now.AddHours(-1), Cancellation);
        await Store.EnqueueAsync(new("offer", [1]) { ExpiresAt = Now.AddDays(1) }, Now.AddMinutes(-1), Cancellation);
        await Store.EnqueueAsync(new("hold", [1]) { ExpiresAt = Now.AddMinutes(15) }, Now, Cancellation);

        var claimed = await Store.ClaimDueAsync(Now, Now.AddMinutes(5), 2, Cancellation);
        await Store.MarkSentAsync("hold", Cancellation);

        Assert.Equal(["hold", "offer"], claimed.Select(mail => mail.Id));
        Assert.Equal(1, await Store.DeleteExpiredAsync(Now.AddHours(1), 10, Cancellation));
        Assert.Null(await Store.ReadAsync("hold", Cancellation));
    }

    [Fact]
    public async Task ClaimNext_AwaitedMailGoesFirst_AndMailingsTakeTurns()
    {
        string[] expected = ["awaited", "a1", "b1", "c1", "a2", "b2", "a3"];
        foreach (var id in expected[1..])
        {
            await Store.EnqueueAsync(new(id, [1]) { Mailing = id[..1] }, Now.AddHours(-1), Cancellation);
        }

        await Store.EnqueueAsync("awaited", [1], Now, Cancellation);
        var claims = new MailClaims(Store, Storage.Clock, NullLogger.Instance);

        foreach (var id in expected)
        {
            Assert.Equal(id, (await claims.ClaimNextAsync())!.Id);
        }
    }

    [Fact]
    public async Task ClaimDue_WithoutMailings_FindsOnlyAwaitedMail()
    {
        await Store.EnqueueAsync(new("ticket", [1]) { Mailing = "gala" }, Now.AddHours(-1), Cancellation);
        Assert.Null(await Store.GetNextAwaitedTimeAsync(Cancellation));
        await Store.EnqueueAsync("receipt", [1], Now, Cancellation);
        await Store.EnqueueAsync(new("code", [1]) { ExpiresAt = Now.AddHours(1) }, Now.AddMinutes(-1), Cancellation);
        Assert.Equal(Now.AddMinutes(-1), await Store.GetNextAwaitedTimeAsync(Cancellation));

        var claimed = await Store.ClaimDueAsync(Now, Now.AddMinutes(5), 10, lastMailing: null, Cancellation);

        Assert.Equal(["code", "receipt"], claimed.Select(mail => mail.Id));
    }

    [Fact]
    public async Task HeldMail_IsWokenUnlessClaimed_AndStillMeetsItsRetentionPeriod()
    {
        var later = Now.AddHours(1);
        await Store.EnqueueAsync("a", [1], Now, Cancellation);
        var mail = Assert.Single(await Store.ClaimDueAsync(Now, later, 1, Cancellation));
        await Store.HoldAsync(mail with { Tries = 0, LastError = "421" }, Now.AddDays(-2), Cancellation);

        await Store.WakeHeldAsync(Now, maxTries: 0, Cancellation);
        Assert.Single(await Store.ClaimDueAsync(Now, Now.AddMinutes(1), 1, Cancellation));
        await Store.RenewClaimAsync("a", later, Cancellation);
        await Store.WakeHeldAsync(Now, maxTries: 9, Cancellation);

        Assert.Equal(later, await Store.GetNextDueTimeAsync(Cancellation));
        await Store.ReleaseAsync("a", Now, Cancellation);
        Assert.Equal(Now, await Store.GetNextDueTimeAsync(Cancellation));
        Assert.Equal(1, await Store.DeleteUnsentAsync(Now.AddDays(-1), 10, Cancellation));
    }

    [Fact]
    public async Task MarkSent_ClaimedMail_CannotBeFailedOrQueuedAgain()
    {
        await Store.EnqueueAsync("a", [1], Now, Cancellation);
        await Store.ClaimDueAsync(Now, Now.AddMinutes(5), 10, Cancellation);

        await Store.MarkSentAsync("a", Cancellation);
        await Store.MarkFailedAsync("a", "late", Now, Cancellation);

        Storage.Restart();
        var sent = (await Store.ReadAsync("a", Cancellation))!;
        Assert.Equal((MailState.Sent, Now), (sent.State, sent.NextAttemptAt));
        Assert.Empty(await Store.ClaimDueAsync(Now.AddDays(1), Now.AddDays(2), 10, Cancellation));
        Assert.False(await Store.EnqueueAsync("a", [1], Now, Cancellation));
        Assert.Null(await Store.GetNextDueTimeAsync(Cancellation));
    }

    [Fact]
    public async Task MarkFailed_WithARetry_IsDueAgain()
    {
        await Store.EnqueueAsync("a", [1], Now, Cancellation);
        await Store.ClaimDueAsync(Now, Now.AddMinutes(5), 10, Cancellation);

        await Store.MarkFailedAsync("a", "421 busy", Now.AddMinutes(2), Cancellation);

        var mail = Assert.Single(await Store.ClaimDueAsync(Now.AddMinutes(2), Now.AddMinutes(9), 10, Cancellation));
        Assert.Equal((2, "421 busy", MailState.Queued), (mail.Tries, mail.LastError, mail.State));
    }

    [Fact]
    public async Task MarkFailed_WithoutARetry_GivesUp()
    {
        await Store.EnqueueAsync("a", [1], Now, Cancellation);

        await Store.MarkFailedAsync("a", "550 no such user", retryAt: null, Cancellation);

        var mail = await Store.ReadAsync("a", Cancellation);
        Assert.Equal(("550 no such user", MailState.Failed), (mail!.LastError, mail.State));
        Assert.Null(await Store.GetNextDueTimeAsync(Cancellation));
    }

    [Fact]
    public async Task DeleteFinished_RemovesSentAndFailedMails_ButKeepsQueuedOnes()
    {
        foreach (var id in new[] { "sent", "failed", "queued" })
        {
            await Store.EnqueueAsync(id, [1], Now, Cancellation);
        }

        await Store.MarkSentAsync("sent", Cancellation);
        await Store.MarkFailedAsync("failed", "no", retryAt: null, Cancellation);

        Assert.Equal(0, await Store.DeleteFinishedAsync(Now, 10, Cancellation));
        Assert.Equal(2, await Store.DeleteFinishedAsync(Now.AddMinutes(1), 10, Cancellation));
        Assert.NotNull(await Store.ReadAsync("queued", Cancellation));
    }
}

namespace Actors.Notifications.Tests.Stores;

public abstract class MessageStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private MessageStore Messages => Storage.GetService<MessageStore>();

    [Fact]
    public async Task Add_DuplicateId_KeepsTheFirstMessage()
    {
        var message = Sample.CreateMessage("m1", total: 2);
        await Messages.AddAsync(message, ["ada", "Žofie 漢字"], Cancellation);
        Storage.Restart();

        var stored = await Messages.AddAsync(message with { Fingerprint = [9], Total = 1 }, ["grace"], Cancellation);

        Assert.Equal(message.Fingerprint, stored.Fingerprint);
        Assert.Equal(["ada", "Žofie 漢字"], await Messages.ListRecipientsAsync("m1", 0, 10, Cancellation));
        var read = (await Messages.ReadAsync("m1", Cancellation))!;
        Assert.Equal(
            (message.Created, message.Due, null, null, 2, message.Progress),
            (read.Created, read.Due, read.Group, read.User, read.Total, read.Progress)
        );
        Assert.Equal(message.Content.ToArray(), read.Content.ToArray());
        Assert.Null(await Messages.ReadAsync("m2", Cancellation));
    }

    [Fact]
    public async Task Add_Concurrently_OnlyOneSucceeds()
    {
        var stored = await Task.WhenAll(
            Enumerable
                .Range(0, 20)
                .Select(i =>
                    Messages
                        .AddAsync(
                            Sample.CreateMessage("m1") with
                            {
                                Fingerprint = [(byte)i],
                            },
                            [$"user-{i}"],
                            Cancellation
                        )
                        .AsTask()
                )
        );

        var winner = Assert.Single(stored.Select(message => message.Fingerprint[0]).Distinct());
        Assert.Equal([$"user-{winner}"], await Messages.ListRecipientsAsync("m1", 0, 10, Cancellation));
    }

    [Fact]
    public async Task Recipients_OfALargeMessage_AreReadInPages()
    {
        // A row holds 1,000 recipients, so pages of 700 start both inside a row and at its beginning.
        var users = Sample.CreateUserIds(12_000);
        await Messages.AddAsync(Sample.CreateMessage("m1", total: users.Length), users, Cancellation);

        var read = new List<string>();
        while (await Messages.ListRecipientsAsync("m1", read.Count, 700, Cancellation) is { IsEmpty: false } page)
        {
            read.AddRange(page);
        }

        Assert.Equal(users, read);
        Assert.Empty(await Messages.ListRecipientsAsync("m2", 0, 10, Cancellation));
    }

    [Fact]
    public async Task ListUnfinished_ReturnsDueMessagesEarliestFirst()
    {
        foreach (
            var (id, minutes, done) in ((string, int, bool)[])
                [("late", 5, false), ("early", -5, false), ("now", 0, false), ("done", -9, true), ("future", 6, false)]
        )
        {
            await Messages.AddAsync(Sample.CreateMessage(id, minutes, user: "ada", done: done), [], Cancellation);
        }

        Assert.Equal(["early", "now"], await Messages.ListUnfinishedAsync(Sample.Noon.AddMinutes(5), 2, Cancellation));
        await Messages.SaveProgressAsync("early", new MessageProgress(1, "ada", IsDone: true), Cancellation);
        Storage.Restart();
        await Messages.SaveProgressAsync("early", new MessageProgress(0, null, IsDone: false), Cancellation);

        Assert.Equal(["now", "late"], await Messages.ListUnfinishedAsync(Sample.Noon.AddMinutes(5), 9, Cancellation));
        Assert.Equal(
            new MessageProgress(1, "ada", IsDone: true),
            (await Messages.ReadAsync("early", Cancellation))!.Progress
        );
    }

    [Fact]
    public async Task Delete_RemovesOldFinishedMessagesInBatches()
    {
        for (var i = 0; i < 5; i++)
        {
            await Messages.AddAsync(Sample.CreateMessage($"m{i}", i, done: i != 1), ["ada"], Cancellation);
        }

        Assert.Equal(2, await Messages.DeleteOldAsync(Sample.Noon.AddMinutes(4), 2, Cancellation));
        Assert.Equal(1, await Messages.DeleteOldAsync(Sample.Noon.AddMinutes(4), 2, Cancellation));
        Assert.Equal(0, await Messages.DeleteOldAsync(Sample.Noon.AddMinutes(4), 2, Cancellation));

        Assert.Null(await Messages.ReadAsync("m0", Cancellation));
        Assert.Empty(await Messages.ListRecipientsAsync("m0", 0, 10, Cancellation));
        Assert.NotNull(await Messages.ReadAsync("m1", Cancellation));
        Assert.NotNull(await Messages.ReadAsync("m4", Cancellation));
    }
}

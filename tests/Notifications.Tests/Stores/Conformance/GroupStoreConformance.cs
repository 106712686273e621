namespace Actors.Notifications.Tests.Stores;

public abstract class GroupStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private GroupStore Groups => Storage.GetService<GroupStore>();

    [Fact]
    public async Task List_InPages_ReturnsMembersInByteOrder()
    {
        // Characters outside the BMP sort last in UTF-8 byte order, but not in UTF-16.
        string[] users = ["A", "Z", "a", "é", "漢", "\uFF21", "😀"];
        await Groups.AddAsync("g", [.. users.Reverse()], Sample.Noon, Cancellation);
        await Groups.AddAsync("other", ["b"], Sample.Noon, Cancellation);
        Storage.Restart();

        var listed = new List<string>();
        while (
            await Groups.ListAsync("g", listed.LastOrDefault(), until: null, 2, Cancellation) is { IsEmpty: false } page
        )
        {
            listed.AddRange(page);
        }

        Assert.Equal(users, listed);
        Assert.Equal(users.Length, await Groups.CountAsync("g", Cancellation));
    }

    [Fact]
    public async Task Replace_KeepsTheJoinTimeOfRemainingMembers()
    {
        await Groups.ReplaceAsync("g", ["ada", "grace"], Sample.Noon, Cancellation);

        await Groups.ReplaceAsync("g", ["grace", "lin"], Sample.Noon.AddHours(1), Cancellation);

        Assert.Equal(["grace"], await Groups.ListAsync("g", after: null, Sample.Noon, 10, Cancellation));
        Assert.Equal(
            ["grace", "lin"],
            await Groups.ListAsync("g", after: null, Sample.Noon.AddHours(1), 10, Cancellation)
        );
        await Groups.ReplaceAsync("g", [], Sample.Noon, Cancellation);
        Assert.Equal(0, await Groups.CountAsync("g", Cancellation));
    }

    [Fact]
    public async Task Remove_ReturnsTheNumberRemoved()
    {
        await Groups.AddAsync("g", ["ada", "grace", "ada"], Sample.Noon, Cancellation);

        Assert.Equal(1, await Groups.RemoveAsync("g", ["ada", "lin"], Cancellation));
        Assert.Equal(["grace"], await Groups.ListAsync("g", after: null, until: null, 10, Cancellation));
    }

    [Fact]
    public async Task Replace_ManyMembers_ReplacesAll()
    {
        await Groups.ReplaceAsync("g", Sample.CreateUserIds(20_000), Sample.Noon, Cancellation);
        await Groups.ReplaceAsync("g", [.. Sample.CreateUserIds(30_000).Skip(10_000)], Sample.Noon, Cancellation);

        Assert.Equal(20_000, await Groups.CountAsync("g", Cancellation));
    }
}

namespace Actors.Platform.Tests.Stores;

public abstract class HistoryConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private static readonly DateTimeOffset s_noon = new(2027, 1, 8, 12, 0, 0, TimeSpan.Zero);

    private HistoryReader Reader => Storage.GetService<HistoryReader>();

    [Fact]
    public async Task Add_RepeatedOrWithoutItsChange_StoresEachEntryOnceAndInOrder()
    {
        var first = Create("created");
        var second = Create("moved") with
        {
            Actor = new(ActorKind.Staff, "staff:gone", Via: ParentOperation.Import),
            Details = new(Start: s_noon),
            Part = 2,
            Reason = "Snow",
        };

        await WriteAsync(HistoryStatements.Add("a", first), HistoryStatements.Add("a", second));
        await WriteAsync(
            HistoryStatements.Add("a", first),
            HistoryStatements.Add("a", Create("closed"), onlyIf: new("SELECT 1 WHERE 1 = 0"))
        );

        Assert.Equal<HistoryEntry>([first, second], await Reader.ListAsync("a", Cancellation));
        var page = await Reader.PageAsync("a", new(Limit: 1), participants: null, Cancellation);
        Assert.Equal(2, page.Total);
        Assert.Equal(new NamedActor(ActorKind.Staff, Name: null, ParentOperation.Import), page.Items[0].Actor);
    }

    [Fact]
    public async Task Removals_LeaveOtherPartsAndRecords()
    {
        var other = Create("declined") with { Part = 1, Reason = "Snow" };
        var latest = Create("declined") with { Part = 2 };
        await WriteAsync(
            HistoryStatements.Add("other", other),
            HistoryStatements.Add("deleted", other),
            HistoryStatements.Add("a", other),
            HistoryStatements.Add("a", Create("declined") with { Part = 2 }),
            HistoryStatements.Add("a", latest with { Reason = "Ill" })
        );

        await WriteAsync(
            HistoryStatements.DeletePart("a", part: 1),
            HistoryStatements.KeepLatest("a", part: 2, "declined", count: 1),
            HistoryStatements.RemoveReasons("a"),
            HistoryStatements.Move("a", "b", onlyIf: new("SELECT 1")),
            HistoryStatements.Delete("deleted")
        );

        Assert.Equal(latest, Assert.Single(await Reader.ListAsync("b", Cancellation)));
        Assert.Equal(other, Assert.Single(await Reader.ListAsync("other", Cancellation)));
        Assert.Empty(await Reader.ListAsync("deleted", Cancellation));
    }

    private static HistoryEntry Create(string kind) => HistoryEntry.Create(kind, s_noon);

    private async Task WriteAsync(params SqlStatement[] statements) =>
        await Storage.GetService<Tables>().WriteAsync(statements, Cancellation);
}

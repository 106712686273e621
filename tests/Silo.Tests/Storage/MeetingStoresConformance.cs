using Dapper;

namespace Actors.Silo.Tests.Storage;

public abstract class MeetingStoresConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    [Fact]
    public async Task Meeting_FromAnEarlierVersion_CanBeListedClosedAndRemoved()
    {
        var (list, id, now) = (Storage.Service<MeetingList>(), Guid.NewGuid(), Storage.Clock.GetUtcNow());
        var content = new MeetingContent(
            "visio",
            "form-7",
            "Médiation",
            [],
            [],
            [],
            null,
            null,
            """{"start":"2099-01-07T09:00:00Z"}""",
            null,
            null
        );
        var meeting = new StoredMeeting(content, "https://example.org", now, now, "visio", [], LastTimeRunning: null);
        await using var states = await Storage.Service<OrleansDatabase>().Source.OpenConnectionAsync(Cancel);
        await states.ExecuteAsync(
            "INSERT INTO grain_state VALUES ('actors', 'meeting', 0, 0, @key, @state, 1), "
                + "('actors', 'meeting', 0, 0, 'meeting:damaged', '{', 1)",
            new
            {
                key = $"meeting:{id}",
                state = new JsonStateSerializer().Serialize(new MeetingState { Meeting = meeting }).ToString(),
            }
        );

        var migration = new MeetingListMigration(
            Storage.Service<GrainStateReader>(),
            list,
            Storage.Service<SettingStore>(),
            new OptionsWrapper<PublicOptions>(new PublicOptions())
        );
        await migration.StartingAsync(Cancel);

        var listed = Assert.Single((await list.ListAsync(new("mediation form-7", "start"), [id], now, Cancel)).Items);
        Assert.Equal((id, 2099), (listed.Guid, listed.Start!.Value.Year));
        await list.InsertOrMarkClosedAsync([(id, meeting with { Closed = now })], TimeZoneInfo.Utc, Cancel);
        await list.InsertOrMarkClosedAsync([(id, meeting)], TimeZoneInfo.Utc, Cancel);
        Assert.Equal(listed with { Closed = now }, await list.FindAsync(listed.Number, Cancel));
        Assert.Empty((await list.ListAsync(new(), only: null, now, Cancel)).Items);
        await Storage.Service<MailStore>().EnqueueAsync($"meeting-{id:N}-3-1-9>a@example.org", [1], now, Cancel);
        await Storage.Service<MailStore>().EnqueueAsync($"meeting-{id:N}-3-1-10>a@example.org", [1], now, Cancel);
        await Storage
            .Service<MailStore>()
            .MarkFailedAsync($"meeting-{id:N}-3-1-10>a@example.org", "550", retryAt: null, Cancel);
        Assert.Equal(
            [new InvitationMail("3", "a@example.org", MailState.Failed, "550")],
            await list.ListMailsAsync(id, Cancel)
        );
        await list.RemoveAsync(id, Cancel);
        Assert.Null(await list.FindAsync(listed.Number, Cancel));
    }

    [Fact]
    public async Task Server_IsAddedOnce_AndAnotherProcessSeesItsChange()
    {
        var store = Storage.Service<BbbServerStore>();
        var server = new AddedBbbServer(
            "one",
            Pool: null,
            new()
            {
                Url = new("https://bbb.example.org/"),
                Secret = "s",
                Weight = 0,
            }
        );

        Assert.True(await store.AddAsync(server, Cancel));
        Assert.True(await store.AddAsync(server, Cancel));
        Assert.False(await store.AddAsync(server with { Pool = "visio" }, Cancel));
        Assert.True(await store.UpdateAsync(server with { Pool = "visio" }, Cancel));

        var read = Assert.Single(await Storage.ServiceInAnotherProcess<BbbServerStore>().ListAsync(Cancel));
        Assert.Equal(("visio", "s", 0d), (read.Pool, read.Settings.Secret, read.Settings.Weight));
        Assert.True(await store.RemoveAsync("one", Cancel));
        Assert.False(await store.UpdateAsync(server, Cancel));
    }
}

using Actors.Api.Auth;
using Actors.Privacy;

namespace Actors.Platform.Tests.Stores;

public abstract class AuditLogConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private AuditStore Log => Storage.GetService<AuditStore>();

    [Fact]
    public async Task Read_DuringConcurrentWrites_MissesNoEvents()
    {
        var writers = Enumerable
            .Range(0, 4)
            .Select(writer =>
                Task.Run(
                    async () =>
                    {
                        var log = writer % 2 == 0 ? Log : Storage.GetServiceOfAnotherProcess<AuditStore>();
                        for (var i = 0; i < 25; i++)
                        {
                            await log.AddAsync(CreateEvent($"{writer}/{i}"));
                        }
                    },
                    Cancellation
                )
            )
            .ToList();
        var (seen, cursor) = (new List<string>(), 0L);
        for (var isLastPass = false; !isLastPass; )
        {
            isLastPass = writers.TrueForAll(task => task.IsCompleted);
            foreach (var logged in await ReadAsync(cursor, 7))
            {
                Assert.True(logged.Position > cursor);
                cursor = logged.Position;
                isLastPass = false;
                seen.Add(logged.Event.What);
            }
        }

        await Task.WhenAll(writers);
        Assert.Equal(
            Enumerable.Range(0, 4).SelectMany(writer => Enumerable.Range(0, 25).Select(i => $"{writer}/{i}")).Order(),
            seen.Order()
        );
    }

    [Fact]
    public async Task DeleteOld_BeforeACutoff_KeepsNewerEvents()
    {
        await Log.AddAsync(CreateEvent("old", new AuditSubject("members", "7", "VAN DIJK")));
        Storage.Clock.Advance(TimeSpan.FromDays(2));
        await Log.AddAsync(CreateEvent("new"));

        await Log.DeleteBeforeAsync(Storage.Clock.GetUtcNow() - TimeSpan.FromDays(1), Cancellation);

        var kept = Assert.Single(await ReadAsync()).Event;
        Assert.Equal(("new", Storage.Clock.GetUtcNow()), (kept.What, kept.WrittenAt));
        Assert.Empty(await Log.ListNamedSubjectsAsync("members", Cancellation));
    }

    [Theory]
    [InlineData("envoye BILLETS", "POST /mailing")]
    [InlineData("billets ada", "POST /mailing")]
    [InlineData("/members", "POST /members")]
    [InlineData("billets importé", "")]
    public async Task Search_WithPhrases_FindsEachWordInThePhraseOrTheStoredText(string search, string expected)
    {
        await Log.AddAsync(new(PlatformAudit.ResumeMail, "Ada (a1)", "", "POST /mailing", "", "200"));
        await Log.AddAsync(CreateEvent("POST /members"));

        var page = await Log.SearchAsync(
            new ListQuery(search),
            from: null,
            before: null,
            failedOnly: false,
            new[] { PlatformAudit.ResumeMail.Code, PlatformAudit.Other.Code }.ToLookup(code =>
                code == PlatformAudit.ResumeMail.Code ? "A envoyé les billets" : "A importé des membres"
            ),
            Cancellation
        );

        Assert.Equal(expected, string.Join(", ", page.Items.Select(logged => logged.Event.What)));
    }

    [Fact]
    public async Task Add_AfterAClockThatWasAhead_KeepsTheTrueTime()
    {
        var now = Storage.Clock.GetUtcNow();
        using var ahead = new AuditStore(Storage.GetService<Tables>(), new FakeTimeProvider(now.AddYears(5)));
        await ahead.AddAsync(CreateEvent("misdated"));
        await Log.AddAsync(CreateEvent("later"));
        var today = new AuditFeedQuery(
            null,
            10,
            Descending: true,
            Search: null,
            now,
            now.AddDays(1),
            FailedOnly: false
        );

        var found = Assert.Single(await Log.ReadFeedAsync(today, Cancellation)).Event;
        Assert.Equal(("later", now), (found.What, found.WrittenAt));

        await Log.DeleteBeforeAsync(now.AddDays(1), Cancellation);
        Assert.Equal("misdated", Assert.Single(await ReadAsync()).Event.What);
    }

    [Fact]
    public async Task Add_InOneBatch_GivesEachEventItsOwnSubjects()
    {
        var numbers = Enumerable.Range(1, 30).Select(number => $"{number}").ToList();

        await Task.WhenAll(
            numbers.Select(id => Log.AddAsync(CreateEvent(id, new("users", id), new("campaigns", "Gala"))))
        );

        var found = await Log.ListAboutAsync(new("campaigns", "GALA"), after: 0, 100, Cancellation);
        Assert.Equal(numbers.Count, found.Length);
        Assert.All(found, entry => Assert.Equal(entry.Event.What, entry.Event.Subjects[0].Id));
    }

    [Fact]
    public async Task Erase_ASubject_ChangesOnlyTheEventsThatConcernIt()
    {
        AuditSubject user = new("users", "Zoé");
        AuditSubject campaign = new("campaigns", "Zoé");
        await Log.AddAsync(
            CreateEvent("DELETE /users/Zo%C3%A9", user, new("groups", "choir")) with
            {
                About = "ZOÉ, not Zoéline",
                Details = [new("user", "audit subject"), new(" Zoé")],
            }
        );
        await Log.AddAsync(CreateEvent("PUT /campaigns/Zoé", campaign));

        await EraseAsync(new(user));

        var events = await SearchAsync();
        Assert.Equal(("DELETE /users/[erased]", "[erased], not Zoéline"), (events[0].What, events[0].About));
        Assert.Equal(["user", " [erased]"], events[0].Details!.Select(part => part.Text));
        Assert.Equal("choir", Assert.Single(events[0].Subjects).Id);
        Assert.Equal("Ada (a1)", events[0].Who);
        Assert.Equal(("PUT /campaigns/Zoé", campaign), (events[1].What, Assert.Single(events[1].Subjects)));
    }

    [Fact]
    public async Task Erase_TheNamesOfASubject_RemovesFormerOnesAndKeepsNamesakes()
    {
        AuditSubject[] members = [new("members", "7", "LEE"), new("members", "7", "KIM"), new("members", "8", "LEE")];
        foreach (var member in members.Append(new("members", "7")))
        {
            await Log.AddAsync(CreateEvent("", member) with { About = $"member {member}" });
        }

        await EraseAsync(new(new("members", "7"), KeepsId: true));

        Assert.Equal(
            ["member [erased]", "member [erased]", "member 8 LEE", "member 7"],
            (await SearchAsync()).Select(found => found.About)
        );
        Assert.Equal(members[2], Assert.Single(await Log.ListNamedSubjectsAsync("members", Cancellation)));
    }

    [Fact]
    public async Task Erase_AnActor_RemovesTheNameIdAndAddress()
    {
        await Log.AddAsync(CreateEvent("POST /tokens"));
        await Log.AddAsync(CreateEvent("POST /tokens") with { ActorId = "b2", Who = "Ada (b2)" });

        await EraseAsync(new(AuditSubject.Actor("a1")));

        Assert.Equal(
            [("[erased]", "", ""), ("Ada (b2)", "b2", "192.0.2.1")],
            (await SearchAsync()).Select(found => (found.Who, found.ActorId, found.Address))
        );
    }

    private static AuditEvent CreateEvent(string what, params AuditSubject[] subjects) =>
        new(PlatformAudit.Other, "Ada (a1)", "192.0.2.1", what, "about", "200") { ActorId = "a1", Subjects = subjects };

    private Task<ImmutableArray<(long Position, AuditEvent Event)>> ReadAsync(long after = 0, int limit = 10) =>
        Log.ReadFeedAsync(
            new(after, limit, Descending: false, Search: null, From: null, To: null, FailedOnly: false),
            Cancellation
        );

    /// <summary>Returns all events with their subjects, the oldest first.</summary>
    private async Task<List<AuditEvent>> SearchAsync()
    {
        var noLabels = Array.Empty<string>().ToLookup(code => code);
        var page = await Log.SearchAsync(new(), from: null, before: null, failedOnly: false, noLabels, Cancellation);
        return [.. page.Items.Select(entry => entry.Event).Reverse()];
    }

    /// <summary>Erases twice, as after a crash.</summary>
    private async Task EraseAsync(AuditTrace trace)
    {
        await new AuditCopyEraser(Log).EraseAsync([new() { Audit = [trace] }], Cancellation);
        await new AuditCopyEraser(Log).EraseAsync([new() { Audit = [trace] }], Cancellation);
    }
}

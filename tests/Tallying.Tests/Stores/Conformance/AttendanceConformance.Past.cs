namespace Actors.Tallying.Tests.Stores;

public abstract partial class AttendanceConformance<THarness>
{
    [Theory]
    [InlineData(AttendeeStatuses.All)]
    [InlineData(AttendeeStatuses.Expected)]
    public async Task AudienceCount_WithUnusualAddresses_EqualsThatOfTheList(string status)
    {
        var session = await AddSessionAsync(Scans.Time);
        string[] addresses =
        [
            "ada@example.org",
            "ADA@example.org",
            "Ada <ada@example.org>",
            "Grace <grace@example.org>",
            "o'neil@example.org",
            "O'Neil <o'neil@example.org>",
            "zoe@münchen.example",
            "zoe@xn--mnchen-3ya.example",
            "ada@@example.org",
            "",
        ];
        foreach (var address in addresses)
        {
            await SaveTicketAsync(CreateTicket("Ada", session) with { Metadata = [new("email", address)] });
        }

        var withdrawn = CreateTicket("Alan", session) with { Metadata = [new("email", "alan@example.org")] };
        await SaveTicketAsync(withdrawn with { Revoked = true });
        await SaveTicketAsync(withdrawn with { Id = Guid.NewGuid(), Blocked = true });
        await UpdateIndexAsync(Index);
        var audiences = Storage.GetService<AudienceStore>();
        var filter = Everybody with { Status = status };

        var count = await audiences.CountAsync("expo", filter, Cancellation);

        Assert.Equal(new(Reached: 8, Addresses: 4, WithoutAddress: 2), count);
        Assert.Equal(10, await Storage.GetService<TicketStore>().CountAsync("expo", since: null, Cancellation));
        Assert.Equal(
            AudienceCount.Of(await audiences.ListAddresseesAsync("expo", filter, null, null, Cancellation)),
            count
        );
    }

    [Fact]
    public async Task TakenPlaces_OfSessions_LeaveOutRevokedTicketsAndThoseAfterTheCountsPosition()
    {
        var session = await AddSessionAsync(Scans.Time);
        var other = await AddSessionAsync(Scans.Time.AddDays(1));
        var ticket = CreateTicket("Ada", session) with { Revision = 1 };
        await SaveTicketAsync(ticket);
        await SaveTicketAsync(ticket with { Id = Guid.NewGuid(), Revoked = true });
        var replaced = ticket with { Id = Guid.NewGuid(), Revoked = true };
        await SaveTicketAsync(replaced);
        var tickets = Storage.GetService<TicketStore>();
        await tickets.MarkReplacementStartedAsync(replaced.Id, Cancellation);
        var position = (await tickets.FindPrintableAsync("expo", replaced.Id, Cancellation))!.Change;
        await SaveTicketAsync(ticket with { Id = Guid.NewGuid() });
        await SaveTicketAsync(CreateTicket("Grace", other) with { Revision = 1 });
        var census = new TicketCensus(new PlaceTally(), position, 0);

        await Storage.GetService<PlaceTicketStore>().CountAsync("expo", census, [session.Id, other.Id], Cancellation);

        Assert.Equal((2, 0), (census.Places.Get(type: null, session.Id), census.Places.Get(type: null, other.Id)));
    }

    [Fact]
    public async Task CallOffAudience_OfASeries_HasTheTicketsOfUnendedSessionsEvenBeforeTheyFollowAMove()
    {
        var now = Storage.Clock.GetUtcNow();
        var past = await AddSessionAsync(now.AddDays(-7));
        var next = await AddSessionAsync(now.AddDays(7));
        await AddTicketAsync(past);
        var current = await AddTicketAsync(next);
        var notYetMoved = CreateTicket("Ada", past) with { SessionId = next.Id };
        await SaveTicketAsync(notYetMoved);
        var pass = await SaveCertificateAsync(Guid.NewGuid());

        var audience = await Storage
            .GetService<ScheduleNotices>()
            .ListAudienceAsync("expo", ScheduleNoticeKind.CalledOff, sessionId: null, Cancellation);

        Assert.Equal(new[] { current, notYetMoved.Id, pass }.Order(), audience.Select(person => person.Id).Order());
    }

    [Fact]
    public async Task TicketEmails_WithoutPastSessions_ListOnlyCurrentTickets()
    {
        var now = Storage.Clock.GetUtcNow();
        var old = CreateTicket("Ada", await AddSessionAsync(now.AddDays(-7))) with
        {
            Metadata = [new("email", "a@example.org")],
        };
        var current = CreateTicket("Grace", await AddSessionAsync(now.AddDays(7))) with { Metadata = old.Metadata };
        await SaveTicketAsync(old);
        await SaveTicketAsync(current);
        var mails = Storage.GetService<TicketMailStore>();
        await mails.RequestEmailsAsync("expo", [old, current], statesToResend: [], Cancellation);

        var all = await mails.ListAsync("expo", new(), onlyWithErrors: false, Cancellation);
        var listed = await mails.ListInStateAsync(
            "expo",
            new(),
            MailState.Queued,
            Cancellation,
            skipPastSessions: true
        );
        var tickets = await Storage.GetService<TicketStore>().ListAsync("expo", now, Cancellation);

        Assert.Equal(2, all.Total);
        Assert.Equal(current.Id, Assert.Single(listed.Items).CertificateId);
        Assert.Equal(current.Id, Assert.Single(tickets).Id);
    }

    [Fact]
    public async Task Breakdown_OfOneDayOfASeries_HasAPastTicketOnlyIfItWasLetIn()
    {
        Scans.Rules = Scans.Rules with { Event = Scans.Rules.Event with { HasSessions = true } };
        var past = await AddSessionAsync(Scans.Time.AddDays(-7));
        var late = CreateTicket("Ada", past) with { Type = "child" };
        await SaveTicketAsync(late);
        await AddTicketAsync(past);
        await AddTicketAsync(await AddSessionAsync(Scans.Time));
        await Scans.EnterAsync(late.Id);
        await UpdateIndexAsync(Index);
        var today = Everybody with
        {
            Day = ZoneDays.GetDay(Scans.Rules, Scans.Rules.Zones[0], Scans.Time),
            ZoneId = Zone.MainId,
        };

        var counts = await Store.GetBreakdownAsync("expo", today, Cancellation);

        Assert.Equal([(null, 1, 0), ("child", 1, 1)], counts.Select(count => (count.Type, count.Expected, count.Came)));
    }
}

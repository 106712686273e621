namespace Actors.Tallying.Tests.Stores;

public abstract partial class OutboxConformance<THarness>
{
    [Fact]
    public async Task Mailing_ThatFillsTheQueue_BlocksNeitherAWalkInNorAnotherEvent()
    {
        await Task.WhenAll("abcdefghijkl".Select(name => SaveCertificateAsync($"{name}", $"{name}@example.org")));
        await QueueAllAsync();
        await SaveCertificateAsync("Guest", "guest@example.org", campaign: "gala");
        await Store.SaveTemplateAsync(new("gala", "Code", "Hello", ""), Cancellation);
        var guests = await TicketStore.ListAsync("gala", since: null, Cancellation);
        await Store.RequestEmailsAsync("gala", guests, statesToResend: [], Cancellation);
        var walkIn = await SaveCertificateAsync("Walk-in", "zoe@example.org");
        await Store.RequestForNewTicketsAsync("expo", [walkIn], attendeeLanguage: null, Cancellation);

        var next = await RequestedMails.ListRequestedAsync(10, Cancellation);

        Assert.Equal(
            [("Walk-in", true), ("Guest", false)],
            next.Select(mail => (mail.Tickets[0].Certificate.Name, mail.IsAwaited))
        );
    }

    [Fact]
    public async Task Forecast_CountsAddresses_EarlierMessagesAndTheTurnsOfOtherMailings()
    {
        await SaveCertificateAsync("Zoé", "roy@example.org");
        await SaveCertificateAsync("Léo", "roy@example.org");
        await SaveCertificateAsync("Ada", "ada@example.org");
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", ""), Cancellation);
        await RequestMailsAsync();
        await AddMessageAsync();
        Storage.Clock.Advance(TimeSpan.FromSeconds(1));
        var correction = Guid.NewGuid();
        await AddMessageAsync(id: correction);
        var now = Storage.Clock.GetUtcNow();
        await Queue.EnqueueAsync(new("report", [1]) { Mailing = "permits/report" }, now, Cancellation);
        var tables = Storage.GetService<Tables>();
        var server = MailServerProvider.Fixed(new() { Host = "127.0.0.1", MaxPerHour = 60 });
        var throttle = new MailThrottle(new(tables), Queue, server, tables.Signals, Storage.Clock);

        var forecast = await new MailingForecaster(tables, throttle).ReadAsync(Cancellation);

        Assert.Equal(now.AddMinutes(2 + 2 + 1), forecast.EstimateTicketsEnd("expo"));
        Assert.Equal(now.AddMinutes(2 + 2 + 1), forecast.EstimateMessageEnd(_message));
        Assert.Equal(now.AddMinutes(4 + 2 + 1), forecast.EstimateMessageEnd(correction));
        Assert.Null(forecast.EstimateTicketsEnd("gala"));
    }

    [Fact]
    public async Task Resend_OfATicketThatIsQueuedInAMailing_MovesItAhead()
    {
        await SaveCertificateAsync("Zoé", "zoe@example.org");
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", ""), Cancellation);
        await RequestMailsAsync();
        var mail = Assert.Single(await RequestedMails.ListRequestedAsync(10, Cancellation));
        await Outbox.EnqueueAsync(mail, new("zoe", [1]) { Mailing = "expo" }, _june, Cancellation);
        Assert.Equal("expo", (await Queue.ReadAsync("zoe", Cancellation))!.Mailing);

        await Store.RequestAwaitedAsync(
            "expo",
            [mail.Tickets[0].Certificate],
            [],
            attendeeLanguage: null,
            Cancellation
        );

        Assert.Empty((await Queue.ReadAsync("zoe", Cancellation))!.Mailing);
    }

    [Fact]
    public async Task Messages_WhileTicketsFillTheQueue_GetAShareOldestFirst()
    {
        await Task.WhenAll("abcdefghijkl".Select(name => SaveCertificateAsync($"{name}", $"{name}@example.org")));
        await QueueAllAsync();
        await AddMessageAsync();
        Storage.Clock.Advance(TimeSpan.FromMinutes(1));
        await AddMessageAsync(id: Guid.NewGuid());

        var next = await RequestedMails.ListRequestedAsync(10, Cancellation);

        Assert.Equal(Enumerable.Repeat<Guid?>(_message, 5), next.Select(mail => mail.Message));
    }

    [Theory]
    [InlineData("ada", true)]
    [InlineData(null, false)]
    public async Task Message_IsAwaitedOnlyIfItHasOneAddress(string? search, bool isAwaited)
    {
        await SaveCertificateAsync("Ada", "ada@example.org");
        await SaveCertificateAsync("Bob", "bob@example.org");

        await AddMessageAsync(search);

        Assert.Equal(isAwaited, (await RequestedMails.ListRequestedAsync(10, Cancellation))[0].IsAwaited);
    }
}

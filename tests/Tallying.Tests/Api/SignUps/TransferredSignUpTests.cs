using Actors.Privacy;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests that a transfer separates a ticket from the person who signed up for it.</summary>
[Collection(nameof(ConsoleHost))]
public sealed class TransferredSignUpTests(ConsoleHost host) : IAsyncLifetime
{
    private const string Answer = "Wheelchair";

    private readonly PublishedTalk _talk = new(host.Factory);
    private string _link = "";
    private string _ticket = "";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Route => $"/api/campaigns/{_talk.Slug}";

    public async ValueTask InitializeAsync()
    {
        await _talk.PublishAsync(PublishedTalk.Defaults with { Questions = [new("Access needs")] });
        _link = await _talk.SubmitAsync("ada", "1", (SignUpInput.GetAnswerField(0), Answer));
        _ticket = (await _talk.ConfirmAsync(_link)).GetLink("Cancel this ticket").Split('/', '?')[3];
    }

    public ValueTask DisposeAsync()
    {
        _talk.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData(null)]
    [InlineData("bob")]
    [InlineData("ada")]
    public async Task Transfer_ToAnyAddress_LeavesTheAnswersAndTheLinkBehind(string? mailbox)
    {
        var bob = await TransferAsync(_ticket, "Bob", mailbox);

        Assert.DoesNotContain(Answer, await ExportAsync(), StringComparison.Ordinal);
        Assert.Null(bob["booking"]);
        Assert.Equal("This booking has no tickets left", (await _talk.OpenAsync(_link)).Heading);
        Assert.Equal("This booking has no tickets left", (await _talk.OpenAsync($"{_link}/cancel")).Heading);
    }

    [Fact]
    public async Task Transfer_ByImportingTheExport_LeavesTheAnswersBehind_UntilItIsUndone()
    {
        var reference = (await host.AdminClient.GetFromJsonAsync<JsonNode>(GetTicketUri(_ticket), Cancellation))![
            "booking"
        ]!["reference"];
        var file = $"uuid;Name;Email;Order number\n{_ticket};Bob Kern;{_talk.GetEmail("bob")};{reference}";

        var import = await ImportAsync(file);
        var repeated = await ImportAsync(file);

        Assert.Equal("""{"transferred":1}""", import["counts"]!.ToJsonString());
        Assert.Equal("""{"unchanged":1}""", repeated["counts"]!.ToJsonString());
        Assert.DoesNotContain(Answer, await ExportAsync(), StringComparison.Ordinal);
        await PostAsync($"{Route}/imports/{import["id"]}/undo", new { });
        Assert.Contains(Answer, await ExportAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Transfer_InTheBookingForm_StaysOutOfTheBookingWhenRepeated()
    {
        var ticket = await host.AdminClient.GetFromJsonAsync<JsonNode>(GetTicketUri(_ticket), Cancellation);
        var booking = new
        {
            reference = (string)ticket!["booking"]!["reference"]!,
            tickets = new[]
            {
                new
                {
                    id = _ticket,
                    name = "Bob",
                    transfer = true,
                },
            },
        };

        await PostAsync($"{Route}/bookings", booking);
        await PostAsync($"{Route}/bookings", booking);

        Assert.Equal("This booking has no tickets left", (await _talk.OpenAsync(_link)).Heading);
    }

    [Fact]
    public async Task Transfer_BackToTheFirstHolder_RestoresTheAnswersAndTheLink()
    {
        var bob = await TransferAsync(_ticket, "Bob", mailbox: null);
        var cy = await TransferAsync((string)bob["id"]!, "Cy", "cy");

        var ada = await TransferAsync((string)cy["id"]!, "Ada", "ada");

        Assert.Contains(Answer, await ExportAsync(), StringComparison.Ordinal);
        Assert.Contains((string)ada["id"]!, (await _talk.OpenAsync(_link)).Html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Transfer_OfACompanionsTicketBackToThePersonWhoSignedUp_RestoresTheBooking()
    {
        var link = await _talk.SubmitAsync("eve", places: "2");
        await _talk.ConfirmAsync(link);
        var booking = (await _talk.ListAsync()).Single(signUp => signUp.Name == "eve").Booking;
        var bookings = host.Factory.Services.GetRequiredService<BookingStore>();
        var companion = (await bookings.ListTicketsAsync(_talk.Slug, booking, Cancellation))[^1];
        var cy = await TransferAsync($"{companion.Id}", "Cy", "cy");
        Assert.Single(await bookings.ListTicketsAsync(_talk.Slug, booking, Cancellation));

        await TransferAsync((string)cy["id"]!, "Eve", "eve");

        Assert.Equal(2, (await bookings.ListTicketsAsync(_talk.Slug, booking, Cancellation)).Length);
    }

    [Fact]
    public async Task Transfer_Afterwards_TheNewHolderCanCancel()
    {
        var bob = await TransferAsync(_ticket, "Bob", "bob");

        var page = await _talk.OpenAsync(new Uri((string)bob["ticketUrl"]!).PathAndQuery);
        await (await page.FollowAsync("Cancel this ticket")).PressAsync("Cancel");

        var cancelled = await host.AdminClient.GetFromJsonAsync<JsonNode>(GetTicketUri($"{bob["id"]}"), Cancellation);
        Assert.True((bool)cancelled!["revoked"]!);
    }

    [Fact]
    public async Task Erasure_OfTheSignUp_LetsItsRemainingTicketsBeCancelled()
    {
        var signUp = Assert.Single(await _talk.ListAsync());
        var handler = host.Factory.Services.GetServices<IPersonalDataHandler>().OfType<SignUpDataHandler>().Single();

        Assert.True(await handler.EraseAsync($"{_talk.Slug}:{signUp.Id:N}", Cancellation));

        var signUps = host.Factory.Services.GetRequiredService<IGrainFactory>().GetSignUpGrain(_talk.Slug);
        Assert.Equal(CancelTicketStatus.Cancelled, await signUps.CancelTicketAsync(Guid.Parse(_ticket)));
    }

    private Uri GetTicketUri(string id) => $"{Route}/certificates/{id}".ToUri();

    private Task<JsonNode> TransferAsync(string id, string name, string? mailbox) =>
        PostAsync(
            $"{GetTicketUri(id)}/transfer",
            new { data = new { name }, metadata = new { email = mailbox is null ? "" : _talk.GetEmail(mailbox) } }
        );

    private Task<string> ExportAsync() =>
        host.AdminClient.GetStringAsync($"{Route}/attendance.csv?status=all".ToUri(), Cancellation);

    private async Task<JsonNode> ImportAsync(string rows)
    {
        using var file = new StringContent(rows, Encoding.UTF8, "text/csv");
        using var response = await host.AdminClient.PostAsync(
            $"{Route}/import?suggestions=true&answers=holder-conflicts:transfer".ToUri(),
            file,
            Cancellation
        );
        return await response.EnsureSuccessStatusCode().ReadJsonAsync();
    }

    private async Task<JsonNode> PostAsync(string path, object body)
    {
        using var response = await host.AdminClient.PostAsJsonAsync(path, body, Cancellation);
        return await response.EnsureSuccessStatusCode().ReadJsonAsync();
    }
}
